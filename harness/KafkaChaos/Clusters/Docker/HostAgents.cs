using System.Collections.Concurrent;
using KafkaChaos.Agents;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Starts and ends the agent of each host. The agents start while the nodes are launched.</summary>
internal sealed class HostAgents(DockerRun run, Scenario scenario, Recorder recorder)
{
    private readonly ConcurrentDictionary<DockerEngine, Agent> _running = new();
    private Dictionary<DockerEngine, Task<Agent?>> _starts = [];
    private HostPower? _power;

    public Agent On(DockerEngine engine) => _running[engine];

    public void BeginStarts(CancellationToken token) =>
        _starts = run.Hosts.All.ToDictionary(host => host.Engine, host => StartAsync(host, token));

    public Task AwaitStartsAsync() => Task.WhenAll(_starts.Values);

    /// <returns>The volume of each node that has a disk of its own.</returns>
    public async Task<Dictionary<string, string>> CreateDisksAsync(CancellationToken token)
    {
        var disks = await Task.WhenAll(run.Hosts.All.Select(host =>
        {
            // An agent's loop devices would be gone when a host returns from a power loss.
            var agent = host.LosesPower ? Task.FromResult<Agent?>(null) : _starts[host.Engine];
            var part = scenario with { Topology = host.Part(scenario.Topology) };
            return new RunDisks(host.Engine, run.Identity, run.Lock, recorder).MakeAsync(part, agent, token);
        }));
        return disks.SelectMany(ofHost => ofHost).ToDictionary();
    }

    /// <summary>Gives a cluster its means for faults.</summary>
    public void Equip(Cluster cluster)
    {
        // The nodes of a host without an agent could not be hit at one instant with the others.
        var agents = _running.Count == run.Hosts.All.Count ? new RunAgents(node => On(node.Engine), recorder) : null;
        cluster.Equip(run.Images, agents, recorder);
        if (run.Hosts.Elsewhere.Any(host => host.LosesPower))
        {
            _power = new(cluster, run.Hosts, cluster.Power!, RestartAsync, recorder, run.Say);
            cluster.Power = _power;
        }
    }

    /// <summary>Ends the agents, which thaw what they froze, and gives hosts their power back.</summary>
    public async Task EndAsync(CancellationToken token)
    {
        var ends = _running.Values.Select(agent => agent.DisposeAsync().AsTask());
        await Task.WhenAll([.. ends, _power?.EndAsync(token) ?? Task.CompletedTask]);
        _running.Clear();
    }

    private async Task<Agent?> StartAsync(RunHost host, CancellationToken token)
    {
        var agent = await new RunAgent(host.Engine, run, recorder).StartAsync(scenario, token);
        if (agent is not null)
        {
            _running[host.Engine] = agent;
        }

        return agent;
    }

    // The power loss has ended the host's agent and its sandboxes.
    private async Task RestartAsync(RunHost host, CancellationToken token)
    {
        if (_running.TryRemove(host.Engine, out var old))
        {
            await old.DisposeAsync();
        }

        var nodes = host.Part(scenario.Topology).Nodes;
        var sandboxes = nodes.Select(node => Sandboxes.StartAgainAsync(host.Engine, run.Identity, node, token));
        await Task.WhenAll([StartAsync(host, token), .. sandboxes]);
    }
}
