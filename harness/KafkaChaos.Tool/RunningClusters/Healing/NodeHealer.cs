using System.ComponentModel;
using System.Diagnostics;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Undoes the faults of one node: once for a step, or until the node is healthy when a run ends.</summary>
internal sealed class NodeHealer(
    ControlledNode node, INodeControl control, IClusterAdmin admin, UndoJournal journal, HealingTimes times)
{
    private const int MostTries = 5;

    // ZooKeeper expires sessions at its ticks, and the brokers hear of it later.
    private static readonly TimeSpan SessionMargin = TimeSpan.FromSeconds(5);

    // A process with the same id that began later than this is another one.
    private static readonly TimeSpan StartTolerance = TimeSpan.FromSeconds(2);

    private readonly NodeProbe _probe = new(node, control, admin);
    private Task _undoing = Task.CompletedTask;
    private Action<string> _say = _ => { };
    private string? _failure;

    private BrokenNode? Broken => journal.State.Broken.GetValueOrDefault(node.Name);

    /// <summary>Applies an undo once. If the run is cancelled meanwhile, the undo goes on.</summary>
    /// <exception cref="EnvironmentException">It failed.</exception>
    public async Task UndoAsync(Fault undo, TimeSpan timeout, CancellationToken token)
    {
        await WaitForOldSessionAsync(undo, token);
        token.ThrowIfCancellationRequested();
        _undoing = ApplyAsync(undo, timeout);
        await _undoing.WaitAsync(token);
    }

    /// <summary>Works through what the journal has for the node, until the node is healthy.</summary>
    /// <returns>Null if it is ready again.</returns>
    public async Task<UnhealedNode?> HealAsync(Action<string> say)
    {
        if (Broken is not { } broken)
        {
            return null;
        }

        _say = say;
        say($"healing {node}");
        await WaitForFaultCommandAsync(broken.FaultCommand);
        var areUndone = await UndoAllAsync(broken);
        var health = await KeepStartingAsync(areUndone ? times.Node : times.Start);
        if (health == NodeHealth.NotReady)
        {
            var isRunning = await _probe.IsRunningAsync();
            var needsStart = !isRunning && control.Faults.Contains(Fault.Start);
            var command = needsStart ? control.CommandOf(Fault.Start, node) : broken.Last.Command;
            var seen = isRunning
                ? "It runs, but doesn't answer as a member of the cluster."
                : "It doesn't stay up when it is started.";
            return new(node.Name, control.Shown(command), _failure ?? $"{seen} Read its log.");
        }

        say(health == NodeHealth.Healthy ? $"{node} is healthy" : $"{node} is ready, and its replicas still catch up");
        journal.Note(new UndoDone(node.Name, null));
        return null;
    }

    // Docker and Kubernetes ignore the start of a node that runs. A command may launch a second process instead.
    private async Task<bool> UndoAllAsync(BrokenNode broken)
    {
        var isManaged = await _probe.IsReportedRunningAsync() is not null;
        if (isManaged)
        {
            await _undoing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        var areUndone = true;
        var undos = broken.Undos.Select(needed => needed.Undo).Where(undo => isManaged || undo != Fault.Start);
        foreach (var undo in undos.OrderBy(undo => FaultKind.Of(undo).Turn))
        {
            areUndone &= await TryUndoAsync(undo);
        }

        // Without an address, only the cluster's metadata can show that the node woke up and needs no start.
        if (!isManaged && _probe.Endpoint is null && _failure is null && undos.Any())
        {
            await Task.Delay(times.Rejoin);
        }

        return areUndone;
    }

    /// <summary>Polls the node until it is healthy, and starts it whenever it has no process.</summary>
    private async Task<NodeHealth> KeepStartingAsync(TimeSpan timeout)
    {
        var clock = Stopwatch.StartNew();
        TimeSpan? healthySince = null;
        Task<bool>? starting = null;
        while (true)
        {
            var health = await _probe.HealthAsync();
            var isThreatened = Broken?.FaultCommand is { } command && IsAlive(command);
            healthySince = health == NodeHealth.Healthy && !isThreatened ? healthySince ?? clock.Elapsed : null;
            var cannotStart = health == NodeHealth.NotReady && starting is { IsCompleted: true } && !await starting;
            if (clock.Elapsed - healthySince >= times.Steady || cannotStart || clock.Elapsed > timeout)
            {
                return health;
            }

            if (health == NodeHealth.NotReady && starting is not { IsCompleted: false } && await IsStartDueAsync())
            {
                // A start command may stay in the foreground, so the polls don't wait for it.
                starting = TryUndoAsync(Fault.Start);
                timeout = times.Node;
            }

            await Task.Delay(times.Interval);
        }
    }

    private async Task<bool> IsStartDueAsync()
    {
        var isStarting = !_undoing.IsCompleted || DateTimeOffset.UtcNow - Broken?.LastStart < times.Start;
        return control.Faults.Contains(Fault.Start) && !isStarting && !await _probe.IsRunningAsync();
    }

    private async Task<bool> TryUndoAsync(Fault undo)
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                await UndoAsync(undo, times.Start, CancellationToken.None);
                _failure = undo == Fault.Start ? null : _failure;
                return true;
            }
            catch (EnvironmentException failure)
            {
                _failure = $"{failure.What} Seen: {failure.Seen}";
            }

            // Some commands fail because they have nothing to do: a process runs already, or none is left to resume.
            var isRunning = await _probe.IsRunningAsync();
            if (undo == Fault.Start ? isRunning && await _probe.IsReportedRunningAsync() is null : !isRunning)
            {
                return true;
            }

            if (tries == MostTries)
            {
                return false;
            }

            _say($"{_failure}; trying again");
            await Task.Delay(times.Retry * Math.Pow(2, tries - 1));
        }
    }

    private async Task ApplyAsync(Fault undo, TimeSpan timeout)
    {
        if (undo == Fault.Start)
        {
            journal.Note(new StartTried(node.Name));
        }

        try
        {
            await control.DoAsync(undo, node, timeout, CancellationToken.None);
        }
        catch (EnvironmentException) when (undo == Fault.Start)
        {
            journal.Note(new StartFailed(node.Name));
            throw;
        }
    }

    // While ZooKeeper has the session of a broker that was killed, a new process exits with NodeExists.
    private async Task WaitForOldSessionAsync(Fault undo, CancellationToken token)
    {
        if (undo != Fault.Start || node.Kind != NodeKind.Kafka || journal.Header.Session is not { } session)
        {
            return;
        }

        // If ZooKeeper lost its quorum, the session begins anew when that is back.
        var timeout = 2 * (session + SessionMargin);
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < timeout && !await _probe.IsRunningAsync() && await MayBeRegisteredAsync())
        {
            await Task.Delay(times.Interval, token);
        }

        async Task<bool> MayBeRegisteredAsync() => await admin.TryDescribeAsync().WaitAsync(token) is { } metadata
            ? _probe.FindIn(metadata) is not null
            : DateTimeOffset.UtcNow - Broken?.Last.At < session + SessionMargin;
    }

    // The command outlives a run that was killed, and would break the node again after it was healed.
    private async Task WaitForFaultCommandAsync(FaultCommandStarted? command)
    {
        if (command is null || !IsAlive(command))
        {
            return;
        }

        _say($"waiting for the command that breaks {node} (process {command.Process})");
        var clock = Stopwatch.StartNew();
        while (IsAlive(command) && clock.Elapsed < times.Start)
        {
            await Task.Delay(times.Interval);
        }
    }

    private static bool IsAlive(FaultCommandStarted command)
    {
        try
        {
            using var process = Process.GetProcessById(command.Process);
            var isSame = process.StartTime.ToUniversalTime() < command.At.UtcDateTime + StartTolerance;

            // In a container, nobody may collect an orphan that has ended. It has no memory left.
            return isSame && process.VirtualMemorySize64 > 0;
        }
        catch (Exception gone) when (gone is ArgumentException or InvalidOperationException or Win32Exception)
        {
            return false;
        }
    }
}
