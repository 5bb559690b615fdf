using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Services;

/// <summary>Starts a team's service, feeds it, and gives it the time to show what it does with each input.</summary>
internal sealed class ServiceLoad : IWorkload, IDisposable
{
    private static readonly TimeSpan InFlightTimeout = TimeSpan.FromSeconds(5);

    private readonly Scenario _scenario;
    private readonly TeamService _service;
    private readonly ICluster _cluster;
    private readonly IServiceContainers _containers;
    private readonly Recorder _recorder;
    private readonly string _logs;
    private readonly ServiceLedger _ledger;
    private readonly OutputSearch _search;
    private readonly GroupLog _groups;
    private readonly ServiceWait _wait;
    private readonly ServiceWarmUp _warmUp;
    private readonly ServiceOperator _operator;
    private Task _starting = Task.CompletedTask;
    private ServiceLearned? _learned;
    private RecordSample? _sample;

    // The first input of the row that arrived after the recovery, and when that row was complete.
    private (int First, TimeSpan At)? _worksAgain;

    public ServiceLoad(
        Scenario scenario,
        ICluster cluster,
        IServiceContainers containers,
        ClientOwners owners,
        Recorder recorder,
        string logs,
        SharedWarmUp shared)
    {
        (_scenario, _service, _cluster, _containers) = (scenario, scenario.Service!, cluster, containers);
        (_recorder, _logs) = (recorder, logs);
        _ledger = new(_service, InputIds.For(_service.Input), recorder);
        _search = new(_service, cluster, containers, _ledger, recorder);
        var groupsOfLoad = (scenario.Load?.Consumers ?? []).Select(consumer => consumer.Group).OfType<string>();
        _groups = new([.. groupsOfLoad], owners.Of, recorder);
        _wait = new(scenario, _containers, _ledger, recorder);
        var topics = new TopicCheck(_service, new(scenario, cluster, _ledger.Ids, recorder), _containers, _wait);
        var failure = new WarmUpFailure(_service, _containers, _ledger, _search, topics, recorder);
        _warmUp = new(scenario, cluster, containers, _ledger, _wait, topics, failure, shared, recorder);
        _operator = new(scenario, _containers, recorder);
    }

    /// <summary>Null until the warm-up has ended.</summary>
    public ServiceSteps? Steps { get; private set; }

    public async Task WarmUpAsync(CancellationToken cancellationToken)
    {
        WaitReporter.Current = new(_recorder);
        _starting = StartAsync(cancellationToken);
        await _starting;
        _learned = await _warmUp.LearnAsync(cancellationToken);
        _search.Settle(_warmUp.Row);
        Steps = new(_scenario, _learned, _operator, _ledger, _search, _wait, _recorder);

        // Nobody has waited for a job that goes on when it has created its topics.
        await ReplicateAsync(cancellationToken);
    }

    public async Task RunAsync(CancellationToken stop, CancellationToken abort)
    {
        WaitReporter.Current = new(_recorder);
        using var watching = new CancellationTokenSource();

        // The start already needs the groups, which show that a supposed job is a consumer.
        var watchers = FollowGroupsAsync(watching.Token);
        try
        {
            await _starting;
            watchers = Task.WhenAll(watchers, _search.FollowAsync(watching.Token), _operator.FollowZonesAsync(watching.Token));
            using var feeder = FeederFor(_ledger);
            await feeder.RunAsync(stop, abort);
            await DrainAsync(abort);
        }
        finally
        {
            await watching.CancelAsync();
            await Task.WhenAll(watchers, _containers.EndAsync(Path.Combine(_logs, "services")));
        }
    }

    public async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        await _operator.UndoAsync(cancellationToken);
        _search.Interrupt();
        _ledger.Settle();
        var recovered = _recorder.Now;
        if (await Steps!.WaitForRowAsync(cancellationToken) is { } first)
        {
            _ledger.RecordRow(first, Steps.Row);
            _worksAgain = (first, _recorder.Now);
            await Steps.WaitForCommitsAsync(recovered, TimeSpan.Zero, cancellationToken);
            await new FilterSearch(_service, _learned!, _ledger, _wait).RunAsync(first, cancellationToken);
        }
    }

    public async Task FinalReadAsync(CancellationToken cancellationToken)
    {
        await _search.ReadAllAsync(cancellationToken);
        if (_worksAgain is not null)
        {
            var absence = new AbsenceTest(_service, _cluster, _containers, FeederFor, _recorder);
            await absence.RunAsync(new(_ledger.Ids.Prefix - 1), cancellationToken);
        }
    }

    public void Dispose() => _operator.Dispose();

    private InputFeeder FeederFor(ServiceLedger ledger)
    {
        var outage = OutputCuts.Outlived(_scenario);
        return _service.Input.Topic is null
            ? new RequestFeeder(_service, _containers, ledger, outage, _recorder)
            : new RecordFeeder(_service.Input, _sample, _cluster, ledger, outage, _recorder);
    }

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        await _containers.StartAsync(cancellationToken);
        await ReplicateAsync(cancellationToken);

        // Of a service that has exited, or whose input has no name, the warm-up has the better message.
        if (_service.Input is { Sample: not null, Topic: not ServiceFeed.UnnamedTopic } && await _wait.IsAliveAsync(cancellationToken))
        {
            _sample = await SampleSearch.FindAsync(_service, _search.TailOf(_service.Input.Topic!), cancellationToken);
            _recorder.Record(_sample.Describe(_recorder.Now));
        }
    }

    private async Task ReplicateAsync(CancellationToken cancellationToken)
    {
        if (_containers.HasTopicJobs || _service.SetUp is not null)
        {
            using var leaders = new PartitionLeaders(_cluster);
            await leaders.ReplicateAsync(cancellationToken);
        }
    }

    private Task FollowGroupsAsync(CancellationToken stop)
    {
        var partitions = int.Parse(_cluster.KafkaSettings["offsets.topic.num.partitions"], CultureInfo.InvariantCulture);
        return new TopicTail(_cluster.Access, TopicClass.OffsetsName, partitions)
            .FollowAsync(record => _groups.Add(record.Message.Key!, record.Message.Value), stop);
    }

    // A commit doesn't end the wait for an output, because an outbox or a retry topic commits first and writes later.
    private async Task DrainAsync(CancellationToken cancellationToken)
    {
        if (_worksAgain is not { } row)
        {
            await _wait.ForDueAsync("finish its last outputs", InFlightTimeout, HasAllOutputs, cancellationToken);
            return;
        }

        await _wait.ForDueAsync("finish its last outputs", _service.PauseLimit, HasHadItsTime, cancellationToken);

        // The search for a filter counts toward the time of the older inputs.
        bool HasHadItsTime() => HasAllOutputs() || (_recorder.Now - row.At >= _service.PauseLimit && _ledger.HaveArrived(row.First..));
    }

    private bool HasAllOutputs() => _ledger.HaveArrived(..);
}
