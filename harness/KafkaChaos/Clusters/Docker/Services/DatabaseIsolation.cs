using KafkaChaos.Agents;

namespace KafkaChaos.Clusters;

/// <summary>Cuts a service's database off from the other containers of its project. Kafka stays within reach.</summary>
/// <remarks>Freezing it would not do: its kernel would accept a write, which it would carry out after the kill.</remarks>
internal sealed class DatabaseIsolation(ServiceProject project, ServiceLaunch launch, Func<Agent> agent)
{
    private const string RuleName = "database";

    private List<ClientSandbox> Sandboxes => [.. project.Databases.Select(SandboxOf).Distinct()];

    private List<string> Groups => Sandboxes.ConvertAll(sandbox => sandbox.SandboxGroup);

    public async Task<IReadOnlyList<string>> ApplyAsync(CancellationToken cancellationToken)
    {
        var rules = Sandboxes.ConvertAll(sandbox => new SandboxRules(sandbox.SandboxGroup, [.. RulesOf(sandbox)], []));
        await agent().DoAsync(new AgentRequest.SetRules(RuleName, rules, Last: false), cancellationToken);
        return [.. project.Databases.Select(database => database.Name)];
    }

    public async Task<IReadOnlyDictionary<string, long>> RemoveAsync(CancellationToken cancellationToken)
    {
        var counts = await agent().DoAsync(new AgentRequest.CountPackets(RuleName, Groups), cancellationToken);
        await agent().DoAsync(new AgentRequest.DropRules(RuleName, Groups), cancellationToken);
        return project.Databases.ToDictionary(
            database => database.Name, database => counts.Met[SandboxOf(database).SandboxGroup].Dropped);
    }

    private ClientSandbox SandboxOf(ComposeEntry entry) => launch.Network.Places[entry.NetworkOwner ?? entry.Name];

    private IEnumerable<string> RulesOf(ClientSandbox database)
    {
        foreach (var other in launch.Network.Places.Values.Except([database]))
        {
            yield return $"-s {other.Address} {NetworkRules.Drop}";
        }

        // The rule is in the database's own network namespace, so the host's firewall stays as it is.
        if (project.Service.IsOnHost)
        {
            yield return $"-s {launch.Network.HostAddress} {NetworkRules.Drop}";
        }

        if (project.Service.IsOnHost || SandboxOf(project.Main) != database)
        {
            yield break;
        }

        // In a shared network namespace, the database and the way to Kafka are both on the loopback interface.
        foreach (var port in launch.Network.ForwardedPorts)
        {
            yield return $"-i lo -p tcp --dport {port} -j RETURN";
            yield return $"-i lo -p tcp --sport {port} -j RETURN";
        }

        yield return $"-i lo {NetworkRules.Drop}";
    }
}
