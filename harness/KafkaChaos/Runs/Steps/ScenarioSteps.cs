using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;

namespace KafkaChaos.Runs;

/// <summary>Takes the steps of a scenario's file.</summary>
/// <remarks>
/// If a step waits for the cluster in vain, the rest are left out, and the run is judged as far as it got.
/// If the scenario expects harm, the run is aborted instead, because those steps may be the ones that do it.
/// After a rebuild or a failed start it is not, because then the wait itself has the answer.
/// </remarks>
internal sealed class ScenarioSteps(Scenario scenario) : IStepSource
{
    public string? Reservation { get; private set; }

    public bool HasGivenUp => Reservation is not null;

    public async Task TakeAsync(RunStage stage, CancellationToken token)
    {
        // A rehearsal and a migration diagnose their own starts, and a team's cluster is healed at once.
        stage.Nemesis.OutlastsFailedStarts =
            scenario.Topology is { Rehearsal: null, Exists: false } && stage.Nemesis.Migration is null;
        try
        {
            await stage.Nemesis.RunAsync(scenario, token);
        }
        catch (Exception failure) when (EndsOnlyTheSteps(failure, stage.Nemesis.HistorySoFar))
        {
            Reservation = failure.Message;
        }
    }

    private bool EndsOnlyTheSteps(Exception failure, History history)
    {
        var lacksNode = history.Of<StartGivenUp>().Any();
        return failure switch
        {
            WaitException or StalledException => !scenario.Expect.AsksForHarm || lacksNode || history.Of<QuorumRebuilt>().Any(),
            FaultException => lacksNode,
            _ => false,
        };
    }
}
