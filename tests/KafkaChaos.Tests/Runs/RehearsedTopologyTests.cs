using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Tests.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>What the nodes and topics of a rehearsal get of a team's files.</summary>
internal sealed class RehearsedTopologyTests
{
    private const string Reporter = "metric.reporters=com.example.Reporter";

    [Test]
    public void SampleTopics_HaveEachDistinctSet_AndTheLoadKeepsItsRecords()
    {
        string[] sets = ["cleanup.policy=compact,delete,retention.ms=1000", "segment.bytes=524288"];
        var cluster = new TeamCluster(
            "log.cleanup.policy=compact") { Topics = [.. sets, $"{sets[1]},remote.storage.enable=true"] };

        var topology = Of(cluster);

        Assert.That(topology.Rehearsal!.SampleTopics.Select(SettingsOf), Is.EqualTo(["", .. sets]));
        Assert.That(topology.Topics.Select(SettingsOf), Is.All.EqualTo("cleanup.policy=delete,retention.ms=-1,retention.bytes=-1"));
        Assert.That(FileOf(topology, topology.Brokers.First())["log.cleanup.policy"], Is.EqualTo("compact"));
        Assert.That(topology.Rehearsal.Missing, Is.Empty);
    }

    [Test]
    public void SmallerCopy_WithoutTheTopic_StillHasItsSample()
    {
        var read = new TeamCluster { Topics = ["", "segment.bytes=524288"] }.Rehearsal().Items[0].Read;
        var whole = read.Required.Topology;

        var copy =
            ScenarioVariant.OnCopy(read, whole with { Topics = [whole.Topics[0]] }, "A copy.", null).Required.Topology;

        Assert.That(copy.Rehearsal!.SampleTopics.Select(SettingsOf), Does.Contain("segment.bytes=524288"));
    }

    [TestCase("SASL_SSL", "PLAIN,SCRAM-SHA-256", "SASL_SSL SCRAM-SHA-256", "the login by PLAIN")]
    [TestCase("SASL_PLAINTEXT", "PLAIN", "SASL_PLAINTEXT PLAIN", "")]
    [TestCase("SASL_SSL", "GSSAPI", "SSL ", "the login by GSSAPI")]
    [TestCase("PLAINTEXT", "PLAIN", " ", "")]
    [Slow]
    public void Login_IsTheTeams_OrIsNamedAsMissing(string protocol, string mechanisms, string login, string missing)
    {
        var topology = Of(new(
            "listeners=OUT://:9094",
            $"listener.security.protocol.map=OUT:{protocol}",
            $"listener.name.out.sasl.enabled.mechanisms={mechanisms}"));

        Assert.That($"{topology.Security?.Protocol} {topology.Security?.Mechanism}", Is.EqualTo(login));
        Assert.That(string.Concat(topology.Rehearsal!.Missing), Is.EqualTo(missing));
    }

    [Test]
    public void Login_OfStrimzi_FollowsFromItsListeners()
    {
        const string Keys = ", listeners: [{ name: out, tls: true, authentication: { type: scram-sha-512 } }]"
            + ", authorization: { type: simple }";

        var imported = Imported.Of(Imported.ThreeSites, ("kafka.yaml", TeamFiles.StrimziPool(kafka: Keys))).Topology;

        Assert.That(
            RehearsedTopology.Of(imported).Security, Is.EqualTo(new ClusterSecurity("SASL_SSL", "SCRAM-SHA-512", true)));
    }

    [TestCase("acme/kafka:{version}", true)]
    [TestCase("acme/kafka:3.9.2", false)]
    public void PlugIn_RunsOnlyWithAnImageForEachRelease(string image, bool runs)
    {
        var topology = Of(new(Reporter, "config.providers=vault", "remote.log.storage.system.enable=true")
        {
            Edit = text => text.Replace("\nkafka:\n", $"\nkafka:\n  image: \"{image}\"\n", StringComparison.Ordinal),
        });

        var file = FileOf(topology, topology.Brokers.First());
        Assert.That((file.ContainsKey("metric.reporters"), topology.Rehearsal!.HasPlugIns), Is.EqualTo((runs, runs)));
        Assert.That(topology.Rehearsal.Missing.Contains("the plug-in com.example.Reporter"), Is.EqualTo(!runs));
        Assert.That(topology.Rehearsal.MissingPlugIns.Contains("com.example.Reporter"), Is.EqualTo(!runs));
        Assert.That(file.Keys, Has.None.StartsWith("config.providers").And.None.StartsWith("remote."));
        Assert.That(topology.Rehearsal.Missing, Does.Contain("remote storage"));
    }

    [Test]
    public void Scenario_WithoutARunbook_StillGivesKRaftsNodesTheirAuthorizer()
    {
        var today = new TeamCluster(TeamCluster.Acls, "num.partitions=12").Topology();
        var controller = new Node("controller-1", NodeKind.Kafka, 9, "east") { Role = NodeRole.Controller };

        var topology = RehearsedTopology.Of(today with { Exists = false, Nodes = [.. today.Nodes, controller] });

        Node[] nodes = [topology.Controllers.Single(), topology.Brokers.First() with { Migration = MigrationStage.KRaft }];
        var values = nodes.Select(node => FileOf(topology, node))
            .Select(file => (file[MigrationSettings.Authorizer], file["super.users"], file["num.partitions"]));
        Assert.That(values, Is.All.EqualTo((MigrationSettings.KRaftAuthorizer, "User:ANONYMOUS", "12")));
    }

    [Test]
    public void OtherRuns_HaveNoLoginPlugInOrCompaction_AndSaySoInOneLine()
    {
        var cluster = new TeamCluster(TeamCluster.Acls, Reporter) { Topics = ["cleanup.policy=compact"] };

        var topology = cluster.Topology() with { Exists = false };

        Assert.That(FileOf(topology, topology.Brokers.First()).Keys, Has.None.Matches("authorizer|reporters"));
        Assert.That(topology.Topics[0].Settings, Is.Empty);
        Assert.That(
            RunLimits.LeftOut(topology).Single(),
            Is.EqualTo("This run left out your authorizer.class.name, metric.reporters, cleanup.policy."));
    }

    private static Topology Of(TeamCluster cluster) => cluster.Rehearsal().Items[0].Read.Required.Topology;

    private static string SettingsOf(TopicLayout topic) => string.Join(',', OriginalSettings.List(topic.Settings));

    private static Dictionary<string, string> FileOf(Topology topology, Node node) => JavaProperties.Parse(
        NodeConfiguration.Of(node, topology, NodeImage.Built(NodeKind.Kafka, "3.9.2"), "10.1.2.3")
            .Files[KafkaConfiguration.File]);
}
