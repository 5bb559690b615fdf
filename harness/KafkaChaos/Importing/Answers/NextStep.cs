using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Finds the one option or command that settles the most unknown values.</summary>
internal static class NextStep
{
    private const int MostNamed = 2;
    private const string Bootstrap = "import --bootstrap HOST:PORT";
    private const string Topics = "--topics NAME:PARTITIONS:REPLICAS:MIN_INSYNC";

    /// <summary>Returns null if nothing is left that the user could settle.</summary>
    public static string? Of(Draft draft)
    {
        var doubts = draft.Cluster.Remarks.FindAll(remark => remark.IsUnconfirmed);
        (bool IsOpen, string Option, Deciding Values)[] unanswered =
        [
            (draft.HasAssumedZones, "--zones a,b,c", Deciding.Zones),
            (draft.HasStandInTopic, Topics, Deciding.Topics),
            (draft.Sites is null, "--same-site a,b or --same-site none", Deciding.Sites),
            (draft.UnknownMachines is not null, "--machines separate or --machines NODE=MACHINE", Deciding.Machines),
        ];
        var steps = doubts.Select(doubt => (Option: OptionOf(doubt), Values: doubt.About))
            .Concat(unanswered.Where(open => open.IsOpen).Select(open => (open.Option, open.Values)))
            .GroupBy(step => step.Option, step => step.Values)
            .Select(step => (Option: step.Key, Values: step.Union()))
            .OrderByDescending(step => step.Values.HasAny(Deciding.Cluster))
            .ThenByDescending(step => step.Values.Names().Count())
            .ToList();
        return steps switch
        {
            [] => null,
            [(Bootstrap, _), ..] => $"Next, settle what is unconfirmed by asking the running cluster: {Bootstrap}",
            [var (option, values), ..] when values.Names().Count() > MostNamed => $"Next, settle what is unconfirmed with {option}",
            [var (option, values), ..] => $"Next, settle the {string.Join(" and ", values.Names())} with {option}",
        };
    }

    private static string OptionOf(Remark doubt) => doubt.Option ?? (doubt.About == Deciding.Topics ? Topics : Bootstrap);
}
