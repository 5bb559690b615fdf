using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Writes a step as a scenario has it: <see cref="StepReader"/> reads the same step from it.</summary>
internal static class StepText
{
    public static string Of(Step step)
    {
        var kind = FaultKind.Of(step.Fault);
        var reader = FaultReader.Of(kind);
        var target = reader.ExactlyOneOf.Count > 0 ? Where(step.Target) : [];
        var options = step.Options is null ? [] : reader.Write(step.Options);
        (string Key, string? Value)[] entries =
        [
            ("after", step.When is null || step.Delay > TimeSpan.Zero ? Duration(step.Delay) : null),
            ("when", step.When is null ? null : Word(step.When.Condition)),
            ("within", step.When is null ? null : Duration(step.When.Within)),
            ("as", step.Name is null ? null : YamlText.Word(step.Name)),
            (kind.Key, YamlText.Map([.. target, .. options])),
            (RunbookPartReader.Key, step.Runbook is null ? null : RunbookPartReader.Write(step.Runbook)),
        ];
        return YamlText.Map(entries.Where(entry => entry.Value is not null).Select(entry => (entry.Key, entry.Value!)));
    }

    public static string Duration(TimeSpan span) => string.Create(CultureInfo.InvariantCulture, $"{span.TotalMilliseconds}ms");

    /// <summary>Without an exponent, and without the last digits of a double, which the readers refuse.</summary>
    public static string Number(double value) => value.ToString("0.#############", CultureInfo.InvariantCulture);

    public static IEnumerable<(string Key, string Value)> Where(Target target)
    {
        yield return target switch
        {
            Target.Nodes nodes => ("node", Names(nodes.Names)),
            Target.Machines machines => ("machine", Names(machines.Names)),
            Target.Zones zones => ("zone", Names(zones.Names)),
            Target.Domains domains => ("domain", Names(domains.Names)),
            Target.HolderOf holder => ("role", holder.Role == Role.Controller ? "controller" : "zookeeper-leader"),
            Target.LeaderOf partition => ("leader-of", YamlText.Word(string.Create(CultureInfo.InvariantCulture, $"{partition.Topic}/{partition.Partition}"))),
            Target.CoordinatorOf client => (CoordinatorFields.KeyOf(client), YamlText.Word(client.Id)),
            Target.OutputLeader output => (OutputLeaderField.Field.Name, YamlText.Word(output.Service)),
            Target.FollowersOf followers => ("followers-of", Partition(followers.Leader)),
            Target.QuorumLeader => ("role", "quorum-leader"),
            Target.Voters voters => ("role", voters.Word),
            Target.Random random => ("random", random.Unit.Word()),
            Target.MachineOf outer => ("machine-of", YamlText.Map(Where(outer.Inner))),
            Target.ZoneOf outer => ("zone-of", YamlText.Map(Where(outer.Inner))),
            Target.DomainOf outer => ("domain-of", YamlText.Map(Where(outer.Inner))),
            Target.SameAs same => ("same-as", YamlText.Word(same.Step)),
        };
        if (target.Only is { } kind)
        {
            yield return ("only", kind == NodeKind.Kafka ? "kafka" : "zookeeper");
        }
    }

    public static string Word(Condition condition) => condition switch
    {
        Condition.FullInSync => "full-in-sync",
        Condition.QuorumWhole => "quorum-whole",
        Condition.EveryNodeServes => "every-node-serves",
        Condition.WritesSucceed => "writes-succeed",
        Condition.WritesAsPredicted => "writes-as-predicted",
        Condition.Acknowledged wanted => YamlText.Map([("acknowledged", $"{wanted.Records}")]),
        Condition.IsrShrunk { To: null } shrunk => YamlText.Map([("isr-shrunk", Partition(shrunk.Leader))]),
        Condition.IsrShrunk shrunk => YamlText.Map([("isr-shrunk", Partition(shrunk.Leader)), ("to", $"{shrunk.To}")]),
        Condition.NamedMoment { Of: null } moment => moment.Name,
        Condition.InMoment moment => YamlText.Map(EntriesOf(moment)),
        Condition.GroupSize or Condition.HealthyWithout =>
            throw new ArgumentOutOfRangeException(nameof(condition), condition, "no scenario can name this condition"),
    };

    private static IEnumerable<(string Key, string Value)> EntriesOf(Condition.InMoment awaited)
    {
        var line = awaited as Condition.LoggedLine;
        yield return line is null ? ("moment", awaited.Moment.Name) : ("log", YamlText.Word(line.Text));
        if (line?.Until is { } until)
        {
            yield return ("until", YamlText.Word(until));
        }

        if (awaited.Of is { } nodes)
        {
            yield return ("of", YamlText.Map(Where(nodes)));
        }
    }

    private static string Partition(Target leader) =>
        leader is Target.LeaderOf ? Where(leader).Single().Value : YamlText.Map(Where(leader));

    private static string Names(IEnumerable<string> names) => YamlText.List(names.Select(YamlText.Word));
}
