using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Starts a team's service, feeds it, and gives it the time to show what it does with each input.</summary>
internal sealed class ServiceLoad : IWorkload, IDisposable
{
    // So many in a row reach every partition, and show that no filter drops some.
    private const int InputsPerPartition = 8;
    private const int MinRow = 24;
    private const int MaxRow = 200;

    // Kafka Streams commits every 30 s.
    private static readonly TimeSpan FirstCommitTimeout = TimeSpan.FromSeconds(35);
    private static readonly TimeSpan InFlightTimeout = TimeSpan.FromSeconds(5);

    private readonly TeamService _service;
    private readonly ICluster _cluster;
    private readonly IServiceContainers _containers;
    private readonly Recorder _recorder;
    private readonly string _logs;
    private readonly ServiceLedger _ledger;
    private readonly OutputSearch _search;
    private readonly GroupLog _groups;
    private readonly int _row;
    private Task _starting = Task.CompletedTask;
    private bool _worksAgain;

    // The offsets that the group's commits must pass: those of the last inputs before the cluster had recovered.
    private Dictionary<int, long> _due = [];

    public ServiceLoad(Scenario scenario, ICluster cluster, Recorder recorder, string logs)
    {
        (_service, _cluster, _containers, _recorder, _logs) =
            (scenario.Service!, cluster, cluster.Service!, recorder, logs);
        _ledger = new(_service, InputIds.New(), recorder);
        _search = new(_service, cluster, _ledger, recorder);
        _groups = new([.. (scenario.Load?.Consumers ?? []).Select(consumer => consumer.Group).OfType<string>()], recorder);
        var partitions = scenario.Topology.Topics
            .Where(topic => _service.Topics.Contains(topic.Name))
            .Select(topic => topic.Partitions);
        _row = Math.Clamp(InputsPerPartition * partitions.DefaultIfEmpty().Max(), MinRow, MaxRow);
        Operator = new(scenario, _containers, recorder);
    }

    public ServiceOperator Operator { get; }

    private TimeSpan RowTime => TimeSpan.FromSeconds(_row / _service.Input.Rate);

    public async Task WarmUpAsync(CancellationToken cancellationToken)
    {
        WaitReporter.Current = new(_recorder);
        _starting = _containers.StartAsync(cancellationToken);
        await _starting;
        var timeout = _service.PauseLimit > TeamService.DefaultPauseLimit
            ? _service.PauseLimit
            : TeamService.DefaultPauseLimit;
        if (!await WaitAsync(
            $"{_row} inputs in a row", timeout + RowTime, () => _ledger.RecordIfWorking(0, _row), cancellationToken))
        {
            throw await NotWorkingAsync(cancellationToken);
        }

        // A group without offsets may skip to the end after a restart, which production's group would not.
        var fed = _ledger.LastOffsets.ToDictionary(last => last.Key, _ => 0L);
        await WaitAsync("its first commits", FirstCommitTimeout, () => HasCommitted(fed), cancellationToken);
    }

    public async Task RunAsync(CancellationToken stop, CancellationToken abort)
    {
        WaitReporter.Current = new(_recorder);
        using var watching = new CancellationTokenSource();
        var watchers = Task.CompletedTask;
        try
        {
            await _starting;
            watchers = Task.WhenAll(
                _search.FollowAsync(watching.Token),
                FollowGroupsAsync(watching.Token),
                Operator.FollowZonesAsync(watching.Token));
            using InputFeeder feeder = _service.Input.Topic is null
                ? new RequestFeeder(_service, _containers.InputAddresses(), _ledger, _recorder)
                : new RecordFeeder(_service.Input, _cluster.Access, _ledger, _recorder);
            await feeder.RunAsync(stop, abort);
            await WaitAsync(
                "its last outputs and commits", _worksAgain ? _service.PauseLimit : InFlightTimeout, IsDrained, abort);
        }
        finally
        {
            await watching.CancelAsync();
            await Task.WhenAll(watchers, _containers.EndAsync(Path.Combine(_logs, "services")));
        }
    }

    public async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        await Operator.UndoAsync(cancellationToken);
        _ledger.Settle();
        _due = _ledger.LastOffsets.Where(last => CommittedOn(last.Key) is not null).ToDictionary();
        var from = _ledger.Sent;
        _worksAgain = await WaitAsync(
            "new inputs", _service.PauseLimit + RowTime, () => _ledger.RecordIfWorking(from, _row), cancellationToken);
    }

    public Task FinalReadAsync(CancellationToken cancellationToken) => _search.ReadAllAsync(cancellationToken);

    public void Dispose() => Operator.Dispose();

    private Task FollowGroupsAsync(CancellationToken stop)
    {
        var partitions = int.Parse(_cluster.KafkaSettings["offsets.topic.num.partitions"], CultureInfo.InvariantCulture);
        return new TopicTail(_cluster.Access, TopicClass.OffsetsName, partitions)
            .FollowAsync(record => _groups.Add(record.Key!, record.Value), stop);
    }

    private bool IsDrained() => _ledger.Count() is var (accepted, arrived) && accepted == arrived && HasCommitted(_due);

    private bool HasCommitted(Dictionary<int, long> offsets) => offsets.All(due => CommittedOn(due.Key) >= due.Value);

    private long? CommittedOn(int partition) => _groups.OffsetOf(_service.Group, _service.Input.Topic!, partition);

    /// <returns>False if the time ran out, or the service has ended for good. The checks judge both.</returns>
    private async Task<bool> WaitAsync(
        string what, TimeSpan timeout, Func<bool> isDone, CancellationToken cancellationToken)
    {
        var holds = false;
        var waiting = Wait.UntilAsync($"{_service.Name} to finish {what}", timeout, PollAsync, cancellationToken);
        await _recorder.RecordIfTimedOutAsync(waiting);
        return holds;

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            holds = isDone();
            var alive =
                await Task.WhenAll(_service.InstanceNames.Select(name => _containers.IsAliveAsync(name, cancelled)));
            var (accepted, arrived) = _ledger.Count();
            return new Look(holds || !alive.Contains(true), $"{arrived} of {accepted} inputs have arrived");
        }
    }

    private async Task<EnvironmentException> NotWorkingAsync(CancellationToken cancellationToken)
    {
        var (feed, (accepted, arrived)) = (_service.Input, _ledger.Count());
        var example = _containers.Secrets.Excerpt(_ledger.Ids.Fill(feed.Value, 0));
        var exits = _recorder.Snapshot().Of<ServiceProcess>()
            .Count(process => process.Change == ServiceChange.Exited && process.Instance == _service.Name);
        string?[] seen =
        [
            $"KafkaChaos sent {_ledger.Sent} inputs such as {example} to {feed.Topic ?? feed.Url!.Split('?')[0]}.",
            $"{accepted} were accepted, and {arrived} arrived.",
            accepted < _ledger.Sent / 2 && _ledger.LastRefusal is { } refusal ? $"The last answer was: {refusal}." : null,
            _search.Describe(),
            exits == 0 ? null : $"The service had {Checking.FindingText.Count(exits, "exit")}.",
            await _containers.LastLineAsync(_service.Name, cancellationToken) is { } line
                ? $"Its log ends with: {line}"
                : null,
        ];
        var remedy = arrived > 0
            ? "use a template that it neither rejects nor filters, and name all of its outputs, the main one first"
            : "read logs/services in the run folder; then check the template, the outputs, and the address of its brokers";
        return new(
            $"{_service.Name} did not pass on its inputs even without a fault, so nothing was judged.",
            _service.Name,
            string.Join(' ', seen.OfType<string>()),
            $"the ids of {_row} inputs in a row in its outputs",
            remedy);
    }
}
