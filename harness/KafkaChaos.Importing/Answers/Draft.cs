using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>A cluster with nothing open: what a topology file says.</summary>
/// <param name="cluster">As found; gets the remarks.</param>
internal sealed class Draft(FoundCluster cluster)
{
    /// <summary>The origin of a value that nobody has stated.</summary>
    public const string Assumed = "assumed";

    public FoundCluster Cluster => cluster;

    /// <summary>Each with a zone, in the order of the files.</summary>
    public List<FoundNode> Nodes { get; set; } = cluster.Nodes;

    /// <summary>Whether somebody must still say in which zones nodes are.</summary>
    public bool HasAssumedZones { get; set; }

    /// <summary>The nodes whose zones are assumed, if those of the others are known.</summary>
    public IReadOnlyList<string> WithoutZone { get; set; } = [];

    /// <summary>What speaks against the assumed release of Kafka, or for it; null if nothing does.</summary>
    public ReleaseHint? KafkaHint { get; set; }

    /// <summary>Whether the files keep all nodes in one zone, whichever that is.</summary>
    public bool IsForcedIntoOneZone { get; set; }

    /// <summary>Why nodes may share machines that nobody has named; null if they can't.</summary>
    public string? UnknownMachines { get; set; }

    /// <summary>Names the nodes of a machine that is in several zones; null if there is none.</summary>
    public string? SplitMachine { get; set; }

    /// <summary>The doubts that each confirmed value has settled.</summary>
    public Dictionary<string, List<Remark>> Confirmed { get; } = [];

    /// <summary>The controllers' <c>min.insync.replicas</c> if it is not the brokers'; null otherwise.</summary>
    public int? ControllerMinimum { get; set; }

    /// <summary>Whether the controllers' value is the cluster's, as it is from Kafka 4.1 on.</summary>
    public bool UsesControllerMinimum =>
        ControllerMinimum is not null && KafkaVersion is { } version && VersionRule.EligibleLeadersByDefault.Holds(version);

    /// <summary>Whether its topic is made up, because nobody has named one.</summary>
    public bool HasStandInTopic { get; set; }

    /// <summary>The zones of each site; null where nobody has said.</summary>
    public IReadOnlyList<IReadOnlyList<string>>? Sites { get; set; }

    /// <summary>The name of each of those sites.</summary>
    public IReadOnlyList<string> SiteNames { get; set; } = [];

    public string? KafkaVersion { get; set; }

    public string? ZooKeeperVersion { get; set; }

    public OriginalSettings? Original { get; set; }

    public List<TopicLayout> Topics { get; set; } = [];

    /// <summary>
    /// Where the values come from that are not the files': by the role of nodes, an option, or <c>topic NAME</c>.
    /// </summary>
    public Dictionary<string, string> Origins { get; } = [];

    /// <summary>The keys that each topic leaves to the brokers' settings.</summary>
    public Dictionary<string, string> Inherited { get; } = [];

    /// <summary>The replicas that each topic asks for, if there are too few brokers for them.</summary>
    public Dictionary<string, int> UnmetReplicas { get; } = [];

    public IEnumerable<FoundNode> Brokers => Nodes.Where(node => node.Role is NodeRole.Broker or NodeRole.Combined);

    /// <summary>The two kinds of nodes that must each be spread. A combined node is of both.</summary>
    public IReadOnlyList<List<FoundNode>> BrokersAndVoters => [[.. Brokers], Nodes.FindAll(node => node.Votes)];

    public List<Contradiction> Contradictions { get; } = [];

    public IReadOnlyList<string> Zones => [.. Nodes.Select(node => node.Zone!).Distinct()];

    /// <summary>Notes that an option goes before what the files say.</summary>
    public void Contradict(string option, string stated, Func<ImportAnswers, ImportAnswers> withdraw, string? subject = null)
    {
        Contradictions.Add(new($"{option} contradicts the files, which have {stated}.", subject ?? option, withdraw));
        cluster.Say(Part.Whole, Contradictions[^1].Text);
    }

    /// <summary>Changes the nodes that an option names. A host may have both a broker and a voter.</summary>
    /// <param name="option">Its name.</param>
    /// <param name="words">All of its values, such as <c>kafka-1=a</c>.</param>
    /// <param name="name">Of the nodes.</param>
    /// <param name="change">Makes the new node.</param>
    public void Change(string option, IReadOnlyList<string> words, string name, Func<FoundNode, FoundNode> change)
    {
        if (!Nodes.Exists(node => node.Name == name))
        {
            // A node that lacks a zone was most likely meant.
            var names = Nodes.OrderBy(node => node.Zone is not null).Select(node => node.Name).Distinct();
            var taken = words.Select(word => word.Split('=')[0].Trim());
            throw Refusal.Of(option, "the cluster has no such node", name, [.. names], taken);
        }

        Nodes = Nodes.ConvertAll(node => node.Name == name ? change(node) : node);
    }
}
