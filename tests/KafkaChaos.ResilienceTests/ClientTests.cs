using Confluent.Kafka;
using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>What does a client of your own do when it loses its network, or its coordinator?</summary>
internal sealed class ClientTests() : ClusterFixture(new TestLayoutBuilder(TestLayout.Named("three-zones")).WithKRaft().Build())
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly Message<Null, string> Order = new() { Value = "one book" };

    [Test, Category(Tier.Nightly)]
    public async Task ConnectedProducer_IsCutOff_StopsUntilTheHeal()
    {
        var connection = await Cluster.ConnectAsync();
        using var producer = Build(new() { BootstrapServers = connection.Bootstrap, MessageTimeoutMs = 5_000 });
        using var bystander = Build(new() { BootstrapServers = Cluster.Bootstrap });
        var partition = new TopicPartition("orders", 0);
        await producer.ProduceAsync(partition, Order);

        var cut = await connection.IsolateAsync();
        var duringCut = producer.ProduceAsync(partition, Order);
        await bystander.ProduceAsync(partition, Order);
        await Assert.ThatAsync(() => duringCut, Throws.TypeOf<ProduceException<Null, string>>());
        await cut.UndoAsync();

        Assert.That((await producer.ProduceAsync(partition, Order)).Status, Is.EqualTo(PersistenceStatus.Persisted));
    }

    [Test, Category(Tier.Nightly), RetryIfOverloaded]
    public async Task Transaction_ItsCoordinatorIsKilled_StillCommits()
    {
        using var producer = Cluster.Track(Build(new() { BootstrapServers = Cluster.Bootstrap, TransactionalId = "checkout" }));
        producer.InitTransactions(Timeout);
        producer.BeginTransaction();
        await producer.ProduceAsync("orders", Order);

        await Cluster.KillAsync(The.TransactionCoordinatorOf("checkout"));

        Assert.That(() => producer.CommitTransaction(Timeout), Throws.Nothing);
        Assert.That(await Cluster.ResetAsync(), Proves.NoRecordLost);
    }

    private static IProducer<Null, string> Build(ProducerConfig settings) =>
        new ProducerBuilder<Null, string>(settings).SetLogHandler((_, _) => { }).Build();
}
