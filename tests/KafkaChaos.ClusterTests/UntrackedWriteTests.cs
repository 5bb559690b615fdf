using Confluent.Kafka;
using KafkaChaos.Checking;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A claim about records needs to have seen them.</summary>
internal sealed class UntrackedWriteTests : ClusterTest
{
    private const string Layout = """
        zones: { a: { controllers: 1, kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 } }
        kafka: { version: 3.9.2, metadata: kraft }
        topics:
          lost: &topic { partitions: 1, replication: 3, min.insync.replicas: 2 }
          mixed: *topic
          tracked: *topic
          earlier: *topic
          idle: *topic
        """;

    private static readonly Message<Null, string> Order = new() { Value = "one book" };

    [Test]
    public async Task Result_AfterUntrackedWrites_NamesJustTheirTopicsEvenIfAllAreGone()
    {
        var options = new TestClusterOptions { Runs = Runs, Progress = TestContext.Out };
        await using var cluster = await TestCluster.StartAsync(TestLayout.Parse(Layout), options);
        using (var plain = Build(cluster, Acks.All))
        {
            await plain.ProduceAsync("earlier", Order);
            await cluster.BeginTestAsync();
            await plain.ProduceAsync("mixed", Order);
        }

        using (var tracked = cluster.Track(Build(cluster, Acks.All)))
        {
            foreach (var topic in (string[])["mixed", "tracked", "earlier"])
            {
                await tracked.ProduceAsync(topic, Order);
            }
        }

        await cluster.IsolateFromAsync(The.LeaderOf("lost", 0), The.FollowersOf("lost", 0));
        using (var hasty = Build(cluster, Acks.Leader))
        {
            await hasty.ProduceAsync("lost", Order);
        }

        await cluster.KillAsync(The.LeaderOf("lost", 0));
        var reset = await cluster.ResetAsync();
        var whole = await cluster.JudgeAsync();

        Assert.That(Unwritten.HitWithUntrackedRecords(reset.Trial!), Is.EquivalentTo(["lost", "mixed"]));
        Assert.That(Unwritten.HitWithUntrackedRecords(whole.Trial!), Is.EquivalentTo(["lost", "mixed"]));
        Assert.That(() => Proves.NoRecordLost.ApplyTo(reset), Throws.TypeOf<InconclusiveRunException>(), $"{reset}");
    }

    private static IProducer<Null, string> Build(TestCluster cluster, Acks acks) =>
        new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = cluster.Bootstrap, Acks = acks })
            .SetLogHandler((_, _) => { })
            .Build();
}
