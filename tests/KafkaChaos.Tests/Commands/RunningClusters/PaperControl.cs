using System.Net;
using System.Net.Sockets;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Commands;

/// <summary>Breaks nodes that are no more than ports of this machine.</summary>
internal sealed class PaperControl : INodeControl, INodeNetwork
{
    private readonly Dictionary<string, (IPEndPoint Address, TcpListener Listener)> _nodes = [];

    /// <summary>The nodes that are cut off.</summary>
    public HashSet<string> Cut { get; } = [];

    public string Means => "paper";

    public IReadOnlySet<Fault> Faults { get; init; } = new HashSet<Fault> { Fault.Kill, Fault.Stop, Fault.Start };

    public INodeNetwork? Network => Faults.Contains(Fault.Isolate) ? this : null;

    /// <summary>What was asked for, in order.</summary>
    public List<string> Asked { get; } = [];

    /// <summary>What fails, such as <c>start kafka-a</c>.</summary>
    public HashSet<string> Refused { get; } = [];

    /// <summary>What succeeds once without any effect, as the start of a broker that exits at once.</summary>
    public HashSet<string> Ineffective { get; } = [];

    /// <summary>Told of each action before it is taken.</summary>
    public Action<string> Acting { get; set; } = _ => { };

    /// <summary>Proves the nodes, or fails.</summary>
    public Func<IReadOnlyList<ControlledNode>, ClusterIdentity, Task> Identifying { get; set; } = (_, _) => Task.CompletedTask;

    /// <summary>Has a node listen.</summary>
    /// <returns>Its address.</returns>
    public string Run(string node)
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _nodes[node] = ((IPEndPoint)listener.LocalEndpoint, listener);
        return listener.LocalEndpoint.ToString()!;
    }

    /// <summary>Ends a node without being asked to.</summary>
    public void Crash(string node) => _nodes[node].Listener.Stop();

    public Task FindAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token) => Task.CompletedTask;

    public Task IdentifyAsync(IReadOnlyList<ControlledNode> nodes, ClusterIdentity cluster, CancellationToken token) =>
        Identifying(nodes, cluster);

    public Task DoAsync(Fault fault, ControlledNode node, TimeSpan patience, CancellationToken token)
    {
        var act = $"{FaultKind.Of(fault).Key} {node}";
        lock (Asked)
        {
            Asked.Add(act);
            Acting(act);
            if (Refused.Contains(act))
            {
                throw new EnvironmentException($"Nobody could {act}.", node.Name, "a refusal", "", "");
            }

            Cut.Remove(node.Name);
            Listen(node, fault.IsUndo() && !Ineffective.Remove(act));
        }

        return Task.CompletedTask;
    }

    public Task PrepareAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token) => Task.CompletedTask;

    public Task CutAsync(ControlledNode node, IReadOnlyList<ControlledNode> together)
    {
        Asked.Add($"isolate {node} with {string.Join(", ", together)}");
        Cut.Add(node.Name);
        Listen(node, false);
        return Task.CompletedTask;
    }

    public Task<(IReadOnlyList<string> Rules, long? Dropped)> LookAsync(ControlledNode node, CancellationToken token) =>
        Task.FromResult<(IReadOnlyList<string>, long?)>(Cut.Contains(node.Name) ? (["a rule"], 7) : ([], 0));

    public Task<ProcessState?> StateAsync(ControlledNode node, CancellationToken token) => Task.FromResult<ProcessState?>(null);

    public string CommandOf(Fault fault, ControlledNode node) => $"do {FaultKind.Of(fault).Key} {node}";

    private void Listen(ControlledNode node, bool isUp)
    {
        var (address, listener) = _nodes[node.Name];
        listener.Stop();
        if (isUp)
        {
            listener = new TcpListener(address);
            listener.Start();
            _nodes[node.Name] = (address, listener);
        }
    }

    public void Dispose() => _nodes.Values.ToList().ForEach(node => node.Listener.Stop());
}
