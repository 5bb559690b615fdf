using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

internal sealed class PrefillTests
{
    private const int Records = 100;

    [Test]
    public void Prefill_AllFound_LeavesEveryCheckPassed() =>
        Assert.That(Prefilled(found: Records).Judge().Findings.Where(finding => finding.Verdict != Verdict.Passed), Is.Empty);

    [Test]
    public void Prefill_PartlyGone_FailsThoughTheLoadIsWhole()
    {
        var story = Prefilled(found: 90);

        Assert.That((story.Find("lost").Verdict, story.Find("prefill").Verdict), Is.EqualTo((Verdict.Passed, Verdict.Failed)));
        Assert.That(story.Judge().Outage, Is.EqualTo("The cluster lost 30 prefilled records."));
    }

    [Test]
    public void Prefill_NotReadToTheEnd_IsInconclusive()
    {
        var story = Prefilled(found: Records);
        story.Remove<ReadEnded>(read => read.Partition == 1);

        Assert.That(story.Find("prefill").Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void DataRecovery_AfterACrash_CountsOnlyWhatWasCheckedAndCopied()
    {
        var story = Prefilled(found: Records);
        LoadedLog[] logs = [new(Story.Topic, 0, 40, 100), new(Story.Topic, 1, 0, 70)];
        story.Add(new LogsLoaded("kafka-b-1", S(41), Recovered: true, logs) { At = S(43) });

        Assert.That(
            story.Find("data-recovery").Statement,
            Does.Contain("Log recovery on kafka-b-1: 130 MiB in 2 s (65 MiB/s).")
                .And.Contain("Catch-up on kafka-b-1: 130 MiB in 3 s (43.3 MiB/s).")
                .And.Contain("For 26 s of the load, the cluster could not have taken a second loss."));
    }

    [Test]
    public void DataRecovery_AfterTwoCrashesWithNothingToCopy_GivesTheLongestOfEachKind()
    {
        var story = Prefilled(found: Records);
        LoadedLog[] logs = [new(Story.Topic, 0, 990, 1000), new(Story.Topic, 1, 1000, 1000), new(Story.Topic, 2, 1000, 1000)];
        story.Add(new LogsLoaded("kafka-b-1", S(41), Recovered: true, logs) { At = S(43) });
        story.Add(new LogsLoaded("kafka-b-1", S(43), Recovered: true, logs) { At = S(44) });

        var finding = story.Find("data-recovery");

        Assert.That(finding.Statement, Does.Contain("Catch-up on kafka-b-1 took 3 s, the longest of 2.").And.Not.Contain("Rates"));
        Assert.That(finding.Figures.Count(figure => figure.Name.EndsWith(", time", StringComparison.Ordinal)), Is.EqualTo(4));
    }

    [TestCase("prefill-segment-missing", 150)]
    [TestCase("prefill-wiped", 480)]
    public async Task Prefill_LostInARealRun_CountsAsLostRecordsWithTheirCause(string run, int lost)
    {
        var judgement = await StoredOutages.JudgeAsync($"others/{run}");

        var finding = judgement.Findings.Single(found => found.Statement.StartsWith("archive lost", StringComparison.Ordinal));
        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(judgement.Impact!.LostRecords, Is.EqualTo(lost));
        Assert.That(judgement.Impact.LossCause, Does.StartWith("The only copy of archive/0"));
    }

    private static Story Prefilled(int found)
    {
        var story = new Story();
        story.Add(new TopicPrefilled(Story.Topic, S(9.5), Records, 1 << 20) { At = S(9.9) });
        story.Change<SendOperation>(_ => true, send => send with { Offset = send.Offset + found });
        story.Change<ReadRecord>(_ => true, read => read with { Offset = read.Offset + found });
        story.Change<ReadEnded>(_ => true, end => end with
        {
            Prefilled = found,
            Position = end.Position + found,
            EndOffset = end.EndOffset + found,
            EndAfter = end.EndAfter + found,
        });
        return story;
    }
}
