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

    public string Client => $"ZooKeeper's Java client {_first.QualifiedVersion}";

    /// <param name="all">Gets the answers.</param>
    /// <param name="number">Of the round.</param>
    /// <param name="running">The servers that run.</param>
    public async Task WorkAsync(WorkPart all, int number, IReadOnlyList<INode> running)
    {
        var java = all with { Client = Client };
        _java ??= createJava(Launch());

        // A release scenario keeps its logs, which are the evidence of a bug.
        var purges = cluster.Topology.Rehearsal is not null;
        var before = purges ? await ListSnapshotsAsync(running, all.Token) : [];
        await _java.WorkAsync(java, number, new() { ["servers"] = running.Select(server => $"{server.Endpoint} {server.Name}") });
        if (purges)
        {
            var snapshots = java with { Name = "snapshots" };
            var isNew = (await ListSnapshotsAsync(running, all.Token)).Except(before).Any();
            snapshots.Add("a snapshot", isNew ? WorkOutcome.Answered : WorkOutcome.Skipped, isNew ? "written" : "no server wrote one");
            await Task.WhenAll(running.Select(server => PurgeAsync(snapshots with { Via = server.Name }, server)));
        }
    }

    public ValueTask DisposeAsync() => _java?.DisposeAsync() ?? ValueTask.CompletedTask;

    // The next restart of the server shows whether what is left is enough.
    private static async Task PurgeAsync(WorkPart part, INode server)
    {
        string[] purge = ["org.apache.zookeeper.server.PurgeTxnLog", NodeConfiguration.Data, NodeConfiguration.Data, "-n", "3"];
        var result = await ApacheTools.JavaAsync(server, input: "", purge, part.Token);
        part.Add("a purge", result.Succeeded ? WorkOutcome.Answered : WorkOutcome.Failed, result.Succeeded ? "accepted" : result.Gist);
    }

    private static async Task<IEnumerable<string>> ListSnapshotsAsync(IReadOnlyList<INode> servers, CancellationToken cancellationToken)
    {
        var listings = await Task.WhenAll(servers.Select(async server =>
        {
            using var output = new MemoryStream();
            await server.ExecuteAsync(["ls", $"{NodeConfiguration.Data}/version-2"], output, cancellationToken);
            var files = Encoding.UTF8.GetString(output.ToArray()).Split('\n');
            return files.Where(file => file.StartsWith("snapshot.", StringComparison.Ordinal)).Select(file => $"{server.Name} {file}");
        }));
        return listings.SelectMany(files => files);
    }

    // From Java 14 on, the client of ZooKeeper 3.4 takes "ADDRESS/<unresolved>" for the name of a server.
    private ClientLaunch Launch()
    {
        var addresses = cluster.Ensemble.Select(server => server.Endpoint.Split(':')[0]);
        var hosts = string.Concat(addresses.Select(address => $"{address} {address}/<unresolved>\n"));
        return JavaWork.LaunchOf(
            "ZnodeWork", _first, new() { [HostsFile] = hosts }, $"-Djdk.net.hosts.file={HostsFile}", "-Dzookeeper.sasl.client=false");
    }
}
