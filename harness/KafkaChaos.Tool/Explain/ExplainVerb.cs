using System.CommandLine;

namespace KafkaChaos.Tool.Explain;

/// <summary><c>explain [RUN]</c>: finds out by further runs which fault causes a run's damage, and what fixes it.</summary>
internal static class ExplainVerb
{
    public const string Name = "explain";

    public static Command Create()
    {
        var run = new Argument<string?>("run")
        {
            Description = $"{StoredRunArgument.Meaning} [default: the latest that was no plain pass]",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var most = new Option<int>("--max-runs")
        {
            Description = "How many runs it may take.",
            HelpName = "number",
            DefaultValueFactory = _ => Explainer.UsualRuns,
        };
        most.Validators.Add(given =>
        {
            if (given.Tokens is [var token] && int.TryParse(token.Value, out var number) && number < 2)
            {
                given.AddError($"--max-runs: expected at least 2, because the first only repeats the run; given {number}");
            }
        });
        var (runs, format) = (Home.RunsOption(), FormatOption.Create());
        var yes = new Option<bool>("--yes") { Description = "Run the scenario's commands on this machine without asking first." };
        var verb = new Verb(
            Name,
            "Prove the cause of a run's damage and a fix, by running it with changes.",
            "explain",
            "explain lose-power --max-runs 10 --format markdown") { run, most, runs, format, yes };
        verb.SetAction(async (parsed, token) =>
        {
            var path = parsed.GetValue(run) is { } given
                ? await new KeptRuns(parsed.GetValue(runs)!).FindAsync(given, token)
                : await ExplainedRun.LatestAsync(parsed.GetValue(runs)!, token);
            var first = await ExplainedRun.OpenAsync(path, token);
            var options = Home.Options(Explainer.FolderOf(first), keep: false, agent: true);
            var runner = BatchRunner.Runner(options, verb, _ => ProgressView.Create());
            var explainer = new Explainer(first, parsed.GetValue(most), runner) { Say = Say };
            InputCheck.StopHere(needsDocker: true);
            await HostConsent.RequireAsync([explainer.Repeated.Scenario], parsed.GetValue(yes), token);
            Elsewhere.Continues(first.Folder, options.Runs);
            await Platforms.RequireAsync(options, token);

            Say(ExplainText.Forecast(Path.GetFileName(first.Folder), explainer.Runs, first.Trial.History.Latest));
            var result = await explainer.RunAsync(token);
            if (explainer.Obstacle is { } obstacle)
            {
                throw obstacle;
            }

            Print(result, parsed.GetValue(format)!, options.Runs);
            return ExitCodeOf(result);
        });
        return verb;
    }

    private static void Print(ExplainResult result, string format, string folder)
    {
        var document = ExplainReport.Of(result, folder);
        if (format == FormatOption.Table)
        {
            Console.Out.WriteLine();
            TerminalRenderer.Write(StandardOutput.Console(), document.File("Report", Path.Combine(folder, ExplainReport.PageFile)));
        }
        else
        {
            Console.Out.Write(format == FormatOption.Json ? ExplainJson.Of(result) : MarkdownRenderer.Of(document));
        }
    }

    private static int ExitCodeOf(ExplainResult result) => result switch
    {
        { IsCancelled: true } => ExitCode.Cancelled,
        { Repeated: null or [] } => ExitCode.Inconclusive,
        { Fixed.Fix.Works: true } => ExitCode.Passed,
        _ => ExitCode.Failed,
    };

    private static void Say(string lines) => Console.Error.WriteLine(SafeText.Lines(lines));
}
