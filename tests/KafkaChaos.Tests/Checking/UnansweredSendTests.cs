using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

internal sealed class UnansweredSendTests
{
    [TestCase(RunEnd.Aborted, Verdict.Inconclusive)]
    [TestCase(RunEnd.Completed, Verdict.Failed)]
    public void Send_WithoutAnAnswerAtTheEnd_IsNotCalledFailed(RunEnd end, Verdict verdict)
    {
        var story = new Story(outcome: number => number == 20 ? Outcome.Unknown : Outcome.Ok);
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { Failed = Limit.AtMost(0L) } };
        story.Change<SendOperation>(send => send.Outcome == Outcome.Unknown, send => send with { Error = SendOperation.Unanswered });
        story.Change<RunEnded>(_ => true, ended => ended with { How = end });

        var finding = story.Find("failed-sends");

        Assert.That((finding.Verdict, finding.Note), Is.EqualTo((verdict, "1 of 222 sends had no answer yet when the run ended")));
    }
}
