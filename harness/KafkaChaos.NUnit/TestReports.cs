using System.Runtime.CompilerServices;
using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;

namespace KafkaChaos;

/// <summary>Gives the current test the reports of its runs.</summary>
internal static class TestReports
{
    private static readonly ConditionalWeakTable<TestResult, List<Judgement>> Attached = [];

    /// <summary>The runs whose reports a test has.</summary>
    public static List<Judgement> Of(TestResult test) => Attached.GetOrCreateValue(test);

    /// <summary>Attaches the report once, however often the test asks about its run.</summary>
    public static void Attach(Judgement run)
    {
        var attached = Of(TestExecutionContext.CurrentContext.CurrentResult);
        if (attached.Contains(run))
        {
            return;
        }

        attached.Add(run);
        if (File.Exists(run.Report))
        {
            TestContext.AddTestAttachment(run.Report, $"{run.Scenario}: {run.Verdict}");
        }
    }

    /// <summary>Whether the current test's message has the result already, as that of a constraint does.</summary>
    public static bool IsInMessage(Judgement run) =>
        run.Report is { } report && TestContext.CurrentContext.Result.Message?.Contains(report, StringComparison.Ordinal) == true;

    /// <summary>Whether the current test is red, and has told of this failed verdict itself.</summary>
    public static bool HasFailedBy(Judgement run) =>
        run.Verdict == Verdict.Failed && TestContext.CurrentContext.Result.Outcome.Status == TestStatus.Failed && IsInMessage(run);

    /// <summary>The result in the words of the terminal.</summary>
    /// <param name="run">Its verdict is the heading.</param>
    /// <param name="isGreen">Whether the test has passed. Below any other, a heading of PASSED would mislead.</param>
    public static string Describe(Judgement run, bool isGreen)
    {
        var lines = new ResultDocument(run).Brief(run.Report ?? "none").Quote();
        lines = run.Excerpt is null ? lines : lines.Append($"To judge it again: kafkachaos check {ShellText.Quoted(run.Excerpt)}");
        var hasHeading = isGreen || run.Verdict != Verdict.Passed;
        return string.Join('\n', hasHeading ? lines : lines.Skip(1));
    }
}
