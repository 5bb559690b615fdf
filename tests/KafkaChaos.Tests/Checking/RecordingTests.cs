using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A history that lacks lines, or contradicts itself, is neither a pass nor a charge against the cluster.</summary>
internal sealed class RecordingTests
{
    [Test]
    public void SendsAndReadsThatAreBothMissingLeaveAHole()
    {
        var story = new Story();
        story.Remove<SendOperation>(send => send is { Partition: 1, Sequence: >= 8 and <= 11 });
        story.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: >= 8 and <= 11 });
        var finding = story.OnlyObjects("recording", Verdict.Inconclusive);
        Assert.That(finding.Statement, Does.Contain("#8 to #11 of producer-1 are missing before #12 in orders/1").And.Contain("the final read of orders/1 passed offset 8"));
        Assert.That(finding.Evidence, Has.All.Property(nameof(Evidence.Lines)).Not.Empty);
    }

    [Test]
    public void ASendOfALostRecordThatIsMissingDoesNotHideTheLoss()
    {
        // Its offset is another's, so that only the sequences show it.
        var story = new Story();
        story.Remove<ReadRecord>(read => read is { Partition: 0, Sequence: 30 });
        story.Change<SendOperation>(send => send is { Partition: 0, Sequence: >= 30 }, send => send with { Offset = send.Sequence == 30 ? null : send.Offset - 1 });
        story.Change<ReadRecord>(read => read is { Partition: 0, Sequence: > 30 }, read => read with { Offset = read.Offset - 1 });
        story.Change<ReadEnded>(end => end.Partition == 0, end => end with { EndOffset = 73, Position = 73, EndAfter = 73 });
        story.OnlyObjects("lost");
        story.Remove<SendOperation>(send => send is { Partition: 0, Sequence: 30 });
        Assert.That(story.OnlyObjects("recording", Verdict.Inconclusive).Statement, Does.Contain("#30 of producer-1 is missing before #31 in orders/0"));
    }

    [TestCase(8, 11)]
    [TestCase(0, 3)]
    [TestCase(70, 73)]
    [TestCase(0, 73)]
    public void RecordsOfAKnownProducerWhoseSendsAreMissingAreNoPhantoms(long first, long last)
    {
        var story = new Story().Consume();
        story.Add(new ClientStarted(Story.Producer, ClientKind.Producer, new Dictionary<string, string>()) { At = S(9) });
        story.Remove<SendOperation>(send => send.Partition == 1 && send.Sequence >= first && send.Sequence <= last);
        Assert.That(story.IsInconclusiveBy("recording").Statement, Does.Contain($"{last - first + 1} records of orders/1 have no recorded send, but were read; the first is producer-1 #{first}"));
        Assert.That(story.Judge().Findings.Where(finding => finding.Verdict == Verdict.Failed), Is.Empty);
    }

    [Test]
    public void WhatWasReadWithoutAnySendIsNotHeldAgainstTheCluster()
    {
        var story = new Story().Consume();
        story.Remove<SendOperation>();
        Assert.That(story.Judge().Findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Property), Is.Empty);

        var unread = new Story();
        unread.Remove<ReadRecord>();
        Assert.That(unread.IsInconclusiveBy("lost").Statement, Does.StartWith("222 of 222 acknowledged records were not read back"));
    }

    [Test]
    public void AReadWhoseLineIsMissingDoesNotHideWhatItShowed()
    {
        // A stranger at the end, of which the line is lost.
        var story = new Story();
        story.Change<ReadEnded>(end => end.Partition == 2, end => end with { EndOffset = 75, Position = 75, EndAfter = 75 });
        Assert.That(story.OnlyObjects("recording", Verdict.Inconclusive).Statement, Does.Contain("the final read of orders/2 passed offset 74, but what it found there is missing"));
    }

    [Test]
    public void AProducerThatNumbersItsRecordsOverAllPartitionsLeavesNoHoles()
    {
        var story = new Story();
        story.Change<SendOperation>(_ => true, send => send with { Sequence = (3 * send.Sequence) + send.Partition });
        story.Change<ReadRecord>(_ => true, read => read with { Sequence = (3 * read.Sequence) + read.Partition });
        story.Passes();
        story.Remove<SendOperation>(send => send.Sequence == 100);
        story.Remove<ReadRecord>(read => read.Sequence == 100);
        Assert.That(story.OnlyObjects("recording", Verdict.Inconclusive).Statement, Does.Contain("#100 of producer-1 is missing before #101 in orders/2"));
    }

    [TestCase(Outcome.Unknown)]
    [TestCase(Outcome.Failed)]
    [TestCase(Outcome.Ok)]
    public void ARecordWithTwoOutcomesIsToldOnceWithBothLines(Outcome second)
    {
        var story = new Story().Consume();
        story.Add(story.Sent(0, 9) with { Outcome = second, Offset = second == Outcome.Ok ? 9 : null, Error = null, At = S(15) });
        var finding = story.OnlyObjects("recording", Verdict.Inconclusive);
        Assert.That(finding.Statement, Does.Contain("record #9 of producer-1 in orders/0 has 2 outcomes"));
        Assert.That(finding.Evidence.Single().Lines!.Select(line => story.History.Events.ElementAt((int)line - 1)).OfType<SendOperation>().Count(), Is.EqualTo(2));
    }

    [Test, Slow]
    public void WritesOfTheProbeThatAreMissingDoNotHideALossOfTheirs()
    {
        const string Member = "zookeeper-b-1";
        Action<Story>[] cuts =
        [
            story => story.Remove<QuorumWrite>(write => write.Session == Member),
            story => story.Remove<QuorumWrite>(write => write.Session == Member && write.Sequence is > 100 and < 200),
            story => story.Remove<QuorumWrite>(write => write.Session == Member && write.Sequence > 150),
            story =>
            {
                story.Remove<QuorumWrite>(write => write.Session == Member);
                story.Remove<SessionRead>(read => read.Session == Member);
                story.Remove<QuorumRead>(read => read.Session == Member);
            },
        ];
        foreach (var cut in cuts)
        {
            var story = new Story();
            story.ProbeThrough([.. story.Scenario.Topology.Ensemble.Select(member => member.Name)]);
            story.Events.AddRange([.. story.Of<SessionRead>().Select(read => read with { Session = Member })]);
            story.Passes();
            story.Change<QuorumRead>(read => read.Session == Member, read => read with { Sequence = 150, Version = 145 });
            Assert.That(story.Find("recording").Verdict, Is.EqualTo(Verdict.Passed));
            Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Failed));
            cut(story);
            Assert.That(story.Find("recording").Verdict, Is.EqualTo(Verdict.Inconclusive));
            Assert.That(story.Find("recording").Statement, Does.Contain(Member));
        }
    }
}
