using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>A read of the run's records while its producers go on.</summary>
/// <remarks>It stays out of the history. There, a record that it finds would count as safe even if it is lost later.</remarks>
/// <param name="History">Up to the start of the read.</param>
/// <param name="Cut">The read is about the records that were sent until then.</param>
/// <param name="Read">What it found.</param>
internal sealed record ReadBack(History History, TimeSpan Cut, History Read)
{
    /// <summary>Reads from a cluster that has recovered. No step may be taken meanwhile.</summary>
    /// <exception cref="WaitException">A partition or the quorum takes no writes.</exception>
    public static async Task<ReadBack> TakeAsync(Scenario scenario, RunObservers observers, CancellationToken token)
    {
        var (load, recorder) = (scenario.Load, observers.Recorder);
        var cut = recorder.Now;
        var topics = scenario.Topology.Topics.Where(topic => load?.Uses(topic.Name) == true).ToList();
        var timeout = load is null ? Deadlines.Ensemble(observers.Cluster) : Deadlines.FinalRead(load);
        var (follower, written) = (recorder.Follow(), new HashSet<(string, int)>());
        await Wait.UntilAsync("every partition and the quorum to take a new write", timeout, PollAsync, token);

        var (history, read) = (recorder.Snapshot(), new EventLog());
        if (topics.Count > 0)
        {
            var used = scenario.Topology with { Topics = topics };
            await new FinalRead(observers.Cluster.Access, used, recorder) { Sink = read.Add }.RunAsync(timeout, token);
        }

        return new(history, cut, new History(read));

        Task<Look> PollAsync(CancellationToken cancelled)
        {
            written.UnionWith(SentAfter(follower, cut).Select(send => (send.Topic, send.Partition)));
            var waiting = topics.Sum(topic => topic.Partitions) - written.Count;
            return Task.FromResult(waiting > 0
                ? new Look(false, $"{Plurals.Count(waiting, "partition")} took none")
                : new Look(observers.State.HasQuorumWrittenSince(cut), "the quorum took none"));
        }
    }

    /// <summary>The events as if the load had ended at the cut, and this read were the final one.</summary>
    public IEnumerable<HistoryEvent> AsFinal()
    {
        var firstLater = SentAfter(History.Follow(), Cut)
            .GroupBy(send => (send.Topic, send.Partition), send => send.Offset!.Value)
            .ToDictionary(offsets => offsets.Key, offsets => offsets.Min());
        return History.Events.Where(recorded => recorded is not Contents && !IsLater(recorded))
            .Append(new PhaseBegan(Phase.FinalRead) { At = History.Latest })
            .Concat(Read.Events.Where(found => !IsLater(found)).Select(AsOfCut));

        bool IsLater(HistoryEvent recorded) => recorded switch
        {
            SendOperation send => send.Invoked > Cut,
            ReadRecord read => read.Offset >= FirstLaterIn(read.Topic, read.Partition),
            _ => false,
        };

        long FirstLaterIn(string topic, int partition) => firstLater.GetValueOrDefault((topic, partition), long.MaxValue);

        // The checks distrust a log that grows during the read. But Kafka only appends, so all that a partition had at the
        // cut stands before the first record that was sent after it. A read that got so far has seen the whole of it.
        HistoryEvent AsOfCut(HistoryEvent found) =>
            found is ReadEnded end && FirstLaterIn(end.Topic, end.Partition) is var offset && end.Position >= offset
                ? end with { EndOffset = offset, Position = offset, EndAfter = offset }
                : found;
    }

    private static IEnumerable<SendOperation> SentAfter(EventFollower follower, TimeSpan cut) =>
        from cursor in follower.New()
        where cursor.Kind == EventKind.Send && cursor.Fields is { Outcome: Outcome.Ok, Offset: >= 0 }
        where cursor.Fields.Invoked > cut
        select (SendOperation)cursor.Event;
}
