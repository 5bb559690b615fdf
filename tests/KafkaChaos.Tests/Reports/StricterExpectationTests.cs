using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>A pass with damage is never silent, and the line that it shows does make it fail.</summary>
internal sealed class StricterExpectationTests
{
    private static string Folder => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Outages");

    private static IEnumerable<string> DamagedWithoutExpect =>
        from line in File.ReadLines(Path.Combine(Folder, "verdicts.txt"))
        where line.StartsWith("Outages/", StringComparison.Ordinal) && line.EndsWith(": Damaged", StringComparison.Ordinal)
        let name = line["Outages/".Length..^": Damaged".Length]
        where !ScenarioOf(name).Contains("\nexpect:", StringComparison.Ordinal)
        select name;

    [TestCaseSource(nameof(DamagedWithoutExpect))]
    public async Task Line_AddedToTheScenario_FailsTheRun(string name)
    {
        var run = await StoredOutages.ReadAsync(name);
        var line = StricterExpectation.Of(run.Judge());
        var stated = ScenarioReader.ReadKept($"{ScenarioOf(name)}\n{line}\n", "strict.yaml", topology: null).Required.Expect;

        var strict = run with { Scenario = run.Scenario with { Expect = stated } };

        Assert.That(strict.Judge().Verdict, Is.EqualTo(Verdict.Failed), line);
        Assert.That(new ResultLayout(run.Judge(), "").Lines(80).Select(shown => shown.Text), Has.One.Contains(line));
    }

    [TestCase("sound-restarts"), TestCase("stalled-disks-fail"), TestCase("built-in/without-elr")]
    public async Task Line_NoDamageOrAFailureOrDamageThatWasAskedFor_IsLeftOut(string name) =>
        Assert.That(StricterExpectation.Of(await StoredOutages.JudgeAsync(name)), Is.Null);

    [Test, SecondTier]
    public async Task Quiet_PassWithAnOutage_PrintsOneWordAndWarnsOnStandardError()
    {
        using var folder = new ReadersFolder(Repository.Root);
        var check = $"./kafkachaos check '{Folder}/killed-voters-pass/history.jsonl.gz' --quiet";

        var (code, output) = await folder.TypeAsync($"{check} >out 2>errors && cat out && echo --- && cat errors");

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.StartWith("PASSED\n---\n").And.Contain("The quorum was lost"));
    }

    private static string ScenarioOf(string name) => File.ReadAllText(Path.Combine(Folder, name, "scenario.yaml"));
}
