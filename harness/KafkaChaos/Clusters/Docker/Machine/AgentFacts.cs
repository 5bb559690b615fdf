using KafkaChaos.Agents;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Finds out whether the agent starts, by starting it.</summary>
internal static class AgentFacts
{
    private const string Subject = "agent";
    private const string Needed = "faults power-off, isolate, slow, fill-disk and wipe, and kills at the same instant";

    /// <summary>Builds the agent's image if needed, starts the agent with every right, and removes it again.</summary>
    /// <returns>Why it does not start; null if it does.</returns>
    public static async Task<EnvironmentException?> TryStartAsync(
        DockerEngine engine, string? home, Action<string> log, CancellationToken cancellationToken)
    {
        const AgentRights rights = AgentRights.Processes | AgentRights.Networks | AgentRights.Disks;
        var run = RunIdentity.New();
        using var held = RunLock.Take(run);
        try
        {
            await new AgentImage(engine, home, log).GetAsync(cancellationToken);
            await using var agent = await Agent.StartAsync(engine, home, run, held, rights, cancellationToken);
            return null;
        }
        catch (EnvironmentException failure)
        {
            return failure;
        }
        finally
        {
            await new Cleaner(engine).RemoveAsync(run.Id, ownerDied: false, CancellationToken.None);
        }
    }

    /// <param name="failure">Why the agent does not start; null if it does.</param>
    /// <param name="isRequired">Whether the scenario can't run without it.</param>
    public static MachineFact Of(EnvironmentException? failure, bool isRequired)
    {
        if (failure is null)
        {
            return new(Subject, FactState.Good, $"it starts, from the image {AgentImage.Name}", Needed, null);
        }

        var state = isRequired ? FactState.Missing : FactState.Limited;
        return new(Subject, state, $"{failure.What} {failure.Seen}", Needed, failure.Remedy);
    }
}
