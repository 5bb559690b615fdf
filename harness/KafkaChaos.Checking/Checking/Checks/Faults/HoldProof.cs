using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>A fault that was lost before its undo, or of which the history doesn't prove that it was not.</summary>
internal closed record HoldGap(FaultApplied Applied)
{
    /// <summary>The first time that the kernel could not be asked; null if it always answered.</summary>
    public FaultChecked? Unanswered { get; init; }

    /// <summary>The kernel no longer had the fault.</summary>
    /// <param name="Applied">The fault.</param>
    /// <param name="Gone">The check that showed it.</param>
    /// <param name="LastHeld">When it was last seen in effect.</param>
    /// <param name="After">The step on the node that came in between; null if none did.</param>
    public sealed record Vanished(FaultApplied Applied, FaultChecked Gone, TimeSpan LastHeld, FaultRequested? After)
        : HoldGap(Applied);

    public sealed record UncheckedAfterStep(FaultApplied Applied, FaultRequested Request) : HoldGap(Applied);

    public sealed record UncheckedAfterStart(FaultApplied Applied, TimeSpan Started) : HoldGap(Applied);

    public sealed record UncheckedBeforeUndo(FaultApplied Applied, FaultRequested Undo) : HoldGap(Applied);
}

/// <summary>Proves that a fault held on one node from its step until its undo.</summary>
internal sealed class HoldProof
{
    /// <summary>Java needs longer than this to get to the node's data.</summary>
    public static readonly TimeSpan ReappliedWithin = TimeSpan.FromSeconds(1);

    private readonly History _history;
    private readonly FaultApplied _applied;
    private readonly List<FaultChecked> _checks;
    private readonly FaultRequested? _end;

    // The requests of other steps on the node while the fault lasted, with the parts of restarts.
    private readonly List<FaultRequested> _between;

    private HoldProof(History history, FaultApplied applied)
    {
        (_history, _applied) = (history, applied);
        _checks = [.. history.Of<FaultChecked>().Where(check => check.Step == applied.Step && check.Node == applied.Node)];
        var fault = history.Faults.EntryOf(applied);
        var later = history.Faults.On(applied.Node).SkipWhile(entry => entry != fault).Skip(1);
        _end = fault.Ending?.Action.Request;
        _between = [.. later.TakeWhile(entry => entry != fault.Ending).Select(entry => entry.Action.Request)];
    }

    private FaultKind Kind => FaultKind.Of(_applied.Fault);

    private TimeSpan Until => _end?.At ?? TimeSpan.MaxValue;

    /// <returns>Null if it held, or if the history or the kind of fault has no such proof.</returns>
    public static HoldGap? GapOf(History history, FaultApplied applied)
    {
        if (!history.Recorded.FaultChecks || !FaultKind.Of(applied.Fault).IsRechecked)
        {
            return null;
        }

        // On a cluster that somebody else runs, the kernel can't always be asked.
        var proof = new HoldProof(history, applied);
        return proof.Loss() ?? (history.IsWatched ? null : proof.MissingCheck());
    }

    private HoldGap.Vanished? Loss()
    {
        if (_checks.Find(check => check.Holds == false) is not { } lost)
        {
            return null;
        }

        var held = _checks.FindLast(check => check.Holds == true && check.At < lost.At)?.At ?? _applied.At;
        var step = lost.Last is true ? null : _between.FindLast(request => request.At <= lost.At);
        return new(_applied, lost, held, step);
    }

    private HoldGap? MissingCheck()
    {
        HoldGap? gap = UncheckedStep();
        gap ??= UncheckedStart();
        gap ??= UncheckedEnd();
        return gap is null ? null : gap with { Unanswered = _checks.Find(check => check.Holds is null) };
    }

    private HoldGap.UncheckedAfterStep? UncheckedStep()
    {
        // A step that was broken off has its own finding.
        var finished = _between.Where(request => _history.Faults.EffectsOf(request.Step).Any())
            .Where(request => !_history.Of<FaultFailed>().Any(failed => failed.Step == request.Step));
        return finished.GroupBy(request => request.Step)
            .Select(parts => parts.Last())
            .Where(last => !HeldBetween(last.At, _between.Find(next => next.At > last.At)?.At ?? Until))
            .Select(last => new HoldGap.UncheckedAfterStep(_applied, last))
            .FirstOrDefault();
    }

    // A supervisor also starts processes, within a step or after it.
    private HoldGap.UncheckedAfterStart? UncheckedStart() => _history.StartsOf(_applied.Node)
        .Where(start => Kind.IsReapplied && start.At > _applied.At && start.At < Until)
        .Where(start => !HeldBetween(start.At - Timeline.ClockTolerance, start.At + ReappliedWithin))
        .Select(start => new HoldGap.UncheckedAfterStart(_applied, start.At))
        .FirstOrDefault();

    private HoldGap.UncheckedBeforeUndo? UncheckedEnd() =>
        _end is null || _checks.Exists(check => check is { Last: true, Holds: true }) ? null : new(_applied, _end);

    private bool HeldBetween(TimeSpan from, TimeSpan to) =>
        _checks.Exists(check => check is { Holds: true, Last: not true } && check.At >= from && check.At <= to);
}
