using System.CommandLine;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Tool;

/// <summary><c>run [scenarios]</c>: launches, breaks, judges.</summary>
internal static class RunVerb
{
    public static Command Create()
    {
        var scenarios = new Argument<string[]>("scenarios")
        {
            Description = $"Scenario files, folders of them, or names from {ToolName.Here} list; or a batch file.",
            Arity = ArgumentArity.ZeroOrMore,
            DefaultValueFactory = _ => [BuiltIns.Default],
        };
        var runs = Home.RunsOption();
        var keep = new Option<bool>("--keep") { Description = "Leave the cluster up for a look if the run does not pass; with --observe, always." };
        var noAgent = new Option<bool>("--no-agent") { Description = "Start no agent: kills and pauses then go through parallel Docker API calls, and not at one instant." };
        var yes = new Option<bool>("--yes") { Description = "Break a running cluster without asking first. Only for scenarios with cluster." };
        var verb = new Command("run", "Launch a scenario's cluster, break it, and judge whether it survived. Several scenarios get a cluster each.") { scenarios, runs, keep, noAgent, yes };
        var monitoring = new MonitoringOptions();
        monitoring.AddTo(verb);
        var log = new LogOption();
        log.AddTo(verb);
        var batch = new BatchOptions();
        batch.AddTo(verb);
        var upgrade = new RehearsalOptions();
        upgrade.AddTo(verb);
        var move = new MoveRehearsalOptions(verb, scenarios);
        var clients = new ClientOptions();
        clients.AddTo(verb);
        var result = new ResultOptions();
        result.AddTo(verb);
        verb.SetAction((parsed, token) =>
        {
            var given = parsed.GetValue(scenarios)!;
            var options = Home.Options(parsed.GetValue(runs)!, parsed.GetValue(keep), !parsed.GetValue(noAgent));
            options = options with { Monitoring = monitoring.Of(parsed, options.Exporter), LogLevels = log.Of(parsed) };
            var isObserved = options.Monitoring is not null;
            IReadOnlyList<string> again = [.. parsed.GetValue(noAgent) ? new[] { noAgent.Name } : [], .. log.Again(parsed), .. monitoring.Again(parsed)];
            if (clients.AreMeant(parsed, given))
            {
                var (compared, comparison) = clients.Compare(parsed, batch.Layouts(parsed));
                return RunAllAsync(compared, Plan, options, parsed, result, token, comparison: comparison);

                BatchPlan Plan(IReadOnlyList<BatchItem> items) =>
                    ClientOptions.Single(batch.Plan(parsed, ClientBatch.Name, items, isObserved, isLaidOut: true));
            }

            IRehearsal? rehearsal = RehearsalOptions.AreMeant(given) ? upgrade.Rehearsal(parsed, batch.Layouts(parsed))
                : MoveRehearsalOptions.AreMeant(given) ? move.Rehearsal(parsed, batch.Layouts(parsed))
                : null;
            if (rehearsal is not null)
            {
                return RunAllAsync(new BatchInput(rehearsal.Items, []), Plan, options, parsed, result, token, rehearsal);

                BatchPlan Plan(IReadOnlyList<BatchItem> items) => batch.Plan(parsed, rehearsal.Name, items, isObserved, isLaidOut: true);
            }

            var paths = BuiltIns.FindAll(given);
            if (paths is not [var path] || Directory.Exists(path))
            {
                return RunAllAsync(BatchInput.Read(paths), items => batch.Plan(parsed, string.Join(", ", given), items, isObserved).With(again), options, parsed, result, token);
            }

            // Read once, for it may be a pipe.
            var read = ScenarioReader.Read(path);
            if (ScenarioReader.IsBatch(read.Text))
            {
                var (input, file) = BatchFile.Read(new SourceFile(path, read.Text), BuiltIns.Named);
                return RunAllAsync(input, items => batch.Plan(parsed, BuiltIns.NameOf(path), items, isObserved, file).With(again), options, parsed, result, token);
            }

            if (read.Running is not null && !batch.AreIn(parsed))
            {
                return options.Monitoring is not null || options.Keep || options.LogLevels.Count > 0
                    ? throw new ScenarioException([new Problem(path, 0, 0, "cluster", "a running cluster is neither kept nor observed, and its log levels stay; leave these options out", null, [])])
                    : BreakAsync(read, path, options.Runs, parsed.GetValue(yes), parsed, result, token);
            }

            return batch.AreIn(parsed)
                ? RunAllAsync(BatchInput.Of([.. ScenarioReader.ReadModes(read.Text, path).Select(mode => (path, mode))], []), items => batch.Plan(parsed, BuiltIns.NameOf(path), items, isObserved).With(again), options, parsed, result, token)
                : RunAsync(read, options with { Command = BuiltIns.CommandOf([path, .. again]) }, parsed, result, token);
        });
        return verb;
    }

    private static async Task<int> RunAsync(ReadResult read, RunOptions options, ParseResult parsed, ResultOptions show, CancellationToken token)
    {
        await TellAsync(read.Problems);
        if (read.Scenario is null)
        {
            return ExitCode.BadInput;
        }

        InputCheck.StopHere(needsDocker: true);
        RunResult result;
        using (var view = ProgressView.Create())
        {
            result = await Run.ExecuteAsync(read, options, view, token);
        }

        show.Write(parsed, result.Judgement, result.Folder.Path, result.Code);
        NextStepsConsole.Write(result.NextSteps);
        return result.Code;
    }

    private static async Task<int> BreakAsync(ReadResult read, string path, string runs, bool isAgreed, ParseResult parsed, ResultOptions show, CancellationToken token)
    {
        // If its nodes are containers, their engine runs already. Another one would not have them.
        InputCheck.StopHere(needsDocker: false);
        UnhealedRun.RequireNone(runs, string.Join(',', read.Running!.Bootstrap));
        read = await FoundNodes.FillInAsync(read, path, token);
        await TellAsync(read.Problems);
        if (read.Scenario is null)
        {
            return ExitCode.BadInput;
        }

        using var experiment = await Experiment.PrepareAsync(read, path, token);
        if (!await Agreement.GivenAsync(experiment.Warning, isAgreed, Console.In, Console.Error, token))
        {
            return ExitCode.Cancelled;
        }

        RunResult result;
        using (var view = ProgressView.Create())
        {
            result = await experiment.ExecuteAsync(runs, $"{ToolName.Here} run {FilledCommand.Quoted(path)}", Home.ClusterWatcher, view, token);
        }

        show.Write(parsed, result.Judgement, result.Folder.Path, result.Code);
        return result.Code;
    }

    private static async Task<int> RunAllAsync(BatchInput input, Func<IReadOnlyList<BatchItem>, BatchPlan> choose, RunOptions options, ParseResult parsed, ResultOptions show, CancellationToken token, IRehearsal? rehearsal = null, ClientComparison? comparison = null)
    {
        await TellAsync(input.Problems);
        if (input.HasErrors)
        {
            return ExitCode.BadInput;
        }

        var plan = choose(input.Items);
        if (options.Keep && plan.Order.Count > 1)
        {
            await Console.Error.WriteLineAsync($"--keep: leaves one cluster up, and these are {plan.Order.Count} runs; run one scenario with it");
            return ExitCode.BadInput;
        }

        InputCheck.StopHere(needsDocker: true);
        var result = await BatchRunner.RunAsync(plan, options, parsed.CommandResult.Command, token);
        var code = ExitCode.Of(result);
        if (plan.Shard is { } shard)
        {
            // A matrix may be wider than its suite. Whether the suite proved anything is for the merge to say.
            code = plan.Order.Count == 0 ? ExitCode.Passed : code;
            show.Write(parsed, result, ShardFile.PathOf(shard, options.Runs), code);
            return code;
        }

        var folder = new BatchFolder(options.Runs, _ => { });
        if (plan.IsSpread)
        {
            var columns = await Spread.ReadAsync(plan, result, CancellationToken.None, BuiltIns.Layouts);
            WholeFile.Write(folder.Spread, SpreadPage.Of(columns, options.Runs, plan.Throughput));
            show.Write(parsed, result, columns, folder.Spread, plan.Throughput);
            return code;
        }

        if (rehearsal is not null)
        {
            var table = await rehearsal.ReadAsync(result, CancellationToken.None);
            WholeFile.Write(folder.PageOf(rehearsal), UpgradePage.Of(table, options.Runs));
            if (show.AreForPeople(parsed))
            {
                UpgradeConsole.Write(StandardOutput.Console(), table, folder.PageOf(rehearsal));
            }
        }

        show.Write(parsed, result, folder.Page, code);
        if (comparison is not null)
        {
            await ShowClientsAsync(comparison, result, folder, options.Runs, show.AreForPeople(parsed));
        }

        return code;
    }

    private static async Task ShowClientsAsync(ClientComparison comparison, BatchResult result, BatchFolder folder, string runs, bool isForPeople)
    {
        if (await comparison.ReadAsync(result, CancellationToken.None) is not { } table)
        {
            // The page of an earlier run must not pass for this one's.
            if (File.Exists(folder.Clients))
            {
                File.Delete(folder.Clients);
            }

            return;
        }

        WholeFile.Write(folder.Clients, ClientsPage.Of(table, runs));
        if (isForPeople)
        {
            ClientsConsole.Write(StandardOutput.Console(), table, folder.Clients);
        }
    }

    private static async Task TellAsync(IEnumerable<Problem> problems)
    {
        foreach (var problem in problems)
        {
            await Console.Error.WriteLineAsync(problem.ToString());
        }
    }
}
