using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The checks that judge the test and not the cluster, each on both sides of what makes it doubt.</summary>
internal sealed class HarnessGuardTests
{
    [TestCase(null, Verdict.Passed)]
    [TestCase("", Verdict.Passed)]
    [TestCase("step 2 was left out", Verdict.Inconclusive)]
    public void Completed_RunEndsWithAReason_IsInconclusiveUnlessThatIsEmpty(string? reason, Verdict verdict)
    {
        var story = new Story();
        story.Change<RunEnded>(_ => true, end => end with { Reason = reason });

        Assert.That(Find("completed", story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase("zookeeper-a-1", Verdict.Passed)]
    [TestCase("zookeeper-d-1", Verdict.Inconclusive)]
    public void Recording_VoterIsSeen_MustBeOfTheScenario(string voter, Verdict verdict)
    {
        var story = new Story();
        story.Add(new MemberRole(voter, S(47.9), MemberMode.Follower, 2) { At = S(48) });

        Assert.That(Find("recording", story).Verdict, Is.EqualTo(verdict));
    }

    // Zero is a broker's id like any other. Only -1 means that there is no leader.
    [TestCase(true, 0, 0, Verdict.Passed)]
    [TestCase(true, -1, 0, Verdict.Passed)]
    [TestCase(true, 0, 1, Verdict.Inconclusive)]
    [TestCase(false, 0, 0, Verdict.Inconclusive)]
    public void Recording_BrokerZeroLeads_MustBeOfTheScenarioAndInSync(bool exists, int leader, int inSync, Verdict verdict)
    {
        var story = new Story().Lead(48, leader, [inSync]);
        var topology = story.Scenario.Topology;
        Node[] zero = exists ? [new("kafka-a-2", NodeKind.Kafka, 0, "a")] : [];
        story.Scenario = story.Scenario with { Topology = topology with { Nodes = [.. topology.Nodes, .. zero] } };

        Assert.That(Find("recording", story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(0, Verdict.Passed)]
    [TestCase(1, Verdict.Inconclusive)]
    [TestCase(2, Verdict.Passed)]
    public void Recording_RunningClusterHasTwoSteps_NeedsBothInTheScenarioUnlessOthersTookThem(int steps, Verdict verdict)
    {
        var story = WatchedStory.Of();
        Step[] both = [new(null, S(10), Fault.Stop, Target.Node(B)), new(null, S(24), Fault.Start, Target.Node(B))];
        story.Scenario = story.Scenario with { Steps = both[..steps] };

        Assert.That(Find("recording", story).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Distance_OfTheClients_MustBeMeasuredLikeThatOfASite([Values] bool isMeasured)
    {
        var story = new Story().KeepApart();
        var topology = story.Scenario.Topology;
        SiteDistance ofClients = topology.Distances[0] with { One = SiteDistance.Clients };
        story.Scenario = story.Scenario with { Topology = topology with { Distances = [ofClients] } };
        story.Change<RoundTripMeasured>(_ => isMeasured, trip => trip with { From = SiteDistance.Clients });

        Assert.That(Find("distance", story).Verdict, Is.EqualTo(isMeasured ? Verdict.Passed : Verdict.Inconclusive));
    }

    // The first round trip is measured at 11 s. If a fault slows them all, none shows that the distance was wrong.
    [TestCase(10.5, Verdict.Passed)]
    [TestCase(11.5, Verdict.Inconclusive)]
    public void Distance_EveryRoundTripIsTooSlow_IsInDoubtOnlyIfOneMetNoFault(double slowFrom, Verdict verdict)
    {
        var story = Quiet().KeepApart().Do(slowFrom, Fault.Slow, A);
        story.Change<RoundTripMeasured>(_ => true, trip => trip with { Took = S(0.1) });

        Assert.That(Find("distance", story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(C, Verdict.Inconclusive)]
    [TestCase("kafka-d-1", Verdict.Passed)]
    public void Distance_RoundTripIsTooFast_CountsOnlyIfItsNodeIsInTheSite(string node, Verdict verdict)
    {
        var story = new Story().KeepApart();
        story.Add(new RoundTripMeasured(A, node, S(15.2), S(0.0001)) { At = S(15.3) });

        Assert.That(Find("distance", story).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Harness_KernelMeasuresNoPressure_SaysThatTheWaitIsEstimated([Values] bool isEstimated)
    {
        var story = new Story();
        story.Events.AddRange(Enumerable.Range(10, 41).Select(second =>
            new MachinePressure(S(0.1 * second), S(0)) { At = S(second), Estimated = isEstimated ? true : null }));

        Assert.That(((HarnessFact)Find("harness", story).Fact!).IsStarvedEstimated, Is.EqualTo(isEstimated));
    }

    [TestCase(Verdict.Passed)]
    [TestCase(Verdict.Inconclusive, B)]
    public void Leftovers_RunningClusterHasNoItemLeft_AlsoNeedsEveryNodeHealed(Verdict verdict, params string[] unhealed)
    {
        var story = WatchedStory.Of();
        var nodes = unhealed.Select(node => new UnhealedNode(node, "systemctl start kafka", "The command failed.")).ToList();
        story.Change<LeftoverAudit>(_ => true, audit => audit with { Unhealed = nodes });

        Assert.That(Find("leftovers", story).Verdict, Is.EqualTo(verdict));
    }

    // A run that somebody stopped would not have gone further on a quieter machine.
    [TestCase(RunEnd.Completed, ReasonCodes.HostOverloaded)]
    [TestCase(RunEnd.Cancelled, null)]
    public void ExpectedOutage_PollsEndBeforeIt_BlamesTheMachineOnlyInACompletedRun(RunEnd how, string? code)
    {
        var story = new Story().Expecting(new(UnavailableAtLeast: S(10)));
        story.Remove<ObserverLooked>(poll => poll.At > S(30));
        story.Change<ObserverEnded>(_ => true, ended => ended with { Last = S(29.05) });
        story.Change<RunEnded>(_ => true, end => end with { How = how });

        var finding = Find("availability", story);

        Assert.That((finding.Verdict, finding.ReasonCode), Is.EqualTo((Verdict.Inconclusive, code)));
    }

    [TestCase(true, Verdict.Failed)]
    [TestCase(false, Verdict.Inconclusive)]
    public void Producer_NeverGetsAnAcknowledgement_IsTestedOnlyIfItGaveUp(bool givesUp, Verdict verdict)
    {
        var story = new Story(outcome: _ => Outcome.Unknown);
        if (givesUp)
        {
            story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, "fenced") { At = S(47) });
        }

        var finding = Find("producer", story);

        Assert.That((finding.Verdict, finding.NotTested), Is.EqualTo((verdict, !givesUp)));
    }

    // A stated heap that is too small is the cluster's failure, which `capacity` reports.
    [TestCase(true, Verdict.Passed)]
    [TestCase(false, Verdict.Inconclusive)]
    public void Exit_HeapIsFull_IsUnexpectedUnlessTheScenarioStatesItsSize(bool isStated, Verdict verdict)
    {
        var story = new Story();
        var topology = story.Scenario.Topology;
        var small = new Hardware(null, null, null, null) { HeapBytes = 64 << 20 };
        var nodes = topology.Nodes.Select(node => isStated && node.Name == A ? node with { Hardware = small } : node);
        story.Scenario = story.Scenario with { Topology = topology with { Nodes = [.. nodes] } };
        story.Add(new LogLine(A, LogSign.HostError, "java.lang.OutOfMemoryError: Java heap space") { At = S(29.9) });
        story.Add(CasualtyTests.Exit(A, 30, 1));

        Assert.That(Find("unexpected-exits", story).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void ClusterChecks_HistoryHasEveryKindOfClientEvent_ShareACauseUnlessANodeWasSeen([Values] bool seesNode)
    {
        var story = Quiet();
        story.Keep(story.Events.Where(recorded =>
            recorded is RunStarted or PhaseBegan or RunEnded or SendOperation or ReadRecord or ReadEnded
            || (seesNode && recorded is ControllerSeen)));
        story.Transact().Consume();
        story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, "fenced") { At = S(49.5) });
        story.Add(new ConsumerFailed(ConsumedStory.Reader, "fenced") { At = S(49.5) });

        var findings = Judge.Of(story.Finished(), [Checks.Of("software"), Checks.Of("placement")]).Findings;

        Assert.That(findings.Select(finding => finding.Verdict), Is.EqualTo([Verdict.Inconclusive, Verdict.Inconclusive]));
        Assert.That(findings.DistinctBy(finding => finding.Cause).Count(), Is.EqualTo(seesNode ? 2 : 1));
    }

    private static Finding Find(string check, Story story) => Checks.Run(check, story.Trial).Single();
}
