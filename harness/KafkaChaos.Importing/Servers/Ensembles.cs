using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>ZooKeepers that are one ensemble.</summary>
/// <param name="Servers">At least one.</param>
internal sealed record Ensemble(IReadOnlyList<Server> Servers)
{
    /// <summary>The longest list that a member has; empty where each stands alone.</summary>
    private IReadOnlyList<Member> Members => Servers.Select(server => server.Members).MaxBy(list => list.Count)!;

    public bool IsListed => Members.Count > 0;

    /// <summary>Every member, also those that only the others name.</summary>
    public IEnumerable<FoundNode> Nodes
    {
        get
        {
            if (!IsListed)
            {
                return Servers.SelectMany(ServerClusters.Copies);
            }

            // Whoever writes itself as 0.0.0.0 is named by the others, or by its own file.
            return Members.Select(member =>
            {
                var named = Servers.SelectMany(server => server.Members).FirstOrDefault(other => other.Id == member.Id && !other.IsLocal);
                var own = Servers.FirstOrDefault(server => server.Id == member.Id) ?? Servers.FirstOrDefault(server => named is not null && server.IsReachedAs(named.Host));
                return new FoundNode(own?.Name ?? named?.Host ?? $"zookeeper-{member.Id}", member.Observes ? NodeRole.Observer : NodeRole.Voter)
                {
                    KnownAs = own is { File: null } ? own.Name : named?.Host,
                    Zone = own?.Zone,

                    // Teams copy one zoo.cfg, with the files beside it, to all members.
                    Resources = (own ?? (Servers is [var only] ? only : null))?.Resources,
                    Fleet = own?.Fleet,
                    Limits = own?.Limits ?? PlaceLimits.None,
                    Machine = own?.Machine ?? named?.Host,
                    Deployed = Deployments.OfMember(named ?? member, own, Servers),
                };
            });
        }
    }

    public bool IsReachedAs(Member address) =>
        Servers.Any(server => server.IsReachedAs(address.Host) || server.IsReachedAs($"{address.Host}:{address.Port}"))
        || (!address.IsLocal && Servers.SelectMany(server => server.Members).Any(member => member.Host.Equals(address.Host, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Whether an address is that of just one of several members, unlike a name that they share.</summary>
    public bool IsOfOneMember(Member address) => Members.Count > 1
        && Members.Count(member => !member.IsLocal && member.Host.Equals(address.Host, StringComparison.OrdinalIgnoreCase)) == 1
        && Servers.Count(server => server.IsReachedAs(address.Host)) <= 1;

    /// <summary>Brings together those whose lists agree. One without a list is an ensemble of its own.</summary>
    public static IReadOnlyList<Ensemble> Of(IEnumerable<Server> zooKeepers)
    {
        var groups = new List<List<Server>>();
        foreach (var server in zooKeepers)
        {
            if (server.Members.Count > 0 && groups.Find(group => Quorums.Agree(group[0].Members, server.Members) && group.TrueForAll(other => other.Id is null || other.Id != server.Id)) is { } found)
            {
                found.Add(server);
            }
            else
            {
                groups.Add([server]);
            }
        }

        return [.. groups.Select(group => new Ensemble(group))];
    }
}

/// <summary>Compares lists of members.</summary>
internal static class Quorums
{
    /// <summary>Whether two lists can be of one quorum: the same ids, at the same places where both name them.</summary>
    public static bool Agree(IReadOnlyList<Member> one, IReadOnlyList<Member> other) =>
        one.Count == other.Count && one.All(member => other.Any(twin =>
            twin.Id == member.Id && (twin.Host.Equals(member.Host, StringComparison.OrdinalIgnoreCase) || twin.IsLocal || member.IsLocal)));
}
