using KafkaChaos.Agents;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>Cuts a service's database off from the other containers of its project. Kafka stays within reach.</summary>
/// <remarks>Freezing it would not do: its kernel would accept a write, which it would carry out after the kill.</remarks>
internal sealed class DatabaseIsolation(ServiceProject project, ServiceLaunch launch, Func<Agent> agent)
{
    private const string RuleName = "database";

    // On a shared loopback interface, the resets themselves meet these rules.
    private static readonly string[] Resetting =
        ["-p tcp --tcp-flags RST RST -j RETURN", "-p tcp -j REJECT --reject-with tcp-reset", NetworkRules.Drop];

    private List<ClientSandbox> Sandboxes => [.. project.Databases.Select(SandboxOf).Distinct()];

    private List<string> Groups => Sandboxes.ConvertAll(sandbox => sandbox.SandboxGroup);

    public async Task<IReadOnlyList<string>> ApplyAsync(bool resets, CancellationToken cancellationToken)
    {
        var rules = Sandboxes.ConvertAll(sandbox => new SandboxRules(sandbox.SandboxGroup, RulesOf(sandbox, resets), []));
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

    private List<string> RulesOf(ClientSandbox database, bool resets)
    {
        var sources = launch.Network.Places.Values.Except([database]).Select(other => $"-s {other.Address}").ToList();
        var exceptions = new List<string>();
        if (project.Service.IsOnHost)
        {
            // The rule is in the database's own network namespace, so the host's firewall stays as it is.
            sources.Add($"-s {launch.Network.HostAddress}");
        }
        else if (SandboxOf(project.Main) == database)
        {
            // In a shared network namespace, the database and the way to Kafka are both on the loopback interface.
            sources.Add("-i lo");
            exceptions.AddRange(launch.Network.ForwardedPorts.SelectMany(port =>
                new[] { $"-i lo -p tcp --dport {port} -j RETURN", $"-i lo -p tcp --sport {port} -j RETURN" }));
        }

        var actions = resets ? Resetting : [NetworkRules.Drop];
        return [.. exceptions, .. sources.SelectMany(_ => actions, (source, action) => $"{source} {action}")];
    }
}
