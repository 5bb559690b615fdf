using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>The live page's buttons for one target: the steps that they post, and what <c>plan</c> predicts after those.</summary>
internal sealed class LiveActions(LiveTarget target, FaultLedger faults, StepPredictor predictor)
{
    public IReadOnlyList<LiveAction> All() =>
    [
        Break(Fault.Kill, NodeState.Dead | NodeState.Off),
        Break(Fault.PowerOff, NodeState.Off),
        Break(Fault.Isolate, NodeState.Isolated | NodeState.Off),
        Restore(),
    ];

    private static FaultLedger After(FaultLedger before, Fault fault, IReadOnlyList<string> nodes)
    {
        var from = fault == Fault.Isolate ? FaultOptions.Isolation.Every : null;
        return new([.. before.Remaining, new FaultRequested(0, fault, nodes, "", "") { At = TimeSpan.Zero, From = from }]);
    }

    // The language refuses a whole step for one node that can't have its fault.
    private LiveAction Break(Fault fault, NodeState obstacles)
    {
        var (key, nodes) = (FaultKind.Of(fault).Key, target.Nodes.Except(faults.RemainingIn(obstacles)).ToList());
        return nodes.Count == 0
            ? new(key, [], null)
            : new(key, [Body(key, nodes)], predictor.Predict(After(faults, fault, nodes)));
    }

    private LiveAction Restore()
    {
        var (left, steps) = (faults, new List<object>());
        foreach (var undo in FaultKind.Undos)
        {
            if (target.Nodes.Intersect(left.RemainingIn(undo.Undoes)).ToList() is [_, ..] nodes)
            {
                steps.Add(Body(undo.Key, nodes));
                left = After(left, undo.Fault, nodes);
            }
        }

        // An undo brings no lost record back, so the plan's "none lost" for the remaining faults would mislead.
        var records = LiveWords.Unknown("No change", "Records that a fault took stay lost.");
        var predicted = predictor.Predict(left);
        return new("restore", steps, steps.Count == 0 ? null : new(Restored(predicted.Quorum), Restored(predicted.Writing), records));

        // What has stopped can't be said to survive.
        static LiveWords Restored(LiveWords words) => words.Tone == LiveWords.Passed ? words with { Text = "Works" } : words;
    }

    private Dictionary<string, object> Body(string key, List<string> nodes) => new()
    {
        [key] = nodes.Count == target.Nodes.Count
            ? new Dictionary<string, object> { [target.Key] = target.Name }
            : new Dictionary<string, object> { ["node"] = nodes },
    };
}
