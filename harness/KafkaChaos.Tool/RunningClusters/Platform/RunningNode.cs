using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>A node of a cluster that somebody else runs: it can be asked as a client asks and, where the user listed it, its process can be broken.</summary>
/// <param name="node">Which.</param>
/// <param name="endpoint">The address that the cluster gives to clients.</param>
/// <param name="process">Null where it may not be touched.</param>
internal sealed class RunningNode(Node node, string endpoint, RunningProcess? process) : INode
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private RunningProcess Process => process ?? throw new EnvironmentException(
        $"KafkaChaos doesn't touch {node.Name}.", node.Name, "a node that isn't listed under nodes", "a node that you allowed it to break", "list the node under cluster.nodes, or choose another target");

    public Node Node => node;

    public string Endpoint => endpoint;

    public string ControllerEndpoint => throw OutOfReach("its quorum");

    // Which release, no client is told for certain.
    public string Software => node.Kind.ToString();

    public IReadOnlyList<string> ClassPath => throw OutOfReach("its programs");

    // Since ever: whoever asks wants to know whether a registration may be of an earlier life.
    public Task<ProcessState> StateAsync(CancellationToken token) => process?.StateAsync(token) ?? Task.FromResult(new ProcessState(true, false, 0, DateTimeOffset.MinValue, null));

    // Nobody tells.
    public async Task<long> ExitAsync(CancellationToken token)
    {
        await Task.Delay(Timeout.Infinite, token);
        return 0;
    }

    public Task KillAsync(CancellationToken token) => Process.BreakAsync(Fault.Kill, Patience, token);

    public Task StopAsync(TimeSpan patience, CancellationToken token) => Process.BreakAsync(Fault.Stop, patience, token);

    public Task PauseAsync(CancellationToken token) => Process.BreakAsync(Fault.Pause, Patience, token);

    public Task UnpauseAsync(CancellationToken token) => Process.CureAsync(Fault.Resume, Patience, token);

    public Task StartAsync(CancellationToken token) => Process.CureAsync(Fault.Start, Patience, token);

    public Task ExecuteAsync(IReadOnlyList<string> command, Stream output, CancellationToken token) => throw OutOfReach("its disk");

    public Task SyncAsync(CancellationToken token) => throw OutOfReach("its disk");

    public Task<IReadOnlyList<StampedLine>> LastLinesAsync(int lines, CancellationToken token) => Task.FromResult<IReadOnlyList<StampedLine>>([]);

    private EnvironmentException OutOfReach(string what) =>
        new($"KafkaChaos can't reach {what} from outside.", node.Name, "a cluster that somebody else runs", "a node that KafkaChaos started", "look at the node yourself");
}
