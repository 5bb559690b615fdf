using Confluent.Kafka;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using static KafkaChaos.Tests.Testing.ProofAnswers;

namespace KafkaChaos.Tests.Testing;

/// <summary>The way of a test's own records: from their producer, through the read, to the verdict and the constraints.</summary>
internal sealed class TrackedRecordTests
{
    private static readonly long First = TrackedId.FirstOf(1);

    // Records 0, 1 and 2 were acknowledged at those offsets. In a log, x is another producer's record, and - is a gap.
    [TestCase("0 1 2", 0, 0, 0, 0)]
    [TestCase("0", 2, 0, 0, 0)]
    [TestCase("0 x x", 2, 0, 0, 0)]
    [TestCase("0 - 2", 0, 1, 0, 0)]
    [TestCase("- -", 1, 2, 0, 0)]
    [TestCase("0 1 1 2", 0, 0, 1, 0)]
    [TestCase("0 2 1", 0, 0, 0, 1)]
    public void Read_OfALog_TellsLostFromRemovedRecords(string records, int lost, int unread, int duplicated, int reordered)
    {
        var log = ThreeAcknowledged();
        var entries = records.Split(' ');
        foreach (var (offset, entry) in entries.Index().Where(indexed => indexed.Item != "-"))
        {
            log.Note(offset, entry == "x" ? null : First + (entry[0] - '0'));
        }

        log.NoteEnd(entries.Length);

        var fact = new TrackedRecordsFact([log.ToEvent(TimeSpan.Zero)]);
        Assert.That(new[] { fact.Lost, fact.Unread, fact.Duplicated, fact.Reordered }, Is.EqualTo([lost, unread, duplicated, reordered]));
    }

    [Test]
    public void Read_ThatStopsShort_ProvesNoLoss()
    {
        var log = ThreeAcknowledged();

        log.Note(0, First);

        var fact = new TrackedRecordsFact([log.ToEvent(TimeSpan.Zero)]);
        Assert.That((fact.Lost, fact.Unread), Is.EqualTo((0L, 2L)));
    }

    [Test]
    public void Read_AfterALaterFault_MissesWhatAnEarlierOneFound()
    {
        var before = Read(acknowledged: 1, missing: 0);
        var log = new TrackedLog(new("own", 0, []), new Dictionary<long, long> { [First] = 0 });

        log.NoteEnd(0);

        var after = log.ToEvent(TimeSpan.Zero);
        TrackedRecordsFact[] ofExcerptAndWhole = [new([after]), new([before, after])];
        Assert.That(ofExcerptAndWhole.Select(fact => (fact.Lost, fact.Acknowledged)), Is.All.EqualTo((1L, 1L)));
    }

    [Test]
    public async Task Producer_ByEitherMethod_NotesOnlyWhatIsAcknowledged()
    {
        var acknowledged = new AcknowledgedRecords();
        using var producer = Track(new(), acknowledged);
        var message = new Message<Null, int> { Value = 7, Headers = new() { { "trace", [1] } } };
        var (partition, reports) = (new TopicPartition("own", 0), 0);

        var sent = await producer.ProduceAsync(partition, message);
        producer.Produce(partition, message);
        producer.Produce(partition, message, _ => reports++);
        await Assert.ThatAsync(() => producer.ProduceAsync(new TopicPartition("own", 99), message), Throws.InstanceOf<KafkaException>());
        producer.Flush();

        var expected = new Dictionary<long, long> { [First] = 0, [First + 1] = 1, [First + 2] = 2 };
        Assert.That(acknowledged.TakeNew().Single().OffsetsById, Is.EquivalentTo(expected));
        Assert.That(sent.Headers.Select(header => header.Key), Is.EqualTo(["trace", TrackedId.Header]));
        Assert.That((TrackedId.Read(sent.Headers), message.Headers.Count, reports), Is.EqualTo((First, 1, 1)));
    }

    [Test]
    public async Task Producer_OfTransactions_NotesOnlyWhatIsCommitted()
    {
        var acknowledged = new AcknowledgedRecords();
        using var producer = Track(new() { TransactionalId = "own" }, acknowledged);
        producer.InitTransactions(TimeSpan.FromSeconds(30));

        foreach (var end in (Action[])[producer.AbortTransaction, producer.CommitTransaction, () => { }])
        {
            producer.BeginTransaction();
            await producer.ProduceAsync(new TopicPartition("own", 0), new());
            end();
        }

        Assert.That(acknowledged.TakeNew().Single().OffsetsById.Keys, Is.EqualTo([First + 1]));
    }

    [Test]
    public async Task Producer_WithoutDeliveryReports_IsRefused()
    {
        using var producer = Track(new() { EnableDeliveryReports = false }, new());
        const string Refusal = "A tracked producer needs delivery reports";

        await Assert.ThatAsync(() => producer.ProduceAsync("own", new()), Throws.Exception.With.Message.StartsWith(Refusal));
        Assert.That(() => producer.Produce("own", new()), Throws.Exception.With.Message.StartsWith(Refusal));
    }

    [TestCase(0, 0, 0, Verdict.Passed, Yes, Yes)]
    [TestCase(0, 0, 1, Verdict.Passed, Yes, No)]
    [TestCase(20, 0, 0, Verdict.Failed, No, No)]
    [TestCase(20, 20, 0, Verdict.Inconclusive, NotProved, NotProved)]
    public async Task Constraints_WithTrackedRecords_CountThem(
        int missing, int removable, int reordered, Verdict verdict, string noLoss, string inOrder)
    {
        var run = await JudgeAsync(Read(21, missing) with { Removable = removable, Reordered = reordered });

        var answers = (run.Verdict, Of(Proves.NoRecordLost, run), Of(Proves.TrackedRecordsInOrder, run));
        Assert.That(answers, Is.EqualTo((verdict, noLoss, inOrder)));
    }

    [Test]
    public async Task Loss_OfTrackedRecords_LeadsTheResult()
    {
        var run = await JudgeAsync(Read(21, missing: 20));

        Assert.That((run.Records.Lost, run.Impact!.LostRecords), Is.EqualTo((20L, 20L)));
        Assert.That(run.Summary!.Sentence, Does.StartWith("Your producers lost 20 of 21 acknowledged records."));
        Assert.That(() => run.Step(1).Records.Lost, Throws.InvalidOperationException);
    }

    [Test]
    public async Task Order_WithoutTrackedRecords_IsNotProved() =>
        Assert.That(Of(Proves.TrackedRecordsInOrder, await JudgeAsync()), Is.EqualTo(NotProved));

    [TestCase("own", Yes)]
    [TestCase("other", NotProved)]
    public async Task NoRecordLost_ATopicWithoutATwinStopped_NeedsItsTrackedRecords(string stopped, string answer)
    {
        var run = await JudgeAsync(new TwinsMissing([stopped]) { At = TimeSpan.Zero }, Read(21, missing: 0));

        Assert.That((Of(Proves.NoRecordLost, run), Of(Proves.ProducersContinued, run)), Is.EqualTo((answer, NotProved)));
    }

    /// <summary>Judges a run that passed, with more events just after its fault.</summary>
    internal static async Task<Judgement> JudgeAsync(params HistoryEvent[] added)
    {
        var stored = await StoredOutages.ReadAsync("coordinator-loses-power");
        var events = stored.History.Events.ToList();
        var fault = events.FindIndex(recorded => recorded is FaultApplied);
        events.InsertRange(fault + 1, added.Select(recorded => recorded with { At = events[fault].At }).ToList());
        return (stored with { History = new History(events).Without(_ => false) }).Judge();
    }

    private static IProducer<Null, int> Track(ProducerConfig settings, AcknowledgedRecords acknowledged)
    {
        settings.Set("test.mock.num.brokers", "1");
        var own = new ProducerBuilder<Null, int>(settings).SetLogHandler((_, _) => { }).Build();
        return TrackedProducer<Null, int>.Around(own, acknowledged);
    }

    private static TrackedRecordsRead Read(int acknowledged, int missing) =>
        new("own", 0, acknowledged, 0, missing) { At = TimeSpan.Zero, EndOffset = acknowledged };

    private static TrackedLog ThreeAcknowledged() =>
        new(new("own", 0, new() { [First] = 0, [First + 1] = 1, [First + 2] = 2 }), new Dictionary<long, long>());
}
