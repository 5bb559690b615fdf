using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Probing;

/// <summary>What a release of Kafka may write or answer that is newer than any known.</summary>
internal sealed class LaterReleaseTests
{
    // A random id could end in a byte that, once shifted, reads as "no tagged fields".
    private static readonly Guid Id = new("6f1c2a54-93d7-4e08-b2a1-5c7e0d94f317");

    [Test]
    public void Record_OfAnUnknownType_IsNotSkippedInSilence() =>
        Assert.That(Read(PaperLog.Record(77, 0, to => to.Untagged())), Is.EqualTo(new UnknownRecord(77, 0)));

    [Test]
    public void Record_OfAnIrrelevantTypeInAnyVersion_IsSkipped() =>
        Assert.That(Read(PaperLog.Record(29, 9, to => to.Int32(1).Untagged())), Is.Null);

    [Test]
    public void Record_OfALaterVersionWithATaggedField_IsRead()
    {
        var record = PaperLog.Record(2, 1, to => to.Text("orders").Uuid(Id).Unsigned(1).Unsigned(7).Unsigned(1).Int8(1));

        Assert.That(Read(record), Is.EqualTo(new TopicAdded("orders", Id)));
    }

    [TestCase(0)]
    [TestCase(1)]
    public void Record_OfALaterVersionWithAnotherField_IsUnknown(sbyte value)
    {
        var appended = PaperLog.Record(2, 1, to => to.Text("orders").Uuid(Id).Int8(value).Untagged());
        var inserted = PaperLog.Record(2, 1, to => to.Text("orders").Int8(value).Uuid(Id).Untagged());

        Assert.That(new[] { Read(appended), Read(inserted) }, Is.All.EqualTo(new UnknownRecord(2, 1)));
    }

    [Test]
    public void Records_OfARealLogUnderALaterVersion_AreAllRead()
    {
        var path = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Probing", "Captured", "fetch-4.3.1.base64");
        var log = QuorumFetch.Parse(new(Convert.FromBase64String(File.ReadAllText(path)), "answer")).Records!;
        var values = RecordBatch.ReadAll(log).Where(batch => !batch.Control).SelectMany(batch => batch.Records)
            .Select(record => record.Value.Bytes(record.Value.Left)).ToList();

        // Each begins with its frame, its type and its version, a byte each.
        var relabeled = values.Select(value => Read([value[0], value[1], 100, .. value[3..]])?.GetType()).ToList();

        Assert.That(relabeled, Is.EqualTo(values.Select(value => Read(value)?.GetType())));
        Assert.That(relabeled, Does.Contain(typeof(BrokerRegistered)).And.Contain(typeof(PartitionAdded)));
    }

    [Test]
    public void Verdict_WithASkippedRecord_DoubtsOnlyWhatRestsOnTheLog()
    {
        var story = new Story();
        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Passed));

        story.Add(new MetadataRecordSkipped(77, 0) { At = Moment.S(3) });

        Assert.That(story.Find("leaders").Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(story.Find("recovery").Statement, Does.EndWith("metadata log: type 77 version 0."));
        Assert.That(story.Find("lost").Verdict, Is.EqualTo(Verdict.Passed));
    }

    [TestCase(13, new string[0])]
    [TestCase(14, new[] { "Fetch 13" })]
    public void Requests_OfAReleaseThatRaisedAMinimum_AreNamed(short oldestFetch, string[] missing)
    {
        var answer = new KafkaWriter().Int16(0).Count(5).Int16(1).Int16(oldestFetch).Int16(19).Untagged();
        foreach (var api in (short[])[44, 55, 57, 59])
        {
            answer = answer.Int16(api).Int16(0).Int16(2).Untagged();
        }

        Assert.That(RequestVersions.MissingIn(new(answer.Written.ToArray(), "answer")), Is.EqualTo(missing));
    }

    [Test]
    public void Features_OfALine_AreThoseAboveLevelZero()
    {
        var levels = ReleaseFeatures.Parse("metadata.version=25 (4.0-IV3)\nkraft.version=1\nshare.version=0\n");

        Assert.That(levels, Is.EquivalentTo(new Dictionary<string, short> { ["metadata.version"] = 25, ["kraft.version"] = 1 }));
    }

    [Test]
    public void Features_InAnotherForm_AreAnError() =>
        Assert.That(() => ReleaseFeatures.Parse("metadata.version: 40"), Throws.TypeOf<FaultException>());

    private static MetadataRecord? Read(byte[] record) => MetadataRecord.Read(new(record, "record"));
}
