using System.Collections.Concurrent;
using KafkaChaos.Histories;

namespace KafkaChaos.Clusters;

/// <summary>Takes the power from whole hosts, by the user's own commands, where a step goes to all their nodes; from other nodes, the agents do.</summary>
/// <param name="cluster">Whose nodes.</param>
/// <param name="hosts">That run them.</param>
/// <param name="agents">For nodes whose host stays.</param>
/// <param name="equip">Gives a host that is back its agent and its nodes' networks.</param>
/// <param name="recorder">Has the run's clock.</param>
/// <param name="say">Told what takes minutes, and what is left to a person.</param>
internal sealed class HostPower(Cluster cluster, RunHosts hosts, IPower agents, Func<RunHost, CancellationToken, Task> equip, Recorder recorder, Action<string> say) : IPower
{
    private readonly ConcurrentDictionary<RunHost, HostOutage> _away = new();

    // By node that went with its host: whether the host was silent until it got its power back.
    private readonly ConcurrentDictionary<INode, bool> _taken = new();

    /// <summary>Whose power can be taken so.</summary>
    public IReadOnlyList<RunHost> Hosts { get; } = [.. hosts.Elsewhere.Where(host => host.LosesPower)];

    public async Task<IReadOnlyDictionary<INode, Effect>> CutAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var lost = Hosts.Where(host => NodesOf(host).All(nodes.Contains)).ToList();
        var alone = nodes.Except(lost.SelectMany(NodesOf)).ToList();
        var cutting = alone.Count > 0 ? agents.CutAsync(step, alone, token) : Task.FromResult<IReadOnlyDictionary<INode, Effect>>(new Dictionary<INode, Effect>());
        var whole = await Task.WhenAll(lost.Select(async host =>
        {
            var outage = _away[host] = new HostOutage(host, recorder);
            var effect = await outage.BeginAsync(token);
            return NodesOf(host).Select(node => KeyValuePair.Create(node, effect)).ToList();
        }));
        return (await cutting).Concat(whole.SelectMany(some => some)).ToDictionary();
    }

    public async Task<IReadOnlyDictionary<INode, long?>> RestoreAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        // Nothing leaves a machine without power.
        var left = nodes.Where(_taken.ContainsKey).ToDictionary(node => node, node => _taken.TryRemove(node, out var silent) && silent ? 0 : (long?)null);
        var alone = nodes.Where(node => !left.ContainsKey(node)).ToList();
        return alone.Count == 0 ? left : left.Concat(await agents.RestoreAsync(step, alone, token)).ToDictionary();
    }

    public Task AwaitDisksAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token) =>
        agents.AwaitDisksAsync(step, nodes, token);

    /// <summary>Gives the hosts of these nodes their power back where they have none, and waits until nodes can be started there.</summary>
    /// <exception cref="EnvironmentException">One does not come back.</exception>
    public Task ReturnAsync(IReadOnlyList<INode> nodes, CancellationToken token) =>
        Task.WhenAll(_away.Where(one => NodesOf(one.Key).Any(nodes.Contains)).Select(async one =>
        {
            var silent = await EndAsync(one.Key, one.Value, token);
            await equip(one.Key, token);
            foreach (var node in NodesOf(one.Key))
            {
                _taken[node] = silent;
            }

            Over(one.Key);
        }));

    /// <summary>Gives every host its power back, so that it can be cleaned up. One that does not come back is told, with what a person can do.</summary>
    public Task EndAsync(CancellationToken token) => Task.WhenAll(_away.Select(async one =>
    {
        try
        {
            await EndAsync(one.Key, one.Value, token);
            Over(one.Key);
        }
        catch (Exception failed) when (failed is EnvironmentException or OperationCanceledException)
        {
            say($"host {one.Key.Host!.Name} IS STILL WITHOUT POWER: {(failed is EnvironmentException ? failed.Message : "it did not answer in time")}\ngive it back with this command:\n  {one.Value.CureCommand}");
        }
    }));

    private Task<bool> EndAsync(RunHost host, HostOutage outage, CancellationToken token)
    {
        say($"giving host {host.Host!.Name} its power back, and waiting for its Docker engine");
        return outage.EndAsync(token);
    }

    private void Over(RunHost host)
    {
        _away.TryRemove(host, out _);
        host.Engine.Presence.Return();
    }

    private IEnumerable<INode> NodesOf(RunHost host) => cluster.Started.Where(node => node.Engine == host.Engine);
}
