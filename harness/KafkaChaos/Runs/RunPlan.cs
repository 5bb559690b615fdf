using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>What a run is of, and who says when a step is taken: a scenario, or a test as it goes on.</summary>
/// <param name="Read">The scenario as read. Its steps are what the machine is asked for: rights, disks and images.</param>
/// <param name="Scenario">What is judged.</param>
/// <param name="TakeStepsAsync">Called once, when the load goes on; the run recovers and ends when it returns.</param>
internal sealed record RunPlan(ReadResult Read, Scenario Scenario, Func<RunStage, CancellationToken, Task> TakeStepsAsync)
{
    /// <summary>Whether somebody else runs the cluster and changes it, so that what happens must be seen from outside.</summary>
    public bool IsWatched { get; init; }

    /// <summary>Asked at the end: why the run proves less than it should though it came so far, in a sentence; null where nothing says so.</summary>
    public Func<string?> Reservation { get; init; } = () => null;

    /// <summary>Whether the steps ended because the cluster never came to be as one of them waited for.</summary>
    public Func<bool> HasGivenUp { get; init; } = () => false;

    /// <summary>Takes the steps, and undoes their faults, also if one of them fails.</summary>
    public async Task TakeAndUndoAsync(RunStage stage, CancellationToken token)
    {
        try
        {
            await TakeStepsAsync(stage, token);
            await stage.Nemesis.UndoAsync(token);
        }
        // A cluster that somebody else runs is healed from its journal, which waits until each node is back.
        catch when (!token.IsCancellationRequested && !IsWatched)
        {
            await stage.Nemesis.AbortAsync(token);
            throw;
        }
    }

    /// <summary>Takes the scenario's own steps. If the cluster never comes to be as one of them waits for, the rest are left out, and what became of it is judged; but not where harm is expected, which those may have to do.</summary>
    public static RunPlan Of(ReadResult read, Scenario scenario)
    {
        string? unfinished = null;
        return new RunPlan(read, scenario, TakeAsync) { Reservation = () => unfinished, HasGivenUp = () => unfinished is not null };

        async Task TakeAsync(RunStage stage, CancellationToken token)
        {
            try
            {
                await stage.Nemesis.RunAsync(scenario, token);
            }
            catch (Exception never) when (never is WaitException or StalledException && !scenario.Expect.AsksForHarm)
            {
                unfinished = never.Message;
            }
        }
    }
}

/// <summary>A cluster under load, ready for steps.</summary>
/// <param name="Access">How clients of this machine reach its brokers.</param>
/// <param name="Nemesis">Takes them.</param>
/// <param name="Folder">Keeps what the run leaves to read.</param>
/// <param name="TriedAsync">Ends when every partition has taken a record since the load began: a fault before that shows nothing of what it costs.</param>
internal sealed record RunStage(ClusterAccess Access, Nemesis Nemesis, RunFolder Folder, Func<CancellationToken, Task> TriedAsync);
