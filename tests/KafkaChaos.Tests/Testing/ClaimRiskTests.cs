using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Testing.ProofAnswers;

namespace KafkaChaos.Tests.Testing;

/// <summary>A claim rests on its own check and its own clients, whatever else the run shows.</summary>
internal sealed class ClaimRiskTests
{
    [Test]
    public void NoRecordLost_RunHasNoFault_CanOnlyBeRefuted([Values] bool losesRecord)
    {
        var story = losesRecord ? Healthy().Lose(1).Expecting(new(Lost: Limit.AtMost(1L))) : Healthy();

        AssertAnswer(Proves.NoRecordLost, story, losesRecord ? No : NotProved);
    }

    [TestCase("lost", Yes)]
    [TestCase("completed", NotProved)]
    public void NoRecordLost_OneCheckWasChosen_NeedsItToBeItsOwn(string check, string answer)
    {
        var run = Judge.Of(Healthy().KillBroker(12, 24, 1).Finished(), [Checks.Of(check)]);

        Assert.That(Of(Proves.NoRecordLost, run), Is.EqualTo(answer));
    }

    [Test]
    public void PartitionLeadersElected_OneOfTwoFaultsHitsNoLeader_IsProvedByTheOther()
    {
        var story = Healthy().KillBroker(12, 24, 1).KillBroker(30, 42, 1);

        AssertAnswer(Proves.PartitionLeadersElected, story, Yes);
    }

    // Acknowledgements never pause for long, but they fall behind by up to 27 s.
    [Test]
    public void ProducersContinued_BacklogGrowsForLongerThanAFailover_IsRefuted()
    {
        var story = Healthy().KillVoters(12, 16, VoterA);
        story.Change<SendOperation>(
            send => send.At > S(12) && send.At < S(46),
            send => send with { At = S(Math.Min(46, 12 + (5 * (send.At.TotalSeconds - 12)))) });

        AssertAnswer(Proves.ProducersContinued, story, No);
    }

    [Test]
    public void ProducersContinuedWithin_OnlyTheQuorumWaitsForAnUndo_Holds()
    {
        var story = Healthy().KillVoters(12, 15, VoterA, VoterC).HoldProbe(12, 16).ElectVoter(16, VoterB, 2);

        AssertAnswer(Proves.ProducersContinuedWithin(S(5)), story, Yes);
    }

    // A restart ends by itself, so no step has cut the pause short.
    [Test]
    public void ProducersContinuedWithin_PauseEndsWithARestart_Holds()
    {
        var story = Healthy().Cycle(Fault.Restart, 20, 24.5, 25.5, A).HoldRecords(20, 25.5);
        story.Add(new BrokerRegistration(1, S(24.9), true, 200) { At = S(25) });
        story.Lead(25.2, 1, [1, 2, 3]).Lead(25.2, 2, [1, 2, 3], 1).Lead(25.2, 3, [1, 2, 3], 2);

        AssertAnswer(Proves.ProducersContinuedWithin(S(10)), story, Yes);
    }

    private static void AssertAnswer(Proves claim, Story story, string answer)
    {
        var run = story.Result();
        Assert.That(Of(claim, run), Is.EqualTo(answer), () => $"{run}");
    }
}
