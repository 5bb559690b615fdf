using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Promises;

/// <summary>Real runs that earlier versions stored, one of each format. A new format fails here until a run of the one before is kept.</summary>
public sealed class FormatTests
{
    private static IEnumerable<int> Earlier => Enumerable.Range(1, HistoryFormat.Version - 1);

    [TestCaseSource(nameof(Earlier))]
    public async Task ARunOfAnEarlierFormatKeepsItsVerdict(int format)
    {
        var folder = format == 1 ? FirstVersion.Run : Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Promises", $"format-{format}");
        var run = await ReadAsync(folder);
        var stored = await VerdictFile.ReadAsync(Path.Combine(folder, "verdict.json"), CancellationToken.None);
        Assert.That(run.History.Of<RunStarted>().Single().Format ?? 1, Is.EqualTo(format));
        Assert.That(run.Environment["cores"], Is.EqualTo("2"));
        Assert.That((stored.Verdict, run.Judge().Verdict), Is.EqualTo((Verdict.Passed, Verdict.Passed)));
    }

    [TestCase("format-4")]
    [TestCase("format-5")]
    [TestCase("format-6")]
    [TestCase("format-7")]
    [TestCase("format-8")]
    [TestCase("format-9")]
    [TestCase("format-10")]
    [TestCase("format-11")]
    [TestCase("format-12")]
    [TestCase("format-13")]
    [TestCase("format-14")]
    [TestCase("format-15")]
    [TestCase("format-16")]
    [TestCase("format-17")]
    [TestCase("format-18")]
    [TestCase("format-19")]
    [TestCase("format-20")]
    [TestCase("format-21")]
    [TestCase("format-22")]
    [TestCase("format-23")]
    [TestCase("format-24")]
    [TestCase("format-25")]
    [TestCase("format-26")]
    [TestCase("format-27")]
    [TestCase("format-28")]
    [TestCase("format-29")]
    public async Task Run_OfAnEarlierFormat_KeepsTheVerdictOfEveryFinding(string name)
    {
        var folder = Path.Combine(FirstVersion.Folder, "..", name);
        var run = await ReadAsync(folder);
        var stored = await VerdictFile.ReadAsync(Path.Combine(folder, "verdict.json"), CancellationToken.None);

        var judged = run.Judge().Findings.Select(finding => (finding.Property, finding.Verdict));

        Assert.That(stored.Findings.Select(finding => finding.Property), Has.Member("bite"));
        Assert.That(judged, Is.EquivalentTo(stored.Findings.Select(finding => (finding.Property, finding.Verdict))));
    }

    [Test]
    public void Suite_OfFormat4_StillOpens()
    {
        var nights = NightFile.Read(Path.Combine(FirstVersion.Folder, "..", "c0600d3", "suite.json")).Nights;

        Assert.That(nights.Single().Runs.Single().Outcome, Is.EqualTo(BatchOutcome.Passed));
    }

    private static Task<RecordedRun> ReadAsync(string folder)
    {
        var packed = Path.Combine(folder, "history.jsonl.gz");
        return RecordedRun.ReadAsync(File.Exists(packed) ? packed : folder, CancellationToken.None);
    }
}
