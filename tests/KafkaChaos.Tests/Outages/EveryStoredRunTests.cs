using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>What must hold for each real run that the tests keep, whatever its faults.</summary>
internal sealed class EveryStoredRunTests
{
    private static string Folder => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests");

    public static IReadOnlyList<string> Histories { get; } =
    [
        .. from file in Directory.EnumerateFiles(Folder, "history.jsonl*", SearchOption.AllDirectories)
        let path = Path.GetRelativePath(Folder, file)
        where !path.StartsWith("bin", StringComparison.Ordinal)
        orderby path
        select path,
    ];

    public static string[] SampledHistories => RandomCases.From(Histories, seed: 1);

    [TestCaseSource(nameof(SampledHistories)), BothTiers]
    public async Task ThreeNumbers_ByAPlainReaderOfTheHistory_AreTheSame(string history) =>
        new SecondOpinion(Path.Combine(Folder, history)).AssertAgrees(VerdictFile.Of([await JudgeAsync(history)]));

    [TestCaseSource(nameof(Histories))]
    public async Task Causes_OfEveryStall_AddUpToIt(string history)
    {
        var stalls = (await JudgeAsync(history)).Trial!.Incidents.Stalls;

        Assert.That(
            stalls.Select(stall => Span.Total(stall.Parts.Select(part => part.Length))),
            Is.EqualTo(stalls.Select(stall => stall.Length)));
    }

    [TestCaseSource(nameof(Histories))]
    public async Task Verdicts_OfAllChecks_AreTheReviewedOnes(string history)
    {
        var judgement = await JudgeAsync(history);
        var objections = judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed)
            .Select(finding => $" {finding.Property}={finding.Verdict}")
            .Distinct();

        var run = $"{Path.GetDirectoryName(history)}: ";
        var reviewed = await File.ReadAllLinesAsync(Path.Combine(Folder, "Outages", "verdicts.txt"));
        Assert.That(
            $"{run}{BatchOutcomes.Of(judgement)}{string.Concat(objections)}",
            Is.EqualTo(reviewed.SingleOrDefault(line => line.StartsWith(run, StringComparison.Ordinal))));
    }

    [TestCaseSource(nameof(Histories))]
    public async Task StatedExpectations_IfTheRunHadToProveThem_WereTested(string history)
    {
        var judgement = await JudgeAsync(history);
        var missed =
            from check in Property.All
            let found = judgement.Findings.Where(finding => finding.Property == check.Name).ToList()
            from finding in Untested.Mark(judgement.Trial!, check, found).Except(found)
            where finding.Verdict != Verdict.Passed
            select $"{finding.Property}: {finding.Statement}";
        Assert.That(missed, Is.Empty);
    }

    [TestCaseSource(nameof(Histories))]
    public async Task Result_OnAnyTerminal_FitsAScreenAndAddsNothingBeyondItsSize(string history)
    {
        var judgement = await JudgeAsync(history);
        var summary = RunSummary.Of(judgement);
        var otherFailures = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed && finding.Property != summary.Check);
        foreach (var width in (int[])[80, 100, 120, 200])
        {
            var (console, writer) = Reports.Sample.Plain(width);
            Shown.Result(console, judgement, $"runs/20270101T000000Z-{judgement.Scenario}/report.html");

            var text = writer.ToString();
            var flowing = Regex.Replace(text, @"\s+", " ");
            Assert.That(text.Count(character => character == '\n'), Is.AtMost(width == 80 ? 26 : 22), text);
            Assert.That(Regex.Count(text, @"\S+"), Is.AtMost(judgement.Verdict == Verdict.Passed && summary.Why is null ? 110 : 175), text);
            Assert.That(otherFailures.Where(finding => !IsNamed(finding.Property)), Is.Empty, text);

            bool IsNamed(string check) =>
                flowing.Contains(check, StringComparison.Ordinal) || flowing.Contains(Property.TitleOf(check), StringComparison.Ordinal);
        }

        Assert.That($"{summary.Sentence} {summary.Why} {summary.Remedy}", Does.Not.Contain("…"), "A sentence of ours had to be cut.");
    }

    [TestCaseSource(nameof(Histories))]
    public async Task Timeline_OfAnyRun_TellsAStepIfItTookAny(string history)
    {
        var judgement = await JudgeAsync(history);
        var events = judgement.Trial!.History;
        var tookSteps = events.Of<FaultRequested>().Any() || events.Of<RateChanged>().Any();

        var tellsSteps = RunSummary.Of(judgement).Timeline.Any(entry => Regex.IsMatch(entry.Text, @"^step \d+ "));

        Assert.That(tellsSteps, Is.EqualTo(tookSteps));
    }

    private static async Task<Judgement> JudgeAsync(string history) =>
        (await StoredOutages.ReadFileAsync(Path.Combine(Folder, history))).Judge();
}
