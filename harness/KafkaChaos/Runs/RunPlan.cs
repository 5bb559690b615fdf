using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>What a run launches, what it is judged by, and where its steps come from.</summary>
/// <param name="Read">The scenario as read. Its steps decide what the cluster is made for: the agent, disks and images.</param>
/// <param name="Scenario">What is judged. It has the steps that were taken.</param>
/// <param name="Steps">Takes them.</param>
internal sealed record RunPlan(ReadResult Read, Scenario Scenario, IStepSource Steps)
{
    /// <summary>Attaches to a cluster that runs already, and is disposed of by the run. Without one, Docker launches it.</summary>
    public IPlatform? Platform { get; init; }

    public Func<RunObservers, IFurtherObserver>? CreateObserver { get; init; }

    /// <summary>Whether somebody else runs the cluster and changes it, so that what happens must be seen from outside.</summary>
    public bool IsWatched => Platform is not null;

    /// <summary>The run of a scenario's own steps.</summary>
    public static RunPlan Of(ReadResult read, Scenario scenario) => new(read, scenario, new ScenarioSteps(scenario));

    /// <summary>Takes the steps, and undoes their faults, also if one of them fails.</summary>
    public async Task TakeAndUndoAsync(RunStage stage, CancellationToken token)
    {
        try
        {
            await Steps.TakeAsync(stage, token);
            await stage.Nemesis.UndoAsync(token);
        }
        // A cluster that somebody else runs is healed from its journal, which waits until each node is back.
        catch when (!token.IsCancellationRequested && !IsWatched)
        {
            await stage.Nemesis.AbortAsync(token);
            throw;
        }
    }
}
