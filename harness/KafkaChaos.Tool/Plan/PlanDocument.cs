using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>A plan for a person: what you can lose, what you can't, and what to change. The rest is in its details.</summary>
/// <param name="Plan">What is shown.</param>
/// <param name="Topology">What was planned.</param>
/// <param name="Imported">Null if the topology has a file of its own.</param>
internal sealed record PlanDocument(Plan Plan, Topology Topology, ImportResult? Imported = null)
{
    private const int MostWarnings = 3;
    private const int MostLosses = 3;
    private const int MostTopics = 5;

    /// <summary>What would settle the most unknown values; null if there are none.</summary>
    public string? Next { get; init; } = Imported?.Next;

    /// <summary>The warnings on the team's producers.</summary>
    public IReadOnlyList<string> OfClients { get; init; } = [];

    public DecidingTable? Values { get; } = Imported is null ? null : new(Topology, Imported.Origins);

    /// <param name="isBrief">Whether the answer for a team's own files is cut to three lines.</param>
    public Document Of(bool isBrief)
    {
        var hasHeadline = isBrief && Values is not null && Plan.Counts.Count == 0;
        List<string> warnings = [.. hasHeadline ? Unconfirmed : [], .. Plan.Warnings];
        var shown = hasHeadline ? warnings.Take(MostWarnings).ToList() : warnings;
        var more = warnings.Count > shown.Count ? $"{Plurals.Count(warnings.Count - shown.Count, "more warning")}, " : "";
        var asksForTable = isBrief && Plan.Counts.Count > 0;
        return new Document()
            .Paragraph(hasHeadline ? Headline() : Plan.Answer.Where(sentence => sentence != Plan.Advice))
            .Paragraph(Plan.Target.Steps.Count == 0 ? Plan.Pause : null)
            .Append(AdviceOf(Plan.Target, Imported))
            .List(Partitions(hasHeadline ? 1 : int.MaxValue))
            .Append(isBrief ? Values?.Open() : null)
            .List([.. OfClients, .. shown])
            .Append(asksForTable ? PlanTable.Of(Plan, withReasons: false) : null)
            .Verbatim(Next?.Split('\n') ?? [])
            .Details($"{more}each loss with its reasons", Details(except: [.. shown, Plan.Target.Steps.Count == 0 ? Plan.Pause : null]));
    }

    public IEnumerable<string> Unconfirmed => Topology.Unconfirmed.Select(entry => $"Unconfirmed: {entry}");

    /// <summary>All that the answer rests on.</summary>
    /// <param name="except">The notes that were shown already.</param>
    public Document Details(IEnumerable<string?> except) => new Document()
        .Append(Values?.All())
        .List(Plan.Notes.Except(except).OfType<string>())
        .Paragraph(LinkText.Of(Plan))
        .Append(PlanTable.Of(Plan, withReasons: true))
        .Heading(Plan.Meaning.Count > 1 ? "What this means" : "", level: 2)
        .List(Plan.Meaning.Skip(1));

    /// <summary>The steps to a target, under what they achieve.</summary>
    public static Document AdviceOf(TargetLayout target, ImportResult? imported)
    {
        var steps = StepsOf(target, imported);
        return steps.Count == 0 ? new() : new Document()
            .Heading(target.Remainder is null ? "To survive the loss of any one site:" : "To survive more:", level: 2)
            .List(steps.Select((step, index) => new ListItem(step, Phrase.Faint($"{index + 1}."))))
            .Paragraph(target.Remainder, imported?.MissingBrokers);
    }

    /// <summary>A topology has only the replicas that fit, so a step may ask for what the team's files say already.</summary>
    public static List<string> StepsOf(TargetLayout target, ImportResult? imported)
    {
        return [.. target.Steps.Where(step => !IsInFiles(step)).Select(step => step.Remedy)];

        bool IsInFiles(Change step) => imported is { CappedTopics: [_, ..] capped }
            && step.Parts is [ReplicaCount { MinInSync: null } count]
            && target.Today.Topics.Where(count.Changes).All(topic => capped.Contains(topic.Name));
    }

    private IEnumerable<string> Headline() =>
    [
        .. PlanAnswer.Headline(Topology, Plan.Rows, Values!.WithoutZone),
        .. PlanAnswer.Transactions(new(Plan.Rows, Plan.Counts), Plan.Rows),
    ];

    // Worst first, and no more than one looks at: JSON has all.
    private IEnumerable<ListItem> Partitions(int most) =>
        from loss in Plan.Partitions.Where(loss => !loss.IsSaid).GroupBy(loss => loss.Unit)
            .SelectMany(unit => unit.Take(MostLosses))
            .Take(most)
        let topics = loss.Topics.Take(MostTopics).Select(topic => new ListItem(PartitionLoss.EffectOn(topic), topic.Topic))
        let rest = loss.Topics.Count > MostTopics ? $"and {Plurals.Count(loss.Topics.Count - MostTopics, "more topic")}" : null
        select new ListItem(loss.Sentence, Body: new Document().List(topics).Paragraph(rest));
}
