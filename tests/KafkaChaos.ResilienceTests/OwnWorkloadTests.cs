using Confluent.Kafka;
using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>What becomes of your own records, groups and sessions?</summary>
[Category(Tier.Nightly)]
internal sealed class OwnWorkloadTests() : ClusterFixture(TestLayout.Named("three-zones"))
{
    private static readonly TopicPartition Orders = new("orders", 0);

    [Test, RetryIfOverloaded]
    public async Task IdempotentProducer_ItsLeaderRestarts_KeepsItsOrder()
    {
        using var producer = Cluster.Track(BuildProducer());

        var restart = Cluster.RestartAsync(The.LeaderOf("orders", 0));
        for (var number = 0; !restart.IsCompleted; number++)
        {
            await producer.ProduceAsync(Orders, new() { Value = number });
        }

        await restart;
        Assert.That(await Cluster.ResetAsync(), Proves.TrackedRecordsInOrder);
    }

    [Test, RetryIfOverloaded]
    public async Task Leader_IsCutOffFromOneZone_LosesNoRecordOfOurs()
    {
        using var producer = Cluster.Track(BuildProducer());
        await producer.ProduceAsync(Orders, new() { Value = 1 });
        var state = await Cluster.GetStateAsync();
        var follower = state.Node(state.Partition("orders", 0).Replicas[1]);

        var partition = await Cluster.IsolateFromAsync(The.LeaderOf("orders", 0), The.Zone(follower.Zone));
        producer.Produce(Orders, new() { Value = 2 });
        await partition.UndoAsync();
        producer.Flush();

        Assert.That(await Cluster.ResetAsync(), Proves.NoRecordLost);
    }

    [Test]
    public async Task Group_OneMemberIsCutOff_LosesItAfterItsSessionTimeout()
    {
        var connection = await Cluster.ConnectAsync();
        using var cutOff = Subscribe(connection.Bootstrap);
        using var other = Subscribe(Cluster.Bootstrap);
        await ConsumeUntilAsync(Until.GroupHasMembers("billing", 2), cutOff, other);

        await using var cut = await connection.IsolateAsync();
        await ConsumeUntilAsync(Until.GroupHasMembers("billing", 1), cutOff, other);

        var state = await Cluster.GetStateAsync();
        Assert.That(state.Faults.Single().Length, Is.GreaterThan(TimeSpan.FromSeconds(4)), "It left before its session ended.");
    }

    [Test]
    public async Task Follower_ItsLeaderIsKilled_ServesReadsAgain()
    {
        var kill = await Cluster.KillAsync(The.QuorumLeader);
        var leader = await Cluster.WaitForNewLeaderAsync(The.QuorumLeader, kill.Nodes[0]);
        var state = await Cluster.GetStateAsync();
        var follower = state.Nodes.Single(node => node is { IsUp: true, Roles: ["voter"] } && node.Name != leader);

        await using var client = new ZooKeeperClient(follower.Address!);

        Assert.That(await client.CallAsync(session => session.existsAsync("/brokers/ids")), Is.Not.Null);
    }

    private static IConsumer<Ignore, Ignore> Subscribe(string bootstrap)
    {
        var settings = new ConsumerConfig
        {
            BootstrapServers = bootstrap,
            GroupId = "billing",
            SessionTimeoutMs = 6_000,
            HeartbeatIntervalMs = 1_000,
        };
        var consumer = new ConsumerBuilder<Ignore, Ignore>(settings).SetLogHandler((_, _) => { }).Build();
        consumer.Subscribe("orders");
        return consumer;
    }

    // A rebalance ends only if the members poll.
    private async Task ConsumeUntilAsync(Model.Condition condition, params IConsumer<Ignore, Ignore>[] members)
    {
        var wait = Cluster.WaitAsync(condition);
        while (!wait.IsCompleted)
        {
            Array.ForEach(members, member => member.Consume(TimeSpan.FromMilliseconds(50)));
        }

        await wait;
    }

    private IProducer<Null, int> BuildProducer()
    {
        var settings = new ProducerConfig { BootstrapServers = Cluster.Bootstrap, EnableIdempotence = true };
        return new ProducerBuilder<Null, int>(settings).SetLogHandler((_, _) => { }).Build();
    }
}
