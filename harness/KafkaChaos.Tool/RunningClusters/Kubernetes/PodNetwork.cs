using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Cuts pods off, by the rules that Chaos Mesh lays in their networks.</summary>
/// <param name="api">To whom the pods belong.</param>
/// <param name="mesh">Its faults of networks.</param>
/// <param name="identified">The pods that may be cut off.</param>
/// <param name="healCommand">By which a person heals a node.</param>
internal sealed class PodNetwork(
    KubernetesApi api, ChaosMesh mesh, IdentifiedPods identified, Func<ControlledNode, string> healCommand) : INodeNetwork
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private static readonly IPNetwork Everybody = IPNetwork.Parse("0.0.0.0/0"), Itself = IPNetwork.Parse("127.0.0.0/8");

    // By node, the pod that was cut off: another one of the same name isn't.
    private readonly ConcurrentDictionary<string, string> _cut = new();

    public async Task PrepareAsync(IReadOnlyList<ControlledNode> nodes, CancellationToken token)
    {
        await api.RequireAsync(ChaosMesh.RightsOn(ChaosMesh.Networks), token);
        foreach (var node in nodes)
        {
            if (await mesh.IsHeldAsync(node.Host, token))
            {
                throw Unfit(node, $"an earlier run left {ChaosMesh.Networks} {ChaosMesh.NameOf(node.Host)} behind", "a pod whose packets pass", $"heal it with this command: {healCommand(node)}");
            }

            await mesh.RequireFreeNameAsync(node.Host, token);
            RequireOwnNetwork(node, await PodAsync(node, token));
            await AddressAsync(node, token);
        }
    }

    public async Task CutAsync(ControlledNode node, IReadOnlyList<ControlledNode> together)
    {
        var spared = await Task.WhenAll(together.Prepend(node).Select(one => AddressAsync(one, CancellationToken.None)));
        var pod = await identified.TargetAsync(node);
        RequireOwnNetwork(node, pod);
        _cut[node.Name] = pod.Uid();
        await mesh.CutAsync(node.Host, AllBut([Itself, .. spared.Select(address => new IPNetwork(address, 32))], Everybody).Select(range => range.ToString()));
        await UntilAsync(node, "Chaos Mesh to cut it off", token => mesh.MissingAsync(node.Host, token));
    }

    public async Task<(IReadOnlyList<string> Rules, long? Dropped)> LookAsync(ControlledNode node, CancellationToken token) =>
        (await mesh.MissingAsync(node.Host, token) is null && (await api.PodAsync(node.Host, token))?.Uid() == _cut.GetValueOrDefault(node.Name) ? [$"{ChaosMesh.Networks} {ChaosMesh.NameOf(node.Host)}"] : [], null);

    /// <summary>Of a pod that isn't cut off, nothing is to be done.</summary>
    public Task HealAsync(ControlledNode node) => UntilAsync(node, "Chaos Mesh to let its packets pass", async token =>
    {
        // Tried again where Kubernetes is only busy: nobody else heals the node.
        await mesh.ReleaseAsync(node.Host);
        return await mesh.IsHeldAsync(node.Host, token) ? "it still drops them" : null;
    });

    /// <summary>The fewest ranges that hold all addresses of another one but the spared ones: Chaos Mesh is told whose packets it drops, not whose it lets pass.</summary>
    internal static IEnumerable<IPNetwork> AllBut(IReadOnlyCollection<IPNetwork> spared, IPNetwork all)
    {
        if (spared.Any(one => one.PrefixLength <= all.PrefixLength && one.Contains(all.BaseAddress)))
        {
            return [];
        }

        if (!spared.Any(one => all.Contains(one.BaseAddress)))
        {
            return [all];
        }

        var (first, length) = (BinaryPrimitives.ReadUInt32BigEndian(all.BaseAddress.GetAddressBytes()), all.PrefixLength + 1);
        return new[] { first, first | (1u << (32 - length)) }.SelectMany(half =>
        {
            var bytes = new byte[4];
            BinaryPrimitives.WriteUInt32BigEndian(bytes, half);
            return AllBut(spared, new IPNetwork(new IPAddress(bytes), length));
        });
    }

    // The rules would cut off the whole machine.
    private void RequireOwnNetwork(ControlledNode node, V1Pod pod)
    {
        if (pod.Spec.HostNetwork == true)
        {
            var seen = $"pod {node.Host} has the network of its machine";
            throw Unfit(node, seen, "a pod with a network of its own", "leave isolate out, or the node");
        }
    }

    private async Task<V1Pod> PodAsync(ControlledNode node, CancellationToken token) =>
        await api.PodAsync(node.Host, token) ?? throw Unfit(node, "there is no such pod", $"pod {node.Host}", "look at its controller");

    private async Task<IPAddress> AddressAsync(ControlledNode node, CancellationToken token)
    {
        var told = (await PodAsync(node, token)).Status.PodIP;
        return IPAddress.TryParse(told, out var address) && address.AddressFamily == AddressFamily.InterNetwork
            ? address
            : throw Unfit(node, $"pod {node.Host} has the address {told ?? "none"}", "an address of IPv4", "leave isolate out, or the node");
    }

    private async Task UntilAsync(ControlledNode node, string condition, Func<CancellationToken, Task<string?>> missing)
    {
        try
        {
            await Wait.UntilAsync(condition, Patience, async token => await missing(token) is { } seen ? new(false, seen) : new(true, ""), CancellationToken.None);
        }
        catch (WaitException late)
        {
            throw Unfit(node, late.Message, condition, $"look at kubectl describe {ChaosMesh.Networks} {ChaosMesh.NameOf(node.Host)} -n {api.Namespace}");
        }
    }

    private EnvironmentException Unfit(ControlledNode node, string seen, string expected, string remedy) => new($"The network of {node} can't be broken or healed.", $"namespace {api.Namespace}", seen, expected, remedy);
}
