using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Where the quorum probe shows by a hole that some of its writes are missing from the history.</summary>
internal static class ProbeGaps
{
    public static IEnumerable<Flaw> Of(History history, Topology topology) =>
        ProbeTerm.All(history, new MetadataModes(topology, history)).SelectMany(term => Of(history, term));

    private static IEnumerable<Flaw> Of(History history, ProbeTerm term)
    {
        var writes = term.Writes.ToLookup(write => write.Session);
        var reads = term.Reads.ToLookup(read => read.Session);
        var last = term.LastReads.ToLookup(read => read.Session);
        var sessions = writes.Select(one => one.Key).Union(reads.Select(one => one.Key)).Union(last.Select(one => one.Key)).ToList();
        foreach (var session in sessions)
        {
            var written = writes[session].Select(write => write.Sequence).ToHashSet();
            if (written.Count == 0)
            {
                yield return reads[session].Concat<HistoryEvent>(last[session]).First() is SessionRead first
                    ? new Flaw(first.At, $"{Name(session)} has reads, but no writes", EventSubject.SessionRead(session, first.At))
                    : new Flaw(last[session].First().At, $"{Name(session)} has a final read, but no writes", EventSubject.QuorumRead(session));
            }
            else if (written.Max() + 1 > written.Count)
            {
                var hole = Enumerable.Range(0, written.Count).Select(number => (long)number).First(number => !written.Contains(number));
                yield return new Flaw(writes[session].First(write => write.Sequence > hole).At, $"{written.Max() + 1 - written.Count} of the {written.Max() + 1} writes of {Name(session)} are missing, the first #{hole}", EventSubject.QuorumWrite(session, writes[session].First(write => write.Sequence > hole).Sequence));
            }
            else if (reads[session].FirstOrDefault(read => read.Sequence > written.Max()) is { } read)
            {
                yield return new Flaw(read.At, $"{Name(session)} read #{read.Sequence}, but that write is missing", EventSubject.SessionRead(session, read.At));
            }
            // One may have been under way when the probe was stopped.
            else if (last[session].FirstOrDefault(end => end.Sequence > written.Max() + 1) is { } end)
            {
                yield return new Flaw(end.At, $"{Name(session)} read #{end.Sequence} at the end, but that write is missing", EventSubject.QuorumRead(session));
            }
        }

        // Each member has a session of its own, or none has.
        var without = term.Topology.AtLaunch.Ensemble.Where(member => !sessions.Contains(member.Name)).Select(member => member.Name).ToList();
        if (sessions.Any(session => session is not null) && without.Count > 0)
        {
            yield return new Flaw(history.Latest, $"the quorum probe through {FindingText.List(without)} is missing, although other members have one");
        }
    }

    private static string Name(string? session) => session is null ? "the quorum probe" : $"the quorum probe through {session}";
}
