using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>What became of the records that the run's producer wrote until some moment.</summary>
/// <param name="At">That moment.</param>
/// <param name="Acknowledged">All since the start.</param>
/// <param name="Lost">Those that are proved to be gone.</param>
/// <param name="Unread">Those that were not found, by a read that proves nothing.</param>
/// <param name="Doubt">Why it doesn't; null without unread records.</param>
internal sealed record RecordCount(TimeSpan At, long Acknowledged, long Lost, long Unread, string? Doubt);

/// <summary>Reads the run's records back while its producer goes on, and has the checks say which are lost.</summary>
/// <remarks>The read stays out of the history. There, a record that it finds would count as safe even if it is lost later.</remarks>
internal static class RecordCounter
{
    /// <summary>Counts on a cluster that has recovered. No step may be taken meanwhile.</summary>
    /// <exception cref="WaitException">A partition takes no records.</exception>
    public static async Task<RecordCount> CountAsync(
        Scenario scenario, ClusterAccess access, Recorder recorder, CancellationToken token)
    {
        var (load, cut) = (scenario.Load!, recorder.Now);
        var used = scenario.Topology with { Topics = [.. scenario.Topology.Topics.Where(topic => load.Uses(topic.Name))] };
        var timeout = Deadlines.FinalRead(load);
        var (follower, written) = (recorder.Follow(), new HashSet<(string, int)>());
        await Wait.UntilAsync("every partition to take a new record", timeout, PollAsync, token);

        var read = new EventLog();
        await new FinalRead(access, used, recorder) { Sink = read.Add }.RunAsync(timeout, token);
        return Count(scenario, recorder.Snapshot(), cut, new History(read));

        Task<Look> PollAsync(CancellationToken cancelled)
        {
            written.UnionWith(SentAfter(follower, cut).Select(send => (send.Topic, send.Partition)));
            var waiting = used.Topics.Sum(topic => topic.Partitions) - written.Count;
            return Task.FromResult(new Look(waiting <= 0, $"{Plurals.Count(waiting, "partition")} took none"));
        }
    }

    /// <summary>Judges a history as if its load had ended at a moment, and a read after that were its final one.</summary>
    public static RecordCount Count(Scenario scenario, History history, TimeSpan cut, History read)
    {
        var firstLater = SentAfter(history.Follow(), cut)
            .GroupBy(send => (send.Topic, send.Partition), send => send.Offset!.Value)
            .ToDictionary(offsets => offsets.Key, offsets => offsets.Min());
        var events = history.Events.Where(recorded => recorded is not SendOperation || recorded.At <= cut)
            .Append(new PhaseBegan(Phase.FinalRead) { At = cut })
            .Concat(read.Events.Select(found => found is ReadEnded end ? AsOfCut(end) : found));
        var trial = new Trial(scenario, new History(events), scenario.Expect);

        var (ledger, reads) = (Ledger.Of(trial.History), FinalReads.Of(trial));
        var unread = ledger.Logs.ToDictionary(log => log.Name, log => LostRecords.Unseen(reads, log).LongCount());
        var doubt = unread.Where(log => log.Value > 0).Select(log => $"{log.Key}: {reads.Doubts[log.Key]}").FirstOrDefault();
        return new(cut, ledger.Acknowledged, LostRecords.Proven(trial).LongCount(), unread.Values.Sum(), doubt);

        // The checks distrust a log that grows during the read. But Kafka only appends, so all that a partition had at the
        // cut stands before the first record that was sent after it. A read that got so far has seen the whole of it.
        ReadEnded AsOfCut(ReadEnded end) =>
            firstLater.TryGetValue((end.Topic, end.Partition), out var offset) && end.Position >= offset
                ? end with { EndOffset = offset, Position = offset, EndAfter = offset }
                : end;
    }

    private static IEnumerable<SendOperation> SentAfter(EventFollower follower, TimeSpan cut) =>
        from cursor in follower.New()
        where cursor.Kind == EventKind.Send && cursor.Fields is { Outcome: Outcome.Ok, Offset: >= 0 } && cursor.Fields.Invoked > cut
        select (SendOperation)cursor.Event;
}
