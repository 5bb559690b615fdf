using System.CommandLine;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;

namespace KafkaChaos.Tool;

/// <summary><c>validate FILES [--here]</c>: reads scenarios and topologies and shows every problem of all of them.</summary>
internal static class ValidateVerb
{
    public static Command Create()
    {
        var paths = new Argument<string[]>("files")
        {
            Description = "Scenario, topology and suite files, folders of them, or built-in names.",
            CompletionSources = { BuiltIns.ScenarioNames, BuiltIns.LayoutNames },
            Arity = ArgumentArity.OneOrMore,
        };
        var here = new Option<bool>("--here")
        {
            Description = "Also check this machine: its kernel, Docker, memory and disk.",
        };
        var format = FormatOption.ForListings();
        var verb = new Verb(
            "validate",
            "Find the errors in scenario files, without running them.",
            "validate my-scenario.yaml",
            "validate scenarios --topology my-cluster.yaml") { paths, here, format, Details.Option() };
        var options = new BatchOptions();
        options.AddChoiceTo(verb);
        verb.SetAction(async (parsed, token) =>
        {
            var given = parsed.GetValue(paths)!;
            var report = await ValidateAsync(
                parsed, given, parsed.GetValue(here), parsed.GetResult(options.Topologies) is not null,
                (files, suites) => Forecast(files, suites, given, options, parsed), token);
            var isForProgram = parsed.GetValue(format) == FormatOption.Json;
            var shown = isForProgram ? report : report with { Problems = [.. Details.Shown(parsed, report.Problems)] };
            shown.Write(parsed.GetValue(format)!);
            return report.IsValid ? ExitCode.Passed : ExitCode.BadInput;
        });
        return verb;
    }

    private static async Task<ValidationReport> ValidateAsync(
        ParseResult parsed, IReadOnlyList<string> given, bool here, bool hasOtherLayout,
        Func<IReadOnlyList<ScenarioFile>, List<Suite>, List<RunForecast>> forecast, CancellationToken token)
    {
        var read = ScenarioFiles.Read(given.Select(BuiltIns.Look).OfType<string>());
        read = read with { Files = [.. read.Files.Select(AsWatchFile)] };
        var suites = read.Files.Select(file => file.Batch).OfType<SourceFile>().Select(Suite.Read).ToList();
        var ofFiles = read.Files
            .SelectMany(file => suites.Find(suite => suite.Source == file.Batch) is { } suite ? ProblemsOf(suite) : file.Problems,
                (file, problem) => (file.Path, Problem: problem))
            .ToList();
        var problems = given.Where(path => BuiltIns.Look(path) is null).Select(BuiltIns.Unknown).Concat(read.Problems)
            .Concat(ofFiles.Select(found => found.Problem))
            .Concat(read.Files.Select(file => file.TopologyFile).Distinct().SelectMany(ImportSnapshot.Warnings))
            .DistinctBy(problem => problem.ToString())
            .ToList();
        var scenarios = read.Files.Select(file => file.Scenario).OfType<ReadResult>().Where(result => result.Scenario is not null).ToList();
        problems.AddRange(ScenarioWarnings.Of(read.Files.Select(file => (file.Path, file.Scenario)), hasOtherLayout));

        // What a running cluster bears, only itself can tell, and it is asked before anything is done to it.
        scenarios = [.. scenarios.Where(result => result.Running is null)];
        problems.AddRange(read.Files.SelectMany(RefusedSettingsOf).DistinctBy(problem => problem.ToString()));
        problems.AddRange(await ProjectProblemsAsync(read.Files, token));
        Show(Details.Shown(parsed, problems));

        try
        {
            List<Problem> obstacles =
                here ? [.. await ObstaclesAsync(scenarios, token), .. await ShortagesAsync(read.Files, token)] : [];
            Show(obstacles);
            problems.AddRange(obstacles);
        }
        catch (EnvironmentException noEngine) when (HaveErrors(problems))
        {
            // Said beside the problems, which are the exit code.
            await Console.Error.WriteLineAsync(noEngine.Message, CancellationToken.None);
        }

        var files =
            from file in read.Files
            group file by file.Path into modes
            let ofListed = ofFiles.Where(found => found.Path == modes.Key).Select(found => found.Problem)
            let hasErrors = HaveErrors(problems.Where(problem => problem.File == modes.Key).Concat(ofListed))
            select (modes.Key, modes.All(mode => mode.IsRight) && !hasErrors);
        var notes = scenarios.SelectMany(result => NotYet.Of(result.Scenario!))
            .Select(problem => $"can be read and planned, but not yet run: {problem}");
        return new([.. files], problems, [.. notes], HaveErrors(problems) ? [] : forecast(read.Files, suites));
    }

    private static IReadOnlyList<Problem> ProblemsOf(Suite suite)
    {
        var (source, input, batch) = suite;
        if (batch is not { Accepted.Count: > 0 } || input.HasErrors)
        {
            return input.Problems;
        }

        return [.. input.Problems, .. SuiteAcceptance.Warnings(source.Path, batch, input.Items)];
    }

    private static ScenarioFile AsWatchFile(ScenarioFile file) =>
        file.Scenario is { Scenario: null } rejected && WatchFile.Validate(rejected.Text, file.Path) is { } problems
            ? file with { Scenario = null, Problems = problems }
            : file;

    // Tells what `run` would do with each batch file, and with the scenarios if options change them.
    private static List<RunForecast> Forecast(
        IReadOnlyList<ScenarioFile> files, List<Suite> suites, string[] given, BatchOptions options, ParseResult parsed)
    {
        var scenarios = files.Where(file => file.Scenario is not null).Select(file => (file.Path, file.Scenario!)).ToList();
        if (scenarios.Count > 0 && options.AreIn(parsed))
        {
            // `run` passes over the batch files in a folder of scenarios.
            var found = BatchInput.Of(scenarios, []).AskedForBy(given.Select(BuiltIns.Look).OfType<string>());
            return [new(null, options.Variants(parsed, found.Items, null).Items)];
        }

        return suites.ConvertAll(suite =>
            new RunForecast(suite.Source.Path, options.Variants(parsed, suite.Input.Items, suite.File).Items));
    }

    private static IEnumerable<Problem> RefusedSettingsOf(ScenarioFile file) =>
        file.Scenario is { Scenario: { } scenario, Running: null }
            ? Runnable.RefusedSettings(scenario).Select(problem => problem with { File = file.Path })
            : [];

    // A file that has both metadata modes is read twice, with the same service.
    private static async Task<List<Problem>> ProjectProblemsAsync(IEnumerable<ScenarioFile> files, CancellationToken token)
    {
        var problems = new List<Problem>();
        foreach (var file in files.DistinctBy(file => file.Path))
        {
            if (file.Scenario?.Scenario?.Service is not { ComposeFiles.Count: > 0 } service)
            {
                continue;
            }

            var place = Problem.Of(file.Path, "") with { Key = $"{ServiceReader.Key}.{ServiceReader.ComposeKey}" };
            try
            {
                await ServiceProject.ReadAsync(service, token);
            }
            catch (ComposeMissingException)
            {
                problems.Add(place with { Message = "not checked, because Docker Compose is missing", Severity = Severity.Warning });
            }
            catch (EnvironmentException refused)
            {
                problems.Add(place with { Message = refused.Summary });
            }
        }

        return problems;
    }

    private static async Task<IReadOnlyList<Problem>> ObstaclesAsync(IReadOnlyList<ReadResult> scenarios, CancellationToken token)
    {
        var machine = await FaultSupport.LookAsync(token);
        var problems = from result in scenarios
                       from obstacle in machine(result.Scenario!.Steps)
                       let place = result.StepPlaces[obstacle.Step]
                       select new Problem(place.File, place.Line, place.Column, place.Key, $"{obstacle.Missing}; {obstacle.Remedy}", null, [], obstacle.Certain ? Severity.Error : Severity.Warning);

        // The rounds of a repetition are several steps at one place.
        return [.. problems.DistinctBy(problem => problem.ToString())];
    }

    // Several hosts share the work, and only a run asks them.
    private static async Task<IReadOnlyList<Problem>> ShortagesAsync(IEnumerable<ScenarioFile> files, CancellationToken token)
    {
        using var engine = await EngineSupport.ConnectAsync(token);
        return
        [
            .. from file in files
               where file.Scenario is { Running: null, Scenario.Topology.Hosts.Count: 0 }
               let need = ResourceNeed.Of(file.Scenario!.Required.Topology)
               from fact in SpaceFacts.Look(need, engine.Info.DockerRootDir, Path.GetTempPath())
               where fact.State == FactState.Missing
               let message = $"{fact.Seen}, and a run needs {fact.Needed}; {fact.Remedy}"
               select new Problem(file.Path, 0, 0, fact.Subject, message, null, []),
        ];
    }

    private static void Show(IEnumerable<Problem> problems)
    {
        foreach (var problem in problems)
        {
            Console.Error.WriteLine(problem);
        }
    }

    private static bool HaveErrors(IEnumerable<Problem> problems) => problems.Any(problem => problem.Severity == Severity.Error);

    /// <summary>A suite file is read only once, because that imports its cluster's files.</summary>
    private sealed record Suite(SourceFile Source, BatchInput Input, BatchFile? File)
    {
        public static Suite Read(SourceFile source)
        {
            var (input, file) = BatchFile.Read(source, BuiltIns.Named);
            return new(source, input, file);
        }
    }
}
