using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Nemeses;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Runs;

/// <summary>A wait that times out is in the history, and is blamed on the host only if the history shows an overload.</summary>
[NonParallelizable]
public sealed class TimeoutTests
{
    private const string Message = "waited 20 s for a leader; last seen: none";

    [Test]
    public async Task Wait_TakesLong_RecordsWhatItSawLast()
    {
        await using var run = new PaperCluster();
        WaitReporter.Current = new(run.Recorder) { Interval = S(0.05) };

        await Wait.UntilAsync(
            "a leader", S(60), _ => Task.FromResult(new Look(run.Recorded<StillWaiting>().Count > 0, "none")), CancellationToken.None);

        var wait = run.Recorded<StillWaiting>()[0];
        Assert.That((wait.Condition, wait.Timeout, wait.Seen), Is.EqualTo(("a leader", S(60), "none")));
    }

    [TestCase("start it first", "start it first")]
    [TestCase(null, "give the step another target")]
    public async Task Run_AbortedByAStep_RecordsARemedy(string? given, string recorded)
    {
        await using var run = new PaperCluster();

        run.Recorder.RecordEnd(new FaultException("the step failed") { Remedy = given });

        Assert.That(run.Recorded<RunEnded>().Single().Remedy, Does.StartWith(recorded));
    }

    [Test]
    public async Task Wait_TimesOutAndTheRunGoesOn_IsRecordedWithItsMessage()
    {
        await using var run = new PaperCluster();
        var wait = Wait.UntilAsync("a leader", S(0.1), _ => Task.FromResult(new Look(false, "none")), CancellationToken.None);

        await run.Recorder.RecordIfTimedOutAsync(wait);

        var timeout = run.Recorded<WaitTimedOut>().Single();
        Assert.That((timeout.Reason, timeout.Aborted), Is.EqualTo(("waited 0.1 s for a leader; last seen: none", false)));
        Assert.That(timeout.To - timeout.From, Is.EqualTo(S(0.1)).Within(S(0.02)));
    }

    [TestCase(true)]
    [TestCase(false)]
    public async Task Run_AbortedByAnException_RecordsATimeoutOnlyIfOneIsBehindIt(bool isTimeout)
    {
        await using var run = new PaperCluster();
        Exception cause = isTimeout ? new WaitException("a leader", S(20), "none") : new IOException("refused");

        run.Recorder.RecordEnd(new FaultException("the step failed", cause));

        Assert.That(run.Recorded<WaitTimedOut>().Count(wait => wait is { Aborted: true, Reason: Message }), Is.EqualTo(isTimeout ? 1 : 0));
        Assert.That(run.Recorded<RunEnded>().Single().How, Is.EqualTo(RunEnd.Aborted));
    }

    [Test]
    public async Task Run_AbortedByTheMachine_RecordsWhatWasSeenAndTheRemedy()
    {
        await using var run = new PaperCluster();

        run.Recorder.RecordEnd(new EnvironmentException("Docker refused.", "here", "no space", "space", "free some"));

        var end = run.Recorded<RunEnded>().Single() with { Reason = "Docker refused." };
        Assert.That(RunCauses.Of(new History([end])), Is.EqualTo(new Reason("Docker refused. No space.", "Free some.")));
    }

    [Test]
    public void Completed_WaitTimedOutAndTheRunWentOn_SaysSo()
    {
        var story = new Story();
        story.Add(new WaitTimedOut(S(29), S(49), Message, Aborted: false) { At = S(49) });

        Assert.That(story.Find("completed").Statement, Does.EndWith($"final read. It {Message}."));
    }

    [TestCase(true, 30, 0.8, ReasonCodes.HostOverloaded)]
    [TestCase(true, 30, 0.3, null)]
    [TestCase(true, 10, 0.8, null, Description = "the overload was over before the wait")]
    [TestCase(false, 30, 0.8, null, Description = "something else aborted the run")]
    public void Completed_Aborted_BlamesTheHostOnlyForAnOverloadDuringTheFatalWait(
        bool aborted, int overloadFrom, double share, string? code)
    {
        var story = new Story();
        story.Add(new WaitTimedOut(S(30), S(50), Message, aborted) { At = S(50) });
        story.Change<RunEnded>(_ => true, end => end with { How = RunEnd.Aborted, Reason = Message });
        for (var second = 0; second <= 20; second++)
        {
            story.Add(new MachinePressure(S(second * share), TimeSpan.Zero) { At = S(overloadFrom + second) });
        }

        var finding = story.Find("completed");

        Assert.That((finding.Verdict, finding.ReasonCode), Is.EqualTo((Verdict.Inconclusive, code)));
        Assert.That(finding.Cause, Does.StartWith(Message).IgnoreCase);
    }
}
