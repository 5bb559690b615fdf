using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Ends, freezes and starts the processes of a cluster that somebody else runs, by whatever runs them.</summary>
/// <remarks>
/// What may be done to whom is decided before it is asked, and whether it showed is seen from outside, so each implementation only
/// <list type="bullet">
/// <item>touches the node that it is given, and refuses one that it can't tell from others;</item>
/// <item>returns when the thing is done, also where the run was cancelled meanwhile: what is under way would else outlast the healing;</item>
/// <item>takes the start of a node that runs, the resume of one that isn't frozen and the heal of one that isn't cut off as done: healing asks again;</item>
/// <item>throws an <see cref="EnvironmentException"/> for all that it can't do or that fails.</item>
/// </list>
/// Another way in is one more class, a key of <c>cluster:</c> that asks for it, and a line in <c>NodeControls</c>.
/// </remarks>
internal interface INodeControl : IDisposable
{
    /// <summary>By what means it works, for the history.</summary>
    string Means { get; }

    /// <summary>What a user should know of it before agreeing to a run.</summary>
    IEnumerable<string> Cautions => [];

    /// <summary>What it can do, of <see cref="Fault.Kill"/>, <see cref="Fault.Stop"/>, <see cref="Fault.Start"/>, <see cref="Fault.Pause"/> and <see cref="Fault.Resume"/>; with a <see cref="Network"/> also <see cref="Fault.Isolate"/> and <see cref="Fault.Heal"/>.</summary>
    IReadOnlySet<Fault> Faults { get; }

    /// <summary>Null where it can't cut nodes off.</summary>
    INodeNetwork? Network => null;

    /// <summary>Why it can't take a step of which it may know the parts; null where it can, or has no more to say than <see cref="Faults"/>.</summary>
    string? Refusal(Fault fault) => null;

    /// <summary>Looks whether it can find every node, and touches none.</summary>
    Task FindAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token);

    /// <summary>The same for nodes that a run has left broken.</summary>
    Task FindBrokenAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token) => FindAsync(nodes, token);

    /// <summary>Proves that what it found for each node is that node of this cluster, and changes nothing.</summary>
    /// <param name="nodes">Healthy ones, with their endpoints.</param>
    /// <param name="cluster">What tells the cluster from others.</param>
    /// <param name="token">Ends the questions.</param>
    Task IdentifyAsync(IReadOnlyList<ControlledNode> nodes, ClusterIdentity cluster, CancellationToken token) => Task.CompletedTask;

    /// <summary>Reports each process that applies a fault and could outlive the run, before it begins.</summary>
    void ReportProcessesTo(Action<ControlledNode, int> report)
    {
    }

    /// <summary>Looks whether it can pause each node, where that takes more than other faults; pauses none.</summary>
    Task PreparePauseAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token) => Task.CompletedTask;

    /// <param name="fault">One of <see cref="Faults"/>, but for <see cref="Fault.Isolate"/>.</param>
    /// <param name="node">To whom.</param>
    /// <param name="patience">How long it may take.</param>
    /// <param name="token">The run was cancelled: what takes long may be given up.</param>
    Task DoAsync(Fault fault, ControlledNode node, TimeSpan patience, CancellationToken token);

    /// <summary>What is known of the node's process; null where only its port can tell.</summary>
    Task<ProcessState?> StateAsync(ControlledNode node, CancellationToken token);

    /// <summary>The command by which a person does the same.</summary>
    string CommandOf(Fault fault, ControlledNode node);

    /// <summary>Such a command for a message or a report.</summary>
    string Shown(string command) => command;
}

/// <summary>What tells the cluster that a run's clients use from all others.</summary>
/// <param name="Id">Kafka's cluster id. Clusters that were made from one manifest or snapshot share it.</param>
/// <param name="Topic">The run's topic, which every broker of this cluster has, and no other; null until it is created.</param>
internal sealed record ClusterIdentity(string Id, string? Topic);

/// <summary>A node that a run may break.</summary>
/// <param name="Name">In the scenario.</param>
/// <param name="Kind">Which software it runs.</param>
/// <param name="Id">A broker's; of a ZooKeeper, any.</param>
/// <param name="Host">Where it runs, or what its container is called.</param>
/// <param name="Service">What its host calls the process.</param>
internal sealed record ControlledNode(string Name, NodeKind Kind, int Id, string Host, string Service)
{
    /// <summary>In place of the id of a node that is down, if nobody wrote it down.</summary>
    public const int UnknownId = -1;

    /// <summary>Where it listens; null if that isn't known.</summary>
    public string? Endpoint { get; init; }

    public override string ToString() => Name;
}
