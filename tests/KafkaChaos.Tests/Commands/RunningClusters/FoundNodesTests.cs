using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A scenario that leaves it to Kubernetes which nodes there are.</summary>
public sealed class FoundNodesTests
{
    private const string Text = """
        question: Does it live?
        cluster:
          bootstrap: [my-cluster-kafka-bootstrap:9092]
          kubernetes: { namespace: kafka, context: staging, selector: strimzi.io/name=my-cluster-kafka }
        load: { rate: 10/s, acks: all }
        steps:
          - { after: 10s, kill: { zone: eu-1a } }
          - { after: 10s, start: { zone: eu-1a } }
        """;

    private static readonly (string, string)[] Pods = [("my-cluster-kafka-0", "eu-1a"), ("my-cluster-kafka-1", "eu-1b"), ("my-cluster-controller-2", "eu-1a")];

    [Test]
    public void BrokersAmongItsPodsAreListed()
    {
        var read = BrokenScenarioTests.Read(Text);
        Assert.That(read.Problems.Single().Message, Does.Contain("only run can ask Kubernetes"));
        var told = Told("kafka");
        var found = FoundNodes.Of(read, "staging.yaml", told, Pods);
        Assert.That(found.Problems, Is.Empty);
        Assert.That(found.Running!.Nodes.Select(node => (node.Name, node.Zone)), Is.EqualTo(Pods.Take(2)));
        Assert.That(BrokenScenario.IdsOf(found.Running, told, "staging.yaml").Values, Is.EqualTo((int[])[7, 8]));
    }

    [Test]
    public void AProblemNamesItsPlaceInTheFile()
    {
        var read = BrokenScenarioTests.Read(Text.Replace("kill: { zone: eu-1a }", "kill: { zone: eu-1x }", StringComparison.Ordinal));
        var problem = FoundNodes.Of(read, "staging.yaml", Told("kafka"), Pods).Problems[0];
        Assert.That((problem.Line, problem.Key), Is.EqualTo((7, "steps[0].kill.zone")));
    }

    [Test]
    public void PodsOfAnotherNamespaceAreNotItsBrokers() =>
        Assert.That(() => FoundNodes.Of(BrokenScenarioTests.Read(Text), "staging.yaml", Told("production"), Pods), Throws.TypeOf<EnvironmentException>().With.Message.Contains("None of the pods"));

    [Test]
    public void AStepThatTheWayInRefusesIsToldWithTheReason()
    {
        var read = BrokenScenarioTests.Read(Text);
        var scenario = FoundNodes.Of(read, "staging.yaml", Told("kafka"), Pods).Required;
        var rules = new DamageRules(scenario.Topology.Nodes.Select(node => node.Name).ToHashSet(), new HashSet<Fault> { Fault.Kill, Fault.Start }, null);
        Assert.That(DamagePlan.Of(scenario, rules).Objections, Is.Empty);
        Assert.That(DamagePlan.Of(scenario, rules with { Refusal = fault => fault == Fault.Kill ? "it comes back" : null }).Objections, Is.EqualTo((string[])["step 1: it comes back"]));
    }

    [TestCase("namespace: kafka", "namespace: \"kafka/../x\"", "cluster.kubernetes.namespace", "the name of a namespace")]
    [TestCase("context: staging", "context: --all", "cluster.kubernetes.context", "a context of your kubeconfig")]
    [TestCase("namespace: kafka, ", "", "cluster.kubernetes.namespace", "missing")]
    [TestCase("load:", "  compose: shop\nload:", "cluster.compose", "kubernetes says already how nodes are broken")]
    public void AMistakeIsTold(string part, string wrong, string key, string told) =>
        Assert.That(BrokenScenarioTests.Read(Text.Replace(part, wrong, StringComparison.Ordinal)).Problems.Select(problem => $"{problem.Key}: {problem.Message}"), Has.Some.StartsWith($"{key}: ").And.Some.Contains(told));

    private static ClusterAnswers Told(string place) => new(
        "x", [.. Enumerable.Range(7, 2).Select((id, ordinal) => new BrokerAnswer(id, $"my-cluster-kafka-{ordinal}.my-cluster-kafka-brokers.{place}.svc", 9092, null, new Dictionary<string, string>()))], []);
}
