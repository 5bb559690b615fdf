using System.Collections.Concurrent;
using KafkaChaos.Checking;
using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>Runs each scenario once on real containers, however many tests ask about it.</summary>
internal static class SharedRuns
{
    private static readonly ConcurrentDictionary<string, Lazy<Task<Judgement>>> Runs = new();

    /// <summary>Attaches the run's report to the test, and fails the test unless all of the run's checks passed.</summary>
    /// <param name="scenario">A built-in name, or a file.</param>
    public static async Task<Judgement> OfAsync(string scenario)
    {
        var run = await Runs.GetOrAdd(scenario, name => new(() => RunAsync(name))).Value;
        AttachReport(run);
        Assert.That(run.Verdict, Is.EqualTo(Verdict.Passed), run.ToString());
        return run;
    }

    private static async Task<Judgement> RunAsync(string name)
    {
        var scenario = TestScenario.Named(name);
        var folder = Path.Combine(TestContext.CurrentContext.WorkDirectory, "runs");
        var run = await scenario.RunAsync(folder);
        if (!WasHostOverloaded(run))
        {
            return run;
        }

        await TestContext.Out.WriteLineAsync($"repeated: {name} (host-overloaded)");
        AttachReport(run);
        return await scenario.RunAsync(folder);
    }

    // Such a run says nothing about the cluster. Any other objection must not be hidden by a second try.
    private static bool WasHostOverloaded(Judgement run) =>
        run.Verdict == Verdict.Inconclusive
        && run.Findings.All(finding => finding.Verdict == Verdict.Passed || finding.ReasonCode == "host-overloaded");

    private static void AttachReport(Judgement run) =>
        TestContext.AddTestAttachment(Path.Combine(run.Folder!, "report.html"), run.Question);
}
