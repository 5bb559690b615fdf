using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Real runs of the suites that took a rare course.</summary>
internal sealed class SuiteRunTests
{
    [Test]
    public async Task Leadership_OfControllersThatNeverTookOver_IsNoClashWithZooKeepers()
    {
        var judgement = await StoredOutages.JudgeAsync("others/fenced-after-aborted-copy");

        Assert.That(Find(judgement, "quorum-leadership").Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public async Task Recovery_VoterRejoinsLongAfterAHeal_NamesTcpsRetransmissions()
    {
        var run = await StoredOutages.ReadAsync("others/late-retransmission");
        var lines = run.History.Events
            .Select(line => line is MachinePressure busy ? busy with { Cpu = TimeSpan.Zero, Io = TimeSpan.Zero } : line);
        var onIdleMachine = run with { History = new History([.. lines]) };

        Assert.That(Find(onIdleMachine.Judge(), "recovery").Cause, Does.StartWith("zookeeper-c-1 was cut off for 16.1 s."));
    }

    [Test]
    public async Task Recovery_TheFinalReadCreatesTheOffsetsTopic_DoesNotCountThatTime()
    {
        var judgement = await StoredOutages.JudgeAsync("others/offsets-topic-made-by-the-final-read");

        Assert.That(Find(judgement, "recovery").Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(Find(judgement, "recovery").Figures.Select(figure => figure.Value), Is.All.Zero);
    }

    [Test]
    public async Task Stall_BrokersTakeLongerThanASessionToStart_NeededTheirStart()
    {
        var judgement = await StoredOutages.JudgeAsync("others/slow-start-in-a-running-cluster");

        Assert.That(judgement.Outage, Does.Contain("All writing stopped until the undo"));
    }

    [Test]
    public async Task Summary_EmptyEnsembleLacksTheProbesZnodes_StillNamesKafkasMetadata() => OutageAnswers.AssertRight(
        "zookeeper-comes-back-empty", await StoredOutages.ReadAsync("others/empty-ensemble-without-its-znodes"));

    [Test]
    public async Task Summary_TopicsVanishWithTheProbesZnodes_IsAboutTheTopics()
    {
        var run = await StoredOutages.ReadAsync("others/topics-vanish-with-the-znodes");

        var znodeLosses = run.Judge().Findings.Where(finding => finding.Property == ZnodeLoss.Property).ToList();

        Assert.That(znodeLosses.Select(loss => loss.Remedy), Is.Not.Empty.And.All.EqualTo(Remedies.RestoreVoterData));
        OutageAnswers.AssertRight("zookeeper-keeps-only-snapshots", run);
    }

    private static Finding Find(Judgement judgement, string check) =>
        judgement.Findings.Single(finding => finding.Property == check);
}
