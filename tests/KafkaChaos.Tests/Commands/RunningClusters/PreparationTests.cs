using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Runs.Watching;
using KafkaChaos.Tests.Workloads;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What KafkaChaos concludes from a running cluster's answers before it begins.</summary>
public sealed class PreparationTests
{
    [Test]
    public void TestTopic_TeamHasTopics_IsLikeMostOfThoseWithASpareReplica()
    {
        var cluster = Cluster() with
        {
            Topics = [Topic("orders", 3, 3, 2), Topic("rare", 1, 2, 1), Topic("audit", 9, 1, 1), Topic("__consumer_offsets", 50, 3, 1)],
        };
        Assert.That(TestTopic.Choose(cluster, new(null, null)), Is.EqualTo(new TestTopic(3, 2)));
        Assert.That(TestTopic.Choose(cluster, new(2, null)), Is.EqualTo(new TestTopic(2, 1)));
        Assert.That(TestTopic.Choose(cluster with { Topics = [Topic("payments", 3, 2, 2)] }, new(null, null)), Is.EqualTo(new TestTopic(2, 2)));
    }

    [Test]
    public void TestTopic_NoTopicsAndKafkasDefaults_HasThreeReplicas() =>
        Assert.That(TestTopic.Choose(Cluster(), new(null, null)), Is.EqualTo(new TestTopic(3, 1)));

    [TestCase("z1:2181,z2:2181/kafka", "z1:2181", "the brokers use the chroot /kafka;")]
    [TestCase("z1:2181,z2:2181/kafka", "z1:2181/kafka,z2:2181/kafka", "after the last address only")]
    [TestCase("z1:2181", "z1:2181/kafka", "take /kafka out")]
    [TestCase("z1:2181/kafka", "other-name:2181/kafka", null)]
    public void Chroot_DiffersFromTheBrokers_IsNamed(string ofBrokers, string given, string? error) =>
        Assert.That(ZooKeeperAddress.CompareChroots(given, Cluster(("zookeeper.connect", ofBrokers))), error is null ? Is.Null : Does.Contain(error));

    [TestCase(null, "add the chroot")]
    [TestCase("production", "the cluster there is production, but the brokers are of staging")]
    public void ClusterId_InZooKeeperIsNotTheBrokers_IsAnError(string? found, string error) =>
        Assert.That(ZooKeeperAddress.CompareIds(found, "staging"), Does.Contain(error));

    [TestCase("controller.quorum.voters", "1@k1:9093,2@k2:9093,3@k3:9093", "no quorum: 1 of 3 is left")]
    [TestCase("process.roles", "broker,controller", "no quorum, unless there are controllers that aren't brokers")]
    public void Warnings_TwoOfThreeCombinedNodesInOneZone_NameQuorumAndRacks(string setting, string value, string quorum)
    {
        var warnings = LayoutWarnings.Of(Cluster((setting, value)), Brokers("aac"), [new HashSet<int> { 1, 2 }]);
        Assert.That(warnings, Has.Count.EqualTo(2).And.One.Contains(quorum).And.One.Contains("Zone a has brokers of the racks a and b"));
        Assert.That(LayoutWarnings.Of(Cluster((setting, value)), Brokers("xyz"), [new HashSet<int> { 1 }]), Is.Empty);

        static IEnumerable<Node> Brokers(string zones) => zones.Select((zone, index) => new Node($"k{index + 1}", NodeKind.Kafka, index + 1, $"{zone}"));
    }

    [Test]
    public void NotChecked_AclsHideTheTopics_SaysSo()
    {
        var cluster = Cluster(("authorizer.class.name", "any"));
        Assert.That(NotChecked(cluster), Has.One.Contains("The user sees none of your topics"));
        var withoutSettings = new TopicAnswer("orders", [[1, 2, 3]], new Dictionary<string, string>());
        Assert.That(NotChecked(cluster with { Topics = [withoutSettings] }), Has.One.Contains("lacks DescribeConfigs on orders"));

        static IReadOnlyList<string> NotChecked(ClusterAnswers told) =>
            WatchedScenario.Of(WatchFileTests.Read("cluster: { bootstrap: k1:9092 }"), told, "staging", "kafkachaos-0").Required.NotChecked;
    }

    [Test]
    public void Validate_FileForWatch_IsCheckedAsOne()
    {
        Assert.That(WatchFile.Validate("cluster: { bootstrap: k1:9092 }\nexpect: { may-stop: audit }", "staging.yaml"), Is.Empty);
        Assert.That(WatchFile.Validate("cluster: { bootstrap: k1:9092 }\ntopik: {}", "staging.yaml"), Has.Count.EqualTo(1));
        Assert.That(WatchFile.Validate("cluster: { bootstrap: k1:9092 }\nsteps: []", "staging.yaml"), Is.Null);
    }

    [Test]
    public void Watch_FileOfARun_KeepsWhichTopicsMayStop()
    {
        var file = WatchFileTests.Read("cluster: { bootstrap: k1:9092 }\nsteps: []\nexpect: { may-stop: audit, recovered-within: 1s }");
        var expect = WatchedScenario.Of(file, Cluster(), "staging", "kafkachaos-0").Required.Expect;
        Assert.That(expect.MayStop.Topics, Is.EqualTo((string[])["audit"]));
        Assert.That(expect.RecoveredWithin, Is.Null);
    }

    [Test]
    public void Watch_FileListsNodes_IgnoresThem()
    {
        var file = WatchFileTests.Read("cluster: { bootstrap: k1:9092, nodes: { k1: { zone: a, id: 1 } }, compose: shop }");
        var topology = WatchedScenario.Of(file, Cluster(), "staging", "kafkachaos-0").Required.Topology;
        Assert.That(topology.Nodes.Select(node => node.Name), Is.EqualTo((string[])["k1", "k2", "k3"]));
    }

    [TestCase("AWS_MSK_IAM")]
    [TestCase("OAUTHBEARER")]
    public void Authentication_ByIam_IsRefusedWithWhatWorksOnMsk(string mechanism)
    {
        var client = $"{{ security.protocol: SASL_SSL, sasl.mechanism: {mechanism} }}";
        var problems = WatchFile.Validate($"cluster: {{ bootstrap: k1:9098, client: {client} }}", "msk.yaml");
        Assert.That(problems!.Single().Message, Does.Contain("authenticate with IAM").And.Contain("SCRAM-SHA-512"));

        var properties = new Dictionary<string, string> { ["security.protocol"] = "SASL_SSL", ["sasl.mechanism"] = mechanism };
        Assert.That(() => ClientProperties.Of(properties), Throws.TypeOf<ScenarioException>().With.Message.Contains("port 9096"));
    }

    [Test]
    public void Authentication_ByKerberosWithoutItsLibrary_IsRefusedWithWhatWorks()
    {
        if (System.Runtime.InteropServices.NativeLibrary.TryLoad("libsasl2.so.3", out _) || !OperatingSystem.IsLinux())
        {
            Assert.Ignore("The client has Kerberos on this machine.");
        }

        using var brokers = new PlayedBrokers();
        var security = new Dictionary<string, string> { ["security.protocol"] = "SASL_PLAINTEXT" };
        Assert.That(
            () => new ClusterQuestions(brokers.Bootstrap, security, AccessWords.File),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("libsasl2.so.3").And.Message.Not.Contains("ecompile"));
    }

    private static TopicAnswer Topic(string name, int partitions, int replicas, int minInSync) => new(
        name,
        [.. Enumerable.Repeat(Enumerable.Range(1, replicas).ToList(), partitions)],
        new Dictionary<string, string> { ["min.insync.replicas"] = $"{minInSync}" });

    private static ClusterAnswers Cluster(params (string Name, string Value)[] settings) =>
        new("staging", [.. "abc".Select((rack, index) => new BrokerAnswer(index + 1, $"k{index + 1}", 9092, $"{rack}", settings.ToDictionary()))], []);
}
