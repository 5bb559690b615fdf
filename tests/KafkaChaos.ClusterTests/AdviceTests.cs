using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Planning;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A scenario fails a check, its file is edited as the <c>do</c> line says, and then it passes that check.</summary>
public sealed partial class AdviceTests : ClusterTest
{
    private static IEnumerable<string> Cases => AdviceCase.All.Select(example => example.Name);

    [TestCaseSource(nameof(Cases))]
    [OnlyWithAll]
    public async Task Advice_Followed_PassesTheCheck(string name)
    {
        var example = AdviceCase.All.Single(example => example.Name == name);

        var failed = await ExpectAsync(example.Text, example.Check, Verdict.Failed);
        Assert.That(WithoutSeconds(failed.Remedy), Is.EqualTo(WithoutSeconds(example.Advice)), failed.Cause);

        await ExpectAsync(AdviceFollower.Follow(example.Text, failed.Remedy!), example.Check, Verdict.Passed);
    }

    /// <returns>The worst finding of the check.</returns>
    private async Task<Finding> ExpectAsync(string scenario, string check, Verdict expected)
    {
        Finding? worst = null;
        var (_, output) = await OnceMore.IfInDoubtAsync(async () =>
        {
            var earlier = Directory.GetDirectories(Runs);
            var (code, output) = await RunHereAsync(ScenarioReader.Read(Scenario(scenario)));
            Assert.That(code, Is.Not.EqualTo(ExitCode.Environment), output);
            var verdict = Path.Combine(Directory.GetDirectories(Runs).Except(earlier).Single(), "verdict.json");
            var findings = (await VerdictFile.ReadAsync(verdict, CancellationToken.None)).Findings;
            worst = findings.Where(finding => finding.Property == check).MaxBy(finding => finding.Verdict);

            // Only this check has to be conclusive.
            return (worst?.Verdict == Verdict.Inconclusive ? ExitCode.Inconclusive : ExitCode.Passed, output);
        });

        Assert.That(worst?.Verdict, Is.EqualTo(expected), $"{check}: {worst?.Statement}\n{output}");
        await TestContext.Out.WriteLineAsync($"{check} {expected}: {worst!.Statement} {worst.Cause} {worst.Remedy}");
        return worst;
    }

    // A derived limit depends on how fast this machine started the nodes.
    private static string WithoutSeconds(string? advice) => Seconds().Replace(advice ?? "", "N s");

    [GeneratedRegex(@"\d+ s\b")]
    private static partial Regex Seconds();
}
