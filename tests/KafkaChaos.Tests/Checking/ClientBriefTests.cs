using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What a summary says of the checks of clients and records. In the story, zone b is lost at 20 s.</summary>
public sealed class ClientBriefTests
{
    [TestCase(3, "Writing to 3 partitions stopped for up to 13 s. You allow 8 s.")]
    [TestCase(30, "Writing to 30 partitions stopped for up to 13 s. You allow 8 s.")]
    [TestCase(2, "Writing to orders/0 and orders/1 stopped for up to 13 s. You allow 8 s.")]
    public void Availability_OverAStatedLimit_NamesAtMostTwoPartitions(int partitions, string brief)
    {
        var story = Expecting(new Story(partitions), new(UnavailableAtMost: S(8)));
        story.Change<SendOperation>(send => send.Scheduled > S(19.99) && send.At < S(33), send => send with { At = S(33) });

        var finding = Run("availability", story);

        Assert.That(finding.Brief, Is.EqualTo(brief));
        Assert.That((finding.Fact!.IsLimitStated, finding.Fact.When!.Value.To), Is.EqualTo((true, S(33))));
    }

    [Test]
    public void Availability_PauseWithinItsLimitWhenTheRunIsAborted_IsInconclusive()
    {
        var story = Expecting(new Story(), new(UnavailableAtMost: S(60)));
        story.Change<SendOperation>(
            send => send.Scheduled > S(42),
            send => send with { Outcome = Outcome.Unknown, Offset = null, Error = SendOperation.Unanswered, At = S(49.9) });
        story.Change<RunEnded>(_ => true, ended => ended with { How = RunEnd.Aborted });

        var finding = Run("availability", story);

        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(finding.Brief, Does.StartWith("Writing to 3 partitions stopped, and was not back when the run ended"));
    }

    [Test]
    public void ConsumerDelay_OverAStatedLimit_SaysHowLate()
    {
        var story = Expecting(new Story().Consume(), new() { DeliveredWithin = S(5) });
        story.Change<ConsumedRecord>(_ => true, received => received with { At = S(50) });

        var finding = Run("consumer-delay", story);

        Assert.That(finding.Brief, Is.EqualTo("Consumers got records up to 40 s late. You allow 5 s."));
        Assert.That(finding.Fact!.IsLimitStated, Is.True);
    }

    [TestCase(null, "2 of 222 acknowledged records were lost.")]
    [TestCase(1, "2 of 222 acknowledged records were lost. You allow 1.")]
    public void Lost_TwoRecords_CountsThem(long? allowed, string brief)
    {
        var story = Expecting(new Story(), new(Lost: allowed is { } most ? Limit.AtMost(most) : null));
        story.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: 3 or 4 });

        var finding = Run("lost", story);

        Assert.That((finding.Brief, finding.Fact!.IsLimitStated), Is.EqualTo((brief, allowed is not null)));
        Assert.That(finding.Fact.When, Is.EqualTo(new Span(story.Sent(1, 3).At, story.Sent(1, 4).At)));
    }

    [Test]
    public void Lost_WithoutAFinalRead_IsNotCalledLostOrUnreadable()
    {
        var story = new Story();
        story.Remove<ReadRecord>();
        story.Remove<ReadEnded>();

        Assert.That(
            Run("lost", story).Brief,
            Is.EqualTo("222 of 222 acknowledged records were not read back. Nothing shows whether they are gone."));
    }

    [Test]
    public void Duplicated_OneRecord_IsCalledADuplicate()
    {
        var story = new Story();
        story.Add(story.Read(1, 3) with { Offset = 1_000 });

        Assert.That(Run("duplicated", story).Brief, Is.EqualTo("1 of 223 records was duplicated."));
    }

    private static Story Expecting(Story story, Expectations expect)
    {
        story.Scenario = story.Scenario with { Expect = expect };
        return story;
    }

    private static Finding Run(string check, Story story) => Checks.Run(check, story.Trial).Single();
}
