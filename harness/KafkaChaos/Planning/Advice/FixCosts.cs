using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What a fix gives up. A run can't show that, because it has only one set of faults.</summary>
/// <param name="topology">Without the fix.</param>
/// <param name="fix">What is advised or tried.</param>
/// <param name="acks">Of each producer, without the fix.</param>
internal sealed class FixCosts(Topology topology, Change fix, params IEnumerable<Acks> acks)
{
    private readonly Topology _before = topology.AtLaunch;
    private readonly Topology _after = fix.Apply(topology).AtLaunch;
    private readonly Load? _load;

    public FixCosts(Scenario scenario, Change fix)
        : this(scenario.Topology, fix, scenario.Load?.Producers.Select(producer => producer.Acks) ?? []) =>
        _load = scenario.Load;

    /// <summary>Whether acknowledged records are less safe with it.</summary>
    public bool RisksLoss => LessSafety() is not null;

    /// <summary>The fix with what it trades away.</summary>
    public Change Priced => fix with { Trade = LessSafety() ?? LessAvailability() ?? fix.Trade };

    public IEnumerable<string> Sentences()
    {
        string?[] sentences =
        [
            LessSafety() is { } risk ? $"It buys availability with a risk of loss: {risk}." : null,
            LessAvailability() is { } outage ? $"It buys safety with availability: {outage}." : null,
            .. fix.Parts.Select(change => change.Cost),
        ];
        return sentences.OfType<string>();
    }

    private string? LessSafety()
    {
        var fewerCopies = _before.Topics.Zip(_after.Topics)
            .Where(topic => topic.Second.MinimumThatCounts < topic.First.MinimumThatCounts)
            .Min(topic => (int?)topic.Second.MinimumThatCounts);
        if (fewerCopies is { } copies)
        {
            return $"an acknowledged record may be on only {Plurals.Count(copies, "broker")}";
        }

        return FirstNewHarm(topic => topic.LostByPowerLoss.Answer != Answer.No) is { } dark
            ? $"one {dark} that loses power may take acknowledged records"
            : null;
    }

    private string? LessAvailability()
    {
        if (FirstNewHarm(topic => topic.Writable.Answer != Answer.Yes) is { } lost)
        {
            return $"the loss of one {lost} may stop writing";
        }

        return fix.Parts.OfType<CleanElections>().Any() ? "a partition stays offline until an in-sync replica is back" : null;
    }

    // A topic that no producer of the scenario writes may get any acks in production.
    private bool IsWritten(string topic, Acks with) => (_load?.Producers ?? [])
        .Where(producer => producer.Writes(topic))
        .Select(producer => producer.Acks)
        .DefaultIfEmpty(with)
        .Contains(with);

    /// <summary>The smallest unit whose loss does a topic some harm with the fix, and did it none before.</summary>
    private string? FirstNewHarm(Func<TopicCells, bool> isHarmed)
    {
        var raisesAcks = fix.Parts.OfType<AcksAll>().Any();
        var units =
            from old in acks.DefaultIfEmpty(Acks.All).Distinct()
            from harm in Harms(_after, raisesAcks ? Acks.All : old).Except(Harms(_before, old))
            where IsWritten(harm.Topic, old)
            orderby harm.Unit.Size()
            select harm.Unit == Unit.Node ? "broker" : harm.Unit.Noun();
        return units.FirstOrDefault();

        // The quorum is left aside. A lone voter harms every topic with the fix or without, and would hide what is new.
        IEnumerable<(Unit Unit, string Topic)> Harms(Topology layout, Acks ofProducer)
        {
            var table = new LossTable(layout, ofProducer);
            return from loss in Loss.Nodes(layout).Concat(Loss.Domains(layout))
                   from alike in table.TopicsWithQuorum(loss.Members[0].Nodes).Where(isHarmed)
                   from topic in alike.Topics
                   select (loss.Unit, topic);
        }
    }
}
