using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>The quorum writes that were begun between a fault and the next one.</summary>
/// <remarks>A write through any session proves a quorum. A session that is stuck alone is its client's problem.</remarks>
internal sealed class ProbeWrites
{
    private readonly TimeSpan _until;

    public ProbeWrites(History history, TimeSpan from, TimeSpan? undone, TimeSpan until)
    {
        (From, Undone, _until) = (from, undone, until);
        Tried = [.. history.Of<QuorumWrite>().Where(write => write.Invoked >= from && write.Invoked < until)];
        FirstAccepted = Tried.Where(write => write.Outcome == Outcome.Ok).MinBy(write => write.At);
    }

    /// <summary>When the fault took effect.</summary>
    public TimeSpan From { get; }

    /// <summary>When its undo was requested; null if it never was.</summary>
    public TimeSpan? Undone { get; }

    public IReadOnlyList<QuorumWrite> Tried { get; }

    public QuorumWrite? FirstAccepted { get; }

    /// <summary>From the fault to the first accepted write; null if there was none.</summary>
    public TimeSpan? Took => FirstAccepted?.At - From;

    /// <summary>From the fault to its undo, or else to the next fault or the end of the load.</summary>
    public TimeSpan FaultLasted => (Undone ?? _until) - From;

    /// <summary>From the fault to the outcome of the last write.</summary>
    public TimeSpan Watched => Tried.Select(write => write.At - From).DefaultIfEmpty().Max();

    public bool AcceptedBeforeUndo => FirstAccepted is { } first && !(first.At >= Undone);

    /// <summary>Whether writes were tried for longer than this, undo or not, and none was accepted.</summary>
    public bool NoneAcceptedFor(TimeSpan time) => FirstAccepted is null && Watched > time;

    public int CountAcceptedBeforeUndo() => Tried.Count(write => write.Outcome == Outcome.Ok && !(write.At >= Undone));
}
