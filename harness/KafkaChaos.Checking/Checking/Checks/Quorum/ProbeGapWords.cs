using KafkaChaos.Histories;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="ProbeGaps"/>.</summary>
internal static class ProbeGapWords
{
    public static Flaw Describe(ProbeGap gap) => gap switch
    {
        ProbeWithoutWrites(var session, var read) =>
            OfRead(session, read, read is SessionRead ? "has reads, but no writes" : "has a final read, but no writes"),
        ProbeReadAhead(var session, var read, var sequence) =>
            OfRead(session, read, $"read #{sequence}{(read is SessionRead ? "" : " at the end")}, but that write is missing"),
        ProbeSequenceHole(var next, var first, var missing, var total) => new(
            next.At,
            $"{Count(missing)} of the {Count(total)} writes of the {ProbeText.NameOf(next.Session)} are missing, the first #{first}",
            EventSubject.QuorumWrite(next.Session, next.Sequence)),
        ProbeSessionsMissing(var servers, var end) =>
            new(end, $"the quorum probe through {FindingText.List(servers)} is missing, although other members have one"),
    };

    private static Flaw OfRead(string? session, HistoryEvent read, string predicate)
    {
        var mark = read is SessionRead ? EventSubject.SessionRead(session, read.At) : EventSubject.QuorumRead(session);
        return new(read.At, $"the {ProbeText.NameOf(session)} {predicate}", mark);
    }
}
