using System.Text;
using Confluent.Kafka;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Testing;

/// <summary>What is noted and read back of a real client's sends, on librdkafka's mock broker.</summary>
internal sealed class TrackedProducerTests
{
    private static readonly TopicPartition Own = new("own", 0);

    [Test]
    public async Task Producer_ByEitherMethod_ReportsItsSendsAndFindsThoseThatWereAcknowledged()
    {
        var clients = new TrackedClients();
        using var producer = Track(new(), clients);
        var message = new Message<Null, int> { Value = 7, Headers = new() { { "trace", [1] } } };
        var reports = 0;

        var sent = await producer.ProduceAsync(Own, message);
        producer.Produce(Own, message);
        producer.Produce(Own, message, _ => reports++);
        await Assert.ThatAsync(() => producer.ProduceAsync(new TopicPartition("own", 99), message), Throws.InstanceOf<KafkaException>());
        producer.Flush();

        var sends = Report(clients).Single();
        Assert.That((sends.Producer, sends.Sent, sends.Waits.Sum(wait => wait.Failed)), Is.EqualTo((producer.Name, 4L, 1L)));
        Assert.That(await ReadAsync(clients, producer), Has.Property("Acknowledged").EqualTo(3).And.Property("Unread").Zero);
        Assert.That(sent.Headers.Select(header => header.Key), Is.EqualTo(["trace", TrackedId.Header]));
        Assert.That((message.Headers.Count, reports, clients.HasNews), Is.EqualTo((1, 1, false)));
    }

    [Test]
    public async Task Producer_OfTransactions_PromisesOnlyWhatIsCommitted()
    {
        var clients = new TrackedClients();
        using var producer = Track(new() { TransactionalId = "own" }, clients);
        producer.InitTransactions(TimeSpan.FromSeconds(30));

        foreach (var end in (Action[])[producer.AbortTransaction, producer.CommitTransaction, () => { }])
        {
            producer.BeginTransaction();
            await producer.ProduceAsync(Own, new());
            end();
        }

        Report(clients);
        var records = clients.SourceOf(producer.Name).Records();
        Assert.That(records.Select(record => record.Fate), Is.EqualTo([RecordFate.Failed, RecordFate.Acknowledged, RecordFate.Open]));
        Assert.That(records, Has.All.Property(nameof(TrackedRecord.NeedsCommit)).True);
    }

    [Test]
    public async Task Abort_AfterTheCommit_TakesNothingBack()
    {
        var clients = new TrackedClients();
        using var producer = Track(new() { TransactionalId = "own" }, clients);
        producer.InitTransactions(TimeSpan.FromSeconds(30));
        producer.BeginTransaction();
        await producer.ProduceAsync(Own, new());
        producer.CommitTransaction();

        Assert.That(() => producer.AbortTransaction(), Throws.InstanceOf<KafkaException>());

        Report(clients);
        Assert.That(clients.SourceOf(producer.Name).Records().Single().Fate, Is.EqualTo(RecordFate.Acknowledged));
    }

    [Test]
    public async Task Producer_WithoutDeliveryReports_IsRefused()
    {
        using var producer = Track(new() { EnableDeliveryReports = false }, new());
        const string Refusal = "A tracked producer needs delivery reports";

        await Assert.ThatAsync(() => producer.ProduceAsync("own", new()), Throws.Exception.With.Message.StartsWith(Refusal));
        Assert.That(() => producer.Produce("own", new()), Throws.Exception.With.Message.StartsWith(Refusal));
    }

    [Test]
    public async Task Producer_OfPrivateTypes_Sends()
    {
        var builder = new ProducerBuilder<Order, List<Order[]>>(OnMock(new()))
            .SetKeySerializer(new Text<Order>())
            .SetValueSerializer(new Text<List<Order[]>>());
        using var producer = TrackedProducer<Order, List<Order[]>>.Around(builder.Build(), new());

        var sent = await producer.ProduceAsync(Own, new() { Key = new(1), Value = [] });

        Assert.That(sent.Status, Is.EqualTo(PersistenceStatus.Persisted));
        Assert.That(() => TrackedProducer<Order, List<Order[]>>.Around(producer, new()), Throws.ArgumentException);
    }

    [Test]
    public void Producer_ThatSentNothing_IsReportedOnce()
    {
        var clients = new TrackedClients();
        using var producer = Track(new(), clients);

        Assert.That(clients.HasNews);
        Assert.That(Report(clients).Single().IsUnused);
        Assert.That(Report(clients), Is.Empty);
    }

    [Test]
    public void Send_WithoutAnAnswer_WaitsUntilItsReport()
    {
        var now = TimeSpan.FromSeconds(1);
        var source = new TrackedSource("shop", 1, () => now);
        source.BeginSend("own", identity: null);
        now = TimeSpan.FromSeconds(9);
        source.BeginSend("own", identity: null);

        var report = source.Report(cutoff: TimeSpan.FromSeconds(5), shift: TimeSpan.FromSeconds(100))!;

        var began = TimeSpan.FromSeconds(101);
        Assert.That(report.Waits, Is.EqualTo([new TrackedWait(began, TimeSpan.FromSeconds(109), 0) { LastBegan = began }]));
        Assert.That((report.Sent, report.Unanswered, source.WaitingSince), Is.EqualTo((1L, 1L, now)));
    }

    [Test, Slow]
    public async Task Topic_WithAnEarlierRecordOfTheSameId_StillMissesIt()
    {
        var clients = new TrackedClients();
        using var hidden = new ProducerBuilder<Null, string>(OnMock(new())).Build();
        await hidden.ProduceAsync(Own, new() { Value = "order-2" });
        var topic = clients.AddTopic("own", record => Encoding.UTF8.GetString(record.Value), await ReaderOf(hidden).EndsOfAsync("own"));

        await hidden.ProduceAsync(Own, new() { Value = "order-1" });
        await hidden.ProduceAsync(new TopicPartition("own", 1), new() { Value = "order-1" });
        topic.Sent("order-1");
        topic.Sent("order-2");

        Report(clients);
        var fact = await ReadAsync(clients, hidden);
        Assert.That((fact.Acknowledged, fact.Lost, fact.Duplicated, fact.Forbidden), Is.EqualTo((2L, 1L, 1L, 0L)));
        Assert.That(fact.Reads.Single().MissingIds, Is.EqualTo(["order-2"]));
    }

    [Test]
    public async Task Topic_WhoseFunctionThrows_CountsAsUnreadAndSaysWhere()
    {
        var clients = new TrackedClients();
        using var hidden = new ProducerBuilder<Null, string>(OnMock(new())).Build();
        var topic = clients.AddTopic("own", _ => throw new FormatException(), new Dictionary<TopicPartition, long>());
        await hidden.ProduceAsync(Own, new() { Value = "order-1" });
        topic.Sent("order-1");

        Report(clients);
        var (found, failure) = await clients.ReadAsync(ReaderOf(hidden));

        Assert.That(new TrackedRecordsFact(found.Reads).Unread, Is.EqualTo(1));
        Assert.That(failure, Has.Message.Contains("offset 0 of own/0").And.InnerException.TypeOf<FormatException>());
    }

    [Test]
    public async Task Records_OfAClusterThatDidNotRecover_CountAsUnread()
    {
        var clients = new TrackedClients();
        using var producer = Track(new(), clients);
        await producer.ProduceAsync(Own, new());

        Report(clients);
        var (found, _) = await clients.ReadAsync(reader: null);

        Assert.That(new TrackedRecordsFact(found.Reads).Unread, Is.EqualTo(1));
    }

    private static List<TrackedSends> Report(TrackedClients clients) => clients.ReportSends(clients.Now, TimeSpan.Zero);

    private static async Task<TrackedRecordsFact> ReadAsync(TrackedClients clients, IClient owner)
    {
        var (found, failure) = await clients.ReadAsync(ReaderOf(owner));
        Assert.That(failure, Is.Null);
        return new(found.Reads);
    }

    private static TrackedReader ReaderOf(IClient owner)
    {
        using var admin = new DependentAdminClientBuilder(owner.Handle).Build();
        var broker = admin.GetMetadata(TimeSpan.FromSeconds(30)).Brokers.Single();
        return new($"{broker.Host}:{broker.Port}", TimeSpan.Zero, CancellationToken.None);
    }

    private static ProducerConfig OnMock(ProducerConfig settings)
    {
        settings.Set("test.mock.num.brokers", "1");
        settings.Set("log_level", "0");
        return settings;
    }

    private static IProducer<Null, int> Track(ProducerConfig settings, TrackedClients clients) =>
        TrackedProducer<Null, int>.Around(new ProducerBuilder<Null, int>(OnMock(settings)).Build(), clients);

    private sealed record Order(int Number);

    private sealed class Text<T> : ISerializer<T>
    {
        public byte[] Serialize(T data, SerializationContext context) => Encoding.UTF8.GetBytes($"{data}");
    }
}
