using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Workloads;

/// <summary>Reads ACLs back from one ZooKeeper server.</summary>
internal sealed class ServerAcls(INode server, TimeSpan sessionTimeout, Recorder recorder)
{
    /// <summary>Records those that differ. A znode that the server lacks is for the comparison of the trees.</summary>
    public async Task ReadAsync(IReadOnlyList<CreatedZnode> created, TimeSpan timeout, CancellationToken cancellationToken)
    {
        await using var session = new WatchSession(EnsembleAddress.Parse(server.Endpoint), sessionTimeout);
        var read = new AclsRead(server.Name, null, []) { At = default };
        try
        {
            await Wait.UntilAsync($"{server.Name} to tell its ACLs", timeout, async cancelled =>
            {
                read = await session.AskAsync(connection => CompareAsync(connection, created, cancelled));
                return new Look(true, "read");
            }, cancellationToken);
        }
        catch (WaitException)
        {
            // The check is then inconclusive.
        }

        recorder.Record(read with { At = recorder.Now });
    }

    private async Task<AclsRead> CompareAsync(
        WatchConnection connection, IReadOnlyList<CreatedZnode> created, CancellationToken cancellationToken)
    {
        List<ChangedAcl> found = [];
        foreach (var znode in created)
        {
            if (await connection.ReadAclAsync(znode.Path, cancellationToken) is { } acl)
            {
                found.Add(new(znode.Path, string.Join<ZnodeAcl>(',', znode.Acl), string.Join(',', acl)));
            }
        }

        return new(server.Name, found.Count, found.FindAll(acl => acl.Found != acl.Created)) { At = default };
    }
}
