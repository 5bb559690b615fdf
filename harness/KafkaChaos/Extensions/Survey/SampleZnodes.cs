using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Znodes with data and several kinds of ACL, and those of Kafka that no upgrade changes.</summary>
internal sealed class SampleZnodes(ICluster cluster, EnsembleSetup ensemble)
{
    public const string Root = "/kafkachaos-sample";

    private const int MaxTopics = 10;

    private static readonly ZnodeAcl Owner = new("digest", "sample:bm9ib2R5IGNhbiBsb2cgaW4gc28=", ZnodeAcl.AllRights);

    private IEnumerable<(string Path, ZnodeAcl[] Acl)> Samples
    {
        get
        {
            yield return (Root, [ZnodeAcl.Open]);
            yield return ($"{Root}/readable", [ZnodeAcl.Open with { Rights = "r" }, Owner]);
            yield return ($"{Root}/private", [Owner]);
            yield return ($"{Root}/private/network", [new("ip", "192.0.2.1", "rw"), Owner]);
            if (ensemble.Settings.Values.All(settings => settings.ContainsValue(ZooKeeperKeys.SaslProvider)))
            {
                yield return ($"{Root}/sasl", [new("sasl", "sample", "rcd")]);
            }
        }
    }

    /// <exception cref="WaitException">The ensemble did not take them.</exception>
    public async Task<SurveyQuestion> CreateAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        await using var session = Connect(cluster.ZooKeeperConnect);
        const string Condition = "ZooKeeper to create the sample znodes";
        await Wait.UntilAsync(Condition, timeout, cancelled => session.AskAsync(async connection =>
        {
            foreach (var (path, acl) in Samples)
            {
                await connection.CreateAsync(path, $"sample of {path}", acl, isEphemeral: false, cancelled);
            }

            return new Look(true, "");
        }), cancellationToken);
        return new(SurveySubject.Znodes, null, (_, cancelled) => AskAsync(cancelled));
    }

    private static WatchSession Connect(string servers) =>
        new(EnsembleAddress.Parse(servers), SurveyQuestion.RequestTimeout)
        {
            Digest = $"super:{NodeConfiguration.SuperPassword}",
        };

    // Each server has its own copy, so each one that runs is asked.
    private async Task<SurveyValues> AskAsync(CancellationToken cancellationToken)
    {
        List<KeyValuePair<string, string?>> copies = [];
        foreach (var server in cluster.Ensemble)
        {
            if ((await server.StateAsync(cancellationToken)).Running)
            {
                await using var session = Connect(server.Endpoint);
                copies.AddRange(await session.AskAsync(connection => ReadAsync(connection, cancellationToken)));
            }
        }

        var values = new SurveyValues();
        foreach (var same in copies.GroupBy(copy => copy.Key, copy => copy.Value))
        {
            values.AddStated(same.Key, same.Contains(null) ? null : string.Join(" or ", same.Distinct()));
        }

        return copies.Count > 0 ? values : throw new IOException("no ZooKeeper server runs");
    }

    // Kafka rewrites the data of a topic's znodes, so only their ACLs count.
    private async Task<Dictionary<string, string?>> ReadAsync(
        WatchConnection connection, CancellationToken cancellationToken)
    {
        var chroot = cluster.Topology.Deployment.ChrootOfRun;
        var stable = Samples.Select(sample => sample.Path).Concat(cluster.Brokers.Any() ? [$"{chroot}/cluster/id"] : [])
            .ToList();
        var ofTopics = cluster.Topology.Topics.Take(MaxTopics).Select(topic => $"{chroot}/brokers/topics/{topic.Name}");
        var values = new Dictionary<string, string?>();
        foreach (var (path, znode) in stable.Zip(await connection.ReadAsync(stable, cancellationToken)))
        {
            values[$"the znode {path}"] = znode is null ? null : Encoding.UTF8.GetString(znode.Data);
        }

        foreach (var path in stable.Concat(ofTopics))
        {
            var acl = await connection.ReadAclAsync(path, cancellationToken);
            values[$"the ACL of {path}"] = acl is null ? null : string.Join(',', acl);
        }

        return values;
    }
}
