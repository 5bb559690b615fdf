using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StateStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A poller is blind only for a time of the load in which there was something to see.</summary>
internal sealed class PollerCoverageGuardTests
{
    [TestCase(false, Observers.Znodes, 20, 28, false)]
    [TestCase(true, Observers.MetadataLog, 20, 28, true)]
    [TestCase(false, VoterA, 5.5, 14, false)]
    [TestCase(false, VoterA, 5.5, 15, true)]
    [TestCase(false, VoterA, 45.5, 52, false)]
    [TestCase(false, VoterA, 44.5, 52, true)]
    public void Pause_WithinTheLoad_IsBlindOverItsPollersLimit(
        bool kraft, string poller, double from, double to, bool isBlind) =>
        Assert.That(Pause(new StateStory(kraft), poller, from, to).Timeline.ObserverGaps.Blind, EmptyIf(!isBlind));

    [TestCase(47, false)]
    [TestCase(44.5, true)]
    public void LastPoll_ToldOnlyByThePollersEnd_Counts(double last, bool isBlind) =>
        Assert.That(End(Pause(new(), VoterA, 44.5, 52), VoterA, last).Timeline.ObserverGaps.Blind, EmptyIf(!isBlind));

    [TestCase(9, true)]
    [TestCase(11, false)]
    public void Cluster_AfterTheFirstPollerEnded_IsNotBlamedForWhatWasDue(double limit, bool hadTime)
    {
        var timeline = End(End(new(), VoterA, 30.05), VoterC, 40.05).Timeline;

        Assert.That(timeline.ObserverGaps.Until, Is.EqualTo(S(30.05)));
        Assert.That(timeline.HadTime(S(20), S(limit)), Is.EqualTo(hadTime));
    }

    [TestCase(true, true)]
    [TestCase(true, false)]
    [TestCase(false, true)]
    [TestCase(false, false)]
    public void Run_CompletedAndNoPollerKnownToHaveEndedEarly_IsSeenThrough(bool hasPolls, bool hasEnds)
    {
        var story = new StateStory();
        story.Story.Remove<ObserverLooked>(_ => !hasPolls);
        story.Story.Remove<ObserverEnded>(_ => !hasEnds);

        Assert.That(story.Timeline.ObserverGaps.IsKnown, Is.EqualTo(hasPolls || hasEnds));
        Assert.That(story.Timeline.HadTime(S(45), S(30)), Is.True);
    }

    [TestCase(31.05, false)]
    [TestCase(20.05, true)]
    public void ZooKeeper_AfterTheMetadataHasMoved_NeedsNoPollerAndLeadsNothing(double ended, bool isBlind)
    {
        var controller = new Node("controller-a-1", NodeKind.Kafka, 11, "a") { Role = NodeRole.Controller };
        var story = End(new(), VoterA, ended);
        story.WithTopology(topology => topology with { Nodes = [.. topology.Nodes, controller] });
        story.Add(new MetadataMoved(MetadataMode.KRaft) { At = S(30) });
        for (var second = 30; second <= 51; second++)
        {
            story.Add(new ObserverLooked(controller.Name) { At = S(second) });
            story.Add(new ObserverLooked(Observers.MetadataLog) { At = S(second) });
        }

        Assert.That(story.Timeline.ObserverGaps.Blind, EmptyIf(!isBlind));
        Assert.That(story.Timeline.LeaderAt(S(35)), Is.Null);
    }

    [TestCase(16, null, false)]
    [TestCase(26, null, true)]
    [TestCase(16, VoterA, true)]
    public void MetadataPoller_WhileTheProbeFails_IsExcusedFromThenOn(double failed, string? session, bool isBlind)
    {
        var story = Pause(new(), Observers.Znodes, 15.5, 45);
        story.Add(new QuorumWrite(0, S(failed), Outcome.Unknown, null, "CONNECTIONLOSS")
        {
            At = S(failed + 1),
            Session = session,
        });

        Assert.That(story.Timeline.ObserverGaps.Blind, EmptyIf(!isBlind));
    }

    [TestCase(39.9, true)]
    [TestCase(38, false)]
    public void MetadataPoller_AfterAPromptWrite_IsExcusedOnlyUntilItWasSent(double sent, bool isBlind)
    {
        var story = Pause(new(), Observers.Znodes, 15.5, 45);
        story.Add(new QuorumWrite(0, S(16), Outcome.Unknown, null, "CONNECTIONLOSS") { At = S(17) });
        story.Add(new QuorumWrite(1, S(sent), Outcome.Ok, 1, null) { At = S(40.5) });

        Assert.That(story.Timeline.ObserverGaps.Blind, EmptyIf(!isBlind));
    }

    private static StateStory Pause(StateStory story, string poller, double from, double to)
    {
        story.Story.Remove<ObserverLooked>(poll => poll.Observer == poller && poll.At > S(from) && poll.At < S(to));
        return story;
    }

    private static StateStory End(StateStory story, string poller, double last)
    {
        story.Story.Change<ObserverEnded>(end => end.Observer == poller, end => end with { Last = S(last) });
        return Pause(story, poller, last + 0.01, 52);
    }
}
