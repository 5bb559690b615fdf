using System.Collections.Concurrent;
using System.Globalization;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>Tells whether a container is ready for requests, as a load balancer would before it sends one.</summary>
/// <remarks>It runs the health check itself, because Docker's first try may come only after 30 s.</remarks>
internal sealed class ServiceReadiness(DockerEngine engine, ServiceLaunch launch, TimeSpan readyAfter)
{
    private const long NotExecutable = 126;
    private const long NotFound = 127;

    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(5);

    // By container, the last of its starts that became ready.
    private readonly ConcurrentDictionary<string, string> _readyStarts = [];

    /// <summary>A check may be wrong, or fail for as long as Kafka is down. The service must still meet requests.</summary>
    public TimeSpan HealthTimeout { get; init; } = TimeSpan.FromSeconds(30);

    public async Task<bool> IsReadyAsync(string container, CancellationToken cancellationToken)
    {
        var inspected = await engine.InspectAsync(launch.Isolated.ContainerOf(container), cancellationToken);
        if (inspected?.State is not { Running: true, Restarting: false, StartedAt: var start })
        {
            return false;
        }

        if (_readyStarts.GetValueOrDefault(container) == start)
        {
            return true;
        }

        var due = DateTimeOffset.Parse(start, CultureInfo.InvariantCulture) + readyAfter;
        var waited = DateTimeOffset.UtcNow - due;
        var test = inspected.Config?.Healthcheck?.Test;
        var isReady = waited >= TimeSpan.Zero
            && (waited > HealthTimeout || await PassesAsync(container, test, cancellationToken));
        if (isReady)
        {
            _readyStarts[container] = start;
        }

        return isReady;
    }

    private async Task<bool> PassesAsync(string container, IList<string>? test, CancellationToken cancellationToken)
    {
        string[]? command = test?.ToArray() switch
        {
            ["CMD-SHELL", var line] => ["sh", "-c", line],
            ["CMD", .. var words] => words,
            _ => null,
        };
        if (command is null)
        {
            return true;
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(CheckTimeout);
        try
        {
            // A check whose program the image lacks says nothing, however long one waits.
            var (code, _) = await new ServiceCommand(engine, launch).RunAsync(container, command, _ => { }, limit.Token);
            return code is 0 or NotExecutable or NotFound;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
