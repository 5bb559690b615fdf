using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>One reading of one scenario: its problems, and what the parts read so far have declared.</summary>
internal sealed class Reading(string file)
{
    internal string File => file;

    internal Problems Problems { get; } = new();

    internal ScenarioSecrets Secrets => field ??= new(this);

    /// <summary>Whether nothing will be launched, so that places without nodes are right.</summary>
    internal bool OnlyPlanned { get; set; }

    /// <summary>Whether settings are those of a real cluster, as people have them, and the harness needs none for itself.</summary>
    internal bool StartsNothing { get; set; }

    /// <summary>The running cluster that the scenario breaks; null where it launches its own.</summary>
    internal ClusterPlace? Running { get; set; }

    /// <summary>What is said of the topic that is written to there.</summary>
    internal WatchTopic? RunningTopic { get; set; }

    /// <summary>Whether nobody can see who votes, so that no zone need hold a voter.</summary>
    internal bool HidesVoters { get; set; }

    /// <summary>Whether a topology with brokers may have no load: that of a test may be the test's own.</summary>
    internal bool MayLackLoad { get; init; }

    /// <summary>Whether it is the scenario of a stored run, which must open whatever is refused today.</summary>
    internal bool IsStored { get; init; }

    /// <summary>Which topology is read where the scenario names one for each metadata mode.</summary>
    internal MetadataMode Mode { get; init; } = MetadataMode.ZooKeeper;

    /// <summary>Whether the scenario names one for each.</summary>
    internal bool HasBothModes { get; set; }

    /// <summary>Whether a step takes the cluster from ZooKeeper to KRaft, so that controllers may wait beside ZooKeeper.</summary>
    internal bool Migrates { get; set; }

    /// <summary>Whether steps are taken by a runbook, so that the nodes are launched as the deployment says.</summary>
    internal bool FollowsRunbook { get; set; }

    /// <summary>Whether the scenario has <c>tests: release</c>.</summary>
    internal bool TestsRelease { get; set; }

    internal int Seed { get; set; }

    /// <summary>Null until the zones are read, and where they cannot be.</summary>
    internal Places? Places { get; set; }

    /// <summary>Null until the topology is read, and where it can't be.</summary>
    internal Topology? Launched { get; set; }

    /// <summary>Null until Kafka is read, and where it cannot be.</summary>
    internal string? KafkaVersion { get; set; }

    /// <summary>The file of the topology, where it has one of its own.</summary>
    internal SourceFile? TopologyFile { get; set; }

    /// <summary>Whether the scenario, and so its topology, comes from the library and not from the disk.</summary>
    internal bool IsBuiltIn { get; init; }

    /// <summary>Null until the topology is read, and where a layout of a topic is wrong.</summary>
    internal IReadOnlyList<TopicLayout>? Topics { get; set; }

    /// <summary>In milliseconds; the brokers refuse a producer that asks for more.</summary>
    internal int MostTransactionTimeout { get; set; } = int.Parse(Defaults.Theirs(KafkaReader.MostTransactionTimeout), CultureInfo.InvariantCulture);

    /// <summary>Null until the load is read, and where it can't be.</summary>
    internal Load? Load { get; set; }

    /// <summary>Null until the service is read, and if there is none.</summary>
    internal TeamService? Service { get; set; }

    /// <summary>The steps above the one that is being read.</summary>
    internal StepsSoFar Steps { get; } = new();
}
