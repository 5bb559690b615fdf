using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads a topology's map, and tells the rest of the scenario which places there are.</summary>
internal sealed class TopologyReader : SectionReader<Topology>
{
    // What ZooKeeper and one controller have been seen to bear.
    internal const int MostPartitions = 200_000;

    private const string Voters = "voters";
    private const string Sites = "sites";

    private static readonly Field<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>> DomainsField = new(
        "domains", Domains.Reader,
            "The zones that lose power together, as in { east: [a, b], west: [c] }. Default: each zone is a site "
            + "of its own name.")
    {
        Alias = Sites,
    };

    private static readonly Field<IReadOnlyList<Named<TimeSpan>>> Distance = new(
        "distance", DistanceReader.Reader,
            "The round-trip latency between sites, or a site and the clients, as in { east-west: 2ms, "
            + "clients-west: 2ms }. It lasts for the whole run, and adds to slow. A cluster that --keep leaves up "
            + "has none.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Unknown = new(
        "unknown",
        new NamesReader(
            "sites, zones, machines, voters, topics, or a list of them",
            Words.Choice(
                (DomainsField.Name, Sites), (Sites, Sites), ("zones", "zones"), ("machines", "machines"), (Voters, Voters),
                ("topics", "topics"))),
        "What import could not find out: which zones share a site (sites), where the nodes are (zones), which "
        + "share a machine (machines), the voters if someone else runs them (voters), or your real topics (topics). "
        + "No result then claims that you can lose one.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Unconfirmed = new(
        "unconfirmed",
        new ListReader<string>("sentences", Words.Text("a sentence")) { MayBeEmpty = true },
        "What import assumed or could not read, although it could change the answer. Remove each entry that you have checked.");

    private static readonly Field<IReadOnlyList<Placed<Deciding>>> UnconfirmedValues = new(
        "unconfirmed-values",
        new ListReader<Deciding>("names of values", Words.Choice([.. DecidingNames.All])),
        "The values that the entries of unconfirmed could change, such as topics or min.insync.replicas. Default: "
        + "all.");

    private static readonly Field<IReadOnlyList<Placed<int>>> Down = new(
        "down",
        new ListReader<int>("ids of brokers", Units.Count(0, int.MaxValue)) { MayBeEmpty = true },
        "The ids of the brokers that were down when the cluster was imported. Then plan warns, and moves no replicas.");

    private static readonly Field<IReadOnlyList<Named<ZoneNodes>>> Zones = new(
        "zones", new NamedReader<ZoneNodes>("the nodes in each zone", Words.PlaceName, new ZoneReader()), "The availability zones, with the nodes in each.", Required: true);

    private static readonly Field<IReadOnlyList<Named<HostEntry>>> HostsField = new(
        "hosts", Hosts.Reader,
            "The Docker engines of several machines, as in { east: ssh://user@host-1, west: ssh://user@host-2 }. "
            + "A site runs on the host of its name. The others are assigned in their order.");

    private static readonly Field<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>> MachinesField = new(
        "machines", Machines.Reader,
            "The nodes that fail together, as in { host-1: [zookeeper-a-1, kafka-a-1] }. Every other node has a "
            + "machine of its own.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Spare = new(
        SpareNodes.Key,
        new NamesReader("a node, a zone, or a list of them", new PlaceNameReader(Unit.Node)),
        "Nodes, or all nodes of zones, that start only when a step adds them.");

    private static readonly Field<PlacedZooKeeper> ZooKeeper = new("zookeeper", new ZooKeeperReader(),
        "The software of the ZooKeeper nodes.");

    private static readonly Field<PlacedKafka> Kafka = new("kafka", new KafkaReader(),
        "The software of the brokers and controllers.");

    private static readonly Field<IReadOnlyList<Named<TopicLayout>>> Topics = new(
        "topics", new NamedReader<TopicLayout>("topic layouts", Words.TopicOrOwnName, new TopicReader()), "The topics that a run creates.");

    private static readonly Field<ClusterSecurity> Security = new(
        "security", new ClusterSecurityReader(),
            "Encryption, authentication and ACLs for clients and brokers. Each run creates its own certificates "
            + "and passwords. Connections to ZooKeeper are not secured. Default: none.");

    private static readonly Field<Deployment> DeploymentField = new(
        DeploymentReader.Key, new DeploymentReader(),
            "The ids, addresses and quorum of your real cluster, for runbooks, rehearsals and the advice of plan. "
            + "import writes those that it finds.");

    private static readonly Field<OriginalSettings> Original = new(
        OriginalSettingsReader.Key,
        new OriginalSettingsReader(),
        "Every setting of your real cluster, which import writes for upgrades. A different value under settings "
        + "takes precedence, so to drop a setting, remove it in both places. {} says that a topology that you wrote "
        + "has all your settings.");

    internal override IReadOnlyList<Field> Fields { get; } =
    [
        DomainsField, Distance, Unknown, Unconfirmed, UnconfirmedValues, Down, Zones, TeamNames.Field, HostsField,
        MachinesField, Spare, ZooKeeper, Kafka, Topics, Security, DeploymentField, Original, BrokerIds.Field,
    ];

    /// <summary>Whether a file's root is a topology; a scenario has its zones one level below.</summary>
    internal static bool IsTopology(YamlMap root) => root.Entries.Any(entry => entry.Key.Value == Zones.Name);

    protected override Topology? Build(Section section)
    {
        var domains = section.Get(DomainsField);
        var distances = section.Get(Distance)?.Value ?? [];
        var unsaid = (section.Get(Unknown)?.Value ?? []).Select(word => word.Value).ToList();
        var unknown = unsaid.Where(word => word is Sites or "zones").Select(word => word == Sites ? Unit.Domain : Unit.Zone).ToList();
        var unconfirmed = section.Get(Unconfirmed)?.Value ?? [];
        var unconfirmedValues = section.Get(UnconfirmedValues)?.Value.Select(value => value.Value).Union();
        var down = section.Get(Down)?.Value ?? [];
        section.Reading.HidesVoters = section.Reading.StartsNothing && unsaid.Contains(Voters);
        var zones = section.Get(Zones);
        var problems = section.Reading.Problems;
        if (section.Has(DomainsField) && unknown.Contains(Unit.Domain))
        {
            var given = section.NameOf(DomainsField);
            section.Error(Unknown, $"{given} says which zones share a site; take {given} out here");
        }

        // First of all: software and topics are checked against the nodes.
        if (zones is not null)
        {
            var domainOf = Domains.OfZones(domains?.Value, zones.Value, section.KeyOf(DomainsField), problems);
            section.Reading.Places = Places.Of(zones.Value, domainOf, zones.At, section.KeyOf(Zones), problems) with
            {
                HasUnknownDomains = unknown.Contains(Unit.Domain),
                SiteAliases = Domains.AliasesOf(domains?.Value ?? []),
            };
            TeamNames.Assign(section, zones.Value);
        }

        var hosts = section.Get(HostsField)?.Value ?? [];
        var machines = section.Get(MachinesField)?.Value ?? [];
        if (machines.Count > 0 && section.Reading.Places is { Complete: true } whole)
        {
            section.Reading.Places = Machines.On(whole, machines, section.KeyOf(MachinesField), problems);
        }

        BrokerIds.Assign(section);
        var deployment = section.Get(DeploymentField)?.Value ?? new();

        // All that follows is about the cluster as it is launched.
        var declared = SpareNodes.Mark(section.Reading, section.Get(Spare)?.Value ?? [], section.KeyOf(Spare));
        var zooKeeper = section.Get(ZooKeeper)?.Value;
        var kafka = section.Get(Kafka)?.Value;
        section.Reading.KafkaVersion = kafka?.Software.QualifiedVersion;
        var topics = section.Get(Topics);
        var security = section.Get(Security)?.Value;
        var original = section.Get(Original)?.Value;
        if (zones is null || section.Reading.Places is not { } places)
        {
            return null;
        }

        if (places.Complete)
        {
            CheckTogether(section, places);
            NodeRules.Check(section, Zones, zones.Value, places, zooKeeper, kafka);
            CheckSecurity(section, places, kafka);
        }

        var layouts = (topics?.Value ?? []).Where(topic => topic.Value is not null).Select(topic => topic.Value!.Value with { Name = topic.Name.Value }).ToList();
        if (layouts.Where(layout => !Words.IsOwnTopic(layout.Name))
            .Sum(layout => (long)layout.Partitions) is > MostPartitions and var partitions)
        {
            section.Error(Topics, $"{partitions} partitions in all topics together; at most {MostPartitions}");
        }

        CheckTwins(section, layouts);
        var own = layouts.Where(layout => Words.IsOwnTopic(layout.Name)).ToList();
        if (own.Count > 0 && !section.Reading.StartsNothing)
        {
            section.Warn(Topics, $"in a run, Kafka makes {own[0].Name} by its own settings; only plan reads this");
        }

        return new Topology(places.Zones, declared, zooKeeper?.Software, kafka?.Software, [.. layouts.Except(own)])
        {
            Deployment = deployment,
            Original = original,
            SiteAliases = places.SiteAliases,
            Unknown = unknown,
            OwnTopics = section.Reading.StartsNothing ? own : [],
            HasUnknownVoters = unsaid.Contains(Voters),
            HasUnknownTopics = unsaid.Contains(Topics.Name),
            Unconfirmed = [.. unconfirmed.Select(sentence => SafeText.Line(sentence.Value))],
            UnconfirmedValues = unconfirmedValues ?? Deciding.All,
            HasUnknownMachines = unsaid.Contains(MachinesField.Name),
            DownBrokers = down.Select(id => id.Value).ToArray(),
            Security = security is { Protocol: ClusterSecurity.None } ? null : security,
            Hosts = Hosts.Of(hosts, places.Zones, section.KeyOf(HostsField), problems),
            Distances = DistanceReader.Of(distances, places, section.KeyOf(Distance), problems),
        };
    }

    private static void CheckTwins(Section section, List<TopicLayout> topics)
    {
        foreach (var twin in topics.Where(topic => topic.IsTwin))
        {
            var alike = topics.Where(topic => !topic.IsTwin && topic.Replication == twin.Replication);
            foreach (var name in twin.TwinOf.Except(alike.Select(topic => topic.Name)))
            {
                section.Error(Topics, $"{twin.Name} can't be a twin of {name}; name a topic with as many replicas");
            }
        }
    }

    private static void CheckTogether(Section section, Places places)
    {
        if (places.Nodes.Count == 0 && section.Reading.OnlyPlanned)
        {
            return;
        }

        if (places.Nodes.Count == 0)
        {
            section.Error(Zones, "no zone holds a node; give at least one of zookeeper, kafka");
            return;
        }

        Together(section, ZooKeeper, places.CountOf(NodeKind.ZooKeeper), "ZooKeeper node");
        Together(section, Kafka, places.CountOf(NodeKind.Kafka), places.Brokers.Count > 0 ? "broker" : "controller");
        Together(section, Topics, places.Brokers.Count, "broker");
    }

    private static void CheckSecurity(Section section, Places places, PlacedKafka? kafka)
    {
        if (section.Has(Security) && places.Brokers.Count == 0 && !section.Reading.OnlyPlanned)
        {
            section.Error(Security, "no zone holds a broker; leave it out");
        }
        else if (section.Has(Security))
        {
            ClusterSecurityReader.CheckSettings(section, Security, kafka?.Software, places);
        }
    }

    // Software and topics are given exactly where there are nodes to carry them.
    private static void Together(Section section, Field field, int nodes, string node)
    {
        if (nodes > 0 && !section.Has(field))
        {
            section.Error(field, $"missing; the zones hold {nodes} {node}{(nodes == 1 ? "" : "s")}");
        }
        else if (nodes == 0 && section.Has(field))
        {
            section.Error(field, $"no zone holds a {node}; leave it out");
        }
    }
}
