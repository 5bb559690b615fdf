using System.CommandLine;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Runs a batch, and tells how it goes on.</summary>
internal static class BatchRunner
{
    /// <param name="plan">What is run.</param>
    /// <param name="options">Of each run.</param>
    /// <param name="parsed">The command line.</param>
    /// <param name="spread">Null unless the batch compares layouts.</param>
    /// <param name="token">Ends the batch with what ran.</param>
    /// <exception cref="EnvironmentException">There is no engine that a run could use, so that none would start.</exception>
    public static async Task<BatchResult> RunAsync(
        BatchPlan plan, RunOptions options, ParseResult parsed, SpreadProgress? spread, CancellationToken token)
    {
        if (plan.Shard is not null)
        {
            // Even a shard that can't start tells the merge which scenarios lack a result.
            Save(plan, new BatchResult(plan.Name, DateTimeOffset.UtcNow, TimeSpan.Zero, [], false), options.Runs);
        }
        else
        {
            // Only the plan tells that a batch file has the page of a spread. A first suite also gets its folder here.
            new BatchFolder(options.Runs, Console.Error.WriteLine).KeepNotStarted(plan.IsSpread ? "spread" : plan.Name, shard: null);
        }

        await Platforms.RequireAsync(options, token);
        plan = await WithTurnsAsync(plan, options, token);
        spread?.Begin();
        var kept = (IReadOnlyList<NextStep>)[];
        var (isAlone, error) = (plan.AtOnce == 1, Console.Error);
        var isVerbose = Details.AreWanted(parsed);
        var runOne = Runner(options, parsed.CommandResult.Command, number =>
        {
            var view = isAlone
                ? ProgressView.Create(isVerbose)
                : new PlainProgress(error) { Label = LabelOf(number), IsVerbose = isVerbose };
            return spread?.Shorten(view) ?? view;
        });
        var batch = new Batch(plan, async (item, number, stop) =>
        {
            var ended = await runOne(item, number, stop);
            kept = ended.NextSteps;
            return ended;
        }, TimeProvider.System)
        {
            Starting = (name, number, all) => error.WriteLine($"{(isAlone ? "\n" : LabelOf(number))}Run {number} of {all}: {SafeText.Line(name)}"),
            Ended = (name, number, run, soFar) =>
            {
                var outcome = $"{BatchOutcomes.Word(run.Outcome).ToUpperInvariant()}  {name}{BatchDocument.Took(run.Took)}";
                var reason = run.Outcome == BatchOutcome.Passed ? "" : $": {run.Summary.Sentence}";
                error.WriteLine(SafeText.Line($"{(isAlone ? "" : LabelOf(number))}{outcome}{reason}"));
                Save(plan, soFar, options.Runs);
            },
            BeforeNext = spread is null ? null : spread.AfterRunAsync,
        };
        Save(plan, batch.Snapshot(), options.Runs);
        var result = Save(plan, await batch.RunAsync(token), options.Runs);
        NextStepsConsole.Write(kept);
        return result;
    }

    /// <summary>Does one of several runs. Whatever the machine refuses is an <see cref="EnvironmentException"/>.</summary>
    /// <param name="options">Of each run.</param>
    /// <param name="verb">For messages.</param>
    /// <param name="viewOf">Shows the progress of the run with that number.</param>
    public static Func<BatchItem, int, CancellationToken, Task<RunResult>> Runner(
        RunOptions options, Command verb, Func<int, IProgressView> viewOf) => async (item, number, token) =>
    {
        using var view = viewOf(number);
        try
        {
            var command = item.Arguments.Count > 0 ? BuiltIns.CommandOf(item.Arguments) : null;
            return await Run.ExecuteAsync(item.Read, options with { Command = command }, view, token);
        }
        catch (Exception problem) when (EngineFailure.Is(problem))
        {
            throw EngineFailure.Wrap(problem);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw FileFailure.Wrap(problem, verb);
        }
    };

    /// <summary>Replaces the files that sum the batch up.</summary>
    /// <returns>The batch with what earlier nights add to it.</returns>
    public static BatchResult Save(BatchPlan plan, BatchResult result, string runs)
    {
        // A shard writes no page, because a part of the suite must not pass for a whole night.
        if (plan.Shard is { } shard)
        {
            ShardFile.Of(shard, plan.Rounds, result).Write(runs);
            return result;
        }

        // These files may be the last that the batch writes, and then its first passes must not stand for all of it.
        var whole = result.Outcome == BatchOutcome.Failed ? result : WithOpenRuns(plan, result);
        return result with { News = new BatchFolder(runs, Console.Error.WriteLine).Keep(whole).News };
    }

    private static Task<BatchPlan> WithTurnsAsync(BatchPlan plan, RunOptions options, CancellationToken token)
    {
        if (plan.TakingTurns.Count == 0)
        {
            return Task.FromResult(plan);
        }

        var nights = new BatchFolder(options.Runs, Console.Error.WriteLine).NightsOf(plan.Name);
        var said = new HashSet<string>();
        return new ReleaseTurns(nights, ImagesOfAsync, DateOnly.FromDateTime(DateTime.UtcNow)).ApplyAsync(plan);

        Task<IReadOnlyList<string>> ImagesOfAsync(Scenario scenario) => Platforms.IdentifyImagesAsync(scenario, options.Home, Say, token);

        // The scenarios have the same images.
        void Say(string line)
        {
            if (said.Add(line))
            {
                Console.Error.WriteLine(SafeText.Line(line));
            }
        }
    }

    private static BatchResult WithOpenRuns(BatchPlan plan, BatchResult result)
    {
        var summary = new RunSummary("The suite has not come to this run, or ended before it had a result.", null, null);
        var open = new BatchRun(1, BatchOutcome.NotStarted, summary, TimeSpan.Zero, null);
        var planned = plan.Order.ToLookup(turn => turn.Item.Name);
        var entries = result.Entries.Select(entry => entry with { Runs = [.. entry.Runs, .. OpenRunsOf(entry)] });
        return result with { Entries = [.. entries] };

        IEnumerable<BatchRun> OpenRunsOf(BatchEntry entry) =>
            from turn in planned[entry.Name]
            where entry.Runs.All(run => run.Round != turn.Round)
            orderby turn.Round
            select open with { Round = turn.Round, IsRotating = turn.Item.IsRotating };
    }

    // Tells the lines of runs apart that go on at the same time.
    private static string LabelOf(int number) => $"[{number}] ";
}
