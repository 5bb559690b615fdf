using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Makes of a running cluster's answers what files would describe, with the real placement of its partitions.</summary>
internal static class RunningCluster
{
    // Of those, a broker has one, unless somebody else runs the cluster and hides it.
    private static readonly string[] Voters = ["zookeeper.connect", "controller.quorum.voters", "controller.quorum.bootstrap.servers"];

    public static FoundCluster Of(ClusterAnswers told, ImportAnswers answers)
    {
        told = told with { Brokers = [.. told.Brokers.OrderBy(broker => broker.Rack, StringComparer.Ordinal).ThenBy(broker => broker.Id)] };
        var brokers = told.Brokers.Select(broker => new Server(NameOf(broker, told.Brokers), NodeRole.Broker) { Id = Text(broker.Id), Hosts = [broker.Host], Zone = broker.Rack, Settings = broker.Settings ?? new Dictionary<string, string>() }).ToList();
        var cluster = new FoundCluster(told.Id)
        {
            Deployment = Deployments.OfKafkas(brokers) with { NeedsLogin = told.NeedsLogin },
            DynamicSettings = [.. told.Brokers.SelectMany(broker => broker.Dynamic)],
            HasRacks = told.Brokers.Count > 0 && told.Brokers.All(broker => broker.Rack is not null),
            HasUnknownVoters = told.Voters is null && answers is { Controllers: null, ZooKeepers: null } && !told.Brokers.Any(broker => Voters.Any(name => broker.Settings?.GetValueOrDefault(name) is { Length: > 0 })),
        };
        if (!cluster.HasRacks && told.Brokers.Any(broker => broker.Rack is not null))
        {
            cluster.Say(Part.Kafka, "Only some of the brokers have a broker.rack, so Kafka can't spread replicas over racks.");
        }

        cluster.Nodes.AddRange(brokers.Select((broker, place) => new FoundNode(broker.Name, broker.Role) { Id = told.Brokers[place].Id, KnownAs = OwnHostOf(told.Brokers[place], told.Brokers), Deployed = DeployedOf(told.Brokers[place]), Zone = broker.Zone, Machine = MachineOf(told.Brokers[place], told.Brokers) }));
        SharedSettings.Add(cluster, Part.Kafka, cluster.KafkaSettings, [.. brokers.Where(broker => broker.Settings.Count > 0)]);
        cluster.Kafkas.AddRange(brokers);
        cluster.Implied = told.Brokers.SelectMany(broker => broker.Secrets).Distinct()
            .ToDictionary(name => name, _ => Expressions.Unknown);
        Missing(cluster, told);
        Quorum(cluster, told, answers);
        Releases(cluster, told);
        Topics(cluster, told);
        return cluster;
    }

    private static void Quorum(FoundCluster cluster, ClusterAnswers told, ImportAnswers answers)
    {
        var connect = cluster.KafkaSettings.GetValueOrDefault("zookeeper.connect");
        if (told.Brokers.All(broker => broker.Settings is null))
        {
            cluster.Doubt(Part.Kafka, "This login may not read the brokers' settings. They are assumed to be Kafka's defaults. Give it the right DescribeConfigs on the cluster, and import again.");
        }

        cluster.IsKRaft = string.IsNullOrEmpty(connect) && answers.ZooKeepers is null;
        if (!cluster.IsKRaft)
        {
            Ensemble(cluster, told, connect);
            return;
        }

        if (cluster.HasUnknownVoters)
        {
            cluster.Say(Part.Zones, "The brokers don't show who votes. Three controllers stand in for them.");
            var zones = cluster.Nodes.Select(node => node.Zone).OfType<string>().Distinct().ToList();
            KubernetesReader.Add(cluster, "controller", NodeRole.Controller, 3, PodPlacement.Over(zones));
            return;
        }

        Controllers(cluster, told);
    }

    private static void Controllers(FoundCluster cluster, ClusterAnswers told)
    {
        // A broker that is a controller, too, says so itself, or the others do.
        var listed = told.Quorum?.Voters.Select(voter => new Member(Text(voter.Id), voter.Host, Port: Text(voter.Port))).ToList()
            ?? MemberLists.Voters(cluster.KafkaSettings.GetValueOrDefault("controller.quorum.voters"));
        cluster.Deployment = cluster.Deployment with { IsDynamic = told.Quorum?.IsDynamic ?? cluster.Deployment.IsDynamic };
        var combined = told.Brokers
            .Where(broker => PropertiesReader.RoleOf(broker.Settings?.GetValueOrDefault("process.roles")) == NodeRole.Combined)
            .Select(broker => broker.Id)
            .Concat(told.Voters ?? [])
            .Concat(listed.Select(voter => Numbers.Count(voter.Id)).OfType<int>())
            .Where(id => cluster.Nodes.Exists(node => node.Id == id))
            .ToHashSet();

        // If nobody lists the voters, a broker that is down is taken to be like all the others.
        var areAlike = listed.Count == 0 && told.Voters is null && told.Brokers.All(broker => combined.Contains(broker.Id));
        var downVoters = areAlike ? cluster.Nodes.FindAll(node => node.IsDown) : [];
        combined.UnionWith(downVoters.Select(node => node.Id!.Value));
        for (var place = 0; place < cluster.Nodes.Count; place++)
        {
            if (cluster.Nodes[place] is var broker && combined.Contains(broker.Id!.Value))
            {
                var entry = listed.FirstOrDefault(voter => voter.Id == Text(broker.Id.Value));
                cluster.Nodes[place] = broker with { Role = NodeRole.Combined, Deployed = Deployments.WithVote(broker.Deployed, entry) };
            }
        }

        // The others are known by their list, by the quorum, or by the addresses where it can be asked, which may be some of them only.
        var asked = MemberLists.Addresses(cluster.KafkaSettings.GetValueOrDefault("controller.quorum.bootstrap.servers"))
            .Where(address => !cluster.Nodes.Exists(node => node.Role == NodeRole.Combined && node.Machine == address.Host))
            .Skip(downVoters.Count)
            .ToList();
        IReadOnlyList<Member> voters = listed.Count > 0 ? listed : told.Voters is { } ids ? [.. ids.Select(id => new Member(Text(id), ""))] : asked;
        if (listed.Count == 0 && told.Voters is null && asked.Count > 0)
        {
            cluster.DoubtCount(
                NodeRole.Controller,
                $"controller.quorum.bootstrap.servers names {Plurals.Count(asked.Count, "controller")}, "
                + "and there may be more. kafka-metadata-quorum.sh describe --status shows them.");
        }

        cluster.Nodes.AddRange(voters.Where(voter => voters == asked || !combined.Select(Text).Contains(voter.Id))
            .Select(voter => new FoundNode(voter.Host.Length == 0 || voters.Count(other => other.Host == voter.Host) > 1 ? $"controller-{voter.Id}" : voter.Host, NodeRole.Controller)
            {
                KnownAs = voter.Host.Length == 0 ? null : voter.Host,
                Machine = voter.Host.Length == 0 ? null : voter.Host,
                Deployed = voters == asked ? Deployments.Unknown : Deployments.OfVoter(voter),
            }));
    }

    private static void Ensemble(FoundCluster cluster, ClusterAnswers told, string? connect)
    {
        var addresses = MemberLists.Addresses(connect);
        if (told.Ensemble is { } lines)
        {
            var ensemble = new Ensemble([PropertiesReader.ZooKeeper(new Dictionary<string, string>(lines), addresses[0].Host)]);
            cluster.Nodes.AddRange(ensemble.Nodes.Select(member => Deployments.WithClientPort(member, addresses)));
            cluster.Deployment = Deployments.WithEnsemble(cluster.Deployment, ensemble.Servers);
            EnsembleVotes.Add(cluster, ensemble);
            cluster.Say(Part.ZooKeeper, "ZooKeeper tells no client its settings, so they are assumed to be its defaults.");
            return;
        }

        cluster.Nodes.AddRange(addresses.Select(member => new FoundNode(addresses.Count(other => other.Host == member.Host) > 1 ? $"{member.Host}:{member.Port}" : member.Host, NodeRole.Voter) { Machine = member.Host }));
        var why = told.ZooKeeper is { } release
            ? $"ZooKeeper {release} doesn't list its members."
            : "The ZooKeepers don't answer this machine.";
        var doubt = $"{why} Brokers connect to {Plurals.Count(addresses.Count, "address")}, "
            + "and the ensemble may have more members.";
        cluster.DoubtCount(NodeRole.Voter, addresses.Count == 0 ? null : doubt);
    }

    private static void Releases(FoundCluster cluster, ClusterAnswers told)
    {
        if (ReleaseNames.Kafka(told.Release) is { } release)
        {
            cluster.Kafka = release with { Remark = $"The brokers are of the line {told.Release}, and don't say which patch release. {release.Version} is the latest known here." };
        }

        cluster.ZooKeeper = ReleaseNames.ZooKeeper(told.ZooKeeper);
    }

    private static void Topics(FoundCluster cluster, ClusterAnswers told)
    {
        foreach (var topic in told.Topics.Where(topic => topic.Replicas.Count > 0))
        {
            var isEven = topic.Replicas.All(row => row.Count == topic.Replicas[0].Count);
            var observers = Math.Min(ObserversOf(topic), topic.Replicas.Min(row => row.Count) - 1);
            var found = new FoundTopic(topic.Name, topic.Replicas.Count, topic.Replicas.Min(row => row.Count) - observers, Numbers.Count(topic.Settings.GetValueOrDefault("min.insync.replicas")))
            {
                Settings = DecisiveSettings(cluster, topic),
                Original = topic.Own,
                Exists = true,
            };
            cluster.Topics.Add(isEven ? found with { Placement = Rows(topic, row => row.SkipLast(observers)), Observers = observers > 0 ? Rows(topic, row => row.TakeLast(observers)) : [] } : found);
            if (!isEven)
            {
                cluster.Doubt(Part.Topics, $"Some partitions of {topic.Name} have more replicas than others, perhaps because some are being moved. Its placement is left out.");
            }
        }

        Left(topic => topic.Name.StartsWith("__", StringComparison.Ordinal) && !Words.IsOwnTopic(topic.Name), "Left out, because names that begin with __ are for Kafka itself");
        if (cluster.KafkaSettings.ContainsKey("authorizer.class.name"))
        {
            cluster.Say(Part.Topics, "The cluster has ACLs. Topics that this user may not describe are not here.");
        }

        void Left(Func<TopicAnswer, bool> which, string why)
        {
            if (told.Topics.Where(which).Select(topic => topic.Name).ToList() is { Count: > 0 } names)
            {
                cluster.Say(Part.Topics, $"{why}: {string.Join(", ", names.Take(7))}{(names.Count > 7 ? $" and {names.Count - 7} more" : "")}.");
            }
        }
    }

    // A topic also answers with what it inherits, so only a difference from the brokers is its own.
    private static Dictionary<string, string> DecisiveSettings(FoundCluster cluster, TopicAnswer topic) => topic.Settings
        .Where(setting => SettingRules.Decides(setting.Key) && setting.Key != Mention.Minimum)
        .Where(setting => SettingTable.Topics.Find(setting.Key) is { Overrides: { } ofBrokers }
            && setting.Value != cluster.KafkaSettings.GetValueOrDefault(ofBrokers, setting.Key == "flush.messages" ? $"{long.MaxValue}" : "false"))
        .ToDictionary();

    private static IReadOnlyList<IReadOnlyList<string>> Rows(TopicAnswer topic, Func<IReadOnlyList<int>, IEnumerable<int>> part) => [.. topic.Replicas.Select(row => (IReadOnlyList<string>)[.. part(row).Select(Text)])];

    // Confluent's stand last in the list of replicas.
    private static int ObserversOf(TopicAnswer topic) =>
        topic.Settings.GetValueOrDefault(ObserverPlacement.TopicSetting) is { Length: > 0 } written && YamlDocument.ParseForeign(written, topic.Name, new Problems()) is [var constraints]
            ? constraints.At("observers").Items().Sum(part => part.CountAt("count") ?? 0)
            : 0;

    // Whoever holds replicas and does not answer is down. A plan needs its place all the same.
    private static void Missing(FoundCluster cluster, ClusterAnswers told)
    {
        var missing = told.Topics.SelectMany(topic => topic.Replicas).SelectMany(row => row).Distinct().Except(told.Brokers.Select(broker => broker.Id)).Order().ToList();
        if (missing.Count > 0)
        {
            cluster.Nodes.AddRange(missing.Select(id => new FoundNode($"broker-{id}", NodeRole.Broker) { Id = id, IsDown = true, KnownAs = null }));
            cluster.Say(Part.Zones, $"{(missing.Count == 1 ? "Broker" : "Brokers")} {string.Join(", ", missing)} should have copies of partitions, and {(missing.Count == 1 ? "is" : "are")} down. The plan counts as if {(missing.Count == 1 ? "it" : "they")} ran. Import again when that is fixed.");
        }
    }

    /// <summary>Null if the broker shares its host, or that is only an address. Then its id is the better name.</summary>
    public static string? OwnHostOf(BrokerAnswer broker, IReadOnlyList<BrokerAnswer> all) =>
        NameOf(broker, all) == broker.Host && Uri.CheckHostName(broker.Host) == UriHostNameType.Dns ? broker.Host : null;

    private static DeployedNode DeployedOf(BrokerAnswer broker) =>
        new(broker.Id, new() { Host = Deployments.Host(new("", broker.Host)), Port = broker.Port });

    // Racks tell a machine with several brokers from a proxy in front of several machines.
    private static string? MachineOf(BrokerAnswer broker, IReadOnlyList<BrokerAnswer> all) => all.All(other => other.Host != broker.Host || other.Rack == broker.Rack) ? broker.Host : null;

    private static string NameOf(BrokerAnswer broker, IReadOnlyList<BrokerAnswer> all) =>
        all.Count(other => other.Host == broker.Host) == 1 ? broker.Host : string.Create(CultureInfo.InvariantCulture, $"{broker.Host}:{broker.Port}");

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
