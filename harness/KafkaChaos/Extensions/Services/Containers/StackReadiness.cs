using System.Net;
using KafkaChaos.Agents;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Waits until services of a Compose file can be used, and until the jobs that set Kafka up have ended.</summary>
internal sealed class StackReadiness(DockerEngine engine, ServiceLaunch launch, Action<string> say)
{
    // Compose itself wouldn't wait at all, so a service that takes longer only gets a warning.
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);

    private readonly ServiceLogs _logs = new(engine, launch);
    private readonly ServiceReadiness _readiness = new(engine, launch, TimeSpan.Zero) { HealthTimeout = TimeSpan.MaxValue };

    /// <summary>Whether a service must also listen at a port that it publishes. Most databases have no health check.</summary>
    public bool AwaitsPorts { get; init; }

    /// <summary>Tells by its name that a supposed job has turned out to be a consumer, which won't end.</summary>
    public Func<string, bool> IsConsumer { get; init; } = _ => false;

    public Task AwaitAsync(IEnumerable<ComposeEntry> services, CancellationToken cancellationToken) =>
        Task.WhenAll(services.Select(service => AwaitReadyAsync(service, cancellationToken)));

    private async Task AwaitReadyAsync(ComposeEntry service, CancellationToken cancellationToken)
    {
        var isJob = launch.Project.SetUpJobs.Contains(service);
        string? trouble = null;
        try
        {
            await Wait.UntilAsync($"{service.Name} to be ready", ReadyTimeout, PollAsync, cancellationToken);
        }
        catch (WaitException)
        {
            var lack = isJob ? "has not ended" : "has not passed its health check or opened a port";
            trouble = $"{lack} after {Durations.WholeSeconds(ReadyTimeout)}";
        }

        if (trouble is not null)
        {
            var lastLine = await _logs.LastLineAsync(service.Name, DateTimeOffset.UtcNow, cancellationToken);
            say($"warning: {service.Name} {trouble}{(lastLine is null ? "" : $": {lastLine}")}");
        }

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            var state = (await engine.InspectAsync(launch.Isolated.ContainerOf(service.Name), cancelled))?.State;
            trouble = state switch
            {
                { Running: false, ExitCode: not 0 and var code } => $"exited with code {code}",
                { Health.Status: "unhealthy" } => "is unhealthy",
                _ => null,
            };

            // With `restart: always`, a job that has done its work never stays down.
            var isDone = isJob && (state is { Restarting: true, ExitCode: 0 } || IsConsumer(service.Name));
            var isSettled = trouble is not null || isDone || state is not { Running: true };
            return new(isSettled || (!isJob && await IsReadyAsync(service, cancelled)), "");
        }
    }

    // A file may also publish ports that nothing opens, such as a debugger's, so one is enough.
    private async Task<bool> IsReadyAsync(ComposeEntry service, CancellationToken cancellationToken)
    {
        if (!await _readiness.IsReadyAsync(service.Name, cancellationToken))
        {
            return false;
        }

        var address = IPAddress.Parse(launch.Network.AddressOf(service));
        var published = PublishedPort.Of(service).Where(port => AwaitsPorts && port.IsTcp);
        List<IPEndPoint> ports = [.. published.Select(port => new IPEndPoint(address, port.Target))];
        using var connection = await ServerChoice.ConnectAsync(ports, turn: 0, skipsFrozen: false, ConnectTimeout);
        return ports.Count == 0 || connection is not null;
    }
}
