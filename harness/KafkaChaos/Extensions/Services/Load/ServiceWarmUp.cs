using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Learns what a service does without a fault, so that the faults can aim at it.</summary>
internal sealed class ServiceWarmUp(
    Scenario scenario,
    ICluster cluster,
    IServiceContainers containers,
    ServiceLedger ledger,
    ServiceWait wait,
    TopicCheck topics,
    WarmUpFailure failure,
    SharedWarmUp shared,
    Recorder recorder)
{
    // Stock consumers commit every 5 s, also without joining a group.
    private static readonly TimeSpan GroupTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SurveyInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RecordGap = TimeSpan.FromSeconds(5);

    private readonly TeamService _service = scenario.Service!;
    private readonly WarmUpSize _size = WarmUpSize.Of(scenario);

    // A service that commits after so many inputs does so less often at a lower rate.
    private TimeSpan _commitsCountFrom;

    /// <summary>How many inputs in a row show that it works.</summary>
    public int Row => _size.Row;

    /// <summary>How long it may take for each thing that is learned. No longer commit interval is found.</summary>
    private TimeSpan Timeout => _service.StartLimit;

    private string? Group => ServiceGroup.Of(_service, recorder.Snapshot());

    private IEnumerable<TimeSpan?> CommitIntervals
    {
        get
        {
            var history = recorder.Snapshot();
            return ServiceGroup.Candidates(_service, history)
                .Select(group => ServiceGroup.CommitInterval(group, history, _commitsCountFrom));
        }
    }

    /// <exception cref="EnvironmentException">It doesn't work, or can't follow the stated rate.</exception>
    public async Task<ServiceLearned> LearnAsync(CancellationToken cancellationToken)
    {
        var first = await FindRowAsync(cancellationToken);
        var throughput = shared.Throughput ??= await MeasureThroughputAsync(cancellationToken);
        await ReachAllPartitionsAsync(cancellationToken);

        // The row has grown meanwhile, and a longer one tells better what every input has.
        var row = Enumerable.Range(1, _size.FullRow).Last(count => ledger.FindRow(first, count) == first);
        ledger.RecordRow(first, row);
        var isFastEnough = throughput >= ServiceRates.Needed(_service.Input);
        var rate = isFastEnough ? _service.Input.Rate : await SlowDownAsync(throughput, cancellationToken);
        ledger.Pace = new(rate);
        _commitsCountFrom = isFastEnough ? TimeSpan.Zero : recorder.Now;
        await WaitForCommitsAsync(cancellationToken);
        await WaitForRecordsAsync(first + row, cancellationToken);
        await failure.RequireNoUnnamedOutputAsync(cancellationToken);
        await containers.RequireNoStrangerAsync();

        var history = recorder.Snapshot();
        var aim = await new OutputAim(scenario, cluster, history).TakeAsync(ledger.TakeRoutes(), cancellationToken);
        var learned = new ServiceLearned(Startup(history), Math.Round(throughput, 1), rate, aim.Used)
        {
            Group = Group,
            CommitInterval = CommitIntervals.Max(),
            Records = ledger.LearnRecords(),
            Aim = aim.Partition,
            NewLeader = aim.NewLeader,
            At = recorder.Now,
        };
        recorder.Record(learned);
        return learned;
    }

    private async Task<int> FindRowAsync(CancellationToken cancellationToken)
    {
        if (_service.Input.Topic == ServiceFeed.UnnamedTopic)
        {
            throw await failure.NotWorkingAsync(Row, cancellationToken);
        }

        ledger.Pace = new(Math.Min(_service.Input.Rate, shared.Throughput ?? double.MaxValue), _size.MaxBacklog);
        var rowTime = TimeSpan.FromSeconds(Row / Math.Min(_service.Input.Rate, 1));
        var deadline = recorder.Now + Timeout + _service.Input.ReadyAfter + rowTime;
        if (_service.IsOutputAssumed)
        {
            await wait.ForPossibleAsync("show its output", deadline - recorder.Now, LogsInputsAsync, cancellationToken);
        }

        await wait.ForDueAsync("finish a row of inputs", deadline - recorder.Now, HasRow, cancellationToken);
        return ledger.FindRow(0, Row) ?? throw await failure.NotWorkingAsync(Row, cancellationToken);

        bool HasRow()
        {
            FitBacklog();
            return ledger.FindRow(0, Row) is not null;
        }

        async Task<bool> LogsInputsAsync(CancellationToken cancelled)
        {
            await Task.Delay(SurveyInterval, cancelled);
            await failure.RequireNoUnnamedOutputAsync(cancelled);
            return ledger.HasOutput;
        }
    }

    private void FitBacklog()
    {
        _size.Add(recorder.Now, ledger.InMainOutput);
        if (ledger.Pace.MaxBacklog is not null)
        {
            ledger.Pace = ledger.Pace with { MaxBacklog = _size.MaxBacklog };
        }
    }

    private async Task<double> MeasureThroughputAsync(CancellationToken cancellationToken)
    {
        // A limited backlog makes a service that writes in bursts look slower, which must not refuse a stated rate.
        var feed = _service.Input;
        ledger.Pace = new(ServiceRates.Offered(feed), feed.StatedRate is null ? _size.MaxBacklog : null);
        var meter = new ThroughputMeter(ServiceRates.Needed(feed), recorder.Now, ledger.InMainOutput);
        await wait.ForPossibleAsync("show its throughput", Timeout, IsMeasured, cancellationToken);
        if (meter.Throughput == 0 || !await wait.IsAliveAsync(cancellationToken))
        {
            throw await failure.NotWorkingAsync(Row, cancellationToken);
        }

        return meter.IsEnough || feed.StatedRate is null ? meter.Throughput : throw failure.TooSlow(meter.Throughput);

        bool IsMeasured()
        {
            FitBacklog();
            return meter.Add(recorder.Now, ledger.InMainOutput);
        }
    }

    // A short row may miss a partition, which then has no committed offset. A constant key never reaches them all.
    private Task<bool> ReachAllPartitionsAsync(CancellationToken cancellationToken)
    {
        var input = scenario.Topology.Topics.FirstOrDefault(topic => topic.Name == _service.Input.Topic);
        var partitions = InputIds.AreIn(_service.Input.Key) ? input?.Partitions ?? 0 : 0;
        return wait.ForPossibleAsync(
            "get an input in each partition", Timeout, () => ledger.LastOffsets.Count >= partitions, cancellationToken);
    }

    // A second record may follow the first after a while. The earliest inputs show whether any does.
    private Task<bool> WaitForRecordsAsync(int rowEnd, CancellationToken cancellationToken)
    {
        return wait.ForPossibleAsync("write all records of its first inputs", Timeout, IsQuiet, cancellationToken);

        bool IsQuiet()
        {
            var outputs = recorder.Snapshot().Of<ServiceOutput>().Where(output => output.Number < rowEnd).ToList();
            var hasSeveral = outputs.Exists(output => output.Times is not null);
            return hasSeveral ? recorder.Now - outputs[^1].At > RecordGap : recorder.Now - outputs[0].At > QuietTime;
        }
    }

    // What the measurement has left over must not count as a pause under the first fault.
    private async Task<double> SlowDownAsync(double throughput, CancellationToken cancellationToken)
    {
        ledger.Pace = new(0);
        var timeout = Timeout + TimeSpan.FromSeconds(ledger.Backlog / throughput);
        await wait.ForPossibleAsync("finish the inputs of the warm-up", timeout, IsIdle, cancellationToken);
        return ServiceRates.For(throughput);

        // One that it has lost never arrives. The checks count it.
        bool IsIdle()
        {
            var (accepted, arrived) = ledger.Count();
            var isQuiet = ledger.Backlog == 0 && recorder.Now - recorder.Snapshot().Of<ServiceOutput>().Last().At > QuietTime;
            return ledger.Unanswered == 0 && (accepted == arrived || isQuiet);
        }
    }

    private async Task WaitForCommitsAsync(CancellationToken cancellationToken)
    {
        var needsInterval = _service.Steps.Any(step => step.IsAfterCommit);
        var paced = recorder.Now;
        var consumes = _service.Input.Topic is not null || _service.Topics.Count == 0;
        if (consumes)
        {
            // A consumer can commit without ever joining its group, and a kill after a commit must not miss that.
            await wait.ForPossibleAsync(
                "show a group", needsInterval ? Timeout : GroupTimeout, () => Group is not null, cancellationToken);
        }

        await RecordIdleGroupsAsync(cancellationToken);
        if (!IsOwn(Group))
        {
            // Another group may only have been quicker to commit.
            await WaitForJoinedAsync(IsOwn, cancellationToken);
        }

        // A group without offsets may skip to the end after a restart, which production's group would not.
        var fed = ledger.LastOffsets.Keys.ToList();
        var hasCommitted = Group is not null
            && await wait.ForPossibleAsync("make its first commits", Timeout, () => HasCommitted(fed), cancellationToken);
        if (hasCommitted && needsInterval && Group is not null)
        {
            await WaitForJoinedAsync(_ => true, cancellationToken);

            // After a lowered rate, both commits are still to come.
            await wait.ForPossibleAsync("commit again", 2 * Timeout, KnowsInterval, cancellationToken);
        }

        bool IsOwn(string? group) => ServiceGroup.IsOwn(group, _service, recorder.Snapshot());

        bool KnowsInterval() => !CommitIntervals.Contains(null) && HasCommittedSince(paced);
    }

    private bool HasCommittedSince(TimeSpan since)
    {
        var history = recorder.Snapshot();
        var groups = ServiceGroup.Candidates(_service, history);
        return history.Of<OffsetCommitted>().Any(commit => commit.At > since && groups.Contains(commit.Group));
    }

    // Only its first commit shows what a group reads, and so whether it is part of a chain.
    private async Task WaitForJoinedAsync(Func<string, bool> matters, CancellationToken cancellationToken)
    {
        var joined = recorder.Snapshot().Of<GroupChanged>()
            .GroupBy(change => change.Group)
            .Where(changes => changes.Last().HasMembers && matters(changes.Key))
            .Select(changes => changes.Key)
            .ToList();
        if (_service.Group is null && Uncommitted().Any())
        {
            var idle = (await topics.IdleGroupsAsync(cancellationToken)).ToList();
            await wait.ForPossibleAsync("commit in every group", Timeout, () => !Uncommitted().Except(idle).Any(), cancellationToken);
        }

        IEnumerable<string> Uncommitted() => joined.Except(recorder.Snapshot().Of<OffsetCommitted>().Select(commit => commit.Group));
    }

    // Some producers, such as that of NestJS, always have a group for replies. It never commits, so nobody must wait for that.
    private async Task RecordIdleGroupsAsync(CancellationToken cancellationToken)
    {
        var mayBeIdle = _service.Input.Url is not null && Group is not null;
        foreach (var group in mayBeIdle ? await topics.IdleGroupsAsync(cancellationToken) : [])
        {
            recorder.Record(new GroupIdle(group) { At = recorder.Now });
        }
    }

    private bool HasCommitted(List<int> fed)
    {
        // A first commit can show that the group only reads the service's output.
        if (Group is not { } group)
        {
            return true;
        }

        var commits = recorder.Snapshot().Of<OffsetCommitted>().Where(commit => commit.Group == group).ToList();
        var ofInput = commits.Where(commit => commit.Topic == _service.Input.Topic).Select(commit => commit.Partition);

        // A later service of a chain never commits the first topic.
        return commits.Count > 0 && (!ofInput.Any() || !fed.Except(ofInput).Any());
    }

    private TimeSpan Startup(History history)
    {
        var output = history.Of<ServiceOutput>().First().At;
        var start = history.Of<ServiceProcess>()
            .Where(process => _service.InstanceNames.Contains(process.Instance))
            .LastOrDefault(process => process.Change == ServiceChange.Started && process.At <= output);
        return output - (start?.At ?? output);
    }
}
