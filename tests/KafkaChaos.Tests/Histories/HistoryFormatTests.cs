using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Histories;

/// <summary>docs/history-format.md says what is read.</summary>
public sealed partial class HistoryFormatTests
{
    private static readonly string[] Conclusive = ["completed", "producer", "unseen", "moved", "duplicated", "reordered", "inconsistent-offsets", "aborted-read", "phantom", "unknown"];

    private static readonly string[] Failed = ["lost"];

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
        }
        finally
        {
            File.Delete(path);
        }
    }

    [GeneratedRegex(@"```jsonl\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Example();
}
