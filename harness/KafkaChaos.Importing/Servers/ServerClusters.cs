using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Finds which processes are one cluster: by the quorum that they name, not by the file in which they stand.</summary>
internal static class ServerClusters
{
    public static IReadOnlyList<FoundCluster> Of(IReadOnlyList<Server> all)
    {
        var servers = WithoutTwins(all, out var twins);
        var ensembles = Ensemble.Of(servers.Where(server => server.IsZooKeeper));
        var kafkas = servers.Where(server => !server.IsZooKeeper).ToList();
        List<FoundCluster> clusters =
        [
            .. OfKRaft(kafkas.Where(IsKRaft)),
            .. kafkas.Where(server => !IsKRaft(server)).GroupBy(server => KeyOf(server, ensembles)).Select(brokers => WithZooKeeper([.. brokers], ensembles)),
        ];

        // A ZooKeeper that no broker names is somebody else's, unless there is no broker at all.
        if (clusters.Count == 0)
        {
            clusters.AddRange(ensembles.Select(ensemble => WithEnsembles(new FoundCluster(ensemble.Servers[0].Name), [ensemble])));
        }

        var named = kafkas.Where(server => !IsKRaft(server)).SelectMany(server => Reached(server.Setting("zookeeper.connect"), ensembles));
        var strangers = ensembles.Except(named).Where(_ => kafkas.Count > 0).SelectMany(ensemble => ensemble.Servers).Select(server => server.Name).ToList();
        foreach (var cluster in clusters)
        {
            twins.ForEach(twin => cluster.Say(Part.Zones, twin));
            cluster.Add(SettingRules.LeftOut(Part.Zones, "no broker connects to these ZooKeepers", strangers));
            cluster.Ineffective.Add(mention => mention.Kind is Decider.ZooKeepers or Decider.Ensemble
                && mention.At.Labels.Any(label => strangers.Contains(label) || strangers.Contains($"{label}-0")));
        }

        return clusters;
    }

    /// <summary>A node for each copy of a server.</summary>
    public static IEnumerable<FoundNode> Copies(Server server) => Enumerable.Range(1, server.Copies)
        .Select(place => new FoundNode(server.Copies == 1 ? server.Name : $"{server.Name}-{place}", server.Role)
        {
            KnownAs = server.File is not null ? server.Machine : server.Copies == 1 ? server.Name : $"{server.Name}-{place}",
            Zone = server.Zone,
            Rack = server.Setting("broker.rack"),
            ConfiguredId = server.Copies == 1 ? Numbers.Count(server.ConfiguredId ?? server.Id) : null,
            Deployed = Deployments.Of(server),
            Resources = server.Resources,
            Fleet = server.Fleet,
            Limits = server.Limits,
            Machine = server.Machine,
        });

    /// <summary>The voters that a node names, or the addresses at which it finds them.</summary>
    public static IReadOnlyList<Member> VotersOf(Server server) => MemberLists.Voters(server.Setting("controller.quorum.voters")) is { Count: > 0 } voters ? voters
        : MemberLists.Addresses(server.Setting("controller.quorum.bootstrap.servers"));

    public static bool IsKRaft(Server server) => server.Role is NodeRole.Controller or NodeRole.Combined || server.Setting("process.roles") is not null;

    // The same file given twice describes one node.
    private static List<Server> WithoutTwins(IReadOnlyList<Server> all, out List<string> twins)
    {
        var kept = new List<Server>();
        twins = [];
        foreach (var server in all)
        {
            if (server.Id is not null && kept.Exists(other => other.Id == server.Id && other.Role == server.Role && other.Copies == 1 && Same(other, server)))
            {
                twins.Add($"{server.Name} has the id {server.Id} and the settings of another node, so it counts once.");
            }
            else
            {
                kept.Add(server);
            }
        }

        return kept;

        static bool Same(Server one, Server other) => one.Settings.Count == other.Settings.Count && one.Settings.All(setting => other.Settings.GetValueOrDefault(setting.Key) == setting.Value)
            && one.Hosts.SequenceEqual(other.Hosts) && one.Members.SequenceEqual(other.Members);
    }

    private static IEnumerable<FoundCluster> OfKRaft(IEnumerable<Server> servers)
    {
        var groups = new List<(IReadOnlyList<Member> Voters, List<Server> Servers)>();
        foreach (var server in servers)
        {
            var voters = VotersOf(server);
            var found = voters.Count == 0 ? default : groups.Find(group => Quorums.Agree(group.Voters, voters) && !group.Servers.Exists(other => other.Id is not null && other.Id == server.Id));
            if (found.Servers is null)
            {
                groups.Add((voters, [server]));
            }
            else
            {
                found.Servers.Add(server);
            }
        }

        return groups.Select(group => KRaft(group.Servers, group.Voters));
    }

    private static FoundCluster KRaft(List<Server> servers, IReadOnlyList<Member> voters)
    {
        var cluster = Begin(servers.Find(server => server.Role != NodeRole.Broker) ?? servers[0], servers);
        cluster.IsKRaft = true;
        cluster.Quorum = QuorumAt(voters);
        var known = cluster.Nodes.Where(node => node.Votes).ToList();
        var missing = voters.Where(voter => !servers.Exists(server => server.Role != NodeRole.Broker && (server.Id == voter.Id || server.IsReachedAs(voter.Host)))).Take(Math.Max(0, voters.Count - known.Count)).ToList();
        if (missing.Count > 0)
        {
            var role = known.Count > 0 && known.TrueForAll(node => node.Role == NodeRole.Combined) ? NodeRole.Combined : NodeRole.Controller;
            cluster.Nodes.AddRange(missing.Select(voter => new FoundNode(voter.IsLocal ? $"node-{voter.Id}" : voter.Host, role)
            {
                KnownAs = voter.IsLocal ? null : voter.Host,

                // Only a static quorum's list has ids.
                Deployed = MemberLists.Voters(servers[0].Setting("controller.quorum.voters")).Contains(voter) && !servers[0].IsTemplate
                    ? Deployments.OfVoter(voter)
                    : Deployments.Unknown,
            }));
            if (known.Count == 0)
            {
                cluster.ControllerMinimum = Expressions.Unknown;
            }

            var (verb, counts) = missing.Count == 1 ? ("is", "It counts") : ("are", "They count");
            var what = role == NodeRole.Combined ? "broker and controller, like the others" : "controllers without a broker";
            var text = $"{Plurals.Count(missing.Count, "voter")} of controller.quorum.voters {verb} in no file. {counts} as {what}.";
            var isDoubtful = role == NodeRole.Combined || servers[0].IsPod
                || DescribeEachVoter(servers.FindAll(server => server.Role == NodeRole.Controller));
            cluster.Add(new Remark(Part.Zones, text) { IsUnconfirmed = isDoubtful });
        }

        var listed = MemberLists.Voters(servers[0].Setting("controller.quorum.voters")).Count;
        if (listed > 0 && listed < known.Count)
        {
            var text = $"{known.Count} nodes are controllers, but controller.quorum.voters names {listed}. All count as voters here.";
            cluster.Doubt(Part.Zones, text, Deciding.Voters);
        }
        else if (listed == 0 && voters.Count > 0 && known.Count > 1 && !servers.Exists(server => server.HasInitialControllers))
        {
            const string Text = "The files don't say which controllers vote, so all are assumed to. "
                + "kafka-metadata-quorum.sh describe --status tells.";
            cluster.Doubt(Part.Zones, Text, Deciding.Voters);
        }

        return cluster;
    }

    // Brokers that name other members of the same ensemble belong together; another path in it is another cluster.
    private static string KeyOf(Server broker, IReadOnlyList<Ensemble> ensembles)
    {
        var connect = broker.Setting("zookeeper.connect");
        var found = Reached(connect, ensembles);
        var place = found.Count > 0 ? string.Join(' ', found.Select(ensemble => ensemble.Servers[0].Name)) : string.Join(' ', MemberLists.Addresses(connect).Select(member => $"{member.Host}:{member.Port}").Order(StringComparer.Ordinal));
        return place + MemberLists.PathOf(connect);
    }

    private static List<Ensemble> Reached(string? connect, IReadOnlyList<Ensemble> ensembles)
    {
        var addresses = MemberLists.Addresses(connect);
        var found = ensembles.Where(ensemble => addresses.Any(ensemble.IsReachedAs)).ToList();

        // By an address that no file mentions; where there is only one, it is meant.
        return found.Count == 0 && ensembles.Count == 1 ? [ensembles[0]] : found;
    }

    // A client of ZooKeeper never learns of other members than those that it is given.
    private static void DoubtSingleAddresses(FoundCluster cluster, List<Server> brokers, Ensemble ensemble)
    {
        var bound = brokers.FindAll(broker =>
            MemberLists.Addresses(broker.Setting("zookeeper.connect")) is [var only] && ensemble.IsOfOneMember(only));
        if (bound.Count > 0)
        {
            var text = $"zookeeper.connect of {Remark.List(bound.Select(broker => broker.Name))} names only one ZooKeeper, "
                + "whose loss cuts such a broker off.";
            cluster.Doubt(Part.Kafka, text, Deciding.Voters, "all ZooKeepers in zookeeper.connect");
        }
    }

    private static FoundCluster WithZooKeeper(List<Server> brokers, IReadOnlyList<Ensemble> ensembles)
    {
        var connect = brokers.Select(broker => broker.Setting("zookeeper.connect")).FirstOrDefault(text => text is not null);
        var found = Reached(connect, ensembles);
        var cluster = Begin(found.Count > 0 ? found[0].Servers[0] : brokers[0], brokers);
        var addresses = MemberLists.Addresses(connect).DistinctBy(address => (address.Host, address.Port)).ToList();
        cluster.Quorum = QuorumAt(addresses) is { } quorum ? quorum + MemberLists.PathOf(connect) : null;
        var connects = $"connect to {Plurals.Count(addresses.Count, "address")}";
        if (found.Count == 0)
        {
            cluster.Nodes.AddRange(addresses.Select(address => ZooKeeperAt(address, brokers)));
            cluster.DoubtCount(NodeRole.Voter, addresses.Count == 0
                ? "Nothing describes the ZooKeepers."
                : $"Nothing describes the ZooKeepers. Brokers {connects}, and the ensemble may have more members.");
            return cluster;
        }

        WithEnsembles(cluster, found);
        DoubtSingleAddresses(cluster, brokers, found[0]);
        var first = found[0].Servers[0];
        var members = found.Sum(ensemble => ensemble.Nodes.Count());
        if (addresses.Count > members && !found.Exists(ensemble => ensemble.IsListed))
        {
            // A start script often adds the members, so the brokers know more of them than the files.
            cluster.Nodes.RemoveAll(node => node.Role == NodeRole.Voter);
            cluster.Nodes.AddRange(addresses.Select(address => ZooKeeperAt(address, [.. found.SelectMany(ensemble => ensemble.Servers), .. brokers])));
            cluster.EquipZooKeepers(first.Resources);
            cluster.DoubtCount(NodeRole.Voter, $"{first.File ?? first.Name} lists no members, and the brokers {connects}.");
        }
        else if (addresses.Count > members)
        {
            cluster.DoubtCount(
                NodeRole.Voter, $"The ensemble has {Plurals.Count(members, "member")}, but the brokers {connects}.");
        }
        else if (!addresses.Exists(address => address.IsLocal || found[0].IsReachedAs(address)) && found.Count == 1)
        {
            cluster.DoubtCount(NodeRole.Voter, $"The brokers reach ZooKeeper by names that no file describes. "
                + $"The ensemble of {first.Name} is taken for theirs.");
        }

        return cluster;
    }

    // One short name, such as zookeeper, means something else in each project.
    private static string? QuorumAt(IReadOnlyList<Member> members) =>
        members.Any(member => !member.IsLocal && (members.Count > 1 || member.Host.Contains('.', StringComparison.Ordinal)))
            ? Remark.List(members.Select(member => member.Host))
            : null;

    private static FoundNode ZooKeeperAt(Member address, List<Server> servers) =>
        new(address.IsLocal ? $"zookeeper-{address.Id}" : address.Host, NodeRole.Voter)
        {
            Zone = servers.Find(server => server.IsReachedAs(address.Host))?.Zone,
            KnownAs = address.IsLocal ? null : address.Host,
            Machine = address.IsLocal ? null : address.Host,
        };

    private static FoundCluster WithEnsembles(FoundCluster cluster, List<Ensemble> ensembles)
    {
        var servers = ensembles.SelectMany(ensemble => ensemble.Servers).ToList();
        var nodes = ensembles.SelectMany(ensemble => ensemble.Nodes).ToList();
        cluster.Nodes.AddRange(nodes.Select(node => node with { Zone = node.Zone ?? cluster.Nodes.Find(other => other.Machine is not null && other.Machine == node.Machine)?.Zone }));
        cluster.ZooKeeper ??= servers.Select(server => server.Release).FirstOrDefault(release => release is not null);
        SharedSettings.AddZooKeepers(cluster, servers);
        EnsembleVotes.Add(cluster, ensembles[0]);
        cluster.Deployment = Deployments.WithEnsemble(cluster.Deployment, servers);
        AddWhatTheySay(cluster, servers);
        if (nodes.Count > 1 && ensembles.Any(ensemble => !ensemble.IsListed))
        {
            cluster.DoubtCount(NodeRole.Voter, $"The {nodes.Count} ZooKeepers have no list of members, so each is an "
                + "ensemble of its own, and brokers can end up in different clusters. Give them one.");
        }
        else if (servers[0].IsPod && servers.Count < nodes.Count)
        {
            cluster.DoubtCount(NodeRole.Voter,
                $"The ensemble has {nodes.Count} members, but the files describe {Plurals.Count(servers.Count, "pod")}.");
        }
        else if (servers.Sum(server => server.Copies) < nodes.Count && DescribeEachVoter(servers))
        {
            var absent = nodes.Select(node => node.Name).Except(servers.Select(server => server.Name)).ToList();
            var which = absent.Count == nodes.Count - servers.Count ? Remark.List(absent) : $"only {servers.Count} of them";
            var nothing = absent.Count == nodes.Count - servers.Count ? "nothing in the files runs" : "the files describe";
            cluster.DoubtCount(NodeRole.Voter, $"The ensemble lists {nodes.Count} members, but {nothing} {which}.");
        }

        return cluster;
    }

    // One file may be copied to every machine, unless it is a container's with an id of its own.
    private static bool DescribeEachVoter(List<Server> voters) =>
        voters.Count > 1 || voters is [{ Image: not null, Id: not null, IsTemplate: false }];

    private static FoundCluster Begin(Server first, List<Server> kafkas)
    {
        var cluster = new FoundCluster(first.Name) { Nodes = [.. kafkas.SelectMany(Copies)], Deployment = Deployments.OfKafkas(kafkas) };
        var brokers = kafkas.Where(server => server.Role != NodeRole.Controller).ToList();
        var releases = kafkas.Select(server => server.Release).OfType<FoundRelease>().DistinctBy(release => release.Version).ToList();
        cluster.HasFileForEachBroker = brokers.TrueForAll(broker => broker.File is not null);
        cluster.Kafka = releases.Count > 0 ? releases[0] : null;
        if (releases.Count > 1)
        {
            cluster.Say(Part.Kafka, $"The nodes have different releases ({string.Join(", ", releases.Select(release => release.Version))}); a topology has one, the first.");
        }

        cluster.HasRacks = brokers.Count > 0 && brokers.TrueForAll(broker => broker.Setting("broker.rack") is not null);
        if (!cluster.HasRacks && brokers.Exists(broker => broker.Setting("broker.rack") is not null))
        {
            cluster.Say(Part.Kafka, "Only some of the brokers have a broker.rack, so Kafka can't spread replicas over racks.");
        }

        foreach (var same in brokers.Where(broker => broker.Id is not null).GroupBy(broker => broker.Id).Where(same => same.Count() > 1))
        {
            cluster.Doubt(Part.Zones, $"{Remark.List(same.Select(broker => broker.Name))} have the same id. Each counts as a broker here, but only one could run.");
        }

        SharedSettings.AddKafkas(cluster, kafkas);
        AddWhatTheySay(cluster, kafkas);
        return cluster;
    }

    private static void AddWhatTheySay(FoundCluster cluster, List<Server> servers)
    {
        foreach (var server in servers)
        {
            cluster.Topics.AddRange(server.Topics);
            cluster.Add(server.Remarks);
            cluster.DoubtCount(server.Role, server.CopiesInDoubt);
            cluster.Identities.Add($"{RoleWords.KindOf(server.Role)} {server.Id ?? server.Name}");
        }
    }
}
