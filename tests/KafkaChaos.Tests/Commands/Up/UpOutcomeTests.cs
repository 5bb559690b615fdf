using KafkaChaos.Checking;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tests.Testing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class UpOutcomeTests
{
    [TestCase(0, Verdict.Passed, false, ExpectedResult = 0)]
    [TestCase(0, Verdict.Inconclusive, false, ExpectedResult = 2)]
    [TestCase(0, Verdict.Failed, false, ExpectedResult = 1)]
    [TestCase(7, Verdict.Passed, false, ExpectedResult = 7)]
    [TestCase(7, Verdict.Failed, false, ExpectedResult = 7)]
    [TestCase(0, Verdict.Inconclusive, true, ExpectedResult = 3)]
    public int Code_OfCommandAndVerdict_PutsTheCommandFirst(int command, Verdict verdict, bool wasAborted) =>
        (Of(Finding(verdict)) with { CommandCode = command, WasAborted = wasAborted }).Code;

    [TestCase(false, ExpectedResult = 0)]
    [TestCase(true, ExpectedResult = 2)]
    public int Code_TheFaultsTestedNothing_IsZeroUnlessARequestFailed(bool hasFailedRequest)
    {
        var outcome = Of(Finding(Verdict.Inconclusive) with { NotTested = true });

        return (outcome with { HasFailedRequest = hasFailedRequest }).Code;
    }

    [Test]
    public void Code_ADoubtBesideAnEarlyUndo_IsInconclusive()
    {
        var doubt = Finding(Verdict.Inconclusive);

        Assert.That(Of(doubt with { NotTested = true }, doubt).Code, Is.EqualTo(2));
    }

    [TestCase(false, ExpectedResult = 1)]
    [TestCase(true, ExpectedResult = 0)]
    public async Task<int> Code_ATwinLostRecords_FailsUnlessThatIsExpected(bool isExpected)
    {
        var outcome = Of((await TwinTests.ReadSessionAsync()).Judge());

        return (outcome with { ExpectsDamage = isExpected }).Code;
    }

    [Test]
    public async Task Code_ADuplicateBesideAnExpectedLoss_Fails()
    {
        var run = PlantedHarm.With(await TwinTests.ReadSessionAsync(), "kafkachaos-twin-of-orders", "duplicated")!;

        Assert.That((Of(run.Judge()) with { ExpectsDamage = true }).Code, Is.EqualTo(1));
    }

    private static Finding Finding(Verdict verdict) => new("lost", verdict, "", [], []);

    private static UpOutcome Of(params Finding[] findings) =>
        Of(new Judgement(findings.Max(finding => finding.Verdict), "run", "up", "?", findings));

    private static UpOutcome Of(Judgement run) => new(new RunResult(run, new("folder"), Cancelled: false), CommandCode: 0);
}
