using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Makes what of the nodes' data must outlive their containers, or fail apart from them.</summary>
internal sealed class RunDisks(DockerEngine engine, RunIdentity run, RunLock held, Recorder recorder)
{
    /// <returns>By node, the volume with its disk: of its own file system where a step breaks disks, else of the engine where a step replaces containers. Empty where neither does.</returns>
    /// <param name="scenario">What is done to the nodes.</param>
    /// <param name="starting">The run's agent, which makes file systems.</param>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="EnvironmentException">They cannot be made.</exception>
    public async Task<IReadOnlyDictionary<string, string>> MakeAsync(Scenario scenario, Task<Agent?> starting, CancellationToken token)
    {
        if (AgentRightsOf.Faults(scenario.Steps.Select(step => step.Fault)).HasFlag(AgentRights.Disks) && await starting is { } agent)
        {
            var orders = scenario.Topology.Nodes.Select(node => new DiskOrder(node.Name, DiskVolumes.BytesOf(scenario.Topology, node))).ToList();
            var made = await agent.DoAsync(AgentActed.Preparation, new AgentRequest.MakeDisks(orders), recorder, token);
            return await DiskVolumes.CreateAsync(engine, run, held, made.Devices);
        }

        return scenario.Steps.Any(ReplacesContainers)
            ? await DiskVolumes.CreateAsync(engine, run, held, scenario.Topology.Nodes.Select(node => node.Name))
            : new Dictionary<string, string>();
    }

    /// <summary>Whether a node comes back in another container, in which its data would not be.</summary>
    internal static bool ReplacesContainers(Step step) =>
        step.Fault.Replaces() || step.Fault.ChangesMembers() || step.Fault == Fault.NewAddress
        || step.Options is FaultOptions.Replacement { Settings: not null };
}
