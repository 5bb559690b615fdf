using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs.Serving;

/// <summary>Ten records are acknowledged before the cut, and the producer goes on during the read.</summary>
public sealed class RecordCounterTests
{
    private const string Topic = FakeLiveCluster.LoadTopic;
    private const string Producer = "kafkachaos";
    private const int Acknowledged = 10;

    private static readonly TimeSpan Cut = TimeSpan.FromSeconds(100);

    [TestCase(10, 0)]
    [TestCase(4, 6)]
    [TestCase(0, 10)]
    public async Task Count_ReadReachesALaterRecord_ProvesWhatIsMissing(int kept, int lost) =>
        Assert.That(await CountAsync(kept, readTo: kept + 1), Is.EqualTo(new RecordCount(Cut, Acknowledged, lost, 0, null)));

    [Test]
    public async Task Count_ReadStopsEarly_CallsNoRecordLost()
    {
        var count = await CountAsync(kept: 10, readTo: 7);

        Assert.That((count.Lost, count.Unread), Is.EqualTo((0, 3)));
        Assert.That(count.Doubt, Is.EqualTo("kafkachaos-load/0: the final read stopped at offset 7 of 11"));
    }

    [Test]
    public async Task Count_ReplicaIsOutOfSync_CallsNoRecordLost()
    {
        var count = await CountAsync(kept: 4, readTo: 5, new PartitionState(Topic, 0, Cut, 1, 1, [1, 2], 1) { At = Cut });

        Assert.That((count.Lost, count.Unread), Is.EqualTo((0, 6)));
    }

    private static async Task<RecordCount> CountAsync(int kept, int readTo, params HistoryEvent[] more)
    {
        await using var cluster = new FakeLiveCluster("six-servers-in-a-and-b");
        var (before, after) = (Cut / 2, Cut * 2);
        var history = new History(
        [
            .. cluster.Recorder.Snapshot().Events,
            .. Enumerable.Range(0, Acknowledged).Select(sequence => Send(sequence, sequence, before)),
            .. more,
            Send(Acknowledged, kept, after),
            Send(Acknowledged + 1, kept + 1, after),
        ]);
        var read = new History(
        [
            .. Enumerable.Range(0, readTo)
                .Select(offset => new ReadRecord(Topic, 0, offset, Producer, offset < kept ? offset : Acknowledged) { At = after }),
            new ReadEnded(Topic, 0, after, 0, kept + 1, readTo) { At = after, EndAfter = kept + 2 },
        ]);
        return RecordCounter.Count(cluster.Scenario, new(history, Cut, read));
    }

    private static SendOperation Send(int sequence, int offset, TimeSpan at) =>
        new(Producer, Topic, 0, sequence, at, at, Outcome.Ok, offset, null) { At = at };
}
