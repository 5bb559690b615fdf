using System.Collections.Frozen;
using System.Text.Json.Serialization;

namespace KafkaChaos.Tool;

/// <summary>What a stage of an upgrade does to the whole cluster.</summary>
internal enum UpgradeWork
{
    /// <summary>Other software on every node.</summary>
    Software,

    /// <summary>A later <c>inter.broker.protocol.version</c>, in ZooKeeper mode.</summary>
    Protocol,

    /// <summary>New controllers, and brokers that use them beside ZooKeeper.</summary>
    Bridge,

    /// <summary>Brokers in KRaft mode; the controllers still write to ZooKeeper, too.</summary>
    [JsonStringEnumMemberName("kraft")]
    KRaft,

    /// <summary>Controllers without ZooKeeper.</summary>
    End,

    /// <summary>A later <c>metadata.version</c>, in KRaft mode.</summary>
    Finalize,

    /// <summary>A later release of Strimzi.</summary>
    Operator,

    /// <summary>A later release on every server of the ensemble.</summary>
    [JsonStringEnumMemberName("zookeeper")]
    ZooKeeper,

    /// <summary>Strimzi's resources in the form that the next operator reads.</summary>
    Resources,
}

/// <summary>What must be true before the next node restarts.</summary>
internal enum UpgradeWait
{
    /// <summary>All replicas are in sync.</summary>
    AllInSync,

    /// <summary>As many replicas as <c>min.insync.replicas</c> are in sync without that node.</summary>
    MinimumInSync,

    /// <summary>The platform doesn't say.</summary>
    Unknown,
}

/// <summary>How a vendor does a stage.</summary>
/// <param name="Do">With the placeholders that <see cref="UpgradeRoute"/> fills in.</param>
/// <param name="Back">The way back once it is done; null where there is none.</param>
internal sealed record UpgradeWay(string Do, string? Back);

/// <summary>Who carries out an upgrade: what it does by itself, what it waits for, and which ways back it really has.</summary>
/// <param name="Key">As the command line names it.</param>
/// <param name="Name">As sentences name it.</param>
/// <param name="LastWithZooKeeper">The release of Kafka from which it moves clusters to KRaft.</param>
/// <param name="Wait">Between two nodes.</param>
/// <param name="Waits">The same as a sentence.</param>
/// <param name="Ways">A vendor's stages. What is left out happens within the stage before it, or within the next.</param>
internal sealed partial record UpgradePlatform(
    string Key, string Name, string LastWithZooKeeper, UpgradeWait Wait, string Waits, IReadOnlyDictionary<UpgradeWork, UpgradeWay> Ways)
{
    /// <summary>Nodes that their owner restarts, as Kafka's own manual says.</summary>
    public static UpgradePlatform Kafka { get; } = new(
        "kafka",
        "Kafka",
        "3.9.2",
        UpgradeWait.AllInSync,
        "Restart one node at a time, and wait until all replicas are in sync.",
        FrozenDictionary<UpgradeWork, UpgradeWay>.Empty);

    public static IReadOnlyList<UpgradePlatform> All => [Kafka, Strimzi, Msk];

    /// <summary>Whether the team follows an <see cref="UpgradeRunbook"/>, and no vendor's manual.</summary>
    public bool IsByHand => Ways.Count == 0;

    public bool HasRollbacks => IsByHand || Ways.Values.Any(way => way.Back is not null);

    /// <exception cref="InvalidOperationException">There is none of that key.</exception>
    public static UpgradePlatform Named(string key) => All.Single(one => one.Key == key);
}
