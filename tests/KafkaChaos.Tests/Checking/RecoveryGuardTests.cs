using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.RecoveryCase;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the check `recovery` makes of a run whose last undo is at 30 s. It has 10 s from then.</summary>
internal sealed class RecoveryGuardTests
{
    private static TestCaseData[] Runs =>
    [
        Case("in sync at the limit", Broker(inSync: 40), Passed, Recovered),
        Case("in sync too late", Broker(inSync: 40.5), Failed, Recovered),
        Case("too late in an aborted run", Broker(inSync: 45).Aborted(), Inconclusive, Recovered),
        Case("in sync only during the clean-up", Broker(inSync: 62), Failed, NotRecovered),
        Case("out of sync only during the clean-up", Broker().Partition(62, 2, 2, 2), Passed, Recovered),
        Case("expired only during the clean-up", Broker().Expires(62, 1), Passed, Recovered),
        Case("never in sync in an aborted run", Broker(inSync: null).Aborted(), Inconclusive, CutOff),
        Case("recording ends within the limit", Broker(inSync: null, end: 38), Inconclusive, EndedTooSoon),
        Case("recording ends at the limit", Broker(inSync: null, end: 39), Failed, NotRecovered),
        Case("out of sync again within the limit", Broker(end: 38).Partition(36, 2, 2, 2, 3), Failed, NotRecovered),
        Case("expired again within the limit", Broker(end: 38).Expires(36, 3), Failed, NotRecovered),
        Case("not yet registered", Unregistered(end: 38), Inconclusive, EndedTooSoon),
        Case("still fenced", Unregistered(end: 38).Expires(32, 3), Inconclusive, EndedTooSoon),
        Case("ISR still changing", Broker(inSync: null, end: 38).Partition(34, 2, 2, 2, 3), Inconclusive, EndedTooSoon),
        Case("one part has time, one relapsed", Broker(inSync: null, end: 38).Silent(36, V3), Failed, NotRecovered),
        Case("full ISR in the old epochs",
            new MetadataStory().Down(20, 30, B3).Registers(32, 3).Partition(21, 2, 0, 2, 3, 1), Failed, NotRecovered),
        Case("registered too late", Broker().Expires(36, 3).Registers(45, 3), Failed, Recovered),
        Case("ISR that never changed", new MetadataStory().Down(20, 30, B3).Registers(32, 3), Failed, NotRecovered),
        Case("ISR that was never full", Voter().Follows(32, V2).Partition(15, 2, 0, 1, 2), Failed, NotRecovered),
        Case("ISR that filled beside a lost voter", Filling(Voter().Follows(32, V2), at: 25), Passed, Recovered),
        Case("the same, too late", Filling(Voter().Follows(32, V2), at: 45), Failed, Recovered),
        Case("ISR that filled before a lost broker was noticed",
            Filling(new MetadataStory().Down(20, 30, B1).Registers(32, 1), at: 21), Failed, NotRecovered),
        Case("voter at the limit", Voter().Follows(40, V2), Passed, Recovered),
        Case("voter too late", Voter().Follows(40.5, V2), Failed, Recovered),
        Case("voter only during the clean-up", Voter().Follows(62, V2), Failed, NotRecovered),
        Case("voter that doesn't serve", Voter().Role(32, V2, MemberMode.NotServing), Failed, NotRecovered),
        Case("voter not yet back", Voter(end: 38).Role(32, V2, MemberMode.NotServing), Inconclusive, EndedTooSoon),
        Case("voter gone again", Voter(end: 38).Follows(32, V2).Silent(36, V2), Failed, NotRecovered),
        Case("voter whose loss no poll saw until the undo",
            new MetadataStory(end: 38).Down(29.75, 30, V2).Silent(30.25, V2), Inconclusive, EndedTooSoon),
        Case("voter whose lapse fell between two polls",
            new MetadataStory().Down(20, 30, V2).Follows(45, V2), Failed, Recovered),
        Case("the same, after another loss",
            new MetadataStory().Down(12, 15, V3).Down(20, 30, V2).Follows(45, V2), Failed, Recovered),
        Case("voters that a rebuild left out",
            new MetadataStory().Do(20, Fault.Kill, V1, V2).Rebuild(28).Leads(30, V3, 2), Passed, Recovered),
        Case("lost voter misses a poll", Voter().Follows(32, V2).Silent(50, V2).Follows(50.5, V2), Failed, Recovered),
        Case("other voter gone", Broker(end: 38).Silent(36, V3), Failed, NotRecovered),
        Case("other voter gone since before the undo", Broker(end: 38).Silent(25, V3), Inconclusive, EndedTooSoon),
        Case("other voter misses a poll", Broker().Silent(50, V3).Follows(50.75, V3), Passed, Recovered),
        Case("other voter unresponsive for 1 s", Broker().Silent(50, V3).Follows(51, V3), Failed, Recovered),
        Case("other voter stops serving",
            Broker().Role(50, V3, MemberMode.NotServing).Follows(50.5, V3), Failed, Recovered),
        Case("other voter takes the lead", Broker().Leads(50, V3, 2), Passed, Recovered),
        Case("voter never polled", Broker().Without<MemberRole>(role => role.Node == V3), Inconclusive, NotObserved),
        Case("voter not polled to the end", Broker().LastPoll(45, V3), Inconclusive, VoterStale),
        Case("metadata not polled to the end", Broker().LastPoll(45), Inconclusive, MetadataStale),
        Case("metadata not polled without a quorum", Unread(Broker()), Inconclusive, MetadataStale),
        Case("metadata unreadable after a wipe", Unread(Wiped(V1, V2)), Failed, MetadataGone),
        Case("the same, in an aborted run", Unread(Wiped(V1, V2)).Aborted(), Inconclusive, MetadataStale),
        Case("the same, until the limit",
            Unread(Wiped(V1, V2)).Expecting(expect => expect with { RecoveredWithin = S(31) }), Inconclusive, MetadataStale),
        Case("metadata unreadable after a wipe of all", Unread(Wiped(V1, V2, V3)), Failed, EnsembleEmpty),
        Case("wiped controller is an observer", Observing(), Failed, VoteLost),
        Case("the same observer in an aborted run", Observing().Aborted(), Inconclusive, VoteLost),
        Case("never undone", new MetadataStory().Do(20, Fault.Kill, B3), Inconclusive, NeverUndone),
        Case("later undo without nodes", Broker(inSync: 45).Request(44, Fault.Start), Failed, Recovered),
    ];

    private static TestCaseData[] Starts =>
    [
        Case("exit", GivenUp(Fault.Start, exitCode: 1), Failed, NotReady),
        Case("exit by the host", GivenUp(Fault.Start, exitCode: null), Inconclusive, NotReady),
        Case("exit on another release", GivenUp(Fault.Upgrade, exitCode: 1), Inconclusive, NotReady),
        Case("timeout", TimedOut(Broker()), Failed, NotReady),
        Case("timeout on a slow disk", TimedOut(Broker().Do(31, Fault.SlowDisk, B3)), Inconclusive, NotReady),
        Case("timeout on a slow link", TimedOut(Broker().Do(31, Fault.Slow, B3)), Inconclusive, NotReady),
        Case("start that failed without an exit",
            Broker(inSync: null).Aborted().Add(new FaultFailed(1, Fault.Start, B3, "") { At = S(35) }),
            Inconclusive, CutOff),
        Case("crash loop", Crashing(Broker()), Failed, CrashLoop),
    ];

    private static TestCaseData[] ExitsWithoutSupervisor =>
    [
        Case("of its own", Exit(Broker()), Failed, StayedDown),
        Case("without any fault", Exit(new()), Failed, StayedDown),
        Case("after a start that undid nothing",
            Crashing(Exit(new MetadataStory().Request(30, Fault.Start, B3))), Failed, StayedDown),
        Case("by the host", Exit(Broker(), isOom: true), Inconclusive, StayedDown),
        Case("one of each", Exit(Exit(Broker(), isOom: true), node: B2), Failed, StayedDown),
        Case("before a start that was never reached", Exit(Broker()).Plan(Fault.Start, B1), Inconclusive, StayedDown),
        Case("before a kill that was never reached", Exit(Broker()).Plan(Fault.Kill, B2), Failed, StayedDown),
        Case("beside a crash loop", Crashing(Exit(Broker())), Failed, CrashLoop),
        Case("beside an empty ensemble", Exit(Unread(Wiped(V1, V2, V3))), Failed, EnsembleEmpty),
        Case("beside vanished topics", Exit(Wiped(V1, V2).Assigned(35)), Failed, TopicsGone),
    ];

    [TestCaseSource(nameof(Runs))]
    [TestCaseSource(nameof(Starts))]
    [TestCaseSource(nameof(ExitsWithoutSupervisor))]
    public void Recovery_PassesOnlyIfAllWasSeenHealthyInTime(MetadataStory story, Verdict verdict, RecoveryCase found)
    {
        var fact = Recovery.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.Case), Is.EqualTo((verdict, found)));
    }

    // A faster machine excuses a delay, but no exit.
    [Test]
    public void Start_ThatWasGivenUp_IsADelayOnlyIfItTimedOut([Values] bool timedOut)
    {
        var fact = Recovery.Check((timedOut ? TimedOut(Broker()) : GivenUp(Fault.Start, exitCode: 1)).Trial).Single();

        Assert.That(fact.Objections.Single().Harm, Is.EqualTo(timedOut ? HarmKind.Delay : HarmKind.Violation));
    }

    [Test]
    public void Recovery_InTime_HasNothingToExcuse() =>
        Assert.That(Recovery.Check(Broker().Trial).Single().Objections, Is.Empty);

    [Test]
    public void Isr_ShortSinceBeforeTheFault_FailsIfItGrowsTooLate()
    {
        var story = Voter().Follows(32, V2).Partition(15, 2, 0, 1, 2).Partition(50, 2, 0, 1, 2, 3);

        Assert.That(Recovery.Check(story.Trial).Single().Verdict, Is.EqualTo(Failed));
    }

    [Test]
    public void ShrunkIsr_FailsWhetherTheLossWasProvedOrNot() =>
        Assert.That(Recovery.Check(Broker(inSync: null).Trial).Single().Objections.Single().Premise, Is.Null);

    [TestCase(RunEnd.Completed, Failed)]
    [TestCase(RunEnd.Aborted, Inconclusive)]
    public void WatchedBroker_StillAway_FailsOnlyIfTheWatchCameToItsEnd(RunEnd how, Verdict verdict)
    {
        var story = WatchedStory.Of();
        WatchedStory.Restart(story, "kafka-c-1", from: 48, to: null);
        story.Change<RunEnded>(_ => true, ended => ended with { How = how });

        var fact = Recovery.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.Case), Is.EqualTo((verdict, StillAway)));
    }

    [Test]
    public void FullIsr_ThatNoLossChanged_RestsOnlyOnTheLossOfItsOwnReplica()
    {
        var story = new MetadataStory().Without<ReplicaAssignment>().Without<PartitionState>();
        story.Assigned(9, 2, 3).Partition(9, 2, 0, 2, 3).Down(20, 30, B1, B3);

        var fact = Recovery.Check(story.Trial).Single();

        Assert.That(fact.Objections.SelectMany(objection => objection.Premise!.Nodes), Is.EqualTo([B3]));
    }

    private static MetadataStory Unregistered(int end) =>
        new MetadataStory(end: end).Down(20, 30, B3).Expires(26, 3).Partition(26, 2, 1, 1, 2);

    private static MetadataStory Broker(double? inSync = 34, int end = 60) => Unregistered(end).Registers(32, 3)
        .If(inSync is not null, story => story.Partition(inSync!.Value, 2, 1, 1, 2, 3));

    private static MetadataStory Voter(int end = 60) => new MetadataStory(end: end).Down(20, 30, V2).Silent(21, V2);

    private static MetadataStory Filling(MetadataStory story, double at) =>
        story.Partition(15, 2, 0, 1, 2).Partition(at, 2, 0, 1, 2, 3);

    private static MetadataStory Wiped(params string[] voters) => new MetadataStory().Wipe(29, voters);

    private static MetadataStory Observing() =>
        new MetadataStory(isKRaft: true).Wipe(29, V2).Role(32, V2, MemberMode.Observer);

    // Without a quorum, there is no metadata to poll, so the poller is not to blame for its silence.
    private static MetadataStory Unread(MetadataStory story) => story.NoWrites(29).LastPoll(29);

    private static MetadataStory GivenUp(Fault step, long? exitCode) =>
        Broker().Plan(step, B1).Add(new StartGivenUp(2, B1) { At = S(50), ExitCode = exitCode });

    private static MetadataStory TimedOut(MetadataStory story) =>
        story.Add(new StartGivenUp(1, B3) { At = S(50), Since = S(30) });

    private static MetadataStory Crashing(MetadataStory story) =>
        story.Add(new FaultFailed(story.Scenario.Steps.Count - 1, Fault.Start, B3, "") { At = S(35), ExitCode = 1 });

    private static MetadataStory Exit(MetadataStory story, bool isOom = false, string node = B1) => story
        .With(scenario => scenario with { IsUnsupervised = true })
        .Add(new NodeProcess(node, ProcessChange.Exited, "") { At = S(50), ExitCode = isOom ? 137 : 1, OomKilled = isOom });
}
