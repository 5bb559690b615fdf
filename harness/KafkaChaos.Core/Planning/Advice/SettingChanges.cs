using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>A line of every broker's <c>server.properties</c>.</summary>
internal sealed record BrokerSetting(string Name, string Value, string Remedy) : Change(Remedy, $"{Name}={Value}")
{
    public static BrokerSetting Flush { get; } = new("log.flush.interval.messages", "1", Remedies.Flush)
    {
        Cost = "Each record then waits for a disk sync.",
    };

    public static BrokerSetting Rebalance { get; } =
        new(Defaults.AutoRebalance, "true", $"Set {Defaults.AutoRebalance} to true.");

    public static BrokerSetting OffsetReplicas(int replicas) =>
        new("offsets.topic.replication.factor", $"{replicas}", Remedies.ReplicateOffsets(replicas));

    public static BrokerSetting TransactionReplicas(int replicas) =>
        new("transaction.state.log.replication.factor", $"{replicas}", Remedies.ReplicateTransactions(replicas));

    public static BrokerSetting Of(string name, long value) => new(name, $"{value}", Remedies.SetOnBrokers(name, value));

    /// <returns>Null if the session is as short as is safe.</returns>
    public static BrokerSetting? ShorterSession(bool isKRaft, TimeSpan session) => Shorter(session) is { } shorter
        ? new($"{(isKRaft ? "broker" : "zookeeper")}.session.timeout.ms", $"{shorter}", Remedies.ShortenSession(isKRaft))
        {
            Cost = "A broker that only pauses for that long counts as dead.",
        }
        : null;

    /// <summary>A third of a timeout in milliseconds; null if a shorter one would expire in a cluster that is only busy.</summary>
    public static long? Shorter(TimeSpan timeout)
    {
        const int Shortest = 6000;
        return timeout.TotalMilliseconds > Shortest ? Math.Max(Shortest, 1000 * (long)(timeout.TotalSeconds / 3)) : null;
    }

    public override Topology Apply(Topology topology) => topology with
    {
        Kafka = topology.Kafka! with { Settings = With(topology.Kafka.Settings, Name, Value) },
        OwnTopics = [.. topology.OwnTopics.Select(Follow).OfType<TopicLayout>()],
    };

    // The advice is also to reassign an internal topic that exists, which makes it follow the settings.
    private TopicLayout? Follow(TopicLayout topic) => (topic.Name, Name) switch
    {
        (InternalTopics.Offsets, "offsets.topic.replication.factor") => null,
        (InternalTopics.Transactions, "transaction.state.log.replication.factor") => null,
        (InternalTopics.Offsets, "min.insync.replicas") or (InternalTopics.Transactions, "transaction.state.log.min.isr") =>
            topic with { MinInsyncReplicas = int.Parse(Value, CultureInfo.InvariantCulture) },
        _ => topic,
    };
}

/// <summary>Only replicas in sync may lead, whatever the brokers and each topic say today.</summary>
internal sealed record CleanElections() : Change(Remedies.DisableUncleanElections, "clean elections")
{
    public const string Setting = "unclean.leader.election.enable";

    public override Topology Apply(Topology topology) => topology with
    {
        Kafka = topology.Kafka! with { Settings = TurnOff(topology.Kafka.Settings) },
        Topics = [.. topology.Topics.Select(topic => topic with { Settings = TurnOff(topic.Settings) })],
    };

    private static IReadOnlyDictionary<string, string> TurnOff(IReadOnlyDictionary<string, string> settings) =>
        settings.ContainsKey(Setting) ? With(settings, Setting, "false") : settings;
}

/// <summary>Brokers get their zone as <c>broker.rack</c>.</summary>
internal sealed record RackAwareness() : Change(Remedies.TurnOnRacks, "rack awareness")
{
    public override Topology Apply(Topology topology) =>
        topology with { Kafka = topology.Kafka! with { Racks = true, RackNames = new Dictionary<string, string>() } };
}

/// <summary>Every producer waits for all in-sync replicas.</summary>
internal sealed record AcksAll() : Change(Remedies.UseAcksAll, "acks=all")
{
    /// <summary>Names the producers that have to change, unless all do.</summary>
    public static AcksAll For(Load? load) =>
        load is { Acks: not Acks.All, StrictestAcks: Acks.All }
            ? new() { Remedy = Remedies.UseAcksAllIn([.. load.Producers.Where(HasWeakAcks).Select(producer => producer.Name)]) }
            : new();

    public override ProducerLoad Apply(ProducerLoad producer) => producer with { Acks = Acks.All };

    private static bool HasWeakAcks(ProducerLoad producer) => producer.Acks != Acks.All;
}

/// <summary>A setting of every producer that KafkaChaos runs itself, by librdkafka's name.</summary>
internal sealed record ProducerSetting(string Name, long Value, string Remedy) : Change(Remedy, $"{Name}={Value}")
{
    public static ProducerSetting OneInFlight { get; } = new("max.in.flight", 1, Remedies.OneRequestInFlight);

    /// <summary>A delivery timeout that outlasts a stall.</summary>
    public static ProducerSetting Outlasting(SendExpiry expiry, TimeSpan stall)
    {
        var value = (long)expiry.SafeFor(stall).TotalMilliseconds;
        return new(expiry.Setting, value, Remedies.RaiseMessageTimeout(expiry.Setting, $"{value}"));
    }

    public override ProducerLoad Apply(ProducerLoad producer) =>
        producer.Program is null ? producer with { Settings = With(producer.Settings, Name, $"{Value}") } : producer;
}

/// <summary>Producers that wait for all replicas are idempotent.</summary>
internal sealed record Idempotence() : Change(Remedies.EnableIdempotence, "idempotence")
{
    public override ProducerLoad Apply(ProducerLoad producer) => producer with { Idempotence = producer.Acks == Acks.All };
}

/// <summary>ZooKeeper syncs each write again.</summary>
internal sealed record ForceSync() : Change(Remedies.KeepForceSync, Setting)
{
    public const string Setting = "forceSync";

    public override Topology Apply(Topology topology)
    {
        var settings = topology.ZooKeeper?.Settings.Where(line => line.Key != Setting).ToDictionary();
        return settings is null ? topology : topology with { ZooKeeper = topology.ZooKeeper! with { Settings = settings } };
    }
}

/// <summary>Nodes get twice as much of something that the topology limits for their software.</summary>
internal sealed record MoreHardware(string Remedy, string Label, Func<Hardware, Hardware> Raise) : Change(Remedy, Label)
{
    public static MoreHardware Heap { get; } = new(Remedies.RaiseHeap, "twice the heap", old => old with
    {
        HeapBytes = 2 * old.HeapBytes,
        MemoryBytes = old.MemoryBytes + (old.HeapBytes ?? 0),
    });

    public static MoreHardware Cpu { get; } = new(Remedies.RaiseCpu, "twice the CPU", old => old with { Cpu = 2 * old.Cpu });

    public static MoreHardware Memory { get; } =
        new(Remedies.RaiseMemory, "twice the memory", old => old with { MemoryBytes = 2 * old.MemoryBytes });

    public override Topology Apply(Topology topology) => topology with
    {
        Kafka = topology.Kafka is { Hardware: { } ofKafka } kafka ? kafka with { Hardware = Raise(ofKafka) } : topology.Kafka,
        ZooKeeper = topology.ZooKeeper is { Hardware: { } ofVoters } ensemble
            ? ensemble with { Hardware = Raise(ofVoters) }
            : topology.ZooKeeper,
    };
}
