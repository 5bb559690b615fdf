using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>One step's fault while it was in effect.</summary>
/// <param name="Step">Index of the step, from 0.</param>
/// <param name="What">The fault and its nodes, such as <c>kill of kafka-a-1</c>.</param>
/// <param name="From">Its first effect on any node; its request where no effect was seen.</param>
/// <param name="Until">When the last of its nodes was seen to be brought back, by an undo or, where a fault ends by itself as a restart does, by its own end; null where that was not seen.</param>
internal sealed record FaultSpan(int Step, string What, TimeSpan From, TimeSpan? Until)
{
    /// <summary>Stands for the step of something that Kafka did by itself.</summary>
    public const int NoStep = int.MinValue;

    public string Name => $"step {Step + 1}";

    /// <summary>In the order of their effects; one a step.</summary>
    public static IReadOnlyList<FaultSpan> All(History history)
    {
        var applied = history.Of<FaultApplied>().ToList();

        // A rolling step's own request comes first, then those of its parts.
        var requests = history.Of<FaultRequested>().Where(one => one.Step >= 0 && !one.Fault.IsUndo() && one.Nodes.Count > 0).DistinctBy(one => one.Step);
        return [.. requests.Select(request => Of(history, request, applied)).OrderBy(span => span.From)];
    }

    /// <summary>Which faults were in effect at a moment, or else between which ones it lies, such as <c>before step 1 (kill of kafka-a-1)</c>; null where the run has none.</summary>
    /// <param name="spans">As <see cref="All"/> gives them.</param>
    /// <param name="at">On the run's clock.</param>
    public static string? At(IReadOnlyList<FaultSpan> spans, TimeSpan at) => Within(spans, at, at);

    /// <summary>As <see cref="At"/>, of a stretch of time: all faults that were in effect at any moment of it.</summary>
    public static string? Within(IReadOnlyList<FaultSpan> spans, TimeSpan from, TimeSpan to)
    {
        var present = spans.Where(span => span.From <= to && !(span.Until <= from)).ToList();
        if (present.Count > 0)
        {
            return $"during {FindingText.List(present.Select(span => span.ToString()))}";
        }

        var before = spans.LastOrDefault(span => span.From <= from);
        var next = spans.FirstOrDefault(span => span.From > to);
        return (before, next) switch
        {
            (null, null) => null,
            (null, _) => $"before {next}",
            (_, null) => $"after {before}",
            _ => $"after {before} and before {next}",
        };
    }

    /// <summary>The fault of the step that a request is a part of: a wipe, say, and not its shutdown.</summary>
    public static FaultKind KindOfStep(IEnumerable<FaultRequested> all, FaultRequested part)
    {
        var whole = all.FirstOrDefault(request => request.Step == part.Step && request.Fault.Returns());
        return FaultKind.Of((whole ?? part).Fault);
    }

    public override string ToString() => Step == NoStep ? $"the {What}" : $"{Name} ({What})";

    private static FaultSpan Of(History history, FaultRequested request, List<FaultApplied> applied)
    {
        var own = applied.Where(one => one.Step == request.Step).ToList();
        var from = own.Count > 0 ? own.Min(one => one.Effect) : request.At;
        var back = request.Nodes
            .Select(node => applied.Find(one => one.Node == node && one.Seen > from && Ends(history, one, request))?.Seen)
            .ToList();
        var (noun, nodes) = (FindingText.Fault(request.Fault), FindingText.List(request.Nodes));
        var what = request.Fault.ChangesMembers() ? $"{noun}: {nodes}" : $"{noun} of {nodes}";
        return new FaultSpan(request.Step, what, from, back.Contains(null) ? null : back.Max());
    }

    /// <summary>Whether a later fault took an earlier one from its node, in the run that a history records.</summary>
    public static bool Removes(History history, Fault later, Fault earlier) =>
        FaultKind.Of(later).Ends(FaultKind.Of(earlier)) || (FaultKind.Of(earlier).HoldsDisks && LostHeldDisks(history, later));

    /// <summary>Whether a fault also released its node's disk for good, as it did in the runs of older formats.</summary>
    public static bool LostHeldDisks(History history, Fault fault) => history.Format < FaultChecked.FirstFormat && fault.TakesDown();

    /// <summary>Whether what took effect ends a request. Only the history tells what ends the hold of a disk.</summary>
    public static bool Ends(History history, FaultApplied one, FaultRequested request) => FaultKind.Of(request.Fault).HoldsDisks
        ? one.Step != request.Step && Removes(history, one.Fault, request.Fault)
        : Ends(one, request);

    /// <summary>Whether what took effect, on a node of the request, ends what was requested.</summary>
    public static bool Ends(FaultApplied one, FaultRequested request) => FaultKind.Of(request.Fault) is { IsUndo: false, Enters: NodeState.Well }
        ? one.Fault == request.Fault && one.Step == request.Step
        : FaultKind.Of(request.Fault).IsEndedBy(FaultKind.Of(one.Fault));
}
