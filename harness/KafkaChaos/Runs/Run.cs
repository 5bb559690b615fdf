using System.Runtime.ExceptionServices;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using org.apache.zookeeper;

namespace KafkaChaos.Runs;

/// <summary>One run of one scenario, from the check of the machine to the verdict, with nothing left behind.</summary>
/// <remarks>
/// A scenario, a <c>TestCluster</c>, <c>watch</c> and <c>up</c> are all this run. Only their source of steps differs.
/// Features plug into it as an <see cref="IRunExtension"/>.
/// <list type="number">
/// <item>Prepare: check the scenario and the machine, get the images, and create the run folder.</item>
/// <item>Launch the cluster, or attach to one that runs already.</item>
/// <item>Break it under load, and let it recover. <see cref="RunPhases"/> has these phases.</item>
/// <item>Collect the evidence that only the brokers have.</item>
/// <item>Clean up, however the run ended.</item>
/// <item>Judge the history, and write the reports.</item>
/// </list>
/// </remarks>
internal static class Run
{
    /// <exception cref="EnvironmentException">
    /// The machine, Docker or an image can't do it, a node never got ready, or the disk refused the history.
    /// </exception>
    /// <exception cref="ScenarioException">This version cannot run the scenario.</exception>
    /// <exception cref="IOException">The run folder cannot be written.</exception>
    public static async Task<RunResult> ExecuteAsync(ReadResult read, RunOptions options, IProgressView view, CancellationToken token)
    {
        var scenario = Runnable.RequireWithSteps(read);
        return await ExecuteAsync(RunPlan.Of(read, scenario), options, view, token);
    }

    /// <summary>Runs with any source of steps.</summary>
    internal static async Task<RunResult> ExecuteAsync(RunPlan plan, RunOptions options, IProgressView view, CancellationToken token)
    {
        var secrets = new KnownSecrets();
        secrets.Add(plan.Read.Secrets.Content);
        try
        {
            return await ExecuteAsync(plan, options, secrets, new RedactedView(view, secrets), token);
        }
        // A suite stores why a run didn't start, and a test's runner does.
        catch (EnvironmentException problem) when (secrets.Hide($"{problem}") != $"{problem}")
        {
            throw problem.Without(secrets);
        }
    }

    private static async Task<RunResult> ExecuteAsync(
        RunPlan plan, RunOptions options, KnownSecrets secrets, RedactedView view, CancellationToken token)
    {
        // 1. Prepare.
        Runnable.Require(plan);
        await using var extensions = new RunExtensions([.. options.Extensions.Choose(plan.Scenario, view.Say)]);
        await using var setup = await RunSetup.MakeAsync(plan, options, extensions, secrets, view.Say, token);
        var (platform, folder, recorder) = setup;
        var ending = await BeginHistoryAsync(plan, setup, extensions, view);

        using var running = CancellationTokenSource.CreateLinkedTokenSource(token, recorder.Broken);
        Exception? failure = null;
        try
        {
            // 2. Launch.
            var cluster = await LaunchAsync(plan, setup, running.Token);
            await extensions.EachAsync(extension => extension.StartAsync(cluster, setup, running.Token));

            // 3. Break under load, and recover.
            var phases = new RunPhases(plan, options, cluster, recorder, folder) { Logs = ending.Logs, Extensions = extensions };
            await platform.GuardAsync(phases.RunAsync, running.Token);

            // 4. Collect evidence.
            await DuplicateEvidence.CollectAsync(plan.Scenario, cluster, recorder, running.Token);
            await DiskEvidence.CollectAsync(plan.Scenario, cluster, recorder, folder, view.Say, running.Token);
            recorder.Record(new RunEnded(RunEnd.Completed, plan.Steps.Reservation) { At = recorder.Now });
        }
        catch (OperationCanceledException) when (running.IsCancellationRequested)
        {
            recorder.RecordCancellation();
        }
        catch (Exception problem)
        {
            failure = problem;
            recorder.RecordEnd(problem);
        }

        // 5. Clean up.
        var mayKeep = options.Keep && !token.IsCancellationRequested && failure is not DisturbedException;
        await ending.CleanUpAsync(mayKeep);

        // 6. Judge.
        var judgement = await ending.JudgeAsync();
        ThrowUnlessJudged(failure, setup, ending, view);
        return new RunResult(judgement, folder, token.IsCancellationRequested) { NextSteps = ending.NextSteps };
    }

    private static async Task<RunEnding> BeginHistoryAsync(
        RunPlan plan, RunSetup setup, RunExtensions extensions, RedactedView view)
    {
        var (platform, folder, recorder) = setup;
        recorder.Record(new RunStarted(platform.Run, plan.Scenario.Name, recorder.Utc, RunEnvironment.ToolVersion)
        {
            At = TimeSpan.Zero,
            Watched = plan.IsWatched ? true : null,
        });
        view.Follow(plan.Scenario, recorder);

        var ending = new RunEnding(plan.Scenario, platform, recorder, folder, view.Say) { Extensions = extensions };
        await ending.BeginReportsAsync();
        return ending;
    }

    private static Task<ICluster> LaunchAsync(RunPlan plan, RunSetup setup, CancellationToken token)
    {
        var (platform, folder, recorder) = setup;
        if (!plan.IsWatched)
        {
            recorder.Record(new PhaseBegan(Phase.StartingCluster) { At = recorder.Now });
        }

        return platform.OpenAsync(plan.Read.Required, new PlatformFiles(folder.Configuration, folder.WatcherLog), recorder, token);
    }

    // The verdict tells of a cluster that fails under load. It says nothing of one that never got so far, or of our own bug.
    private static void ThrowUnlessJudged(Exception? failure, RunSetup setup, RunEnding ending, RedactedView view)
    {
        var (_, folder, recorder) = setup;
        if (failure is null || (!IsBug(failure) && recorder.Snapshot().Began(Phase.WarmingUp) is not null))
        {
            return;
        }

        view.Say($"what the run kept is in {folder.Path}");
        foreach (var next in ending.NextSteps)
        {
            view.Say($"{next.Purpose}: {next.Text}");
        }

        if (IsBug(failure) || failure is EnvironmentException)
        {
            ExceptionDispatchInfo.Throw(failure);
        }

        throw new EnvironmentException(
            "The cluster was not ready for the load.",
            folder.Path,
            failure.Message,
            "a cluster that serves",
            "see the nodes' logs in the run folder",
            failure);
    }

    /// <summary>Whether an exception is none that the cluster, its clients or the platform can cause.</summary>
    internal static bool IsBug(Exception problem) => problem is not (
        FaultException or WaitException or EnvironmentException or NoQuorumException
        or InvalidDataException or KeeperException or KafkaException);
}
