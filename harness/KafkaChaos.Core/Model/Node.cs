using System.Collections.Immutable;

namespace KafkaChaos.Model;

/// <summary>Which software a node's one process is.</summary>
public enum NodeKind
{
    /// <summary>Apache ZooKeeper.</summary>
    ZooKeeper,

    /// <summary>Apache Kafka.</summary>
    Kafka,
}

/// <summary>What a node does in its cluster.</summary>
internal enum NodeRole
{
    /// <summary>A ZooKeeper with a vote in its ensemble.</summary>
    Voter,

    /// <summary>A ZooKeeper that serves clients and has no vote.</summary>
    Observer,

    /// <summary>A Kafka that holds partitions.</summary>
    Broker,

    /// <summary>A Kafka with a vote in the metadata quorum, and no partitions; KRaft only.</summary>
    Controller,

    /// <summary>A Kafka that is broker and controller in one process; KRaft only.</summary>
    Combined,
}

/// <summary>A named place for one process, such as <c>kafka-c-1</c>.</summary>
/// <param name="Name">Unique in the topology. All output has it. It may be a host of the team, so nothing may dial it.</param>
/// <param name="Kind">Which software it runs.</param>
/// <param name="Id">ZooKeeper's <c>myid</c>, or Kafka's <c>broker.id</c> or <c>node.id</c>: from 1, unique among nodes of its kind.</param>
/// <param name="Zone">The zone that it stands in.</param>
internal sealed record Node(string Name, NodeKind Kind, int Id, string Zone)
{
    /// <summary>By which nodes and clients reach it in a run. It is never a name that the team's files have.</summary>
    internal string HostName
    {
        get => field ?? Name;
        init;
    }

    /// <summary>Its id in a cluster that exists, which only the rehearsal of a move uses; null where the topology says none.</summary>
    internal int? ExistingId { get; init; }

    /// <summary>Where it is reached in a cluster that exists.</summary>
    internal NodeAddress Address { get; init; } = new();

    /// <summary>What it has in the team's own cluster.</summary>
    internal DeployedResources Resources { get; init; } = new();

    /// <summary>What a runbook has prepared for its next start; null if the run configures it.</summary>
    internal Installation? Installation { get; init; }

    /// <summary>Left out: a voter or a broker.</summary>
    public NodeRole Role { get; init; } = Kind == NodeKind.ZooKeeper ? NodeRole.Voter : NodeRole.Broker;

    /// <summary>Lines for the node's own configuration file over those of its software.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>What the node has where it differs from its software's; null where it does not.</summary>
    public Hardware? Hardware { get; init; }

    /// <summary>The machine that it shares with other nodes; null where the topology names none.</summary>
    internal string? Machine { get; init; }

    /// <summary>How far the migration has brought it; of a controller, how far the cluster is that it serves.</summary>
    internal MigrationStage Migration { get; init; }

    /// <summary>How often it began anew after a migration that was undone.</summary>
    internal int Attempt { get; init; }

    /// <summary>Whether a run starts it only when a step adds it.</summary>
    internal bool IsSpare { get; init; }

    /// <summary>Whether it starts before the other KRaft controllers, so that it is likely to win their election.</summary>
    internal bool StartsFirst { get; init; }

    /// <summary>The voters in its configuration; null for those that the cluster is launched with.</summary>
    internal QuorumList? Quorum { get; init; }

    /// <summary>Whether it is made to vote, on ZooKeeper or on KRaft.</summary>
    internal bool CanVote => Role == NodeRole.Voter || IsController;

    /// <summary>Whether it holds partitions.</summary>
    public bool IsBroker => Role is NodeRole.Broker or NodeRole.Combined;

    /// <summary>Whether it votes in KRaft's metadata quorum.</summary>
    public bool IsController => Role is NodeRole.Controller or NodeRole.Combined;

    /// <summary>The same node under the team's name.</summary>
    internal Node ShownAs(string name) => name == Name ? this : this with { Name = name, HostName = HostName };
}
