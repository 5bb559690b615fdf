using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>Descriptions of clusters as people have them, beside the topology that a careful operator would write for each.</summary>
public sealed class SampleTests
{
    private static readonly Dictionary<string, int> None = [];

    private static string Folder { get; } = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Importing", "Samples");

    /// <param name="sample">Its folder.</param>
    /// <param name="files">What a user would name.</param>
    /// <param name="open">What the files leave open: zones, version, zookeeper-version.</param>
    [TestCase("ansible-confluent-shared-hosts", "hosts.yml", "")]
    [TestCase("ansible-ini-plain", "hosts", "version zookeeper-version zones")]
    [TestCase("ansible-ini-ranges", "cluster.ini group_vars/all.yml", "zookeeper-version")]
    [TestCase("compose-anchors", "docker-compose.yml", "zones")]
    [TestCase("compose-bitnami-combined", "docker-compose.yml", "zones")]
    [TestCase("compose-chroot", "docker-compose.yml", "zones")]
    [TestCase("compose-create-topics", "docker-compose.yml", "zones version zookeeper-version")]
    [TestCase("compose-isolated-controllers", "docker-compose.yml", "zones version")]
    [TestCase("compose-mixed-roles", "docker-compose.yml", "zones")]
    [TestCase("compose-regions", "docker-compose.yml", "zones")]
    [TestCase("compose-swarm-replicas", "kafka-stack.yml", "zones version zookeeper-version")]
    [TestCase("compose-two-clusters", "docker-compose.yml", "zones")]
    [TestCase("helm-bitnami-defaults", "values.yaml", "version zookeeper-version zones")]
    [TestCase("helm-bitnami-zookeeper", "values.yaml", "version zookeeper-version zones")]
    [TestCase("helm-confluent", "values.yaml", "zones")]
    [TestCase("msk-cloudformation-several", "msk.yaml", "zookeeper-version")]
    [TestCase("msk-terraform", "msk.tf", "zookeeper-version")]
    [TestCase("msk-terraform-module", "main.tf", "zookeeper-version")]
    [TestCase("properties-kraft", "node1/server.properties node2/server.properties node3/server.properties node4/server.properties", "version zones")]
    [TestCase("properties-zookeeper", "kafka1.properties kafka2.properties kafka3.properties zk1.cfg zk2.cfg zk3.cfg", "version zookeeper-version zones")]
    [TestCase("properties-zookeeper-groups", "zoo.cfg", "zookeeper-version zones")]
    [TestCase("strimzi-dual-role", "kafka.yaml", "zones")]
    [TestCase("strimzi-kraft-rack", "cluster.yaml topic.yaml", "zones")]
    [TestCase("strimzi-pool-per-zone", "kafka.yaml", "zones zookeeper-version")]
    [TestCase("strimzi-zookeeper", "kafka.yaml", "zones zookeeper-version")]
    [Slow]
    public void EachSampleBecomesTheTopologyThatItMeans(string sample, string files, string open)
    {
        var folder = Path.Combine(Folder, sample);
        var result = Import.Read([.. files.Split(' ').Select(file => Path.Combine(folder, file))], new ImportAnswers(), _ => null);
        var (found, expected) = (Read(result.Text), Read(File.ReadAllText(Path.Combine(folder, "expected.yaml"))));
        Assert.Multiple(() =>
        {
            Assert.That(found.Unknown.Contains(Unit.Zone), Is.EqualTo(open.Split(' ').Contains("zones")), "whether the zones are assumed");
            Assert.That(found.Unknown.Contains(Unit.Domain), Is.EqualTo(found.Zones.Count > 1), "nobody said which zones share a building");
            Assert.That(Nodes(found, byZone: !open.Contains("zones")), Is.EquivalentTo(Nodes(expected, byZone: !open.Contains("zones"))));
            Assert.That(ErrorsInARun(result), Is.Empty, "a run takes it as it is");
            Assert.That(found.Kafka?.Metadata, Is.EqualTo(expected.Kafka?.Metadata));
            Assert.That(found.Kafka?.Racks, Is.EqualTo(expected.Kafka?.Racks));
            Assert.That(Lines(found.Kafka?.Settings), Is.EquivalentTo(Lines(expected.Kafka?.Settings)));
            Assert.That(Lines(found.ZooKeeper?.Settings), Is.EquivalentTo(Lines(expected.ZooKeeper?.Settings)));
            Assert.That(found.ZooKeeper?.Groups.Select(Group) ?? [], Is.EquivalentTo(expected.ZooKeeper?.Groups.Select(Group) ?? []));
            Assert.That(found.ZooKeeper?.Weights ?? None, Is.EquivalentTo(expected.ZooKeeper?.Weights ?? None));
            Assert.That(found.Topics.Select(Topic), Is.EquivalentTo(expected.Topics.Select(Topic)));
            if (!open.Split(' ').Contains("version"))
            {
                Assert.That(Line(found.Kafka?.Version), Is.EqualTo(Line(expected.Kafka?.Version)));
            }

            if (!open.Contains("zookeeper-version"))
            {
                Assert.That(Line(found.ZooKeeper?.Version), Is.EqualTo(Line(expected.ZooKeeper?.Version)));
            }
        });
    }

    [Test]
    public void EverySampleIsTried() => Assert.That(
        typeof(SampleTests).GetMethod(nameof(EachSampleBecomesTheTopologyThatItMeans))!.GetCustomAttributes(typeof(TestCaseAttribute), false).Cast<TestCaseAttribute>().Select(sample => sample.Arguments[0]),
        Is.EquivalentTo(Directory.GetDirectories(Folder).Select(Path.GetFileName)));

    private static IEnumerable<Problem> ErrorsInARun(ImportResult result) => ScenarioReader
        .ReadKept("question: Does it start?\ntopology: imported.yaml\nsteps: [{ after: 1s, kill: { random: node } }]", "run.yaml", new SourceFile("imported.yaml", result.Text))
        .Problems.Where(problem => problem.Severity == Severity.Error);

    private static Topology Read(string text)
    {
        var read = ScenarioReader.ReadOwnTopology(text, "topology.yaml");
        return read.Topology ?? throw new AssertionException(string.Join('\n', read.Problems));
    }

    private static IEnumerable<string> Nodes(Topology topology, bool byZone) => topology.Nodes.Select(node => byZone ? $"{node.Role} in {node.Zone}" : $"{node.Role}");

    private static string Topic(TopicLayout topic) =>
        $"{topic.Name} {topic.Partitions} {topic.Replication} {topic.MinInsyncReplicas} {string.Join(' ', topic.Placement?[0] ?? [])}";

    private static IEnumerable<string> Lines(IReadOnlyDictionary<string, string>? settings) => (settings ?? new Dictionary<string, string>()).Select(one => $"{one.Key}={one.Value}");

    private static string Group(VoterGroup group) => $"{group.Name}: {string.Join(' ', group.Members)}";

    private static string? Line(string? version) => version?[..version.LastIndexOf('.')];
}
