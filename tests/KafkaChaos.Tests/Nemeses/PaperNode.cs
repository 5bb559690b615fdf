using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>A node whose process is a few values.</summary>
/// <param name="node">Which.</param>
/// <param name="container">Its process.</param>
/// <param name="address">Where it answers.</param>
internal sealed class PaperNode(Node node, PaperContainer container, string address) : INode
{
    public Node Node => node;

    public PaperContainer Container => container;

    public string Endpoint => $"{address}:{(node.Kind == NodeKind.ZooKeeper ? NodeConfiguration.ZooKeeperPort : NodeConfiguration.KafkaPort)}";

    public string ControllerEndpoint => $"{address}:{NodeConfiguration.ControllerPort}";

    public string Software => $"{node.Kind} on paper";

    public IReadOnlyList<string> ClassPath => [];

    public Task<ProcessState> StateAsync(CancellationToken token) => Task.FromResult(new ProcessState(
        container.Running, container.Paused, container.ExitCode, DateTimeOffset.Parse(container.Started, CultureInfo.InvariantCulture), container.Running ? null : DateTimeOffset.Parse(container.Finished, CultureInfo.InvariantCulture)));

    public async Task<long> ExitAsync(CancellationToken token)
    {
        await container.Ended.WaitAsync(token);
        return container.ExitCode;
    }

    public Task KillAsync(CancellationToken token) => DoAsync(() => container.End(137));

    public Task StopAsync(TimeSpan patience, CancellationToken token) => DoAsync(() => container.End(container.StopsWith));

    public Task PauseAsync(CancellationToken token) => DoAsync(() => container.Pause(true));

    public Task UnpauseAsync(CancellationToken token) => DoAsync(() => container.Pause(false));

    public Task StartAsync(CancellationToken token) => DoAsync(container.Start);

    /// <summary>What the next commands print before they fail. All later ones succeed.</summary>
    public Queue<string> CommandErrors { get; } = new();

    public Task ExecuteAsync(IReadOnlyList<string> command, Stream output, CancellationToken token) =>
        CommandErrors.TryDequeue(out var error)
            ? Task.FromException(new EnvironmentException("a command failed", node.Name, error, "exit code 0", "read its output"))
            : Task.CompletedTask;

    public Task SyncAsync(CancellationToken token) => Task.CompletedTask;

    public Task<IReadOnlyList<StampedLine>> LastLinesAsync(int lines, CancellationToken token) =>
        Task.FromResult<IReadOnlyList<StampedLine>>(
            [.. container.Log.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(StampedLine.Read).OfType<StampedLine>()]);

    private static Task DoAsync(Action act)
    {
        act();
        return Task.CompletedTask;
    }
}
