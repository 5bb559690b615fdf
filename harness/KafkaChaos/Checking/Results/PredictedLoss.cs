using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Finds the checks that failed only because records were lost as <c>plan</c> predicts.</summary>
/// <param name="trial">As it was judged.</param>
/// <param name="isCertain">Whether only a loss counts that has to come, whichever replicas were in sync.</param>
internal sealed class PredictedLoss(Trial trial, bool isCertain)
{
    private readonly Timeline _timeline = Timeline.Of(trial);
    private readonly Dictionary<(int Step, string Topic, Acks Acks), bool> _known = [];

    /// <summary>Says so in their findings, if the scenario asks whether a layout survives.</summary>
    public static IReadOnlyList<Finding> Mark(Trial trial, IReadOnlyList<Finding> findings)
    {
        var predicted = trial.Scenario.Expect.RecoversByItself ? Of(trial, findings, isCertain: false) : [];
        return [.. findings.Select(finding => predicted.Contains(finding) ? LostWords.AsPredicted(finding) : finding)];
    }

    /// <summary>The findings that failed, but not only by a loss that the plan is sure of.</summary>
    public static IReadOnlyList<Finding> Unpredicted(Trial trial, IReadOnlyList<Finding> findings) =>
        [.. findings.Where(finding => finding.Verdict == Verdict.Failed).Except(Of(trial, findings, isCertain: true))];

    private static List<Finding> Of(Trial trial, IReadOnlyList<Finding> findings, bool isCertain)
    {
        var failed = findings.Where(finding => finding.Verdict == Verdict.Failed).ToList();
        if (!failed.Exists(finding => finding.Property == Lost.Property) || !new PredictedLoss(trial, isCertain).PredictsAll())
        {
            return [];
        }

        // A check that no longer fails once the loss is allowed has failed by nothing else.
        var allowing = trial with { Expect = trial.Expect with { Lost = new Limit<long>(Comparison.AtLeast, 0) } };
        return failed.FindAll(finding => !StillFails(finding.Property));

        bool StillFails(string id) => Property.Named(id) is not { } known
            || CheckRunner.Run(known.Checker, allowing).Any(again => again.Property == id && again.Verdict == Verdict.Failed);
    }

    /// <summary>Whether the loss of every record that is gone is predicted for the fault that took it.</summary>
    private bool PredictsAll()
    {
        var causes = new LossCauses(trial, _timeline);
        return LostRecords.Proven(trial).All(lost =>
        {
            var acks = trial.Scenario.Load!.AcksOf(lost.Session.Producer);
            return causes.Of(lost.Log, lost.Record.At, acks == Acks.All) is { } cause
                && Predicts(cause.Fault.Step, lost.Log.Topic, acks);
        });
    }

    private bool Predicts(int step, string topic, Acks acks)
    {
        if (!_known.TryGetValue((step, topic, acks), out var predicts))
        {
            var answer = Ask(step, topic, acks);
            _known[(step, topic, acks)] = predicts = isCertain ? answer == Answer.Yes : answer != Answer.No;
        }

        return predicts;
    }

    /// <summary>Whether the plan says that the nodes which a step took down cost a topic records.</summary>
    private Answer Ask(int step, string topic, Acks acks)
    {
        if (_timeline.Strikes.FirstOrDefault(loss => loss.Requested.Step == step) is not { } loss)
        {
            return Answer.No;
        }

        var row = new LossTable(loss.Topology, acks).Row(LossKind.Single, Unit.Node, loss.Name, [.. loss.Down], 1);
        if (row.Topics.FirstOrDefault(alike => alike.Topics.Contains(topic)) is not { } cells)
        {
            return Answer.No;
        }

        return (loss.Requested.Fault.TakesData() ? cells.LostByPowerLoss : cells.LostByKill).Answer;
    }
}
