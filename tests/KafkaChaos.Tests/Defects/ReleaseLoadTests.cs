using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Defects.CaughtDefects;

namespace KafkaChaos.Tests.Defects;

/// <summary>The checks of a release's load, from both sides. Each stored run has one defect, and is sound otherwise.</summary>
internal sealed class ReleaseLoadTests
{
    [Test]
    public async Task Run_WithoutItsDefect_IsGreenDespiteItsOutages()
    {
        var run = (await ReadAsync("offsets-lost")).With<IdleOffsetRead>(read => read with { Offset = 4 });
        var ofLayout = run with { Scenario = run.Scenario with { TestsRelease = false } };

        var judgement = run.Judge();

        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(BatchOutcome.Passed));
        Assert.That((judgement.OutageCause, judgement.Impact!.Remedy), Is.EqualTo(((string?)null, (string?)null)));
        Assert.That(RunMetrics.Of(judgement, new Dictionary<string, string>()), Is.Null);
        Assert.That(BatchOutcomes.Of(ofLayout.Judge()), Is.EqualTo(BatchOutcome.Failed));
    }

    [Test]
    public async Task Failure_OfATimeLimit_AdvisesNoOtherLayout()
    {
        var run = (await ReadAsync("offsets-lost")).With<IdleOffsetRead>(read => read with { Offset = 4 });
        var strict = run.Scenario.Expect with { UnavailableAtMost = TimeSpan.FromSeconds(10) };

        var judgement = (run with { Scenario = run.Scenario with { Expect = strict } }).Judge();

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(RunSummary.Of(judgement).Remedy, Is.EqualTo(AdviceChooser.ReadLogs));
    }

    [TestCase(-1, Verdict.Failed)]
    [TestCase(0, Verdict.Passed)]
    [TestCase(1, Verdict.Passed, Description = "The answer to a later commit was lost.")]
    public async Task CommittedOffsets_ReadBackBesideTheLastCommit_FailOnlyIfLower(int difference, Verdict verdict)
    {
        var run = await ReadAsync("offsets-lost");
        var commits = run.History.Of<IdleOffsetCommitted>().ToLookup(commit => commit.Group, commit => commit.Offset);

        var edited = run.With<IdleOffsetRead>(read => read with { Offset = commits[read.Group].Last() + difference });

        Assert.That(edited.Find("committed-offsets").Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public async Task CommittedOffsets_NoCoordinatorChanged_IsNotTested()
    {
        var run = (await ReadAsync("aborted-visible"))
            .With<PartitionState>(state => state.Topic == "__consumer_offsets" ? state with { Leader = 1 } : state);

        var finding = run.Find("committed-offsets");

        Assert.That((finding.NotTested, finding.Verdict), Is.EqualTo((true, Verdict.Inconclusive)));
    }

    [TestCase("aborted-visible", typeof(IdleOffsetRead), "committed-offsets")]
    [TestCase("aborted-visible", typeof(IdleOffsetCommitted), "committed-offsets")]
    [TestCase("acls-lost", typeof(WatchesRestored), "watches")]
    [TestCase("watches-lost", typeof(AclsRead), "znode-acls")]
    [TestCase("watches-lost", typeof(NodeProcess), "znode-acls")]
    [Slow]
    public async Task Check_WithoutItsEvents_IsInconclusive(string defect, Type leftOut, string check)
    {
        var run = await ReadAsync(defect);

        var edited = run.With<HistoryEvent>(recorded => recorded.GetType() == leftOut ? null : recorded);

        Assert.That(run.Find(check).HasPassed, Is.True);
        Assert.That(edited.Find(check).Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public async Task ZnodeAcls_OneServerDidNotAnswer_IsInconclusive()
    {
        var run = (await ReadAsync("watches-lost"))
            .With<AclsRead>(read => read.Server == "zookeeper-b-1" ? read with { Znodes = null } : read);

        Assert.That(run.Find("znode-acls").Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public async Task Atomicity_NoAbortedRecordReachedABroker_IsNotTested()
    {
        var run = await ReadAsync("offsets-lost");
        var aborted = run.History.Of<TransactionEnded>().Where(ended => ended.End == TransactionEnd.Abort)
            .Select(ended => (long?)ended.Transaction)
            .ToHashSet();

        var edited = run.With<SendOperation>(send => aborted.Contains(send.Transaction)
            ? send with { Outcome = Outcome.Unknown, Offset = null, Error = "Local_PurgeQueue" }
            : send);

        Assert.That(run.Find("transaction-atomicity").HasPassed, Is.True);
        Assert.That(edited.Find("transaction-atomicity").NotTested, Is.True);
        Assert.That(edited.Find("transaction-atomicity").Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void Product_AnySourceFile_KnowsNothingOfPlantedDefects()
    {
        string[] projects = [.. Repository.Projects, "KafkaChaos.NUnit"];
        var files = projects.SelectMany(project =>
            Directory.EnumerateFiles(Path.Combine(Repository.Root, "harness", project), "*.cs", SearchOption.AllDirectories));
        string[] signs = ["planted defect", "KAFKACHAOS_DEFECT", "kafkachaos-defective"];

        Assert.That(files.Where(file => signs.Any(File.ReadAllText(file).Contains)), Is.Empty);
    }
}
