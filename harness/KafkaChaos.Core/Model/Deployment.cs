namespace KafkaChaos.Model;

/// <summary>How a team's own cluster is configured, as far as a runbook depends on it. Null means unknown.</summary>
internal sealed record Deployment
{
    public const string NoChroot = "/";
    public const string Strimzi = "Strimzi";
    public const string Msk = "Amazon MSK";

    public string? Chroot { get; init; }

    /// <summary>Whether ZooKeeper has <c>reconfigEnabled</c>, or KRaft has <c>kraft.version</c> 1.</summary>
    public bool? IsDynamic { get; init; }

    /// <summary>Whether ZooKeeper's server lines end in the client port, so that it needs no <c>clientPort</c>.</summary>
    public bool? HasPortsInServerLines { get; init; }

    /// <summary>Whether Kafka's tools need a client's properties, for TLS or SASL.</summary>
    public bool NeedsLogin { get; init; }

    /// <summary>The Kubernetes operator or the provider that owns the configuration of the nodes.</summary>
    public string? Operator { get; init; }

    /// <summary>Whether a run configures its nodes like this, as it does to rehearse a runbook.</summary>
    public bool IsRehearsed { get; init; }

    /// <summary>What follows the addresses in <c>zookeeper.connect</c> of a run.</summary>
    public string ChrootOfRun => IsRehearsed && Chroot is not (null or NoChroot) ? Chroot : "";

    /// <summary>The highest <c>broker.id</c> that a file may have on ZooKeeper. Kafka generates those above it.</summary>
    public static int HighestBrokerId(Topology topology) => topology.IsKRaft ? int.MaxValue
        : int.TryParse(topology.Kafka?.Settings.GetValueOrDefault("reserved.broker.max.id"), out var highest) ? highest
        : 1000;
}

/// <summary>Where a node of a team's own cluster is reached. Null means unknown. No run uses any of it.</summary>
internal sealed record NodeAddress
{
    public string? Host { get; init; }

    /// <summary>For clients, of a broker or a ZooKeeper.</summary>
    public int? Port { get; init; }

    /// <summary>For the other voters: a controller's listener, or the first port of a ZooKeeper's server line.</summary>
    public int? QuorumPort { get; init; }

    public int? ElectionPort { get; init; }

    /// <summary>Where a voter takes clients, if that is not <see cref="Host"/> or every address.</summary>
    public string? ClientHost { get; init; }

    /// <summary>What a controller advertises to the others, if that is not <see cref="Host"/>.</summary>
    public string? AdvertisedHost { get; init; }

    public NodeService Service { get; init; } = new();
}

/// <summary>How a team runs a node. Null means unknown. A runbook prints these commands, and nothing runs them.</summary>
internal sealed record NodeService(
    string? Unit = null,
    string? ConfigFile = null,
    string? Stop = null,
    string? Replace = null,
    string? Start = null,
    string? Restart = null);

/// <summary>What a ZooKeeper of a team's own cluster has, in bytes. Null means unknown. It gets advice, and no run uses it.</summary>
internal sealed record DeployedResources(long? Heap = null, long? Memory = null, long? Disk = null, string? LogLevel = null)
{
    public const int MostMebibytes = 1 << 30;

    public static IReadOnlyList<string> LogLevels { get; } = ["ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"];
}
