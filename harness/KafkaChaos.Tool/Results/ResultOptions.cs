using System.CommandLine;
using KafkaChaos.Checking;
using Spectre.Console;

namespace KafkaChaos.Tool;

/// <summary>How much of a result is shown: the options that <c>run</c> and <c>check</c> share.</summary>
/// <param name="ownFormats">Further formats, which the command writes itself.</param>
internal sealed class ResultOptions(params string[] ownFormats)
{
    private readonly Option<bool> _verbose = new("--verbose", "-v") { Description = "Show all of the progress, and every check." };
    private readonly Option<bool> _quiet =
        new("--quiet", "-q") { Description = "Show only the verdict, and the damage of a pass." };

    public Option<string> Format { get; } = FormatOption.Create(ownFormats);

    /// <summary>Whether more than the verdict is shown, and to people.</summary>
    public bool AreForPeople(ParseResult parsed) => FormatOf(parsed) == FormatOption.Table && !parsed.GetValue(_quiet);

    /// <summary>Whether people get the usual summary.</summary>
    public bool AreBrief(ParseResult parsed) => AreForPeople(parsed) && !parsed.GetValue(_verbose);

    public bool AreVerbose(ParseResult parsed) => parsed.GetValue(_verbose);

    public void AddTo(Command verb)
    {
        foreach (var option in new Option[] { Format, _verbose, _quiet })
        {
            verb.Add(option);
        }
    }

    /// <param name="parsed">With the options.</param>
    /// <param name="judgement">What is shown.</param>
    /// <param name="place">The run folder, or what was judged.</param>
    /// <param name="code">The program's exit code.</param>
    public void Write(ParseResult parsed, Judgement judgement, string place, int code)
    {
        if (FormatOf(parsed) == FormatOption.Json)
        {
            Console.Out.Write(VerdictFile.Of([judgement]));
        }
        else if (FormatOf(parsed) == FormatOption.Markdown)
        {
            Console.Out.Write(GitHubReport.Summary(judgement));
        }
        else if (parsed.GetValue(_quiet))
        {
            Console.Out.WriteLine(judgement.Verdict.ToString().ToUpperInvariant());
            WarnOfDamage([judgement]);
        }
        else if (parsed.GetValue(_verbose))
        {
            Show(parsed, new ResultDocument(judgement).Verbose(place, code));
        }
        else
        {
            var page = RunFiles.Of(place).Report;
            Show(parsed, new ResultDocument(judgement).Brief(File.Exists(page) ? page : place));
        }

        GitHubReport.Tell(judgement);
    }

    /// <param name="parsed">With the options.</param>
    /// <param name="batch">What is shown.</param>
    /// <param name="place">Where all of it is kept.</param>
    /// <param name="code">The program's exit code.</param>
    public void Write(ParseResult parsed, BatchResult batch, string place, int code)
    {
        var judgements = JudgementsOf(batch);
        if (FormatOf(parsed) == FormatOption.Json)
        {
            Console.Out.Write(VerdictFile.ListOf(judgements));
        }
        else if (FormatOf(parsed) == FormatOption.Markdown)
        {
            Console.Out.Write(GitHubReport.Summary(batch));
        }
        else if (parsed.GetValue(_quiet))
        {
            Console.Out.WriteLine(batch.Headline);
            WarnOfDamage(judgements);
        }
        else
        {
            WriteChecksIfVerbose(parsed, batch, place);
            Show(parsed, new BatchDocument(batch).Whole(place));
        }

        GitHubReport.Tell(batch);
    }

    /// <param name="parsed">With the options.</param>
    /// <param name="batch">What is shown, a comparison of layouts.</param>
    /// <param name="columns">What it showed.</param>
    /// <param name="page">The page with all of it.</param>
    /// <param name="throughput">What the user's producers write, in bytes a second.</param>
    public void Write(ParseResult parsed, BatchResult batch, IReadOnlyList<SpreadColumn> columns, string page, long throughput)
    {
        if (!AreForPeople(parsed))
        {
            Write(parsed, batch, page, ExitCode.Of(batch));
        }
        else
        {
            var document = new SpreadDocument(columns, page, throughput).Whole();
            TerminalRenderer.Write(StandardOutput.Console(), document, AreVerbose(parsed));
        }
    }

    /// <param name="parsed">With the options.</param>
    /// <param name="batch">What is shown, the runs of a rehearsal.</param>
    /// <param name="table">What they showed.</param>
    /// <param name="page">The page with all of it.</param>
    public void Write(ParseResult parsed, BatchResult batch, UpgradeTable table, string page)
    {
        if (AreForPeople(parsed))
        {
            WriteChecksIfVerbose(parsed, batch, page);
            Show(parsed, RehearsalDocument.WithRuns(table, batch, page));
            GitHubReport.Tell(batch);
            return;
        }

        if (table.IsUnsafe || table.IsIncomplete)
        {
            // JSON has only the runs, which may all have passed, and --quiet has no reason.
            Console.Error.WriteLine(SafeText.Line(table.Headline));
        }

        Write(parsed, batch, page, ExitCode.Of(batch));
    }

    /// <summary>Writes an answer for people, set apart from the progress before it.</summary>
    public void Show(ParseResult parsed, Document answer)
    {
        var console = StandardOutput.Console();
        console.WriteLine();
        TerminalRenderer.Write(console, answer, parsed.GetValue(_verbose));
    }

    private void WriteChecksIfVerbose(ParseResult parsed, BatchResult batch, string place)
    {
        foreach (var judgement in parsed.GetValue(_verbose) ? JudgementsOf(batch) : [])
        {
            Show(parsed, new ResultDocument(judgement).Verbose(judgement.Folder ?? place, ExitCode.Of(judgement.Verdict)));
        }
    }

    private static List<Judgement> JudgementsOf(BatchResult batch) =>
        [.. batch.Entries.SelectMany(entry => entry.Runs).Select(run => run.Judgement).OfType<Judgement>()];

    // Scripts read the verdict from standard output, so the damage goes to standard error.
    private static void WarnOfDamage(IEnumerable<Judgement> judgements)
    {
        foreach (var judgement in judgements.Where(judgement => judgement.ExpectedDamage is not null))
        {
            var warning = $"{judgement.Scenario} passed{VerdictWords.WithDamage}: {judgement.ExpectedDamage}";
            Console.Error.WriteLine(SafeText.Line(warning));
        }
    }

    private string FormatOf(ParseResult parsed) => parsed.GetValue(Format)!;
}
