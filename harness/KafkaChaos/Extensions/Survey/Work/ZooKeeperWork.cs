using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Does a round of everyday work on ZooKeeper, with the first release's Java client.</summary>
internal sealed class ZooKeeperWork(ICluster cluster, Func<ClientLaunch, JavaWork> createJava) : IAsyncDisposable
{
    private const string HostsFile = $"{NodeConfiguration.Folder}/hosts";

    private readonly Release _first = cluster.Topology.Releases.First(release => release.Kind == NodeKind.ZooKeeper);
    private JavaWork? _java;

    /// <param name="all">Gets the answers.</param>
    /// <param name="number">Of the round.</param>
    /// <param name="running">The servers that run; none once a migration may have switched them off.</param>
    public async Task WorkAsync(WorkPart all, int number, IReadOnlyList<INode> running)
    {
        var java = all with { Client = $"ZooKeeper's Java client {_first.QualifiedVersion}" };
        if (running.Count == 0)
        {
            java.SkipAll("the migration has begun");
            return;
        }

        _java ??= createJava(Launch());

        // A release scenario keeps its logs, which are the evidence of a bug.
        var purges = cluster.Topology.Rehearsal is not null;
        var before = purges ? await ListSnapshotsAsync(running, all.Token) : [];
        await _java.WorkAsync(java, number, new() { ["servers"] = running.Select(server => $"{server.Endpoint} {server.Name}") });
        if (purges)
        {
            var snapshots = java with { Name = "snapshots" };
            var isNew = (await ListSnapshotsAsync(running, all.Token)).Except(before).Any();
            snapshots.Observe("a snapshot", isNew);
            await Task.WhenAll(running.Select(server => PurgeAsync(snapshots with { Via = server.Name }, server)));
        }
    }

    public ValueTask DisposeAsync() => _java?.DisposeAsync() ?? ValueTask.CompletedTask;

    // The next restart of the server shows whether what is left is enough.
    private static async Task PurgeAsync(WorkPart part, INode server)
    {
        string[] purge = ["org.apache.zookeeper.server.PurgeTxnLog", NodeConfiguration.Data, NodeConfiguration.Data, "-n", "3"];
        var result = await ApacheTools.JavaAsync(server, input: "", purge, part.Token);
        var (outcome, text) = result.Succeeded ? (WorkOutcome.Answered, "accepted") : (WorkOutcome.Failed, result.Gist);
        part.Add("a purge", outcome, text);
    }

    private static async Task<IEnumerable<string>> ListSnapshotsAsync(IReadOnlyList<INode> servers, CancellationToken token)
    {
        var listings = await Task.WhenAll(servers.Select(async server =>
        {
            using var output = new MemoryStream();
            await server.ExecuteAsync(["ls", $"{NodeConfiguration.Data}/version-2"], output, token);
            return from file in Encoding.UTF8.GetString(output.ToArray()).Split('\n')
                   where file.StartsWith("snapshot.", StringComparison.Ordinal)
                   select $"{server.Name} {file}";
        }));
        return listings.SelectMany(files => files);
    }

    // From Java 14 on, the client of ZooKeeper 3.4 takes "ADDRESS/<unresolved>" for the name of a server.
    private ClientLaunch Launch()
    {
        var addresses = cluster.Ensemble.Select(server => server.Endpoint.Split(':')[0]);
        var hosts = string.Concat(addresses.Select(address => $"{address} {address}/<unresolved>\n"));
        string[] command = [$"-Djdk.net.hosts.file={HostsFile}", "-Dzookeeper.sasl.client=false", "ZnodeWork"];
        return JavaWork.LaunchOf(_first, command, HostsFile, hosts);
    }
}
