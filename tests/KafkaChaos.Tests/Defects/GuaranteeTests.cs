using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using static KafkaChaos.Tests.Defects.CaughtDefects;

namespace KafkaChaos.Tests.Defects;

/// <summary>A result blames the software if the history proves a guarantee's conditions, and only then.</summary>
internal sealed class GuaranteeTests
{
    [TestCase("early-isr", "lost", "Kafka 3.9.2")]
    [TestCase("min-isr-ignored", "survival", "Kafka 3.9.2")]
    [TestCase("offsets-lost", "committed-offsets", "Kafka 3.9.2")]
    [TestCase("aborted-visible", "transaction-atomicity", "Kafka 3.9.2")]
    [TestCase("kraft-minority-commit", "metadata-loss", "Kafka 3.9.2")]
    [TestCase("watches-lost", "watches", "ZooKeeper 3.9.4")]
    [TestCase("acls-lost", "znode-acls", "ZooKeeper 3.9.4")]
    public async Task Summary_OfAPlantedDefect_NamesTheReleaseAndNoSetting(string defect, string check, string release)
    {
        var judgement = (await ReadAsync(defect)).Judge();

        var summary = RunSummary.Of(judgement);

        Assert.That((summary.Check, LeadFinding.Of(judgement)!.ReasonCode), Is.EqualTo((check, "guarantee-broken")));
        Assert.That(summary.Why, Does.StartWith($"{release} (kafkachaos-defective/"));
        Assert.That(summary.Change!.Parts, Is.Empty);
        Assert.That(judgement.Impact!.Remedy, Is.EqualTo(summary.Remedy));
    }

    [Test]
    public async Task Loss_WithAcksOfTheLeaderAlone_BlamesNoRelease()
    {
        var run = await ReadAsync("early-isr");
        var load = run.Scenario.Load!;
        var weak = load.Producers.Select(producer => producer.Name == "shop-2" ? producer with { Acks = Acks.Leader } : producer);

        AssertUnproven(run with { Scenario = run.Scenario with { Load = load with { Producers = [.. weak] } } }, "lost");
    }

    [Test]
    public async Task Loss_WithUncleanElections_BlamesNoRelease()
    {
        var run = (await ReadAsync("early-isr")).With<ClusterDescribed>(cluster => cluster with
        {
            Kafka = new Dictionary<string, string>(cluster.Kafka) { ["unclean.leader.election.enable"] = "true" },
        });

        AssertUnproven(run, "lost");
    }

    [TestCase("early-isr", "unclean.leader.election.enable", "true", "lost")]
    [TestCase("acls-lost", "forceSync", "no", "znode-acls")]
    public async Task Failure_OneNodeHasAnUnsafeSetting_BlamesNoRelease(string defect, string key, string value, string check)
    {
        var run = await ReadAsync(defect);
        var topology = run.Scenario.Topology;
        var unsafeNode = topology.Nodes[0] with { Settings = new Dictionary<string, string> { [key] = value } };

        topology = topology with { Nodes = [unsafeNode, .. topology.Nodes.Skip(1)] };

        AssertUnproven(run with { Scenario = run.Scenario with { Topology = topology } }, check);
    }

    [Test]
    public async Task Loss_BrokerIsBackFromAPowerLossBeforeItLeftTheIsr_BlamesNoRelease()
    {
        var run = await ReadAsync("early-isr");

        AssertUnproven(run.With<PartitionState>(state => state with { InSync = [.. state.InSync.Union([1])] }), "lost");
    }

    [Test]
    public async Task ChangedAcl_AfterAPowerLossWithoutForceSync_BlamesNoRelease()
    {
        var run = (await ReadAsync("acls-lost")).With<ClusterDescribed>(cluster => cluster with
        {
            ZooKeeper = new Dictionary<string, string>(cluster.ZooKeeper) { ["forceSync"] = "no" },
        });

        AssertUnproven(run, "znode-acls");
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task StoredRun_OfApachesRelease_BreaksNoGuarantee(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);

        var hasDefect = history.StartsWith("Defects", StringComparison.Ordinal);
        var hasKnownBug = history.StartsWith("KnownBugs", StringComparison.Ordinal);
        Assert.That(judgement.Findings.Any(finding => finding.ReasonCode == "guarantee-broken"), Is.EqualTo(hasDefect));
        Assert.That(judgement.Findings.Any(finding => finding.KnownBugs is not null), Is.EqualTo(hasKnownBug));
    }

    [Test]
    public async Task Timeline_OfALoss_AlwaysShowsTheStepThatDeposedTheLeader()
    {
        var summary = RunSummary.Of((await ReadAsync("early-isr")).Judge());

        Assert.That(summary.Steps, Is.EqualTo([2]));
        Assert.That(summary.Timeline.Single(entry => entry.Text == "step 2 powered off kafka-a-1").Rank, Is.AtMost(1));
    }

    private static void AssertUnproven(RecordedRun run, string check)
    {
        var finding = run.Find(check);
        Assert.That((finding.Verdict, finding.ReasonCode), Is.EqualTo((Verdict.Failed, (string?)null)));
    }
}
