using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Each known bug's scenario tells the release with the bug from the one with the fix.</summary>
[OnlyWithAll, NonParallelizable]
public sealed class KnownBugTests : ClusterTest
{
    private static IEnumerable<string> Names() => KnownBug.Shown.Select(bug => bug.Scenario);

    private static IEnumerable<string> NamesWithFix() =>
        KnownBug.Shown.Where(bug => bug.Fixed is not null).Select(bug => bug.Scenario);

    [TestCaseSource(nameof(Names))]
    public async Task Scenario_OnTheAffectedRelease_Fails(string name)
    {
        var (code, output) = await OnceMore.IfInDoubtAsync(() => ToolProcess.RunAsync("run", name, "--runs", Runs), 1);

        var bug = KnownBug.Shown.Single(known => known.Scenario == name);
        Assert.That(code, Is.EqualTo(1), output);
        Assert.That(output.Contains($"This is {bug.Id}", StringComparison.Ordinal), Is.EqualTo(bug.Symptom is not null), output);
    }

    [TestCaseSource(nameof(NamesWithFix))]
    public async Task Scenario_OnTheFixedRelease_Passes(string name)
    {
        var bug = KnownBug.Shown.Single(known => known.Scenario == name);
        var version = VersionWord.Of(new(bug.Rule.Software, bug.Fixed!));

        var (code, output) = await OnceMore.IfInDoubtAsync(() => ToolProcess.RunAsync("run", name, "--version", version, "--runs", Runs), 0);

        Assert.That(code, Is.Zero, output);
    }
}
