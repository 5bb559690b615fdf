using System.Net;
using System.Text;
using KafkaChaos.Agents;

namespace KafkaChaos.Clusters;

/// <summary>Changes names in the hosts file of each sandbox, which its node's process shares, and addresses by the agent.</summary>
internal sealed class HostsFiles(Cluster cluster, RunAgents agents) : INodeNames
{
    // The file is overwritten in place and never gets shorter, so no lookup meets an empty one: Java would remember that.
    // Docker's own resolver knows host names, too, so it is replaced by one that refuses at once. Alpine's C library doesn't
    // notice that refusal, and would wait 5 s for an answer.
    private const string Publish = """
        set -e
        printf "%-$(wc -c </etc/hosts | tr -d ' ')s" "$1" 1<>/etc/hosts
        printf 'nameserver 127.0.0.1\noptions timeout:0 attempts:1\n' >/etc/resolv.conf
        shift
        """;

    private const string LookUp = """
        for name; do
          found=$(getent ahostsv4 "$name" 2>/dev/null || grep " $name\$" /etc/hosts || true)
          echo "${found%%[!0-9.]*}"
        done
        """;

    // Nodes and clients get their addresses from below.
    private const int HighestAddress = 254;

    private int _moves;

    public string AddressOf(INode node) => ((ClusterNode)node).CurrentAddress;

    public async Task MoveAsync(int step, INode node, CancellationToken cancellationToken)
    {
        var own = (ClusterNode)node;
        var address = NextAddress(own);

        // KafkaChaos and the clients know nodes by their first address, not by name.
        string[] spared = [cluster.ClientAddress, .. (cluster.Clients?.All ?? []).Select(client => client.Address)];
        var move = new AgentRequest.MoveAddress(own.SandboxGroup, own.CurrentAddress, address, spared);
        await agents.DoAsync(step, [own], _ => move, cancellationToken);
        own.Move(address);
    }

    public async Task<Dictionary<string, Dictionary<string, string>>> PublishAsync(
        IReadOnlyCollection<string> hidden, IReadOnlyList<string> asked, CancellationToken cancellationToken)
    {
        var lines = cluster.Nodes.Where(node => !hidden.Contains(node.Name))
            .Select(node => $"{node.CurrentAddress} {node.Node.HostName}\n");
        var hosts = $"127.0.0.1 localhost\n::1 localhost ip6-localhost\n{string.Concat(lines)}";
        var answers = await OnEachNodeAsync($"{Publish}\n{LookUp}", [hosts, .. asked.Select(HostNameOf)], cancellationToken);
        return asked.Index().ToDictionary(
            name => name.Item,
            name => answers.ToDictionary(answer => answer.Asker, answer => answer.Addresses[name.Index]));
    }

    public async Task<Dictionary<string, string>> LookUpAsync(string name, CancellationToken cancellationToken) =>
        (await OnEachNodeAsync(LookUp, [HostNameOf(name)], cancellationToken)).ToDictionary(answer => answer.Asker, answer => answer.Addresses[0]);

    private string HostNameOf(string node) => cluster[node].Node.HostName;

    private Task<(string Asker, string[] Addresses)[]> OnEachNodeAsync(
        string script, IReadOnlyList<string> arguments, CancellationToken cancellationToken) =>
        Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            using var output = new MemoryStream();
            await node.ExecuteInSandboxAsync(["sh", "-c", script, "sh", .. arguments], output, cancellationToken);
            return (node.Name, Encoding.UTF8.GetString(output.ToArray()).Split('\n'));
        }));

    private string NextAddress(ClusterNode node)
    {
        var bytes = IPAddress.Parse(node.Address).GetAddressBytes();
        bytes[^1] = (byte)(HighestAddress - _moves++);
        var address = new IPAddress(bytes).ToString();
        var taken = cluster.Nodes.Select(other => other.Address)
            .Concat((cluster.Clients?.All ?? []).Select(client => client.Address));
        return !taken.Contains(address) ? address : throw new EnvironmentException(
            $"The run's network has no free address for {node.Name}.",
            node.Name,
            $"{_moves - 1} new addresses so far",
            $"at most {RunNetwork.MostNodes} nodes, clients and new addresses together",
            "give fewer nodes a new address");
    }
}
