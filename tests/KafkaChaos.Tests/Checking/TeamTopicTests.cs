using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The team's own topics count in the verdict on a running cluster.</summary>
public sealed class TeamTopicTests
{
    private const string Stopped = "In your topics, 2 partitions of payments were below min.insync.replicas for 24 s.";

    [Test]
    public void Checks_NothingHappenedToTheTopics_PassWithoutDamage()
    {
        var judgement = WatchedStory.Of().Judge();
        Assert.That((judgement.Verdict, judgement.ExpectedDamage), Is.EqualTo((Verdict.Passed, (string?)null)));
        Assert.That(judgement.Findings.Select(finding => finding.Statement), Has.Member("No end offset went back in 7 partitions of your 2 topics."));
    }

    [Test]
    public void Availability_TopicRefusesWritesDuringARestart_FailsAndNamesIt()
    {
        var story = StopPayments(WatchedStory.Of());
        var finding = story.Find("topic-availability");
        Assert.That((finding.Verdict, finding.Statement), Is.EqualTo((Verdict.Failed, Stopped)));
        Assert.That(finding.Partitions, Is.EqualTo((string[])["payments/0", "payments/2"]));
        Assert.That(finding.Cause, Does.Contain("payments has 2 replicas, and acks=all needs 2").And.Contain("kafka-b-1"));
        Assert.That(finding.Remedy, Does.Contain("one replica more than min.insync.replicas"));
        Assert.That(RunSummary.Of(story.Judge()).Sentence, Is.EqualTo(Stopped));
        Assert.That(story.Find("restarts").Statement, Does.Not.Contain("Nobody had to wait"));
    }

    [TestCase("payments", Verdict.Passed)]
    [TestCase("pay*", Verdict.Passed)]
    [TestCase("pay", Verdict.Failed)]
    public void Availability_MayStop_AllowsOnlyItsTopicsAndStillNamesThem(string pattern, Verdict verdict)
    {
        var judgement = Expecting(StopPayments(WatchedStory.Of()), new() { MayStop = new() { Topics = [pattern] } }).Judge();
        Assert.That((judgement.Verdict, judgement.Outage), Is.EqualTo((verdict, Stopped)));
    }

    [TestCase(30, Verdict.Passed)]
    [TestCase(20, Verdict.Failed)]
    public void Availability_WatchStatesALimit_AllowsShorterOutages(int limit, Verdict verdict)
    {
        var story = Expecting(StopPayments(WatchedStory.Of()), new(UnavailableAtMost: S(limit)));
        Assert.That(story.Find("topic-availability").Verdict, Is.EqualTo(verdict));
    }

    [TestCase(true, Verdict.Failed)]
    [TestCase(false, Verdict.Passed)]
    public void Availability_TopicWaitsForTheUndo_FailsIfRecoveryIsDemanded(bool isDemanded, Verdict verdict)
    {
        var expect = new Expectations { RecoversByItself = isDemanded, NeedsNoRecovery = !isDemanded };
        var story = Expecting(StopPayments(BrokenClusterTests.Broken()), expect);
        Assert.That(story.Find("topic-availability").Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Availability_TopicNeverReturns_FailsEvenIfItMayStop()
    {
        var story = Expecting(StopPayments(WatchedStory.Of()), new() { MayStop = new() { Topics = ["*"] } });
        story.Remove<TopicAvailabilityChanged>(change => change.State == PartitionAvailability.Available);
        var finding = story.Find("topic-availability");
        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(finding.Statement, Does.Contain("until the end"));
    }

    [Test]
    public void Availability_OneStalePoll_IsNoOutage()
    {
        var story = StopPayments(WatchedStory.Of());
        story.Change<TopicAvailabilityChanged>(change => change.At > S(40), change => change with { Since = S(20), At = S(23) });
        Assert.That(story.Judge().Outage, Is.Null);
    }

    [Test]
    public void Offsets_EndWentBack_FailsWhateverIsExpected()
    {
        var story = Expecting(WatchedStory.Of(), new(Lost: Limit.AtMost(1000L)) { MayStop = new() { Topics = ["*"] } });
        story.Add(new TopicTruncated("audit", 0, S(19), S(45), 50, 0, 2) { At = S(46) });
        Assert.That(story.Judge().Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(RunSummary.Of(story.Judge()).Sentence, Is.EqualTo("Your topics lost records in audit/0."));
        Assert.That(
            LeadFinding.Of(story.Judge())!.Statement,
            Is.EqualTo("Your topics lost records: audit/0 went back from end offset 50 to 0."));
    }

    [Test]
    public void Checks_EvidenceIsMissing_AreInconclusive()
    {
        var audit = NameSample.Of(["audit/0"]);
        Assert.That(Ending(watched => watched with { Unverified = audit }).Find("topic-offsets").Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(Ending(watched => watched with { OutOfSync = audit }).Judge().Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(Ending(watched => watched with { LongestGap = S(30) }).Judge().Verdict, Is.EqualTo(Verdict.Inconclusive));

        static Story Ending(Func<TopicsWatched, TopicsWatched> change)
        {
            var story = WatchedStory.Of();
            story.Change(_ => true, change);
            return story;
        }
    }

    [TestCase(5, 0)]
    [TestCase(6, 1)]
    public void Offsets_NobodyWatchedTheTopics_IsInconclusiveFromFormat6On(int format, int findings)
    {
        var story = WatchedStory.Of();
        story.Remove<TopicsWatched>();
        story.Change<RunStarted>(_ => true, started => started with { Format = format });
        Assert.That(Checks.Run(TopicOffsets.Property, story.Trial).Select(finding => finding.Verdict), Is.EqualTo(Enumerable.Repeat(Verdict.Inconclusive, findings)));
    }

    [Test]
    public void Page_TopicsSuffered_ListsThemAsText()
    {
        var story = StopPayments(WatchedStory.Of());
        story.Add(new TopicTruncated("<audit>", 0, S(19), S(45), 50, 0, 2) { At = S(46) });
        var page = RunPage.Of(new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>()), story.Judge());
        Assert.That(page, Does.Contain("""<th scope="row">payments</th><td data-title="Partitions">0, 2</td>""").And.Contain("""<th scope="row">&lt;audit&gt;</th>"""));
    }

    private static Story Expecting(Story story, Expectations expect)
    {
        story.Scenario = story.Scenario with { Expect = expect };
        return story;
    }

    private static Story StopPayments(Story story)
    {
        story.Add(new TopicAvailabilityChanged("payments", [0, 2], S(19.5), PartitionAvailability.UnderMinIsr, 2, 2, [2]) { At = S(20) });
        story.Add(new TopicAvailabilityChanged("payments", [0, 2], S(43.5), PartitionAvailability.Available, 2, 2, []) { At = S(44) });
        return story;
    }
}
