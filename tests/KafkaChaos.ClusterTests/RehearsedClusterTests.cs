using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Survey;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Scenarios;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The survey and the sealed network of an upgrade's rehearsal, on one broker.</summary>
[OnlyWithAll]
public sealed class RehearsedClusterTests : ClusterTest
{
    private const string Sample = "kafkachaos-sample";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly RunIdentity _run = RunIdentity.New();
    private RunLock _held = null!;

    [SetUp]
    public void TakeLock() => _held = RunLock.Take(_run);

    [TearDown]
    public async Task Clean()
    {
        await new Cleaner(Engine).RemoveAsync(_run.Id, ownerDied: false, CancellationToken.None);
        _held.Dispose();
    }

    [TestCase("2.8.2", "zookeeper")]
    [TestCase("4.4.0", "kraft")]
    public async Task Survey_AfterEverySampleWasTaken_SeesEachLoss(string version, string mode)
    {
        TopicLayout[] samples = [Topic("flags", "cleanup.policy", "delete"), Topic("brief", "retention.ms", "1")];
        ICluster cluster = await LaunchAsync(TopologyOf(version, mode));
        await using var metadata = ClusterMetadata.Of(cluster);
        await using var recorder = new Recorder(Path.Combine(Runs, "history.jsonl"));
        var starter = new SupervisedStart(cluster, new Readiness(cluster, metadata), new(), recorder);
        await starter.LaunchedAsync(CancellationToken.None);
        await new TopicSetup(cluster).RunAsync();
        var survey = new ClusterSurvey(cluster, new() { SampleTopics = samples }, Timeout, recorder);
        await survey.BeginAsync(CancellationToken.None);

        Assert.That(await ChangedAsync(), Is.Empty);
        await SetupRequest.AskAsync(cluster.Access, (admin, _) => TakeSamplesAsync(admin, cluster));

        string[] expected = ["Acl", "Login", "Quota", "Offsets", "Records", "Topic brief"];
        Assert.That(await ChangedAsync(), Is.EquivalentTo(expected));

        async Task<IEnumerable<string>> ChangedAsync()
        {
            await survey.RepeatAsync([new(null, TimeSpan.Zero, Fault.Restart, Target.Node())], CancellationToken.None);
            var surveys = recorder.Snapshot().Of<ClusterSurveyed>().ToList();
            Assert.That(surveys.SelectMany(taken => taken.Answers).Select(answer => answer.Error), Is.All.Null);
            return surveys[^1].Answers.Where(answer => answer is not { Values: null, Gone: null })
                .Select(answer => $"{answer.Subject} {answer.Name}".Trim());
        }
    }

    [Test]
    public async Task Node_WithPlugIns_HasNoRouteAndNoNameServer()
    {
        await new AgentImage(Engine, ToolProcess.Home, TestContext.Out.WriteLine).GetAsync(CancellationToken.None);
        await LaunchAsync(TopologyOf("3.9.2", "kraft") with { Rehearsal = new() { HasPlugIns = true } });

        var routes = (await ReadAsync("/proc/net/route")).Skip(1).Select(line => line.Split('\t'));
        var servers = (await ReadAsync("/etc/resolv.conf"))
            .Where(line => line.StartsWith("nameserver", StringComparison.Ordinal));

        // The only route is the run's own /24, without a gateway.
        Assert.That(routes.Select(route => $"{route[2]} {route[7]}"), Is.EqualTo((string[])["00000000 00FFFFFF"]));
        Assert.That(servers, Is.EqualTo((string[])["nameserver 127.0.0.1"]));

        async Task<string[]> ReadAsync(string file) =>
            (await Command.DockerAsync("", "exec", $"{_run.Name}-combined-a-1", "cat", file)).Trim().Split('\n');
    }

    [Test]
    public async Task Node_WithPlugInsThatOnlyDockerCouldLink_IsRefused()
    {
        var node = TopologyOf("3.9.2", "kraft").Nodes.Single();
        var network = await RunNetwork.CreateAsync(Engine, _run, _run.Labels(_held), CancellationToken.None);
        var hosts = new Dictionary<string, string> { [node.Name] = network.Address(0) };
        var sandboxes = new Sandboxes(Engine, _run, network with { Bridge = null }, hosts) { AreSealed = true };

        var refused = await Assert.ThrowsAsync<EnvironmentException>(() =>
            sandboxes.StartAsync(node, NodeImage.Built(NodeKind.Kafka, "3.9.2"), _run.Labels(_held), CancellationToken.None));

        Assert.That(refused!.What, Does.Contain("can't be kept inside the run"));
    }

    private static async Task TakeSamplesAsync(IAdminClient admin, ICluster cluster)
    {
        var everyAcl = new AclBindingFilter
        {
            PatternFilter = new() { Type = ResourceType.Any, ResourcePatternType = ResourcePatternType.Any },
            EntryFilter = new() { Operation = AclOperation.Any, PermissionType = AclPermissionType.Any },
        };
        await admin.DeleteAclsAsync([everyAcl]);
        await admin.AlterUserScramCredentialsAsync(
            [new UserScramCredentialDeletion { User = Sample, Mechanism = ScramMechanism.ScramSha512 }]);
        await new UserQuotas(cluster.Bootstrap, cluster.Access.Security, Timeout)
            .SetAsync(Sample, "producer_byte_rate", 1, CancellationToken.None);
        await admin.DeleteGroupsAsync([Sample]);
        await admin.DeleteRecordsAsync([new("flags", 0, 1)]);
        await admin.DeleteTopicsAsync(["brief"], new() { OperationTimeout = Timeout });
    }

    private static TopicLayout Topic(string name, string setting, string value) =>
        new(name, 1, 1, 1) { Settings = new Dictionary<string, string> { [setting] = value } };

    private static Topology TopologyOf(string version, string mode)
    {
        var nodes = mode == "kraft"
            ? "zones: { a: { combined: 1 } }"
            : "zones: { a: { zookeeper: 1, kafka: 1 } }\nzookeeper: { version: 3.9.4 }";
        var text = $$"""
            {{nodes}}
            kafka: { version: {{version}}, metadata: {{mode}} }
            security: { protocol: SASL_SSL, mechanism: SCRAM-SHA-512, acls: true }
            topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            """;
        return ScenarioReader.ReadOwnTopology(text, "mine").Topology!;
    }

    // Like a team's own, these images are not asked to link their sandboxes.
    private async Task<Cluster> LaunchAsync(Topology topology)
    {
        var built = await ImageSource.GetAllAsync(
            Engine, topology, topology.Releases, ToolProcess.Home, TestContext.Out.WriteLine, CancellationToken.None);
        var images = built.ToDictionary(image => image.Key, image => image.Value with { HasNetworkTools = false });
        return await Cluster.LaunchAsync(
            Engine, topology, images, _run, _held, new Dictionary<string, string>(), Runs, CancellationToken.None);
    }
}
