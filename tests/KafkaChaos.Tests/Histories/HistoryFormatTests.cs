using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Histories;

/// <summary>docs/history-format.md says what is read.</summary>
public sealed partial class HistoryFormatTests
{
    private static readonly string[] Conclusive = ["completed", "producer", "unseen", "moved", "duplicated", "reordered", "inconsistent-offsets", "aborted-read", "phantom", "unknown"];

    private static readonly string[] Failed = ["failed-sends", "lost"];

    [Test]
    public async Task TheExampleIsReadAndJudgedAsItSays()
    {
        var path = Path.Combine(Path.GetTempPath(), $"example-{Guid.NewGuid():N}.jsonl");
        try
        {
            var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "history-format.md"));
            await File.WriteAllTextAsync(path, Example().Match(page).Groups[1].Value);
            var history = await HistoryReader.ReadAsync(path, CancellationToken.None);
            var scenario = new Story(partitions: 2).Scenario with { Steps = [] };
            var findings = KafkaChaos.Checking.Judge.Of(Trials.Prepare(scenario, history).Trial).Findings;
            Assert.That(findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Property), Is.EqualTo(Failed));
            Assert.That(findings.First(finding => finding.Property == "lost").Statement, Does.StartWith("1 of 2 acknowledged records"));
            Assert.That(findings.Where(finding => finding.Verdict == Verdict.Passed).Select(finding => finding.Property), Is.SupersetOf(Conclusive));
            Assert.That(findings.First(finding => finding.Property == "recording").Verdict, Is.EqualTo(Verdict.Passed));
        }
        finally
        {
            File.Delete(path);
        }
    }

    [TestCase("example", "another 1.0", true)]
    [TestCase("39da7a13", "another 0.1.0", true)]
    [TestCase("example", "0.1.0", true)]
    [TestCase("39da7a13", "0.1.0+d881f7e1b12899810b8630639a6251bf7f3da220", false)]
    [TestCase("39da7a13", "0.1.0", false)]
    public void Format_NotStated_IsTheFirstOnlyIfKafkaChaosWroteIt(string run, string tool, bool isCurrent)
    {
        var history = new History([new RunStarted(run, "scenario", DateTimeOffset.UnixEpoch, tool) { At = TimeSpan.Zero }]);

        Assert.That(history.Recorded.LineCounts, Is.EqualTo(isCurrent));
    }

    [TestCase(null)]
    [TestCase(HistoryFormat.Version)]
    public void Expectation_WithNothingAtRisk_IsInconclusiveWhetherOrNotTheFormatIsStated(int? format)
    {
        var story = FaultStory.Quiet().InFormat(format);
        story.Scenario = story.Scenario with { Expect = new(Lost: Limit.AtMost(0L)) };

        Assert.That(story.Find("lost").Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [GeneratedRegex(@"```jsonl\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Example();
}
