using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A producer's p99, in a run of 100 records without a fault. Its limit is 0.3 s.</summary>
internal sealed class ClientLatencyGuardTests
{
    private static readonly TimeSpan Limit = S(0.3);

    // A percentile is rounded up, which must not fail a record that kept to the limit.
    [TestCase(0, ExpectedResult = Verdict.Passed)]
    [TestCase(1, ExpectedResult = Verdict.Failed)]
    public Verdict P99_OfRecordsAtTheLimit_FailsOnlyBeyondIt(int milliseconds)
    {
        var story = Prompt();
        var took = Limit + TimeSpan.FromMilliseconds(milliseconds);
        story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + took });
        return Check(story).Verdict;
    }

    [TestCase(1, RunEnd.Completed, ExpectedResult = Verdict.Passed)]
    [TestCase(2, RunEnd.Completed, ExpectedResult = Verdict.Failed)]
    [TestCase(100, RunEnd.Completed, ExpectedResult = Verdict.Failed)]
    [TestCase(2, RunEnd.Cancelled, ExpectedResult = Verdict.Inconclusive)]
    public Verdict P99_WithUnacknowledgedRecords_AllowsOneInAHundred(int unacknowledged, RunEnd how)
    {
        var story = Prompt();
        story.Change<SendOperation>(
            send => (2 * send.Sequence) + send.Partition >= 100 - unacknowledged,
            send => send with { Outcome = Outcome.Unknown, Offset = null, Error = "Local_MsgTimedOut" });
        story.Change<RunEnded>(_ => true, end => end with { How = how });
        return Check(story).Verdict;
    }

    [Test]
    public void P99_OfAProducerThatSentNothing_IsNotTested()
    {
        var story = Prompt();
        story.Remove<SendOperation>();

        Assert.That((Check(story).Verdict, Check(story).NotTested), Is.EqualTo((Verdict.Inconclusive, true)));
    }

    // A busy machine can excuse a delay. A run that was cut off excuses only what is missing.
    [TestCase(Outcome.Ok, HarmKind.Delay, Verdict.Failed)]
    [TestCase(Outcome.Unknown, HarmKind.Outage, Verdict.Inconclusive)]
    public void P99_InACancelledRun_FailsOnlyByRecordsThatCameLate(Outcome outcome, HarmKind harm, Verdict verdict)
    {
        var story = Prompt();
        story.Change<SendOperation>(
            send => send.Sequence == 30, send => send with { Outcome = outcome, At = send.At + S(1) });
        story.Change<RunEnded>(_ => true, end => end with { How = RunEnd.Cancelled });

        var objection = Check(story).Objections.Single();

        Assert.That((objection.Harm, objection.Verdict), Is.EqualTo((harm, verdict)));
    }

    [Test]
    public void Slowest_AmongLateAndUnacknowledgedRecords_IsAnUnacknowledgedOne()
    {
        var story = Prompt();
        story.Change<SendOperation>(
            send => send.Sequence == 10, send => send with { Outcome = Outcome.Unknown, Offset = null });
        story.Change<SendOperation>(send => send.Sequence == 30, send => send with { At = send.At + S(1) });

        Assert.That(Check(story).Slowest!.IsAcknowledged, Is.False);
    }

    [Test]
    public void Latency_WithoutAnyAcknowledgement_DoesNotPass()
    {
        var story = Prompt();
        story.Change<SendOperation>(_ => true, send => send with { Outcome = Outcome.Unknown, Offset = null });

        Assert.That(Latency.Check(story.Trial), Is.Empty);
    }

    private static Story Prompt()
    {
        var story = FaultStory.Quiet();
        story.Remove<SendOperation>(send => send.Partition == 2 || send.Sequence >= 50);
        story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + S(0.005) });
        return story;
    }

    private static ClientLatencyFact Check(Story story) =>
        ClientLatency.Check(story.Trial, story.Scenario.Load!.Producers[0], Limit);
}
