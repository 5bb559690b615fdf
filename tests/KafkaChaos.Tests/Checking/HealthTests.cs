using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The checks <c>false-health</c>, <c>stale-leader</c> and <c>elections</c>.</summary>
public sealed class HealthTests
{
    [Test]
    public void Health_KilledNodes_DidNotLookHealthy()
    {
        var judgement = new Story().Judge();
        Assert.That(Reported(new Story()).Findings, Is.Empty);
        Assert.That((judgement.Health.FalseHealth, judgement.Health.StaleLeader), Is.EqualTo((TimeSpan.Zero, TimeSpan.Zero)));
    }

    [Test]
    public void FalseHealth_LeaderAcceptsNoWrite_IsMeasured()
    {
        var story = WithStalledQuorum();
        Assert.That(Reported(story).Findings.Single().Statement,
            Is.EqualTo("zookeeper-c-1 answered as the leader for 6.1 s while no quorum write succeeded."));
        Assert.That(story.Judge().Health.FalseHealth, Is.EqualTo(S(6.1)).Within(S(0.01)));
        Assert.That(RunSections.Health(Reported(story)).Quote(), Has.One.Contain("answered as the leader for 6.1 s"));
    }

    [Test]
    public void FalseHealth_LeaderStepsDown_EndsAtItsLastClaim()
    {
        var story = WithStalledQuorum();
        story.Add(new MemberRole("zookeeper-c-1", S(33), MemberMode.NotServing, null) { At = S(34) });
        Assert.That(Reported(story).Findings.Single().Figures[0].Value, Is.EqualTo(3.08).Within(0.01));
    }

    [TestCase(5, Verdict.Failed)]
    [TestCase(7, Verdict.Passed)]
    public void FalseHealth_PartitionInSyncWithoutAcknowledgements_IsHeldAgainstTheLimit(int limit, Verdict verdict)
    {
        var story = WithStalledPartition();
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { FalseHealthAtMost = S(limit) } };
        var finding = story.Find("false-health");
        Assert.That(finding.Verdict, Is.EqualTo(verdict));
        Assert.That(finding.Statement,
            Is.EqualTo($"orders/0 looked healthy for 6 s (limit {limit} s) while producer got no acknowledgement."));
    }

    [Test]
    public void FalseHealth_TooFewReplicasInSync_IsNoHealth()
    {
        var story = WithStalledPartition();
        story.Add(new PartitionState(Story.Topic, 0, S(30), 1, 1, [1], 2) { At = S(30.1) });
        Assert.That(Reported(story).Findings, Is.Empty);
    }

    [TestCase(31, 33, " Alerts in that time: Stalled after 3.1 s.")]
    [TestCase(21, 21, " No alert noticed.")]
    [TestCase(35, 39, " No alert noticed.")]
    public void FalseHealth_WithAlerts_NamesThoseThatBeganMeanwhile(int pending, int fired, string sentence)
    {
        var story = WithStalledQuorum();
        story.Add(new AlertsEvaluated([new("Stalled", "x > 0", TimeSpan.Zero)], S(9), S(51), S(2)) { At = S(52) });
        story.Add(new AlertRaised("Stalled", new Dictionary<string, string>(), S(fired), S(44)) { At = S(pending) });
        Assert.That(Reported(story).Findings.Single().Statement, Does.EndWith(sentence));
    }

    [TestCase(23, 5, Verdict.Passed)]
    [TestCase(30, 5, Verdict.Failed)]
    [TestCase(45, 5, Verdict.Failed)]
    [TestCase(45, 30, Verdict.Inconclusive)]
    public void StaleLeader_OldLeaderGoesOnClaiming_IsHeldAgainstTheLimit(double lastClaim, int limit, Verdict verdict)
    {
        var story = WithStaleLeader(lastClaim);
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { StaleLeaderAtMost = S(limit) } };
        var finding = story.Find("stale-leader");
        Assert.That(finding.Verdict, Is.EqualTo(verdict));
        Assert.That(finding.Measured!.Seen, Is.EqualTo(lastClaim - 20.5).Within(0.01));
    }

    [Test]
    public void StaleLeader_WithoutALimit_IsOnlyReported()
    {
        var story = WithStaleLeader(30);
        Assert.That(Reported(story).Findings.Single().Statement,
            Is.EqualTo("zookeeper-b-1 still claimed to lead for 9.5 s after zookeeper-c-1 was elected."));
        Assert.That(Reported(story).Findings.Single().Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public void StaleLeader_EnsembleCountsItsEpochsAnew_IsNoClaim()
    {
        var story = new Story();
        story.Change<MemberRole>(role => role.Epoch == 1, role => role with { Epoch = 7 });
        Assert.That(StaleClaim.All(story.Trial), Is.Empty);
    }

    [TestCase(1, Verdict.Passed)]
    [TestCase(0, Verdict.Failed)]
    public void Elections_OneNewLeader_IsHeldAgainstTheLimit(int limit, Verdict verdict)
    {
        var story = new Story();
        story.Add(new MemberRole("zookeeper-c-1", S(30), MemberMode.Silent, null) { At = S(31) });
        story.Add(new MemberRole("zookeeper-c-1", S(31), MemberMode.Leader, 2) { At = S(31.1) });
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { ElectionsAtMost = limit } };
        var finding = story.Find("elections");
        Assert.That((finding.Verdict, finding.Statement), Is.EqualTo((verdict, $"The quorum had 1 election (limit {limit}).")));
    }

    [TestCase("expect: { elections-at-most: 1 }")]
    [TestCase("expect: { false-health-at-most: 5s }")]
    [TestCase("expect: { stale-leader-at-most: 5s }")]
    [TestCase("expect: { replicas: agree }")]
    [TestCase("locks: { sessions: 3 }")]
    public void Read_RunningCluster_RefusesWhatOnlyALaunchedOneShows(string line)
    {
        var text = $$"""
            question: Q?
            cluster:
              bootstrap: kafka-1:9092
              nodes: { kafka-1: { zone: a, host: kafka-1 } }
              faults: { kill: 'kill {host}', start: 'start {host}' }
            load: { rate: 1/s }
            {{line}}
            """;
        var messages = ScenarioReader.ReadText(text, "running.yaml").Problems.Select(problem => problem.Message);
        Assert.That(messages, Has.Some.StartWith("only with a cluster that KafkaChaos launches"));
    }

    // Without a limit, only a history of format 7 or later has these findings.
    private static Judgement Reported(Story story)
    {
        var current = story.Copy();
        current.Change<RunStarted>(_ => true, run => run with { Format = 7 });
        return Judge.Of(current.Trial, [Checks.Of(FalseHealth.Property), Checks.Of(StaleLeader.Property)]);
    }

    private static Story WithStalledQuorum()
    {
        var story = new Story();
        story.Change<QuorumWrite>(
            write => write.Invoked > S(29.95) && write.Invoked < S(35.95),
            write => write with { Outcome = Outcome.Unknown, Version = null, Error = "CONNECTIONLOSS" });
        return story;
    }

    private static Story WithStalledPartition()
    {
        var story = new Story();
        story.Change<SendOperation>(send => send.Partition == 0 && send.At > S(30) && send.At < S(36),
            send => send with { At = S(36.005) });
        return story;
    }

    private static Story WithStaleLeader(double lastClaim)
    {
        var story = new Story();
        story.Remove<MemberRole>(
            role => role is { Node: "zookeeper-b-1", Mode: MemberMode.Follower } && role.At < S(lastClaim));
        story.Change<MemberRole>(role => role.Mode == MemberMode.Silent,
            role => role with { Since = S(lastClaim), At = S(lastClaim + 0.05) });
        return story;
    }
}
