using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Keeps the damage that the plan predicts for a twin out of the verdict. It stays in all that is measured.</summary>
/// <remarks>A test may have a topic with one replica on purpose, and nobody asked KafkaChaos to write to its twin.</remarks>
internal static class TwinVerdict
{
    /// <param name="whole">The judgement of all records.</param>
    /// <param name="judge">Judges another trial by the same checks.</param>
    public static Judgement Excuse(Judgement whole, Func<Trial, Judgement> judge)
    {
        var trial = whole.Trial!;
        var hasCrashed = whole.Findings.Any(finding => finding.ReasonCode == ReasonCodes.CheckerError);
        var twins = whole.Verdict == Verdict.Passed || hasCrashed ? [] : ExposedTwins(trial);
        if (twins.Count == 0 || Without(twins, trial) is not { } rest)
        {
            return whole;
        }

        var note = $"This leaves out the predicted damage of {Names.Some([.. twins])}.";
        var milder = judge(rest).Findings
            .Select(finding => CheckRunner.WithoutLines(finding) with { Statement = $"{finding.Statement} {note}" })
            .ToLookup(finding => finding.Property);
        List<Finding> findings =
        [
            .. whole.Findings.GroupBy(finding => finding.Property)
                .SelectMany(check => VerdictOf(milder[check.Key]) < VerdictOf(check) ? milder[check.Key] : check),
        ];
        return whole with { Verdict = VerdictOf(findings), Findings = findings };
    }

    private static Verdict VerdictOf(IEnumerable<Finding> findings) =>
        findings.Select(finding => finding.Verdict).DefaultIfEmpty(Verdict.Passed).Max();

    /// <returns>Null if nothing else was written, or the history has gaps.</returns>
    private static Trial? Without(HashSet<string> twins, Trial trial)
    {
        if (trial.Scenario.Load is not { } load)
        {
            return null;
        }

        var writers = load.Producers.Where(producer => twins.Any(producer.Writes)).ToList();
        var writesOthers = trial.Scenario.Topology.Topics
            .Any(topic => !twins.Contains(topic.Name) && writers.Exists(writer => writer.Writes(topic.Name)));
        if (writesOthers || writers.Count == load.Producers.Count || DeclaredGaps.Of(trial.History).Count > 0)
        {
            return null;
        }

        var scenario = trial.Scenario with { Load = load with { Producers = [.. load.Producers.Except(writers)] } };
        return Trials.Prepare(scenario, trial.History.Without(IsOfTwin)).Trial;

        bool IsOfTwin(HistoryEvent recorded) => recorded switch
        {
            SendOperation send => twins.Contains(send.Topic),
            ReadRecord read => twins.Contains(read.Topic),
            ReadEnded end => twins.Contains(end.Topic),
            ReplicaLog log => twins.Contains(log.Topic),
            BatchRead batch => twins.Contains(batch.Topic),
            ProducerFailed failure => writers.Exists(writer => load.IsOf(writer, failure.Producer)),
            _ => false,
        };
    }

    // The plan knows only lost nodes, so a node with any fault counts as lost.
    private static HashSet<string> ExposedTwins(Trial trial)
    {
        var topology = trial.Scenario.Topology;
        var twins = topology.Topics.Where(topic => topic.IsTwin).ToList();
        if (twins.Count == 0)
        {
            return [];
        }

        var table = new LossTable(topology with { Topics = twins }, Acks.All);
        return
        [
            .. from action in trial.Faults.Actions
               where action.Kind is { IsUndo: false, HasParts: false }
               let broken = topology.Nodes.Select(node => node.Name).Where(node => IsBrokenBy(action, node))
               from cells in table.Row(LossKind.Single, Unit.Node, "", [.. broken], 1).Topics
               let loss = action.OfStep.DamagesData ? cells.LostByPowerLoss : cells.LostByKill
               where cells.Writable.Answer != Answer.Yes || loss.Answer != Answer.No
               from twin in cells.Topics
               select twin,
        ];

        bool IsBrokenBy(FaultAction action, string node) =>
            action.Nodes.Contains(node) || trial.Faults.StateAt(action.Requested, node) != NodeState.Well;
    }
}
