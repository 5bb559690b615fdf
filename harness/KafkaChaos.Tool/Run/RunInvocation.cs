using System.CommandLine;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>One call of <c>run</c> or of a subcommand: plans its runs, carries them out, and shows the result.</summary>
/// <remarks>Wrong input ends in a <see cref="ScenarioException"/>. The numbers that are returned are exit codes.</remarks>
internal sealed class RunInvocation(ParseResult parsed, SharedRunOptions shared)
{
    public ParseResult Parsed => parsed;

    public RunOptions Options { get; set; } = shared.Read(parsed);

    public BatchFolder Folder => new(Options.Runs, _ => { });

    public bool IsForPeople => shared.Result.AreForPeople(parsed);

    /// <summary>Whether the user has typed all commands of the scenarios, which then need no further consent.</summary>
    public bool AreCommandsTyped { get; set; }

    private bool IsObserved => Options.Extensions.Monitoring is not null;

    /// <summary>Reads what <c>--topology</c> names.</summary>
    public IReadOnlyList<Layout> Layouts() => shared.Batch.Layouts(parsed);

    /// <param name="given">Scenario files, folders and built-in names, or one batch file.</param>
    /// <param name="token">Ends the runs.</param>
    public async Task<int> RunFilesAsync(IReadOnlyList<string> given, CancellationToken token)
    {
        var paths = BuiltIns.FindAll(given);
        if (paths is not [var path] || Directory.Exists(path))
        {
            return await RunAsync(Plan(string.Join(", ", given), WithWarnings(BatchInput.Read(paths))), token);
        }

        // The file is read once, because it may be a pipe.
        var read = ScenarioReader.Read(path);
        if (ScenarioReader.IsBatch(read.Text))
        {
            var (input, file) = BatchFile.Read(new SourceFile(path, read.Text), BuiltIns.Named);
            return await RunAsync(Plan(BuiltIns.NameOf(path), input, file), token);
        }

        if (shared.Batch.AreIn(parsed))
        {
            var modes = ScenarioReader.ReadModes(read.Text, path).Select(mode => (path, mode));
            return await RunAsync(Plan(BuiltIns.NameOf(path), WithWarnings(BatchInput.Of([.. modes], []))), token);
        }

        return read.Running is null ? (await RunOneAsync(read, path, token)).Code : await BreakAsync(read, path, token);
    }

    public Task<(int Code, Judgement Judgement)> RunBuiltInAsync(string name, CancellationToken token)
    {
        var path = BuiltIns.Named(name) ?? throw new ScenarioException([BuiltIns.Unknown(name)]);
        return RunOneAsync(ScenarioReader.Read(path), path, token);
    }

    /// <summary>Plans scenarios, and moves them to the layouts that <c>--topology</c> or the batch file names.</summary>
    public BatchPlan Plan(string name, BatchInput input, BatchFile? file = null) =>
        shared.Batch.Plan(parsed, name, ItemsOf(input), IsObserved, file).With(shared.Again(parsed));

    /// <summary>Plans scenarios that are on the layout of <c>--topology</c> already.</summary>
    public BatchPlan PlanLaidOut(string name, BatchInput input) =>
        shared.Batch.Plan(parsed, name, ItemsOf(input), IsObserved, isLaidOut: true);

    public async Task<int> RunAsync(BatchPlan plan, CancellationToken token) =>
        await ShowAsync(plan, await ExecuteAsync(plan, token));

    public async Task<int> RehearseAsync(IRehearsal rehearsal, CancellationToken token)
    {
        var plan = PlanLaidOut(rehearsal.Name, new BatchInput(rehearsal.Items, [])) with { EndsAfter = rehearsal.EndsAfter };
        TeamFolder.Check(TeamFile.Page(Folder.PageOf(rehearsal)));
        var result = await ExecuteAsync(plan, token);
        var table = await rehearsal.ReadAsync(result, CancellationToken.None);
        WholeFile.Write(Folder.PageOf(rehearsal), RehearsalDocument.Page(table, Options.Runs));
        result = table.Conclude(result);
        result = table.IsUnsafe || table.IsIncomplete ? BatchRunner.Save(plan, result, Options.Runs) : result;
        shared.Result.Write(parsed, result, table, Folder.PageOf(rehearsal));
        return ExitCode.Of(result);
    }

    public async Task<BatchResult> ExecuteAsync(BatchPlan plan, CancellationToken token)
    {
        if (Options.Keep && plan.Order.Count > 1)
        {
            var message = $"leaves one cluster up, and these are {plan.Order.Count} runs; run one scenario with it";
            throw new ScenarioException([Problem.Of("--keep", message)]);
        }

        if (plan.IsSpread)
        {
            TeamFolder.Check(TeamFile.Page(Folder.Spread));
        }

        InputCheck.StopHere(needsDocker: true);
        var scenarios = plan.Order.Where(turn => turn.Item.Skipped is null).Select(turn => turn.Item.Read.Scenario).ToList();
        await HostConsent.RequireAsync(scenarios, AreCommandsTyped || parsed.GetValue(shared.Yes), token);

        // Two such runs would need the same ports of localhost.
        var usesHost = scenarios.Exists(scenario => scenario?.Service?.UsesHost == true);
        plan = usesHost ? plan with { AtOnce = 1 } : plan;
        var spread = plan.IsSpread
            ? new SpreadProgress(plan, Options.Runs, Console.Error) { IsVerbose = shared.Result.AreVerbose(parsed) }
            : null;
        return await BatchRunner.RunAsync(plan, Options, parsed, spread, token);
    }

    public async Task<int> ShowAsync(BatchPlan plan, BatchResult result)
    {
        var code = ExitCode.Of(result);
        if (plan.Shard is { } shard)
        {
            // A matrix may be wider than its suite. Whether the suite proved anything is for the merge to say.
            code = result.Runs.Planned == 0 ? ExitCode.Passed : code;
            shared.Result.Write(parsed, result, ShardFile.PathOf(shard, Options.Runs), code);
        }
        else if (plan.IsSpread)
        {
            var columns = await Spread.ReadAsync(plan, result, CancellationToken.None, BuiltIns.Layouts);
            var page = Spread.WritePage(columns, Options.Runs, plan.Throughput);
            shared.Result.Write(parsed, result, columns, page, plan.Throughput);
        }
        else
        {
            shared.Result.Write(parsed, result, Folder.Page, code);
        }

        return code;
    }

    private async Task<(int Code, Judgement Judgement)> RunOneAsync(ReadResult read, string path, CancellationToken token)
    {
        var warnings = ImportSnapshot.Warnings(read.TopologyFile).Concat(ScenarioWarnings.Of([(path, read)]));
        Report([.. read.Problems, .. warnings], hasErrors: read.Scenario is null);
        InputCheck.StopHere(needsDocker: true);
        await HostConsent.RequireAsync([read.Scenario], parsed.GetValue(shared.Yes), token);
        var options = Options with { Command = BuiltIns.CommandOf([path, .. shared.Again(parsed)]) };
        var result = await WithProgressAsync(view => Run.ExecuteAsync(read, options, view, token));
        NextStepsConsole.Write(result.NextSteps);
        return (result.Code, result.Judgement);
    }

    private async Task<int> BreakAsync(ReadResult read, string path, CancellationToken token)
    {
        if (IsObserved || Options.Keep || Options.LogLevels.Count > 0)
        {
            const string Message =
                "a running cluster is neither kept nor observed, and its log levels stay; leave these options out";
            throw new ScenarioException([new Problem(path, 0, 0, "cluster", Message, null, [])]);
        }

        // If its nodes are containers, their engine runs already. Another one would not have them.
        InputCheck.StopHere(needsDocker: false);
        UnhealedRun.RequireNone(Options.Runs, string.Join(',', read.Running!.Bootstrap));
        read = await FoundNodes.FillInAsync(read, path, token);
        Report([.. read.Problems, .. ScenarioWarnings.Of([(path, read)])], hasErrors: read.Scenario is null);

        using var experiment = await Experiment.PrepareAsync(read, path, token);
        if (!await Agreement.GivenAsync(experiment.Warning, parsed.GetValue(shared.Yes), Console.In, Console.Error, token))
        {
            return ExitCode.Cancelled;
        }

        var command = $"{ToolName.Here} run {ShellText.Quoted(path)}";
        var result = await WithProgressAsync(view =>
            experiment.ExecuteAsync(Options.Runs, command, Home.ClusterWatcher, view, token));
        return result.Code;
    }

    private async Task<RunResult> WithProgressAsync(Func<IProgressView, Task<RunResult>> execute)
    {
        RunResult result;
        using (var view = ProgressView.Create(shared.Result.AreVerbose(parsed)))
        {
            result = await execute(view);
        }

        shared.Result.Write(parsed, result.Judgement, result.Folder.Path, result.Code);
        return result;
    }

    private BatchInput WithWarnings(BatchInput input)
    {
        var files = input.Items.Select(item => (item.Arguments[0], (ReadResult?)item.Read));
        var hasOtherLayout = parsed.GetResult(shared.Batch.Topologies) is not null;
        return input with { Problems = [.. input.Problems, .. ScenarioWarnings.Of(files, hasOtherLayout)] };
    }

    private IReadOnlyList<BatchItem> ItemsOf(BatchInput input)
    {
        Report(input.Problems, input.HasErrors);
        return input.Items;
    }

    private void Report(IReadOnlyList<Problem> problems, bool hasErrors)
    {
        if (hasErrors)
        {
            throw new ScenarioException(problems);
        }

        foreach (var warning in Details.Shown(parsed, problems))
        {
            Console.Error.WriteLine(warning);
        }
    }
}
