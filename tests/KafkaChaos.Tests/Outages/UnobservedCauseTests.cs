using KafkaChaos.Checking;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Runs of format 8 lack coordinators and the nodes' errors. They get the right numbers, and no invented cause.</summary>
internal sealed class UnobservedCauseTests
{
    [TestCase("pods-replaced-without-waiting", "0 of 693", "31.9 s", "enricher got nothing for 31.7 s")]
    [TestCase("host-returns-under-another-id", "unknown. 4,742 of 4,742 were not read back", "6.7 s", "reading at least 144.7 s")]
    [TestCase("shared-storage-stalls", "unknown. 189 of 189 were not read back", "at least 150.4 s", "stage got nothing for 161.8 s")]
    [TestCase("brokers-destroyed-in-three-zones", "65 of 504", "10.2 s", "store got nothing for 8.2 s")]
    [TestCase("metadata-log-is-damaged", "0 of 912", "0.4 s", "reading not measured")]
    public async Task ThreeNumbers_OfAnOlderRun_AreRight(string name, string lost, string writing, string reading) =>
        Assert.That(
        (await ReadAsync(name)).Judge().Impact!.ToString(),
        Does.StartWith($"Records lost: {lost}. ").And.Contain($"Longest stall: writing {writing}").And.Contain(reading));

    [TestCase("pods-replaced-without-waiting")]
    [TestCase("brokers-destroyed-in-three-zones")]
    public async Task Cause_ThatTheOlderHistoryShows_IsTheSame(string name) =>
        OutageAnswers.AssertRight(name, await ReadAsync(name));

    [Test]
    public async Task Group_WhoseCoordinatorWasNotObserved_IsUnexplainedAndBreaksAStatedLimit()
    {
        var run = await ReadAsync("host-returns-under-another-id");
        var strict = run.Scenario with { Expect = run.Scenario.Expect with { DeliveredWithin = TimeSpan.FromSeconds(30) } };

        var delay = (run with { Scenario = strict }).Judge().Findings.Single(finding => finding.Property == "consumer-delay");

        Assert.That(RunSummary.Of(run.Judge()).Why, Does.StartWith("Unexplained. The group's coordinator probably went"));
        Assert.That(delay.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(delay.Statement, Does.StartWith("g3 stopped reading").And.Contain("144.7 s (limit 30 s)"));
    }

    [Test]
    public async Task Stall_ThatAFailedStepProlonged_SaysThatTheRunEndedEarly() => Assert.That(
        RunSummary.Of((await ReadAsync("shared-storage-stalls")).Judge()).Sentence, Does.EndWith("The run ended early."));

    [Test]
    public async Task DamagedLog_WithoutItsLogLine_IsNotSaidToBeCut() => Assert.That(
        (await ReadAsync("metadata-log-is-damaged")).Judge().Impact!.Faults[1].Outcome,
        Does.Contain("combined-b-1 started although").And.EndWith("is changed, and rejoined."));

    private static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadAsync(Path.Combine("format-8", name));
}
