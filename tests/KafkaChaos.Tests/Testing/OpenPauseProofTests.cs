using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Testing;

internal sealed class OpenPauseProofTests
{
    // Nothing is acknowledged from 35 s to the end of the load, and `availability` fails the run.
    [Test]
    public void ProducersContinued_WritingNeverResumes_IsNotGreen([Values] bool hasLimit)
    {
        var story = Healthy().KillBroker(12, 24, 1);
        story.Remove<ReadRecord>(read => read.Sequence >= 50);
        story.Change<SendOperation>(
            send => send.Sequence >= 50,
            send => send with { Outcome = Outcome.Unknown, Offset = null, Error = "Local_MsgTimedOut" });
        var run = story.Result();
        var claim = hasLimit ? Proves.ProducersContinuedWithin(S(20)) : Proves.ProducersContinued;

        Assert.That(ProofAnswers.Of(claim, run), Is.Not.EqualTo(ProofAnswers.Yes), $"{run}");
    }
}
