using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>A sign that writes of the quorum probe are missing from the history.</summary>
internal closed record ProbeGap;

/// <summary>A session has a read, during the load or at its end, but no write at all.</summary>
internal sealed record ProbeWithoutWrites(string? Session, HistoryEvent Read) : ProbeGap;

/// <summary>A session's sequence numbers have holes.</summary>
/// <param name="Next">The first write after a hole.</param>
/// <param name="FirstMissing">The lowest number that is missing.</param>
/// <param name="Missing">How many are.</param>
/// <param name="Total">How many writes there must have been.</param>
internal sealed record ProbeSequenceHole(QuorumWrite Next, long FirstMissing, long Missing, long Total) : ProbeGap;

/// <summary>A session read the value of a write that the history lacks.</summary>
internal sealed record ProbeReadAhead(string? Session, HistoryEvent Read, long Sequence) : ProbeGap;

/// <summary>Some servers have no session of their own, although others have one.</summary>
internal sealed record ProbeSessionsMissing(IReadOnlyList<string> Servers, TimeSpan HistoryEnd) : ProbeGap;

/// <summary>Finds where the quorum probe shows that some of its writes are missing from the history.</summary>
internal static class ProbeGaps
{
    public static IEnumerable<ProbeGap> Of(History history, Topology topology) =>
        ProbeTerm.All(history, new MetadataModes(topology, history)).SelectMany(term => Of(history, term));

    private static IEnumerable<ProbeGap> Of(History history, ProbeTerm term)
    {
        var writes = term.Writes.ToLookup(write => write.Session);
        var reads = term.Reads.ToLookup(read => read.Session);
        var lastReads = term.LastReads.ToLookup(read => read.Session);
        var sessions = writes.Select(session => session.Key)
            .Union(reads.Select(session => session.Key))
            .Union(lastReads.Select(session => session.Key))
            .ToList();
        var gaps = sessions.Select(session => OfSession(session, [.. writes[session]], reads[session], lastReads[session]))
            .OfType<ProbeGap>();

        // Each server has a session of its own, or none has.
        var without = term.Topology.AtLaunch.Ensemble.Select(server => server.Name).Where(name => !sessions.Contains(name)).ToList();
        return without.Count > 0 && sessions.Exists(session => session is not null)
            ? gaps.Append(new ProbeSessionsMissing(without, history.Latest))
            : gaps;
    }

    private static ProbeGap? OfSession(
        string? session, List<QuorumWrite> writes, IEnumerable<SessionRead> reads, IEnumerable<QuorumRead> lastReads)
    {
        if (writes.Count == 0)
        {
            return new ProbeWithoutWrites(session, reads.Concat<HistoryEvent>(lastReads).First());
        }

        var written = writes.Select(write => write.Sequence).ToHashSet();
        var total = written.Max() + 1;
        if (total > written.Count)
        {
            var hole = Enumerable.Range(0, written.Count).First(number => !written.Contains(number));
            return new ProbeSequenceHole(writes.First(write => write.Sequence > hole), hole, total - written.Count, total);
        }

        if (reads.FirstOrDefault(read => read.Sequence >= total) is { Sequence: { } sequence } ahead)
        {
            return new ProbeReadAhead(session, ahead, sequence);
        }

        // One write may have been under way when the probe was stopped.
        return lastReads.FirstOrDefault(read => read.Sequence > total) is { Sequence: { } atEnd } last
            ? new ProbeReadAhead(session, last, atEnd)
            : null;
    }
}
