using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Defects;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>Real runs of <c>up</c>, whose tests deleted all topics named <c>kafkachaos-*</c>.</summary>
internal sealed class DeletedTopicTests
{
    [TestCase("topics-deleted-kraft")]
    [TestCase("topics-deleted")]
    [Slow]
    public async Task Run_WhoseOwnTopicsWereDeleted_IsInconclusiveAndBlamesNoRelease(string name)
    {
        var judgement = (await ReadAsync(name)).Judge();

        var summary = RunSummary.Of(judgement);

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(summary.Why, Does.Contain("someone deleted kafkachaos-"));
        Assert.That(summary.Remedy, Does.StartWith("Leave the topics alone"));
        Assert.That(judgement.Findings.Select(finding => finding.ReasonCode), Has.No.Member(ReasonCodes.GuaranteeBroken));
    }

    [Test]
    public async Task ProbesValue_GoneWithoutADeletionInTheLog_IsABrokenGuarantee()
    {
        var run = (await ReadAsync("topics-deleted-kraft")).With<OwnTopicDeleted>(_ => null);

        Assert.That(run.Find(MetadataLoss.Property).ReasonCode, Is.EqualTo(ReasonCodes.GuaranteeBroken));
    }

    [Test]
    public async Task Topic_GoneFromAZooKeeperThatMayForget_WasNotDeleted()
    {
        var run = await ReadAsync("topics-deleted");
        var topology = run.Scenario.Topology;
        var unsynced = new Dictionary<string, string> { ["forceSync"] = "no" };

        topology = topology with { Nodes = [.. topology.Nodes.Select(node => node with { Settings = unsynced })] };

        Assert.That((run with { Scenario = run.Scenario with { Topology = topology } }).Judge().Verdict, Is.EqualTo(Verdict.Failed));
    }

    private static Task<RecordedRun> ReadAsync(string run) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Checking", run, "history.jsonl.gz"));
}
