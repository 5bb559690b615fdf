using System.Collections.Immutable;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>The part of a topology that a remark is about, in the order of the file.</summary>
internal enum Part
{
    Whole,
    Domains,
    Zones,
    ZooKeeper,
    Kafka,
    Topics,
}

/// <summary>What a user must know of a result: what was assumed, left out or guessed.</summary>
/// <param name="Part">What it is about.</param>
/// <param name="Text">One sentence or more, for the screen and for a comment.</param>
internal sealed record Remark(Part Part, string Text)
{
    /// <summary>Whether it could change what survives. Then no plan passes until somebody has checked it.</summary>
    public bool IsUnconfirmed { get; init; }

    /// <summary>Whether a gate that passes must say it, too.</summary>
    public bool IsCaveat { get; init; }

    /// <summary>Whether it needs no action, and can't make a result look better. Only <c>--verbose</c> prints it.</summary>
    public bool IsDetail { get; init; }

    /// <summary>The settings, variables or roles that it is about.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Whose defaults these are; null if the remark is about something else.</summary>
    public string? Supplier { get; init; }

    /// <summary>The values that are unknown if it is unconfirmed. Left out, its settings or its part tell.</summary>
    public Deciding About
    {
        get => field != Deciding.None ? field : OfNamesOrPart();
        init;
    }

    /// <summary>The option, command or change that answers it; null if only other files or the running cluster can.</summary>
    public string? Option { get; init; }

    public static Remark Unconfirmed(Part part, string text) => new(part, text) { IsUnconfirmed = true };

    /// <summary>Lists names in a sentence, and only counts the rest of a long list.</summary>
    public static string List(IEnumerable<string> names)
    {
        const int MostNamed = 30;
        var all = names.Distinct().Order(StringComparer.Ordinal).ToList();
        return string.Join(", ", all.Take(MostNamed)) + (all.Count > MostNamed ? $" and {all.Count - MostNamed} more" : "");
    }

    private Deciding OfNamesOrPart() => Part switch
    {
        Part.Topics => Deciding.Topics,
        _ when Names.Count > 0 && Names.All(SettingRules.Decides) => Names.Select(DecidingNames.OfSetting).Union(),
        Part.Kafka => Deciding.Settings | Deciding.Racks,
        Part.ZooKeeper => Deciding.Voters,
        Part.Zones => Deciding.Nodes,
        _ => Deciding.All,
    };
}

/// <summary>What the files allow for the place of a node, beside its zone and its machine.</summary>
internal sealed record PlaceLimits
{
    public static PlaceLimits None { get; } = new();

    /// <summary>Whether a scheduler or the user puts it into its zone. A rack only claims one.</summary>
    public bool IsPinned { get; init; }

    /// <summary>Why it may be on one machine with others of its kind; null if it can't, or if it is a pod.</summary>
    public string? MayShareMachine { get; init; }

    /// <summary>The rules of its set of pods; null if it is no pod.</summary>
    public PodPlacement? Pods { get; init; }

    /// <summary>The zones that it may be in; empty if nothing binds it.</summary>
    public IReadOnlyList<string> Zones => Pods?.Zones ?? [];
}

/// <summary>One node that the files describe.</summary>
/// <param name="Name">By which people and other nodes know it.</param>
/// <param name="Role">What it does.</param>
internal sealed record FoundNode(string Name, NodeRole Role)
{
    /// <summary>The team's name of its host, pod or service; null if the files have none, so that its name is made up.</summary>
    public string? KnownAs { get; init; } = Name;

    /// <summary>Null where the files do not say.</summary>
    public string? Zone { get; init; }

    /// <summary>A broker's <c>broker.rack</c>; null where it is the zone, or there is none.</summary>
    public string? Rack { get; init; }

    /// <summary>Of other nodes on the same machine; null where it may have its own.</summary>
    public string? Machine { get; init; }

    /// <summary>Of a broker in a running cluster, whose placement names it so; null where files describe it.</summary>
    public int? Id { get; init; }

    /// <summary>The id that its files give it; null if it gets one when it starts.</summary>
    public int? ConfiguredId { get; init; }

    /// <summary>Whether it is a broker of a running cluster that holds replicas, but doesn't answer.</summary>
    public bool IsDown { get; init; }

    /// <summary>The machines on each of which one such node runs, as the files choose them; null where it is not so.</summary>
    public string? Fleet { get; init; }

    public PlaceLimits Limits { get; init; } = PlaceLimits.None;

    /// <summary>Its id and its address, as far as they are certain.</summary>
    public DeployedNode Deployed { get; init; } = Deployments.Unknown;

    /// <summary>Of a ZooKeeper; null if no file describes them.</summary>
    public DeployedResources? Resources { get; init; }

    public bool Votes => Role is NodeRole.Voter or NodeRole.Controller or NodeRole.Combined;
}

/// <summary>A topic that the files describe; the cluster's settings say what is null.</summary>
internal sealed record FoundTopic(string Name, int? Partitions, int? Replication, int? MinInsyncReplicas = null)
{
    /// <summary>Brokers of each partition, by their names or ids; null where Kafka places them.</summary>
    public IReadOnlyList<IReadOnlyList<string>>? Placement { get; init; }

    /// <summary>Brokers with Confluent's observers of each partition.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Observers { get; init; } = [];

    /// <summary>Confluent's, as JSON: which racks hold the replicas; null where the topic has none of its own.</summary>
    public string? Constraints { get; init; }

    /// <summary>Its other settings, as the files have them.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>All of its settings, also those that no run gives it.</summary>
    public IReadOnlyDictionary<string, string> Original { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Whether the cluster itself has described it, so that it may be one of Kafka's own.</summary>
    public bool Exists { get; init; }

    /// <summary>Whether the files give its replicas or its minimum by an expression.</summary>
    public bool HasUnreadNumbers { get; init; }

    /// <summary>Makes a topic of what a file says. A number that is left out, or is -1, is the cluster's.</summary>
    public static FoundTopic Of(string name, string? partitions, string? replicas, IReadOnlyDictionary<string, string> settings)
    {
        var others = new Dictionary<string, string>(settings);
        others.Remove("min.insync.replicas", out var minimum);
        others.Remove(ObserverPlacement.TopicSetting, out var constraints);
        return new FoundTopic(name, Count(partitions), Count(replicas), Count(minimum))
        {
            Constraints = constraints,
            Settings = others,
            Original = settings,
            HasUnreadNumbers = IsUnread(replicas) || IsUnread(minimum),
        };

        static int? Count(string? text) => Numbers.Count(text) is > 0 and var count ? count : null;

        static bool IsUnread(string? text) => text is not (null or "" or "-1") && Count(text) is null;
    }
}

/// <summary>A release as far as the files tell it.</summary>
/// <param name="Version">Apache's, with three numbers.</param>
/// <param name="Remark">What it follows from, where the files say less.</param>
internal sealed record FoundRelease(string Version, string? Remark = null)
{
    /// <summary>What the same number means on KRaft, where it is Apache's and not Confluent's; null if the same.</summary>
    public FoundRelease? OnKRaft { get; init; }

    public FoundRelease In(bool isKRaft) => isKRaft ? OnKRaft ?? this : this;
}

/// <summary>What the files say of one cluster, and what they leave open.</summary>
/// <param name="name">By which a user chooses it.</param>
internal sealed class FoundCluster(string name)
{
    private readonly HashSet<(Part, string)> _said = [];

    public string Name { get; set; } = name;

    public List<FoundNode> Nodes { get; init; } = [];

    /// <summary>Null where the files do not say.</summary>
    public FoundRelease? Kafka { get; set; }

    /// <summary>Null where the files do not say.</summary>
    public FoundRelease? ZooKeeper { get; set; }

    /// <summary>Under their dotted names, as the files have them.</summary>
    public Dictionary<string, string> KafkaSettings { get; init; } = [];

    /// <summary>Under the names of <c>zoo.cfg</c>, as the files have them.</summary>
    public Dictionary<string, string> ZooKeeperSettings { get; init; } = [];

    /// <summary>The brokers and controllers that have settings of their own; empty if all share one list.</summary>
    public List<Server> Kafkas { get; } = [];

    /// <summary>The ZooKeeper servers that the files describe. One may stand for all.</summary>
    public List<Server> ZooKeepers { get; } = [];

    /// <summary>The brokers' settings that an operator makes of other keys.</summary>
    public Dictionary<string, string> Implied { get; set; } = [];

    /// <inheritdoc cref="OriginalSettings.Facts"/>
    public List<StatedSetting> Facts { get; init; } = [];

    /// <summary>The pods that an operator or a chart makes, as far as their storage and names are known.</summary>
    public List<Server> OperatedPods { get; } = [];

    /// <summary>All nodes of which the files tell where they keep their data.</summary>
    public IEnumerable<Server> Servers => Kafkas.Concat(ZooKeepers).Concat(OperatedPods);

    /// <summary>Those settings of a running cluster's brokers that are dynamic.</summary>
    public List<StatedSetting> DynamicSettings { get; init; } = [];

    public Deployment Deployment { get; set; } = new();

    public List<FoundTopic> Topics { get; init; } = [];

    /// <summary>Whether its operator makes topics of resources.</summary>
    public bool HasTopicResources => Deployment.Operator is Deployment.Strimzi or "Confluent";

    /// <summary>Whether brokers have a <c>broker.rack</c>.</summary>
    public bool HasRacks { get; set; }

    /// <summary>Whether somebody else runs the voters, and nobody can see them.</summary>
    public bool HasUnknownVoters { get; init; }

    /// <summary>What its template says, if Amazon runs it. Amazon's defaults depend on the user's answers, too.</summary>
    public ManagedCluster? Managed { get; init; }

    /// <summary>How its nodes find their quorum, by which other files of this cluster are known; null if nothing says.</summary>
    public string? Quorum { get; set; }

    /// <summary>The ids of the nodes that the files describe. Files that have one in common are not of one cluster.</summary>
    public List<string> Identities { get; } = [];

    /// <summary>The <c>min.insync.replicas</c> of dedicated controllers, or an expression; null if it is the brokers'.</summary>
    public string? ControllerMinimum { get; set; }

    /// <summary>Names of voters in each group of a hierarchical ensemble.</summary>
    public List<(string Name, IReadOnlyList<string> Voters)> Groups { get; init; } = [];

    /// <summary>Votes by the names of voters.</summary>
    public Dictionary<string, int> Weights { get; init; } = [];

    /// <summary>Confluent's, as JSON: which racks hold the replicas of new topics.</summary>
    public string? PlacementConstraints { get; set; }

    /// <summary>Why the number of nodes with a role is not known.</summary>
    public Dictionary<NodeRole, string> CountsInDoubt { get; } = [];

    /// <summary>Whether each broker has a file of its own, so that further brokers contradict none.</summary>
    public bool HasFileForEachBroker { get; set; }

    public List<Remark> Remarks { get; init; } = [];

    /// <inheritdoc cref="ImportContext.Ineffective"/>
    public List<Predicate<Mention>> Ineffective { get; } = [];

    /// <summary>Whether it keeps its metadata in KRaft. The files may say so and still lack its controllers.</summary>
    public bool IsKRaft
    {
        get => field || Nodes.Exists(node => node.Role is NodeRole.Controller or NodeRole.Combined);
        set;
    }

    public IEnumerable<FoundNode> Brokers => Nodes.Where(node => node.Role is NodeRole.Broker or NodeRole.Combined);

    /// <summary>Says whose default a setting or a number of nodes is; null if the files have it.</summary>
    public string? SupplierOf(string subject) =>
        Remarks.Find(remark => remark.Supplier is not null && remark.Names.Contains(subject)) is { } found
            ? $"default of {found.Supplier}"
            : null;

    /// <summary>Says what the ZooKeepers have that were added since the last call.</summary>
    public void EquipZooKeepers(DeployedResources? resources)
    {
        for (var index = 0; index < Nodes.Count; index++)
        {
            if (Nodes[index] is { Role: NodeRole.Voter, Resources: null } node)
            {
                Nodes[index] = node with { Resources = resources };
            }
        }
    }

    /// <summary>Notes a set of pods that an operator or a chart makes.</summary>
    /// <param name="set">With the settings that name folders or voters. Each of its hosts gets the number of a pod.</param>
    /// <param name="volumes">Of each pod.</param>
    /// <param name="folder">Has the data, unless a setting names another.</param>
    public void AddPods(Server set, Volumes volumes, string folder)
    {
        var pod = set with
        {
            IsPod = true,
            Copies = 1,
            Settings = Defaults.Over(new() { ["log.dir"] = folder, ["dataDir"] = folder }, set.Settings),
            Container = new(set.Name, new(""))
            {
                Environment = new Dictionary<string, string>(),
                Command = "",
                Files = [],
                Missing = [],
                Volumes = volumes with { AreOperated = true },
            },
        };
        OperatedPods.AddRange(Enumerable.Range(0, set.Copies).Select(index =>
            pod with { Name = $"{set.Name}-{index}", Hosts = [.. set.Hosts.Select(host => $"{host}-{index}")] }));
    }

    public void Say(Part part, string text) => Add(new Remark(part, text));

    /// <summary>Notes what needs no action.</summary>
    public void Explain(Part part, string text) => Add(new Remark(part, text) { IsDetail = true });

    /// <summary>Notes an assumption, or something unread, that could change what survives.</summary>
    public void Doubt(Part part, string text, Deciding about = Deciding.None, string? option = null) =>
        Add(Remark.Unconfirmed(part, text) with { About = about, Option = option });

    public void Add(params IEnumerable<Remark> remarks)
    {
        foreach (var remark in remarks.Where(remark => _said.Add((remark.Part, remark.Text))))
        {
            Remarks.Add(remark);
        }
    }

    /// <summary>Notes why the number of nodes with a role is not known, so that the user is asked for it.</summary>
    public void DoubtCount(NodeRole role, string? why)
    {
        if (why is not null)
        {
            CountsInDoubt.TryAdd(role == NodeRole.Observer ? NodeRole.Voter : role, why);
        }
    }
}
