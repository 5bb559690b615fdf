using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Starts a run's agent, where its scenario needs one.</summary>
internal sealed class RunAgent(DockerEngine engine, DockerRun run, Recorder recorder)
{
    private const int Attempts = 2;

    /// <summary>The parts of a scenario that only the agent can do.</summary>
    public static List<string> RequiredFor(Scenario scenario) =>
    [
        .. FaultsOf(scenario).Distinct()
            .Where(fault => (AgentRightsOf.Faults([fault]) & ~AgentRights.Processes) != 0)
            .Select(fault => $"{fault}"),
        .. scenario.Topology.Distances.Count > 0 ? ["distance"] : Array.Empty<string>(),
    ];

    public static AgentRights RightsFor(Scenario scenario) => AgentRightsOf.Faults(FaultsOf(scenario))
        | (scenario.Topology.Distances.Count > 0 ? AgentRights.Processes | AgentRights.Networks : AgentRights.None);

    /// <summary>Refuses a run that was to do without the agent, and cannot.</summary>
    /// <exception cref="EnvironmentException">A step needs it.</exception>
    public static void Require(Scenario scenario, bool agent)
    {
        var needing = RequiredFor(scenario);
        if (!agent && needing.Count > 0)
        {
            throw new EnvironmentException(
                "The scenario needs the agent.", scenario.Name, "--no-agent", $"an agent for {string.Join(", ", needing)}: no ordinary container may do that", "leave out --no-agent, or what needs the agent");
        }
    }

    /// <returns>Null where no step needs it; and, where the engine can do the steps too, where it was not wanted or cannot be had: the user is then told, and the history.</returns>
    /// <exception cref="EnvironmentException">A step needs it, and it cannot be had.</exception>
    public async Task<Agent?> StartAsync(Scenario scenario, CancellationToken token)
    {
        var rights = RightsFor(scenario);
        if (rights == AgentRights.None || (!run.Options.Agent && rights == AgentRights.Processes))
        {
            return null;
        }

        for (var attempt = 1; ; attempt++)
        {
            try
            {
                // Here, where the user is told how long it takes.
                await new AgentImage(engine, run.Options.Home, run.Say).GetAsync(token);
                return await Agent.StartAsync(engine, run.Options.Home, run.Identity, run.Lock, rights, token);
            }
            catch (EnvironmentException missing) when (attempt < Attempts || rights == AgentRights.Processes)
            {
                var why = $"{missing.What} {missing.Seen}";
                recorder.Record(new AgentMissing(why) { At = recorder.Now });
                if (attempt < Attempts)
                {
                    run.Say($"the agent is started once more: {why}");
                    continue;
                }

                run.Say($"no agent, so kills and pauses go through parallel Docker API calls and not at one instant: {why}");
                return null;
            }
        }
    }

    // Docker does a service's other steps.
    private static IEnumerable<Fault> FaultsOf(Scenario scenario) => scenario.Steps.Select(step => step.Fault)
        .Concat((scenario.Service?.Steps ?? []).Where(step => step.IsOfDatabase).Select(step => step.Fault));
}
