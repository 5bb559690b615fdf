using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>What is known of consumers, data and load before anything starts.</summary>
internal sealed class LoadAndDataTests
{
    private const string Placement = "partitions: 3, replication: 3";

    private const string Text = $$"""
        question: Does it live?
        topology:
          zones: { a: { kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 }, d: { controllers: 1 } }
          kafka: { version: 4.3.1, metadata: kraft, cpu: 500m }
          topics: { orders: { {{Placement}}, min.insync.replicas: 2, prefill: 3GiB } }
        load:
          producers: { shop: { rate: 30/s } }
          consumers: { billing: { group: billing, settings: { group.protocol: consumer } } }
        steps:
          - { after: 1s, set-rate: { rate: 1/s } }
          - { after: 1s, restart: { group-coordinator: billing } }
        expect: { capacity: enough }
        """;

    private static Scenario Scenario => Sample.Read(Text).Required;

    [TestCase("4.3.1", "3.9.2", "needs brokers of Kafka 4.0")]
    [TestCase(": consumer }", ": consumer, session.timeout.ms: 9000 }", "set the brokers' group.consumer.session.timeout.ms")]
    [TestCase("group.protocol: consumer", "client.rack: c", "the brokers have no replica.selector.class")]
    [TestCase("coordinator: billing", "coordinator: biling", "the load has no group biling, only billing")]
    [TestCase("500m", "1, settings: { group.coordinator.rebalance.protocols: classic }", "the brokers refuse group.protocol")]
    [TestCase("500m", "1, settings: { log.retention.ms: 5000 }", "can delete the prefill of orders")]
    [TestCase("3GiB", "3GiB, settings: { retention.bytes: 20000000 }", "can delete the prefill of orders")]
    [TestCase("500m", "1, settings: { group.consumer.session.timeout.ms: 10000 }", "group.consumer.min.session.timeout.ms to 10000")]
    [TestCase("500m", "1, settings: { group.consumer.session.timeout.ms: 90000 }", "group.consumer.max.session.timeout.ms to 90000")]
    [TestCase("500m", "1, settings: { group.share.heartbeat.interval.ms: 1000 }", "set group.share.min.heartbeat.interval.ms to 1000")]
    [TestCase("500m", "1, settings: { replica.lag.time.max.ms: 400 }", "set replica.fetch.wait.max.ms to 400 or less")]
    [TestCase("500m", "1, settings: { group.consumer.session.timeout.ms: 5000 }", "set group.consumer.heartbeat.interval.ms to 4999")]
    [TestCase("500m", "50m", "from 0.1 to 1024")]
    [TestCase("500m", "half", "such as 2, 0.5 or 500m")]
    [TestCase(", cpu: 500m", "", "no node has a limit")]
    [TestCase("500m", "1, disk: { size: 3GiB }", "prefill puts 3072MiB on kafka-a-1")]
    [TestCase("500m", "1, settings: { message.max.bytes: 10000 }", "raise its max.message.bytes")]
    [TestCase("4.3.1", "3.9.2, eligible-leader-replicas: true", "needs Kafka 4.0 or later")]
    [TestCase("rate: 1/s", "rate: 1/s, producer: shp", "the load has no such producer")]
    [TestCase("30/s }", "30/s }, bank: { rate: 5/s }", "the load has several producers")]
    [TestCase("30/s", "as-fast-as-possible", "give it a rate to begin with")]
    [TestCase("30/s", "30/s, client: java", "runs in a container")]
    [TestCase("30/s", "30/s, transactions: 100", "more than half of transaction.timeout.ms")]
    public void Scenario_ThatCannotWork_IsToldWhy(string part, string replacement, string message) =>
        Assert.That(With(part, replacement).Problems.Select(problem => problem.Message), Has.Some.Contains(message));

    [TestCase("500m", 0.5)]
    [TestCase("0.25", 0.25)]
    [TestCase("16", 16)]
    public void Cpu_AsKubernetesWritesIt_IsRead(string written, double processors) =>
        Assert.That(With("500m", written).Required.Topology.Kafka!.Hardware!.Cpu, Is.EqualTo(processors));

    [Test]
    public void Cpu_ThatDockerCannotLimit_IsRefused() =>
        Assert.Throws<EnvironmentException>(() => ResourceCheck.RequireCpuLimits(Scenario.Topology, areSupported: false));

    [Test]
    public void ConsumerProtocol_WithOurDefaults_IsTakenByTheClient() => Assert.That(Runnable.RefusedSettings(Scenario), Is.Empty);

    [TestCase("1", 45)]
    [TestCase("1, settings: { group.consumer.session.timeout.ms: 10000, group.consumer.min.session.timeout.ms: 10000 }", 10)]
    [TestCase("1, settings: { group.consumer.session.timeout.ms: 60000 }", 60)]
    public void ConsumerProtocol_InLimits_HasTheBrokersSession(string brokers, int seconds)
    {
        var scenario = With("500m", brokers).Required;

        var rejoin = ClientTimes.Rejoin(scenario.Load!.Consumers[0], ClusterSettings.Of(scenario));

        Assert.That(rejoin.Total.TotalSeconds, Is.EqualTo(seconds));
    }

    [Test]
    public void SetRate_ToALowerOne_WidensTheIntervalOfTheLoad() =>
        Assert.That(Scenario.Load!.IntervalOn(Scenario.Topology).TotalSeconds, Is.EqualTo(3));

    [Test]
    public void Prefill_WithThreeReplicas_NeedsThreeTimesTheDisk()
    {
        var empty = ResourceNeed.Of(With(", prefill: 3GiB", "").Required.Topology);

        Assert.That(ResourceNeed.Of(Scenario.Topology).EngineDisk - empty.EngineDisk, Is.EqualTo(9L << 30));
    }

    [TestCase(Placement, Placement, "grows on average by 50% without zone a, zone b or zone c.")]
    [TestCase("a: { kafka: 1", "a: { kafka: 2", "by 100% without zone a; by 33% without zone b, zone c, kafka-a-1 or kafka-a-2.")]
    [TestCase(
        Placement,
        "placement: [[kafka-a-1, kafka-b-1], [kafka-b-1, kafka-c-1]]",
        "any broker has grows by 100% without zone a; by 0% without zone b or zone c.")]
    [TestCase(Placement, Placement, "can lead with every acknowledged record, unless it crashed, too. They")]
    [TestCase("replicas: 2", "replicas: 1", "That doesn't hold for orders")]
    [TestCase("500m", "1, eligible-leader-replicas: false", "records that were not on its disk are lost")]
    public void Plan_OfALayout_HasTheNote(string part, string replacement, string note) => Assert.That(
        Plans.Of("layout", With(part, replacement).Required.Topology, Acks.All, new(false, false)).Notes,
        Has.Some.Contains(note));

    [TestCase("lose-the-last-replica-with-elr-kraft", false)]
    [TestCase("lose-the-last-replica-without-elr-kraft", true)]
    public void Foresight_OfTheLastReplicasPowerLoss_DependsOnEligibleLeaders(string name, bool predictsLoss)
    {
        var scenario = BuiltInScenarios.Read(name)!.Required with { Expect = new() };

        var losses = Foresight.Of(scenario).Where(step => step.Message.Contains("predicts a loss", StringComparison.Ordinal));

        Assert.That(losses.Any(), Is.EqualTo(predictsLoss));
    }

    private static ReadResult With(string part, string replacement) =>
        Sample.Read(Text.Replace(part, replacement, StringComparison.Ordinal));
}
