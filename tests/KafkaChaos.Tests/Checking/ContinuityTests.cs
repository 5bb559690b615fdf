using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>In these stories, writes pause from 19.5 s to 27.1 s. Whether that is an outage follows from the faults.</summary>
internal sealed class ContinuityTests
{
    [TestCase(Fault.Kill, Fault.Start), TestCase(Fault.Pause, Fault.Resume), TestCase(Fault.Stop, Fault.Start)]
    public void Stall_TooFewReplicasForAMoment_IsAnOutage(Fault fault, Fault undo)
    {
        var story = Quiet().Do(19.6, fault, A, B).Do(19.7, undo, A, B);

        Assert.That(StoppedPartitions(story), Is.EqualTo(3));
    }

    [Test]
    public void Outage_AShortOneBeforeALongOne_NamesTheLongOne()
    {
        var story = Quiet().Do(12.1, Fault.Pause, A, B).Do(13.8, Fault.Resume, A, B)
            .Do(19.6, Fault.Pause, A, B).Do(26, Fault.Resume, A, B);
        story.Remove<SendOperation>(send => send.At > S(12.1) && send.At < S(14));

        Assert.That(StoppedPartitions(story), Is.EqualTo(6));
        Assert.That(new DamageText(story.Trial, []).Outage, Does.Contain("(7 s)"));
    }

    [TestCase(20), TestCase(24)]
    public void Stall_OneOfThreeIsBackBeforeItsTimeout_IsNoOutage(double resumed)
    {
        var story = Quiet().Do(19.6, Fault.Pause, A).Do(resumed, Fault.Resume, A);

        Assert.That(StoppedPartitions(story), Is.Zero);
    }

    [Test]
    public void Stall_OneOfThreeIsNotReplacedWithinTheTimeouts_IsAnOutage()
    {
        var story = Quiet().Do(19.6, Fault.Pause, A).Do(42, Fault.Resume, A);
        story.Remove<SendOperation>(send => send.At > S(20) && send.At < S(43));

        Assert.That(StoppedPartitions(story), Is.EqualTo(3));
    }

    // B is back just before C is lost, and then B loses its session for a while.
    [TestCase(26, true), TestCase(35, false)]
    public void Stall_ByAFaultRightAfterAnUndo_IsAnOutageOnlyUntilItsOwnUndo(double resumed, bool isOutage)
    {
        var story = Quiet().Do(19.2, Fault.Pause, B).Do(19.6, Fault.Resume, B)
            .Do(19.7, Fault.Pause, C).Do(resumed, Fault.Resume, C)
            .Lead(22, leader: 1, inSync: [1]).Lead(27, leader: 1, inSync: [1, 2]);
        story.Add(new BrokerRegistration(2, S(21.9), false, null) { At = S(22) });
        story.Add(new BrokerRegistration(2, S(26.4), true, 199) { At = S(26.5) });
        TimeSpan[] expected = isOutage ? [S(resumed)] : [];

        var undos = story.Trial.Incidents.UntilUndo(StallKind.Write).Select(outage => outage.Undo!.Requested).Distinct().ToList();

        Assert.That(undos, Is.EqualTo(expected));
    }

    [Test]
    public void Stall_ByAFaultBeforeTheLastBrokerCaughtUp_IsAnOutage()
    {
        var story = Quiet().Do(19.2, Fault.Pause, B).Do(19.6, Fault.Resume, B)
            .Do(19.7, Fault.Pause, C).Do(35, Fault.Resume, C)
            .Lead(19.4, leader: 1, inSync: [1, 3]).Lead(22, leader: 1, inSync: [1]).Lead(27, leader: 1, inSync: [1, 2]);

        Assert.That(StoppedPartitions(story), Is.EqualTo(1));
    }

    [TestCase(true), TestCase(false)]
    public void Writes_BeforeTheBrokersAreDropped_ShowRecoveryOnlyIfEnoughAreLeft(bool areEnoughLeft)
    {
        string[] lost = areEnoughLeft ? [A] : [A, B];
        var story = Quiet().Isolate(30, Peers.ZooKeeper, lost).Do(34, Fault.Heal, lost);

        Assert.That(StoppedPartitions(story), Is.Zero);
        Assert.That(PassNeed.LastingFault.IsMet(story.Trial), Is.EqualTo(areEnoughLeft));
    }

    // Two of three brokers have lost ZooKeeper at 17 s, and their sessions end at 23.1 s.
    [TestCase("undone-before-the-damage", 22, false), TestCase("undone-before-the-damage", 23.3, false)]
    // All voters were killed at 8.1 s, and all brokers lost power at 25 s.
    [TestCase("killed-voters-pass", 9, false), TestCase("killed-voters-pass", 12, true)]
    [TestCase("all-brokers-lose-power", 26, false), TestCase("all-brokers-lose-power", 28, true)]
    // The last producer wrote again at 24 s, but the group had no partitions from 23.4 s to 33.7 s.
    [TestCase("coordinator-loses-power", 22, false), TestCase("coordinator-loses-power", 27, false)]
    // The coordinator was killed at 16.5 s, and the last group committed again at 23.8 s.
    [TestCase("coordinator-replaced", 21, false), TestCase("coordinator-replaced", 26, true)]
    // The leader was cut off from its clients at 20.5 s, which no failover ends.
    [TestCase("cut-clients-off-from-a-leader", 21.5, false), TestCase("cut-clients-off-from-a-leader", 24, true)]
    // All voters were cut off from clients at 7.8 s, and so from the probe.
    [TestCase("voters-cut-off-from-clients", 8.5, true)]
    public async Task WaitBeforeAnUndo_AtAMomentOfAStoredRun_EndsOnceAllIsDecided(string name, double now, bool ends)
    {
        var run = await StoredOutages.ReadAsync(name);
        var soFar = new History(run.History.Events.Where(recorded => recorded.At <= S(now)));

        var undecided = OpenOutcomes.Of(new(run.Scenario, soFar, run.Scenario.Expect), awaitsElections: true);

        Assert.That(undecided, ends ? Is.Empty : Is.Not.Empty);
    }

    [Test]
    public async Task Summary_SlowClientAfterAQuickFailover_NamesTheClient()
    {
        var run = await StoredOutages.JudgeAsync("failover-called-until-undo");

        Assert.That(run.Outage, Is.Null);
        Assert.That(run.Summary!.Sentence, Does.Match(@"failed over in 6\.\d s, but the client app waited another [67]"));
        Assert.That(run.Summary.Why, Does.Contain("request.timeout.ms"));
    }

    private static int StoppedPartitions(Story story) => story.Trial.Incidents.UntilUndo(StallKind.Write).Count;
}
