using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>The files of three healthy brokers with stock timeouts, to which a test adds a cause.</summary>
/// <param name="Lines">Those at the top of each broker's file. They replace the usual line of their name.</param>
internal sealed record TeamCluster(params string[] Lines)
{
    public const string Acls = "authorizer.class.name=kafka.security.authorizer.AclAuthorizer";

    public static string[] Scram { get; } =
    [
        "sasl.enabled.mechanisms=SCRAM-SHA-512", "listeners=INSIDE://:9093", "inter.broker.listener.name=INSIDE",
        "listener.security.protocol.map=INSIDE:SASL_SSL", "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512",
    ];

    /// <summary>The lines by which a node finds the controllers that have no broker.</summary>
    public static string[] Quorum { get; } =
    [
        "controller.listener.names=VOTES",
        "controller.quorum.voters=71@vote-east:9093,72@vote-west:9093,73@vote-north:9093",
    ];

    public string Version { get; init; } = "3.9.2";

    public bool IsKRaft { get; init; }

    /// <summary>The same lines for the files of three controllers without a broker; null if there are none.</summary>
    public IReadOnlyList<string>? OfControllers { get; init; }

    public string ZooKeeperVersion { get; init; } = "3.9.4";

    public bool HasIds { get; init; } = true;

    /// <summary>The last line of the last broker.</summary>
    public string OnlyOnLast { get; init; } = "";

    /// <summary>The settings of the topics flags-0, flags-1 and so on, as kafka-topics prints them.</summary>
    public IReadOnlyList<string> Topics { get; init; } = [""];

    /// <summary>What the team changes in the imported topology.</summary>
    public Func<string, string> Edit { get; init; } = text => text;

    /// <summary>What happens to the folder of the files before the import.</summary>
    public Action<string> EditFolder { get; init; } = _ => { };

    public string Imported()
    {
        var folder = Directory.CreateTempSubdirectory("team-").FullName;
        try
        {
            string[] zones = ["east", "west", "north"];
            foreach (var (index, zone) in zones.Index())
            {
                File.WriteAllLines(Path.Combine(folder, $"{zone}.properties"), BrokerFile(index + 1, zone));
                if (OfControllers is not null)
                {
                    File.WriteAllLines(Path.Combine(folder, $"vote-{zone}.properties"), ControllerFile(index + 71, zone));
                }
            }

            File.WriteAllLines(Path.Combine(folder, "topics.txt"), Topics.Select(Description));
            EditFolder(folder);
            var answers =
                new ImportAnswers { Version = Version, SameSite = ["none"], Zones = zones, Machines = ["separate"] };
            var all = IsKRaft ? answers : answers with { ZooKeepers = 3, ZooKeeperVersion = ZooKeeperVersion };
            return Edit(Import.Read([folder], all, _ => null).Text);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    public Topology Topology() => ScenarioReader.ReadTopologyText(Imported(), "team.yaml").Topology!;

    public UpgradePlan Plan(string to = "4.3.1") => UpgradePlan.Of("team", Topology(), to, UpgradePlatform.Kafka);

    public UpgradeRehearsal Rehearsal(string to = "4.3.1") => UpgradeBatch.Of(
        Layout.Read(new SourceFile("team.yaml", Imported()), out _)!, to, UpgradePlatform.Kafka);

    /// <summary>The lines of the first broker, and of the first controller that has a file of its own.</summary>
    public IEnumerable<IEnumerable<string>> FileOfEachRole() =>
        OfControllers is null ? [BrokerFile(1, "east")] : [BrokerFile(1, "east"), ControllerFile(71, "east")];

    /// <summary>Each broker's own file, by the name that it has in a topology.</summary>
    public Dictionary<string, Dictionary<string, string>> Files(Topology topology) => topology.Brokers.ToDictionary(
        broker => broker.Name, broker => JavaProperties.Parse(string.Join('\n', BrokerFile(broker.Id, broker.Zone))));

    private static string Description(string settings, int number) =>
        $"Topic: flags-{number}\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: {settings}"
        + string.Concat(((string[])["1,2,3", "2,3,1", "3,1,2"]).Select((replicas, partition) =>
            $"\n\tTopic: flags-{number}\tPartition: {partition}\tLeader: {replicas[0]}\tReplicas: {replicas}\tIsr: {replicas}"));

    private IEnumerable<string> ControllerFile(int id, string zone) => OfControllers!
        .Concat(["process.roles=controller", $"node.id={id}", $"listeners=VOTES://vote-{zone}:9093", .. Quorum])
        .Append("min.insync.replicas=2")
        .DistinctBy(line => line.Split('=')[0]);

    private IEnumerable<string> BrokerFile(int id, string zone)
    {
        string[] ofBroker = ["process.roles=broker", $"node.id={id}", $"listeners=PLAINTEXT://{zone}:9092", .. Quorum];
        string[] ofKRaft = OfControllers is not null ? ofBroker :
        [
            "process.roles=broker,controller", $"node.id={id}", "controller.listener.names=VOTES",
            "controller.quorum.voters=1@east:9093,2@west:9093,3@north:9093",
            $"listeners=PLAINTEXT://{zone}:9092,VOTES://{zone}:9093",
        ];
        string[] ofZooKeeper =
            [HasIds ? $"broker.id={id}" : "", "zookeeper.connect=z1:2181,z2:2181,z3:2181", $"listeners=PLAINTEXT://{zone}:9092"];
        string[] usual = [$"broker.rack={zone}", "default.replication.factor=3", "min.insync.replicas=2"];
        return Lines.Concat(IsKRaft ? ofKRaft : ofZooKeeper).Concat(usual)
            .DistinctBy(line => line.Split('=')[0])
            .Append(id == 3 ? OnlyOnLast : "");
    }
}
