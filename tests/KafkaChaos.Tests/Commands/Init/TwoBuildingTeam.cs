namespace KafkaChaos.Tests.Commands;

/// <summary>The files and answers of a team with stock timeouts, whose two halls share a building.</summary>
internal static class TwoBuildingTeam
{
    public const string Building = "hall-1-hall-2";
    public const string Init = "kafkachaos init --ci none";
    public const string Options =
        "--zones coord1=hall-1,coord2=hall-2,coord3=depot --version 3.6.0 --zookeeper-version 3.8.6 --same-site hall-1,hall-2";

    /// <summary>After this, writing needs every broker, so the depot can't be lost either.</summary>
    public const string HarmfulEdit = "sed -i s/min.insync.replicas=2/min.insync.replicas=3/ topics.txt";

    private static readonly string[] Racks = ["hall-1", "hall-2", "depot"];

    public static (string Question, string Answer)[] Dialog =>
    [
        ("In which zones", "coord1=hall-1,coord2=hall-2,coord3=depot"),
        ("release of Kafka", "3.6.0"),
        ("release of ZooKeeper", "3.8.6"),
        ("share a site", "hall-1,hall-2"),
        ("the site of hall-1 and hall-2", ""),
        ("Which library", "none"),
        ("Do you do without them?", "no"),
        ("Accept that for now?", "yes"),
        ("Accept these bugs?", "yes"),
    ];

    public static (string Name, string Text)[] Files =>
    [
        .. Enumerable.Range(1, Racks.Length).SelectMany(FilesOfZone),
        ("topics.txt", "Topic: parcel.scans\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
            + "\tTopic: parcel.scans\tPartition: 0\tLeader: 101\tReplicas: 101,102,103\tIsr: 101,102,103\n"
            + "\tTopic: parcel.scans\tPartition: 1\tLeader: 102\tReplicas: 102,103,101\tIsr: 102,103,101\n"
            + "\tTopic: parcel.scans\tPartition: 2\tLeader: 103\tReplicas: 103,101,102\tIsr: 103,101,102\n"),
    ];

    private static (string, string)[] FilesOfZone(int number) =>
    [
        ($"hosts/bus{number}/server.properties", $"""
            broker.id=10{number}
            broker.rack={Racks[number - 1]}
            advertised.listeners=PLAINTEXT://bus{number}.example:9092
            default.replication.factor=3
            min.insync.replicas=2
            zookeeper.connect=coord1.example:2181,coord2.example:2181,coord3.example:2181
            """),
        ($"hosts/coord{number}/myid", $"{number}\n"),
        ($"hosts/coord{number}/zoo.cfg", """
            tickTime=2000
            initLimit=10
            syncLimit=5
            clientPort=2181
            server.1=coord1.example:2888:3888
            server.2=coord2.example:2888:3888
            server.3=coord3.example:2888:3888
            """),
    ];
}
