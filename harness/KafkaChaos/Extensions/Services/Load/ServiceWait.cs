using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Services;

/// <summary>Waits for something that a service does, but not for a service that has ended for good.</summary>
internal sealed class ServiceWait(Scenario scenario, IServiceContainers containers, ServiceLedger ledger, Recorder recorder)
{
    /// <summary>An analysis of the history costs too much for every poll.</summary>
    public static readonly TimeSpan EvidenceInterval = TimeSpan.FromMilliseconds(500);

    private readonly TeamService _service = scenario.Service!;

    /// <summary>The run as the checks would see it now.</summary>
    public Trial SoFar() => new(scenario, recorder.Snapshot(), scenario.Expect);

    /// <summary>Gives the service the time until the history shows something.</summary>
    public Task<bool> ForEvidenceAsync(string what, TimeSpan timeout, Func<Trial, bool> isShown, CancellationToken cancellationToken)
    {
        return ForPossibleAsync(what, timeout, PollAsync, cancellationToken);

        async Task<bool> PollAsync(CancellationToken cancelled)
        {
            var isDone = isShown(SoFar());
            await Task.Delay(isDone ? TimeSpan.Zero : EvidenceInterval, cancelled);
            return isDone;
        }
    }

    /// <summary>Waits for what the service owes, and records a timeout. The checks judge it.</summary>
    /// <returns>Whether it was done.</returns>
    public async Task<bool> ForDueAsync(
        string what, TimeSpan timeout, Func<bool> isDone, CancellationToken cancellationToken)
    {
        var waiting = UntilAsync(what, timeout, _ => Task.FromResult(isDone()), cancellationToken);
        await recorder.RecordIfTimedOutAsync(waiting);
        return waiting.IsCompletedSuccessfully && await waiting;
    }

    /// <summary>Gives the service the time for something that it doesn't have to do.</summary>
    /// <returns>Whether it was done.</returns>
    public Task<bool> ForPossibleAsync(string what, TimeSpan timeout, Func<bool> isDone, CancellationToken cancellationToken) =>
        ForPossibleAsync(what, timeout, _ => Task.FromResult(isDone()), cancellationToken);

    /// <inheritdoc cref="ForPossibleAsync(string, TimeSpan, Func{bool}, CancellationToken)"/>
    public async Task<bool> ForPossibleAsync(
        string what, TimeSpan timeout, Func<CancellationToken, Task<bool>> isDoneAsync, CancellationToken cancellationToken)
    {
        try
        {
            return await UntilAsync(what, timeout, isDoneAsync, cancellationToken);
        }
        catch (WaitException)
        {
            return false;
        }
    }

    public async Task<bool> IsAliveAsync(CancellationToken cancellationToken)
    {
        var alive = await Task.WhenAll(_service.InstanceNames.Select(name => containers.IsAliveAsync(name, cancellationToken)));
        return alive.Contains(true);
    }

    private async Task<bool> UntilAsync(
        string what, TimeSpan timeout, Func<CancellationToken, Task<bool>> isDoneAsync, CancellationToken cancellationToken)
    {
        var isDone = false;
        await Wait.UntilAsync($"{_service.Name} to {what}", timeout, PollAsync, cancellationToken);
        return isDone;

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            isDone = await isDoneAsync(cancelled);
            var isOver = isDone || !await IsAliveAsync(cancelled);
            var (accepted, arrived) = ledger.Count();
            var failure = ledger.CommandError is { } error ? $", and the output command failed ({error})" : "";
            return new(isOver, $"{arrived} of {accepted} inputs have arrived{failure}");
        }
    }
}
