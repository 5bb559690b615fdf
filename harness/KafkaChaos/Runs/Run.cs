using System.Runtime.ExceptionServices;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Monitoring;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Workloads;
using org.apache.zookeeper;

namespace KafkaChaos.Runs;

/// <summary>One run of one scenario, from the check of the machine to the verdict, with nothing left behind.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Run
{
    /// <exception cref="EnvironmentException">The machine, the engine or an image cannot do it, a node never served, or the disk refused what the run records.</exception>
    /// <exception cref="ScenarioException">This version cannot run the scenario.</exception>
    /// <exception cref="IOException">The run folder cannot be written.</exception>
    public static async Task<RunResult> ExecuteAsync(ReadResult read, RunOptions options, IProgressView view, CancellationToken token)
    {
        var scenario = Runnable(read, NotYet.Of);
        return await ExecuteAsync(RunPlan.Of(read, scenario), options, view, token);
    }

    /// <summary>The same of a run whose steps somebody else takes.</summary>
    internal static async Task<RunResult> ExecuteAsync(RunPlan plan, RunOptions options, IProgressView view, CancellationToken token)
    {
        // Made for all that steps may ask for; judged by those that were taken.
        var (asked, scenario) = (Runnable(plan.Read, plan.IsWatched ? _ => [] : NotYet.OfTopology), plan.Scenario);
        options = options.For(scenario);
        await using var setup = await RunSetup.MakeAsync(plan.Read, options, view.Say, token);
        var (platform, folder, recorder) = setup;
        recorder.Record(new RunStarted(platform.Run, scenario.Name, recorder.Utc, RunEnvironment.ToolVersion) { At = TimeSpan.Zero, Watched = plan.IsWatched ? true : null });
        view.Follow(scenario, recorder);

        using var going = CancellationTokenSource.CreateLinkedTokenSource(token, recorder.Broken);
        var end = new RunEnding(scenario, platform, recorder, folder, view.Say);
        await end.BeginReportsAsync();
        var (broken, monitor) = (default(Exception), default(RunMonitor));
        try
        {
            if (!plan.IsWatched)
            {
                recorder.Record(new PhaseBegan(Phase.StartingCluster) { At = recorder.Now });
            }

            var cluster = await platform.OpenAsync(asked, new PlatformFiles(folder.Configuration, folder.WatcherLog), recorder, going.Token);
            monitor = options.Monitoring is { } how ? await RunMonitor.StartAsync(how, platform, cluster, scenario.Load, recorder, view.Say, going.Token) : null;
            await platform.WhileItStandsAsync(new RunPhases(plan, cluster, recorder, folder) { LogLevels = options.LogLevels }.FollowAsync, going.Token);
            await DuplicateLook.TakeAsync(scenario, cluster, recorder, going.Token);
            await DiskLook.TakeAsync(scenario, cluster, recorder, folder, view.Say, going.Token);
            recorder.Record(new RunEnded(RunEnd.Completed, plan.Reservation()) { At = recorder.Now });
        }
        catch (OperationCanceledException) when (going.IsCancellationRequested)
        {
            var (how, reason) = recorder.Failure is { } lost ? (RunEnd.Aborted, $"its history could not be written: {lost.Message}") : (RunEnd.Cancelled, "cancelled before its end");
            var remedy = how == RunEnd.Aborted ? "free space on the disk of the run folder" : null;
            recorder.Record(new RunEnded(how, reason) { At = recorder.Now, Remedy = remedy });
        }
        catch (Exception problem)
        {
            broken = problem;
            recorder.RecordEnd(problem);
        }

        await using (monitor)
        {
            await end.CleanUpAsync(keep: options.Keep && !token.IsCancellationRequested && broken is not DisturbedException, monitor);
        }

        var judgement = await end.JudgeAsync();
        if (broken is not null && Refusal(broken, recorder.Snapshot().Began(Phase.WarmingUp) is not null, folder) is { } refusal)
        {
            view.Say($"what the run kept is in {folder.Path}");
            foreach (var next in platform.NextSteps)
            {
                view.Say($"{next.Purpose}: {next.Text}");
            }

            ExceptionDispatchInfo.Throw(refusal);
        }

        return new RunResult(judgement, folder, token.IsCancellationRequested) { NextSteps = platform.NextSteps };
    }

    /// <returns>Null where the cluster was under load, and what broke the run is for the verdict to say.</returns>
    private static Exception? Refusal(Exception broken, bool loaded, RunFolder folder) => broken switch
    {
        _ when !IsOfTheCluster(broken) => broken,
        _ when loaded => null,
        EnvironmentException => broken,
        _ => new EnvironmentException("The cluster was not ready for the load.", folder.Path, broken.Message, "a cluster that serves", "see the nodes' logs in the run folder", broken),
    };

    // What the cluster, the clients or the platform may do to a run; anything else is a mistake of this program.
    private static bool IsOfTheCluster(Exception problem) =>
        problem is FaultException or WaitException or EnvironmentException or NoQuorumException or InvalidDataException or KeeperException or KafkaException;

    private static Scenario Runnable(ReadResult read, Func<Scenario, IReadOnlyList<Problem>> missing)
    {
        var scenario = read.Scenario ?? throw new ScenarioException(read.Problems);
        if (read.Running is not null)
        {
            // Its topology only stands for what the cluster has to be asked for.
            throw new ScenarioException([new Problem(scenario.Name, 0, 0, RootReader.ClusterKey, BatchInput.OnlyAlone, null, [])]);
        }

        var refused = missing(scenario).Concat(Unsettable(scenario)).ToList();
        return refused.Count > 0 ? throw new ScenarioException(refused) : scenario;
    }

    // Only the client itself knows which settings it takes; it is asked before anything starts.
    internal static IEnumerable<Problem> Unsettable(Scenario scenario) => scenario.Load is { } load
        ? ClientSettings.Refused(load).Select(one => new Problem(scenario.Name, 0, 0, $"load ({one.Client})", $"the client does not take its settings: {one.Objection}", null, []))
        : [];
}
