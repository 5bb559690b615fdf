using System.Net;
using System.Net.Sockets;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A scenario that breaks a cluster which somebody else runs.</summary>
public sealed class BrokenScenarioTests
{
    internal const string Text = """
        question: Does staging survive the loss of a zone?
        cluster:
          bootstrap: [staging-1:9093, staging-2:9093]
          zookeeper: [zk-1:2181, zk-2:2181/kafka]
          client: { security.protocol: SASL_SSL, sasl.username: test, sasl.password: "hunter2" }
          nodes:
            staging-1: { zone: a, host: staging-1.example.com }
            staging-2: { zone: b, id: 2 }
            zk-1: { zone: a, host: zk-1.example.com }
          faults:
            kill: ssh {host} sudo systemctl kill -s KILL {service}
            stop: ssh {host} sudo systemctl stop {service}
            start: ssh {host} sudo systemctl start {service}
        topic: { replication: 2 }
        load: { rate: 10/s, acks: all }
        steps:
          - { after: 10s, kill: { zone: a } }
          - { after: 30s, start: { zone: a } }
          - { after: 10s, stop: { leader-of: kafkachaos/1 } }
        """;

    private static readonly Dictionary<string, string> Settings = new() { ["default.replication.factor"] = "3", ["min.insync.replicas"] = "1", ["zookeeper.connect"] = "zk-1:2181" };

    [Test]
    public void NodesKeepTheirNamesAndOthersGetTheirHosts()
    {
        var read = Read(Text);
        Assert.That(read.Problems, Is.Empty);
        var final = Final(read, Cluster((1, "staging-1.example.com"), (2, "10.0.0.2"), (3, "staging-3")));
        var topology = final.Required.Topology;
        Assert.That(topology.Nodes.Select(node => (node.Name, node.Kind, node.Zone)), Is.EquivalentTo(new[]
        {
            ("staging-1", NodeKind.Kafka, "a"), ("zk-1", NodeKind.ZooKeeper, "a"), ("staging-2", NodeKind.Kafka, "b"), ("staging-3", NodeKind.Kafka, "all"),
        }));
        Assert.That(topology.Brokers.Select(broker => broker.Id), Is.EquivalentTo((int[])[1, 2, 3]));
        Assert.That((topology.Topics.Single().Name, topology.Topics.Single().Replication), Is.EqualTo(("kafkachaos-1", 2)));
        Assert.That(final.Required.Steps[2].Target, Is.EqualTo(new Target.LeaderOf("kafkachaos-1", 1)));
        Assert.That(final.Required.NotChecked, Has.Some.Contains("from outside"));
        Assert.That(final.Text, Does.Not.Contain("hunter2").And.Not.Contain("ssh"));
        Assert.That(ScenarioReader.ReadWatched(final.Text, "staging.yaml").Required.Steps, Has.Count.EqualTo(3), "read again");
    }

    [Test]
    public void TheListSaysWhatIsBroken()
    {
        var final = Final(Read(Text.Replace("leader-of: kafkachaos/1", "node: staging-2", StringComparison.Ordinal)), Cluster((1, "staging-1"), (2, "staging-2")));
        var plan = DamagePlan.Of(final.Required, Rules(null));
        Assert.That(plan.Steps, Is.EqualTo((string[])["kill zk-1, staging-1", "start zk-1, staging-1", "stop staging-2"]));
        Assert.That(plan.Objections, Is.Empty);
        Assert.That((plan.LostQuorum(3), plan.LostQuorum(2)), Is.EqualTo(((string?)null, "Meanwhile, ZooKeeper has no quorum: 1 of 2 is left.")));
        Assert.That(plan.Down.Select(nodes => string.Join(' ', nodes.Select(node => node.Name))), Is.EqualTo((string[])["zk-1 staging-1", "staging-2"]));
    }

    [Test]
    public void AStepThatMayHitAnotherNodeIsRefusedBeforeAnyIsTaken()
    {
        var final = Final(Read(Text), Cluster((1, "staging-1"), (2, "staging-2"), (3, "staging-3")));
        Assert.That(DamagePlan.Of(final.Required, Rules(null)).Objections, Is.EqualTo((string[])["step 3: staging-3 isn't listed under nodes, so KafkaChaos doesn't touch it"]));
    }

    [Test]
    public void TwoZonesAreRefusedUnlessTheUserAllowsThem()
    {
        var text = Text.Replace("start: { zone: a }", "stop: { zone: b }", StringComparison.Ordinal).Replace("stop: { leader-of: kafkachaos/1 }", "start: { zone: b }", StringComparison.Ordinal);
        var scenario = Final(Read(text), Cluster((1, "staging-1"), (2, "staging-2"))).Required;
        Assert.That(DamagePlan.Of(scenario, Rules(null)).Objections, Has.One.Items.And.One.Contains("step 2: nodes of several zones would be down at once"));
        Assert.That(DamagePlan.Of(scenario, Rules(3)).Objections, Is.Empty);
    }

    [Test]
    public void IsolatedNodesAreDownUntilTheyAreHealed()
    {
        var text = Text.Replace("kill: { zone: a }", "isolate: { zone: a }", StringComparison.Ordinal).Replace("start: { zone: a }", "heal: { zone: a }", StringComparison.Ordinal)
            .Replace("\n  - { after: 10s, stop: { leader-of: kafkachaos/1 } }", "", StringComparison.Ordinal);
        var rules = Rules(null) with { Faults = new HashSet<Fault> { Fault.Stop, Fault.Start, Fault.Isolate, Fault.Heal } };
        var plan = PlanOf(text);
        Assert.That((plan.Objections, plan.Isolated), Is.EqualTo(((string[])[], new HashSet<string> { "zk-1", "staging-1" })));
        Assert.That(PlanOf(text.Replace("heal: { zone: a }", "stop: { zone: b }", StringComparison.Ordinal)).Objections, Has.Some.Contains("step 2: nodes of several zones would be down at once"));
        Assert.That(PlanOf(text.Replace("heal: { zone: a }", "stop: { node: zk-1 }", StringComparison.Ordinal)).Objections, Has.Some.EqualTo("step 2: zk-1 is isolated, which has to be undone first"));
        Assert.That(PlanOf(text.Replace("isolate: { zone: a }", "isolate: { zone: a, from: clients }", StringComparison.Ordinal)).Objections, Has.One.Items.And.One.Contains("leave from and direction out"));

        DamagePlan PlanOf(string scenario) => DamagePlan.Of(Final(Read(scenario), Cluster((1, "staging-1"), (2, "staging-2"))).Required, rules);
    }

    [TestCase("staging-1", "staging-9", "cluster.nodes.staging-2", "it isn't clear which broker this is; give its id: the cluster has 1 at staging-1:9093, 7 at staging-9:9093")]
    [TestCase("staging-1", "staging-1", "cluster.nodes.staging-1", "it isn't clear which broker this is")]
    public void ANodeMustBeOneBroker(string first, string second, string key, string told)
    {
        var cluster = Cluster((1, first), (7, second));
        Assert.That(() => Final(Read(Text.Replace(", id: 2", "", StringComparison.Ordinal)), cluster), Throws.TypeOf<ScenarioException>().With.Message.Contains(key).And.Message.Contains(told));
    }

    [Test]
    public void PartitionsThatSufferAreCounted()
    {
        TopicAnswer[] topics = [new("orders", [[1, 2], [2, 3], [3, 1]], new Dictionary<string, string> { ["min.insync.replicas"] = "2" }), new("logs", [[1], [2]], new Dictionary<string, string>())];
        var risk = TopicsAtRisk.Of(topics, [new HashSet<int> { 1 }, new HashSet<int>()]);
        Assert.That(risk.Offline, Is.EqualTo((string[])["logs/0"]));
        Assert.That(risk.Unwritable, Is.EqualTo((string[])["orders/0", "orders/2"]));
    }

    [Test]
    public async Task AClusterThatAnotherRunUsesIsLeftAlone()
    {
        var alone = Cluster((1, "staging-1"));
        var used = alone with { Topics = [new("kafkachaos-0badcafe", [[1]], new Dictionary<string, string>())] };
        Assert.That(
            () => AskAsync([used], TimeSpan.FromMilliseconds(50)),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("Another run of KafkaChaos uses this cluster").And.Message.Contains("topic kafkachaos-0badcafe"));

        // A broker that was down hears late that the topic is gone.
        Assert.That(await AskAsync([used, used, alone], TimeSpan.FromMinutes(1)), Is.SameAs(alone));

        static Task<ClusterAnswers> AskAsync(ClusterAnswers[] answers, TimeSpan patience)
        {
            var asked = 0;
            var admin = new FakeClusterAdmin(null!, null!) { Topics = { ["kafkachaos-0badcafe"] = new(["producer-1 0 ...."]) } };
            var others = new OtherRuns(admin, "staging-1:9093", "staging.yaml") { Timeout = patience };
            return others.AskAloneAsync(() => Task.FromResult(answers[Math.Min(asked++, answers.Length - 1)]), CancellationToken.None);
        }
    }

    [Test]
    public void AnEnsembleThatLacksAMemberIsLeftAlone()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var cluster = Read(Text).Running! with { ZooKeeper = [$"{closed.LocalEndPoint}/kafka"] };
        Assert.That(() => ClusterHealth.RequireEnsembleAsync(cluster, CancellationToken.None), Throws.Nothing, "no ZooKeeper is to be broken");
        var broken = cluster with { Nodes = [cluster.Nodes[0] with { ZooKeeper = "zk-1:2181" }] };
        Assert.That(() => ClusterHealth.RequireEnsembleAsync(broken, CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains($"{closed.LocalEndPoint} doesn't serve"));
    }

    [Test]
    public void ItIsNeverRunOnAClusterOfItsOwn() =>
        Assert.That(
            () => Run.ExecuteAsync(Read(Text), RunOptions.InProcess(Path.GetTempPath(), false), null!, CancellationToken.None),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("It breaks a running cluster"));

    [Test]
    public void ABatchLeavesItOut() => Assert.That(BatchInput.Of([("staging.yaml", Read(Text))], []).Items.Single().Skipped, Does.Contain("It breaks a running cluster"));

    [TestCase("", true)]
    [TestCase("expect: { producer: { unavailable-at-most: 1m } }", true)]
    [TestCase("expect: { recovers-by-itself: false }", false)]
    [TestCase("expect: { producer: { unavailable-at-least: 5s } }", false)]
    public void Expect_OfARunningCluster_DemandsRecoveryUnlessItSaysOtherwise(string expect, bool isDemanded)
    {
        var final = Final(Read($"{Text}\n{expect}"), Cluster((1, "staging-1"), (2, "staging-2")));
        Assert.That(ScenarioReader.ReadWatched(final.Text, "staging.yaml").Required.Expect.RecoversByItself, Is.EqualTo(isDemanded));
    }

    [Test]
    public void MayStop_OfARunningCluster_IsKeptWithTheRun()
    {
        var final = Final(Read($"{Text}\nexpect: {{ may-stop: [audit, \"*-logs\"] }}"), Cluster((1, "staging-1"), (2, "staging-2")));
        var kept = ScenarioReader.ReadWatched(final.Text, "staging.yaml").Required;
        Assert.That(kept.Expect.MayStop.Topics, Is.EqualTo((string[])["audit", "*-logs"]));
    }

    [Test]
    public void Node_WithAnIdOnTheHostOfAZooKeeper_IsABroker()
    {
        var read = Read("""
            question: Does it survive?
            cluster:
              bootstrap: one:9092
              zookeeper: one:2181
              nodes: { k1: { zone: a, host: one, id: 1 }, z1: { zone: a, host: one } }
              compose: shop
            load: { rate: 10/s }
            steps: [{ after: 1s, kill: { zone: a } }]
            """);
        Assert.That(read.Problems, Is.Empty);
        Assert.That(read.Running!.Nodes.Select(read.Running.ZooKeeperOf), Is.EqualTo(new[] { null, "one:2181" }));
    }

    internal static ReadResult Read(string text) => ScenarioReader.ReadText(text, "staging.yaml");

    private static DamageRules Rules(int? atOnce) => new(new HashSet<string> { "staging-1", "staging-2", "zk-1" }, new HashSet<Fault> { Fault.Kill, Fault.Stop, Fault.Start }, atOnce);

    private static ReadResult Final(ReadResult read, ClusterAnswers told) => BrokenScenario.Of(read, told, BrokenScenario.IdsOf(read.Running!, told, "staging.yaml"), "kafkachaos-1");

    private static ClusterAnswers Cluster(params (int Id, string Host)[] brokers) => new("x", [.. brokers.Select(broker => new BrokerAnswer(broker.Id, broker.Host, 9093, null, Settings))], []);
}
