using System.Collections.Concurrent;
using System.Globalization;
using System.Threading.Channels;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Services;

/// <summary>Records Docker's events about the containers of a service.</summary>
internal sealed class ServiceProcessFeed(DockerEngine engine, RunIdentity run, ServiceLogs logs, Recorder recorder)
{
    private readonly ConcurrentQueue<(string Container, DateTimeOffset At, bool IsDue)> _orders = [];
    private readonly Channel<Message> _events = Channel.CreateUnbounded<Message>();
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _firstExits = [];

    /// <summary>Says whether an exit from now on is the run's doing.</summary>
    public void ExpectExit(string container, bool isDue) => _orders.Enqueue((container, DateTimeOffset.UtcNow, isDue));

    /// <summary>Ends when the history has an exit of the container.</summary>
    public Task FirstExitOf(string container) => ExitSignal(container).Task;

    public void End() => _events.Writer.TryComplete();

    /// <summary>Follows them until <see cref="End"/>.</summary>
    public async Task FollowAsync()
    {
        var parameters = new ContainerEventsParameters
        {
            Since = DateTimeOffset.UtcNow.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
            Filters = new Dictionary<string, IDictionary<string, bool>>
            {
                ["label"] = new Dictionary<string, bool>
                {
                    [$"{RunIdentity.RunLabel}={run.Id}"] = true,
                    [IsolatedProject.ContainerLabel] = true,
                },
            },
        };
        using var stop = new CancellationTokenSource();
        var queue = new Immediately<Message>(message => _events.Writer.TryWrite(message));
        var following = engine.Client.System.MonitorEventsAsync(parameters, queue, stop.Token);
        try
        {
            await foreach (var message in _events.Reader.ReadAllAsync())
            {
                await RecordAsync(message);
            }

            // A feed that broke off may have missed an exit.
            await (following.IsCompleted ? following : Task.CompletedTask);
        }
        finally
        {
            await stop.CancelAsync();
        }
    }

    private async Task RecordAsync(Message message)
    {
        var attributes = message.Actor.Attributes;
        var container = attributes[IsolatedProject.ContainerLabel];
        var at = DateTimeOffset.UnixEpoch.AddTicks((message.TimeNano ?? 0) / TimeSpan.NanosecondsPerTick);
        ServiceChange? change = message.Action switch
        {
            "start" => ServiceChange.Started,
            "die" when _orders.LastOrDefault(order => order.Container == container && order.At <= at).IsDue =>
                ServiceChange.Ended,
            "die" => ServiceChange.Exited,
            "health_status: healthy" => ServiceChange.Healthy,
            "health_status: unhealthy" => ServiceChange.Unhealthy,
            _ => null,
        };
        if (change is null)
        {
            return;
        }

        recorder.Record(new ServiceProcess(container, change.Value)
        {
            At = recorder.Now,
            ExitCode = attributes.TryGetValue("exitCode", out var code)
                ? long.Parse(code, CultureInfo.InvariantCulture)
                : null,
            LastLine = change == ServiceChange.Exited
                ? await logs.LastLineAsync(container, at, CancellationToken.None)
                : null,
        });
        if (change == ServiceChange.Exited)
        {
            ExitSignal(container).TrySetResult();
        }
    }

    private TaskCompletionSource ExitSignal(string container) =>
        _firstExits.GetOrAdd(container, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
}
