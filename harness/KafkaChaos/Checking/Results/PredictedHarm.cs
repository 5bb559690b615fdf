using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Asks whether <c>plan</c> predicts an outage or lost records for the nodes that were lost then.</summary>
internal sealed class PredictedHarm(Trial trial)
{
    private readonly Timeline _timeline = Timeline.Of(trial);

    // A node that is only slow is not lost. One whose disk hangs can't write, which is all that its replicas are for.
    private List<(string Node, int Step, Span Span)> Downtimes => field ??=
    [
        .. from loss in _timeline.Strikes
           from node in loss.Lost
           let back = loss.ReturnOf(node)?.Seen ?? TimeSpan.MaxValue
           select (node, loss.Requested.Step, new Span(loss.Requested.At, back)),
        .. from holdup in Holdup.All(trial.History)
           where holdup.Kind.Blocks
           select (holdup.Node, holdup.Applied.Step, new Span(holdup.From, holdup.Until)),
    ];

    /// <summary>Says so in their findings, if the scenario asks whether a layout survives.</summary>
    public static IReadOnlyList<Finding> Mark(Trial trial, IReadOnlyList<Finding> findings)
    {
        var predicted = trial.Scenario.Expect.RecoversByItself
            ? new PredictedHarm(trial).FailedByLoss(findings, isCertain: false)
            : [];
        return [.. findings.Select(finding => predicted.Contains(finding) ? LostWords.AsPredicted(finding) : finding)];
    }

    /// <summary>The findings that failed, but not only by a loss that the plan is sure of.</summary>
    public static IReadOnlyList<Finding> Unpredicted(Trial trial, IReadOnlyList<Finding> findings) =>
        [.. findings.Where(IsFailed).Except(new PredictedHarm(trial).FailedByLoss(findings, isCertain: true))];

    public bool Includes(Objection objection) => objection switch
    {
        { Harm: HarmKind.Loss, Topic: { } topic } => PredictsLoss(topic, isCertain: false),
        { Harm: HarmKind.Outage or HarmKind.Delay, Topic: { } topic, When: { } when } => PredictsOutage(topic, when),
        _ => false,
    };

    private static bool IsFailed(Finding finding) => finding.Verdict == Verdict.Failed;

    private List<Finding> FailedByLoss(IReadOnlyList<Finding> findings, bool isCertain)
    {
        var failed = findings.Where(IsFailed).ToList();
        var topics = LostRecords.Proven(trial).Select(lost => lost.Log.Topic).Distinct();
        var hasLost = failed.Exists(finding => finding.Property == Lost.Property);
        if (!hasLost || !topics.All(topic => PredictsLoss(topic, isCertain)))
        {
            return [];
        }

        // A check that no longer fails once the loss is allowed has failed by nothing else.
        var allowing = trial with { Expect = trial.Expect with { Lost = new Limit<long>(Comparison.AtLeast, 0) } };
        return failed.FindAll(finding => !StillFails(finding.Property));

        bool StillFails(string id) => Property.Named(id) is not { } known
            || CheckRunner.Run(known.Checker, allowing)
                .Any(again => again.Property == id && again.Verdict == Verdict.Failed);
    }

    /// <summary>Whether the topic could not be written in a pause, apart from the time of one failover.</summary>
    private bool PredictsOutage(string topic, Span pause)
    {
        var changes = Downtimes.SelectMany(down => new[] { down.Span.From, down.Span.To });
        var predicted = Span.Total(
            from part in pause.CutAt(changes)
            where CellsAt(part.From, topic, Acks.All) is { Writable.Answer: not Answer.Yes }
            select part.Length);
        var failover = Bounds.Expiry(trial.Scenario.Topology, trial.Settings, elected: true);
        return predicted > TimeSpan.Zero
            && pause.Length - predicted <= Span.Later(failover, WaitLimits.OfProducers(trial, topic).Usual);
    }

    /// <summary>Whether the topic lost records, and each is predicted for the fault that took it.</summary>
    /// <param name="topic">Its name.</param>
    /// <param name="isCertain">Whether only a loss counts that has to come, whichever replicas were in sync.</param>
    private bool PredictsLoss(string topic, bool isCertain)
    {
        var causes = new LossCauses(trial, _timeline);
        var losses =
            from lost in LostRecords.Proven(trial)
            where lost.Log.Topic == topic
            let acks = trial.Scenario.Load!.AcksOf(lost.Session.Producer)
            let blamed = causes.Of(lost.Log, lost.Record.At, acks == Acks.All)
            let cause = blamed is null || lost.Record.At > LastStartIn(blamed.Fault.Step) ? null : blamed

            // A broker that has lost records answers those that are sent again as duplicates, without an offset.
            where cause is not null || lost.Record.Acknowledged is not null
            select (Cause: cause, Acks: acks);
        return losses.Distinct().DefaultIfEmpty().All(loss => loss.Cause is { } cause
            && Ask(cause, loss.Acks).Any(answer => isCertain ? answer == Answer.Yes : answer != Answer.No));
    }

    // A wipe is recorded when all its nodes are ready, but it takes nothing that was written after their start.
    private TimeSpan? LastStartIn(int step) =>
        trial.Faults.EffectsOf(step).LastOrDefault(effect => effect.Fault == Fault.Start)?.Effect;

    // No plan is needed to say that records go with the last disks that had them.
    private IEnumerable<Answer> Ask(LossCause cause, Acks acks) =>
        from down in Downtimes
        where down.Step == cause.Fault.Step
        let kind = trial.Faults.Step(down.Step)!.Kind
        let cells = CellsAt(down.Span.From, cause.Partition.Topic, acks)
        let cell = kind.TakesData ? cells?.LostByPowerLoss : cells?.LostByKill
        select kind.Harm == DataHarm.All && cause.Successor is null ? Answer.Yes : cell?.Answer ?? Answer.No;

    private TopicCells? CellsAt(TimeSpan at, string topic, Acks acks)
    {
        // The plan gives one answer for topics that are alike, so it is asked about this one alone.
        var topology = _timeline.Modes.TopologyAt(at);
        var table =
            new LossTable(topology with { Topics = [.. topology.Topics.Where(own => own.Name == topic)] }, acks);
        var lost = Downtimes.Where(down => down.Span.Contains(at)).Select(down => down.Node).Distinct();
        return table.Row(LossKind.Single, Unit.Node, "", [.. lost], 1).Topics.SingleOrDefault();
    }
}
