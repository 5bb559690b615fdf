using System.Threading.Channels;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Keeps a client's process running while its zone is there, as an orchestrator does.</summary>
/// <remarks>A process that ends by itself is not started again: that is the run's result.</remarks>
/// <param name="stage">Of the run.</param>
/// <param name="name">Of the producer, or of a member of a group.</param>
/// <param name="program">Has its zone, and when it starts.</param>
/// <param name="begin">Prepares the next process.</param>
internal sealed class ClientRunner(ClientStage stage, string name, ClientProgram program, Func<IClientReports> begin) : IDisposable
{
    // A client that never connected would only wait for its own timeouts.
    private static readonly TimeSpan ShortGracePeriod = TimeSpan.FromSeconds(5);

    private readonly ClientLog _log = new(stage.Logs, name, stage.Recorder.Secrets);
    private readonly List<IClientReports> _sessions = [];
    private volatile ClientProcess? _process;
    private volatile string? _failure;
    private volatile bool _isDue;

    /// <summary>What happened to a client that is of no use any more; null for any other.</summary>
    public string? Failure => (_failure ?? _process?.Failure) is { } reason ? $"{name} stopped: {reason}" : null;

    /// <summary>Whether it is meant to work now, and hasn't failed.</summary>
    public bool IsRunning => _isDue && Failure is null;

    public string Name => name;

    private bool HasWorked => _sessions.Exists(session => session.HasWorked);

    /// <summary>Follows the run's faults until <paramref name="stop"/>. The process then still runs.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        var presence = new ClientPresence(stage.Scenario, program);
        var faults = Channel.CreateUnbounded<HistoryEvent>();
        stage.Recorder.Recorded += Queue;
        using var ending = stop.Register(() => faults.Writer.TryComplete());
        try
        {
            await FollowAsync(presence);
            await foreach (var fault in faults.Reader.ReadAllAsync(CancellationToken.None))
            {
                presence.Add(fault);
                await FollowAsync(presence);
            }
        }
        finally
        {
            stage.Recorder.Recorded -= Queue;
        }

        void Queue(HistoryEvent happened)
        {
            if (happened is FaultRequested or FaultApplied)
            {
                faults.Writer.TryWrite(happened);
            }
        }
    }

    /// <summary>Ends the process, after <see cref="RunAsync"/> has returned.</summary>
    /// <param name="gracePeriod">How long it may take to finish.</param>
    /// <param name="mustHaveWorked">Whether it is a failure that it never reached the brokers.</param>
    /// <param name="cancellationToken">Cuts the grace period short.</param>
    public async Task EndAsync(TimeSpan gracePeriod, bool mustHaveWorked, CancellationToken cancellationToken)
    {
        if (_process is not { } process)
        {
            return;
        }

        await process.EndAsync(HasWorked ? gracePeriod : ShortGracePeriod, cancellationToken);

        // Only now all of its output has been read.
        if (!HasWorked && mustHaveWorked && Failure is null && !stage.WasCutShort)
        {
            _sessions[^1].Fail(ProducerFailure.Silent, $"it didn't connect, or it reports in another format. {_log.LastLines}");
        }
    }

    public void Dispose() => _log.Dispose();

    private async Task FollowAsync(ClientPresence presence)
    {
        _isDue = presence.IsPresent;
        if (Failure is not null)
        {
            return;
        }

        if (!presence.Runs && _process is { } lost)
        {
            await lost.EndAsync(TimeSpan.Zero, CancellationToken.None);
            (_failure, _process) = (lost.Failure, null);
        }
        else if (presence.Runs && _process is null)
        {
            await StartAsync();
        }

        await (_process?.FreezeAsync(presence.IsFrozen) ?? Task.CompletedTask);
    }

    private async Task StartAsync()
    {
        var reports = begin();
        _sessions.Add(reports);
        try
        {
            _process = new ClientProcess(await stage.Containers.StartAsync(reports.Launch, CancellationToken.None), reports, _log);
        }
        catch (EnvironmentException refused)
        {
            var reason = $"it could not be started: {refused.Seen}";
            reports.Fail(ProducerFailure.Exited, reason);
            _failure = reason;
        }
    }
}
