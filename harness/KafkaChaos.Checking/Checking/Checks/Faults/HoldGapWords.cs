using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Model.Durations;

namespace KafkaChaos.Checking;

/// <summary>The words of a <see cref="HoldGap"/>.</summary>
internal static class HoldGapWords
{
    /// <summary>Says when the fault was lost or unproven, and after which step.</summary>
    public static string Clause(this HoldGap gap, History history)
    {
        var fault = $"the {FaultKind.Of(gap.Applied.Fault).Noun} of {gap.Applied.Node}";
        var error = gap.Unanswered is { } failed ? $" ({failed.Seen.TrimEnd('.')})" : "";
        return gap switch
        {
            HoldGap.Vanished(_, var gone, var lastHeld, var after) =>
                $"{fault} was gone at {Seconds(gone.At)}, {Since(lastHeld, after, history)} ({gone.Seen})",
            HoldGap.UncheckedAfterStep(_, var request) => Unproven($"after {NameOf(request, history)} at {Seconds(request.At)}"),
            HoldGap.UncheckedAfterStart(_, var started) =>
                Unproven($"within {Seconds(HoldProof.ReappliedWithin)} of the node's start at {Seconds(started)}"),
            HoldGap.UncheckedBeforeUndo(_, var undo) => Unproven($"before {NameOf(undo, history)} at {Seconds(undo.At)}"),
        };

        string Unproven(string moment) => $"nothing proves that {fault} still held {moment}{error}";
    }

    private static string Since(TimeSpan lastHeld, FaultRequested? after, History history) => after is null
        ? $"and last seen at {Seconds(lastHeld)}, with no step on that node in between"
        : $"after {NameOf(after, history)}";

    private static string NameOf(FaultRequested part, History history) => part.Step < 0
        ? $"the final {FaultKind.Of(part.Fault).Noun}"
        : $"step {part.Step + 1} ({history.Faults.Step(part.Step)!.Kind.Key})";
}
