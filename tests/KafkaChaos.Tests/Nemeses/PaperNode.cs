using System.Globalization;
using System.Text;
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

    /// <summary>How the next commands fail. All later ones succeed.</summary>
    public Queue<CommandEnd> CommandEnds { get; } = new();

    public async Task ExecuteAsync(IReadOnlyList<string> command, Stream output, CancellationToken token)
    {
        if (CommandEnds.TryDequeue(out var end))
        {
            await output.WriteAsync(Encoding.UTF8.GetBytes(end.Output), token);
            var seen = $"exit code {end.Code}: {end.Errors}";
            throw new EnvironmentException("a command failed", node.Name, seen, "exit code 0", "read its output")
            {
                CommandErrors = end.Errors,
            };
        }
    }

    public Task SyncAsync(CancellationToken token) => Task.CompletedTask;

    public Task<IReadOnlyList<StampedLine>> LastLinesAsync(int lines, CancellationToken token) =>
        Task.FromResult<IReadOnlyList<StampedLine>>(
            [.. container.Log.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(StampedLine.Read).OfType<StampedLine>()]);

    // The caller opens a log again that has ended, so that is as good as following it.
    IAsyncEnumerable<StampedLine> INode.ReadLogAsync(DateTimeOffset since, bool follows, CancellationToken token) => container.Log
        .Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .Select(StampedLine.Read)
        .OfType<StampedLine>()
        .Where(line => line.At >= since)
        .ToAsyncEnumerable();

    private static Task DoAsync(Action act)
    {
        act();
        return Task.CompletedTask;
    }

    internal sealed record CommandEnd(int Code, string Output, string Errors);
}
