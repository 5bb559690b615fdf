using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Waits for something that a service does, but not for a service that has ended for good.</summary>
internal sealed class ServiceWait(TeamService service, IServiceContainers containers, ServiceLedger ledger, Recorder recorder)
{
    /// <summary>Waits for what the service owes, and records a timeout. The checks judge it.</summary>
    /// <returns>Whether it was done.</returns>
    public async Task<bool> ForDueAsync(
        string what, TimeSpan timeout, Func<bool> isDone, CancellationToken cancellationToken)
    {
        var holds = false;
        await recorder.RecordIfTimedOutAsync(UntilAsync(what, timeout, () => holds = isDone(), cancellationToken));
        return holds;
    }

    /// <summary>Gives the service the time for something that it doesn't have to do.</summary>
    /// <returns>Whether it was done.</returns>
    public async Task<bool> ForPossibleAsync(
        string what, TimeSpan timeout, Func<bool> isDone, CancellationToken cancellationToken)
    {
        var holds = false;
        try
        {
            await UntilAsync(what, timeout, () => holds = isDone(), cancellationToken);
            return holds;
        }
        catch (WaitException)
        {
            return false;
        }
    }

    public async Task<bool> IsAliveAsync(CancellationToken cancellationToken)
    {
        var alive = await Task.WhenAll(service.InstanceNames.Select(name => containers.IsAliveAsync(name, cancellationToken)));
        return alive.Contains(true);
    }

    private Task UntilAsync(string what, TimeSpan timeout, Func<bool> isDone, CancellationToken cancellationToken)
    {
        return Wait.UntilAsync($"{service.Name} to {what}", timeout, PollAsync, cancellationToken);

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            var isOver = isDone() || !await IsAliveAsync(cancelled);
            var (accepted, arrived) = ledger.Count();
            return new(isOver, $"{arrived} of {accepted} inputs have arrived");
        }
    }
}
