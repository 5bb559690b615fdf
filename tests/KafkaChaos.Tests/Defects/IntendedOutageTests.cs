using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Defects;

/// <summary>A scenario that tests a release may cut faults short and stop the quorum, but must keep what it states.</summary>
internal sealed class IntendedOutageTests
{
    [TestCase(true, null, ExpectedResult = Verdict.Passed)]
    [TestCase(true, true, ExpectedResult = Verdict.Failed)]
    [TestCase(false, null, ExpectedResult = Verdict.Failed)]
    public async Task<Verdict> Quorum_AllDisksHang_FailsUnlessThatIsIntended(bool testsRelease, bool? mustSurvive)
    {
        var run = await StoredOutages.ReadAsync("stalled-disks-fail");
        var expect = run.Scenario.Expect with { QuorumSurvives = mustSurvive };

        return (run with { Scenario = run.Scenario with { TestsRelease = testsRelease, Expect = expect } }).Find("quorum").Verdict;
    }

    [TestCase(true, ExpectedResult = false)]
    [TestCase(false, ExpectedResult = true)]
    public async Task<bool> Quorum_FaultIsUndoneTooSoon_IsADoubtUnlessThatIsIntended(bool testsRelease)
    {
        var run = await CaughtDefects.ReadAsync("interrupted-diff");

        var findings = (run with { Scenario = run.Scenario with { TestsRelease = testsRelease } }).Judge().Findings;

        return findings.Any(finding => finding.Fact is QuorumFact { Case: QuorumCase.UndoneTooSoon });
    }

    [Test]
    public async Task CoordinatorFailover_IsAskedForOnlyIfEveryBrokerGoesDown()
    {
        var scenario = (await CaughtDefects.ReadAsync("offsets-lost")).Scenario;
        var sparingOne = scenario.Steps.Where(step => step.Target is not Target.Zones { Names: ["c"] });

        Assert.That(CommittedOffsets.MustBeLoaded(scenario), Is.True);
        Assert.That(CommittedOffsets.MustBeLoaded(scenario with { Steps = [.. sparingOne] }), Is.False);
    }

    [Test]
    public async Task Server_ThatNeverStartsAgain_LeadsBeforeTheQuorumThatItCosts()
    {
        var run = (await CaughtDefects.ReadAsync("interrupted-diff"))
            .With<LogLine>(line => line.Sign == LogSign.DigestMismatch ? null : line);

        Assert.That(run.Find("quorum").Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(LeadFinding.Of(run.Judge())!.Property, Is.EqualTo("recovery"));
    }
}
