using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>A run for GitHub Actions: annotations that a pull request shows, and a summary of the job.</summary>
internal static class GitHubReport
{
    /// <summary>Where a job of GitHub Actions runs this program: the annotations, on standard error, which its runner reads, too, and the summary of the job.</summary>
    public static void Tell(Judgement judgement) => Tell(Annotations(judgement), Summary(judgement));

    /// <summary>The same of a batch, with one annotation for each scenario.</summary>
    public static void Tell(BatchResult batch) => Tell(Annotations(batch), Summary(batch));

    private static void Tell(IEnumerable<string> annotations, string text)
    {
        if (Environment.GetEnvironmentVariable("GITHUB_ACTIONS") == "true")
        {
            foreach (var annotation in annotations)
            {
                Console.Error.WriteLine(annotation);
            }
        }

        if (Environment.GetEnvironmentVariable("GITHUB_STEP_SUMMARY") is { Length: > 0 } summary)
        {
            File.AppendAllText(summary, text);
        }
    }

    /// <summary>One annotation for each check that did not pass, as commands of the runner.</summary>
    public static IEnumerable<string> Annotations(Judgement judgement) =>
        from finding in judgement.Findings
        where finding.Verdict != Verdict.Passed
        let story = new Document().Paragraph(VerdictWords.Statement(finding)).Diagnosis(finding.Cause, finding.Remedy)
        let title = $"{judgement.Scenario}: {Checking.Property.TitleWithId(finding.Property)}"
        select Annotation(finding.Verdict == Verdict.Failed, title, story.Quote());

    /// <summary>One annotation for each scenario that may need somebody, the worst first: the runner shows only the first ten.</summary>
    public static IEnumerable<string> Annotations(BatchResult batch)
    {
        var scenarios =
            from entry in batch.WorstFirst
            where entry.Outcome >= BatchOutcome.Inconclusive
            let title = $"{entry.Name}: {BatchOutcomes.Word(entry.Outcome)}"
            select Annotation(entry.Outcome >= BatchOutcome.NotStarted, title, BatchDocument.Story(entry).Quote());
        return batch switch
        {
            { WhyUnsafe: { } why } => scenarios.Prepend(Annotation(true, $"{batch.Name}: not safe", [why])),
            { WhyIncomplete: { } why } => scenarios.Prepend(Annotation(false, $"{batch.Name}: incomplete", [why])),
            _ => scenarios,
        };
    }

    private static string Annotation(bool isError, string title, IEnumerable<string> lines) =>
        $"::{(isError ? "error" : "warning")} title={Property(title)}::{Message(string.Join('\n', lines))}";

    /// <summary>A run in Markdown: the answer, and each check that did not pass or was not tested.</summary>
    public static string Summary(Judgement judgement)
    {
        var passed = $"{Plurals.Count(judgement.Findings.Count(finding => finding.HasPassed), "check")} passed.";
        var checks = CheckList.Of(judgement, finding => !finding.HasPassed);
        var result = new ResultDocument(judgement).Whole().Details("the checks that did not pass", checks);
        return MarkdownRenderer.Of(result.Paragraph(passed));
    }

    public static string Summary(BatchResult batch) => MarkdownRenderer.Of(new BatchDocument(batch).Whole());

    private static string Message(string text) => SafeText.Lines(text).Replace("%", "%25", StringComparison.Ordinal).Replace("\n", "%0A", StringComparison.Ordinal);

    private static string Property(string text) => Message(text).Replace(":", "%3A", StringComparison.Ordinal).Replace(",", "%2C", StringComparison.Ordinal);
}
