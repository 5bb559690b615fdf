using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>Stored runs whose final read got librdkafka's "no offset" from a partition.</summary>
public sealed class UnansweredReadTests
{
    [Test]
    public void TheyOpenAndTheRecordsAreUnseenAndNotLost()
    {
        var story = new Story();
        story.Remove<ReadRecord>(read => read.Partition == 1);
        story.Change<ReadEnded>(end => end.Partition == 1, end => end with { StartOffset = -1001, EndOffset = -1001, Position = -1001, EndAfter = -1001 });
        Assert.That(story.Of<ReadEnded>().Select(end => HistoryRules.Broken(end, first: false)), Is.All.Null);
        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(story.Find("unseen").Statement, Does.Contain("there was no final read"));
    }
}
