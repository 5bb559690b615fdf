using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Tells where each deciding value of a topology comes from: a line, an answer, or somebody's default.</summary>
/// <param name="draft">Knows which values were answered or assumed.</param>
/// <param name="audit">Null if a running cluster was asked.</param>
/// <param name="whole">What stands for a value without a line of its own: the files, or the cluster.</param>
/// <param name="mostNamed">How many of the lines that have a value are named.</param>
internal sealed class ValueSources(Draft draft, TextAudit? audit, string whole, int mostNamed = 3)
{
    // Each name is searched for in all text, and only the first places are shown.
    private const int MostNodesSearched = 12;

    private static readonly string[] ZoneWords = ["zone", "zones", "az", "azs", "datacenter", "dc"];

    private static readonly string[] RuleKeys = ["nodeSelector", PodZones.Required, "nodeAffinityPreset", "allowedTopologies"];

    private readonly ILookup<string, string> _topics = (
        from found in audit?.OwnAssignments ?? []
        where found.Name.Contains("topic", StringComparison.OrdinalIgnoreCase)
            || (found.Name == "name" && found.Context.Contains("topic", StringComparison.Ordinal))
        from item in found.Value.Split([',', '\n'], StringSplitOptions.TrimEntries)
        orderby found.Name != "Topic", found.Name != "name"
        select (Topic: item.Split(':')[0], found.Place)).ToLookup(named => named.Topic, named => named.Place);

    public string Release => draft.Origins.GetValueOrDefault("--version")
        ?? Places(mention => mention.Kind is Decider.Release or Decider.Image)
        ?? whole;

    public string ZooKeeperRelease => draft.Origins.GetValueOrDefault("--zookeeper-version") ?? whole;

    public string Racks => draft.Origins.GetValueOrDefault(Deciding.Racks.Name())
        ?? Decided("broker.rack")
        ?? Places(mention => mention.Kind is Decider.Rack or Decider.RackAwareness)
        ?? (draft.Cluster.HasRacks ? whole : "Kafka's default");

    /// <summary>The deciding settings that the topology leaves to Kafka, such as <c>min.insync.replicas=1</c>.</summary>
    public IEnumerable<string> Defaults => Mention.Settings.Except(draft.Cluster.KafkaSettings.Keys)
        .Order(StringComparer.Ordinal)
        .Select(name => $"{name}={ClusterValues.DefaultOf(name)}");

    /// <summary>Returns null for a setting that decides nothing.</summary>
    public string? OfSetting(string name) => !Mention.Settings.Contains(name) && !SettingRules.Decides(name)
        ? null
        : draft.Origins.GetValueOrDefault(name)
            ?? draft.Cluster.SupplierOf(name)
            ?? Decided(name)
            ?? Places(mention => mention.Setting == name && !mention.IsOfTopic)
            ?? List(Named(name).Select(found => found.Place))
            ?? whole;

    public string OfTopic(string name)
    {
        var origin = OriginOfTopic(name);
        return draft.Inherited.TryGetValue(name, out var inherited)
            ? $"{origin}; {inherited} as the {(draft.UsesControllerMinimum ? "cluster has" : "brokers have")} it"
            : origin;
    }

    /// <summary>The line that gives a topic one value, or else the topic's own.</summary>
    /// <param name="name">Of the topic.</param>
    /// <param name="setting">As the brokers have it; the replication is <see cref="Mention.DefaultReplication"/>.</param>
    public string OfTopic(string name, string setting)
    {
        var isReplication = setting == Mention.DefaultReplication;
        var own =
            from found in audit?.OwnAssignments ?? []
            where found.Parents.Contains(name) && Mention.Of(found) is { } mention
                && (isReplication ? mention.Kind == Decider.Replication : mention.Setting == setting)
            select found.Place;
        var isInherited = draft.Inherited.GetValueOrDefault(name, "")
            .Contains(isReplication ? "replication" : setting, StringComparison.Ordinal);
        return isInherited ? OfDecidingValues()[DecidingNames.OfSetting(setting)].Source
            : draft.Origins.GetValueOrDefault($"topic {name}") ?? List(own) ?? OriginOfTopic(name);
    }

    public string OfNodes(NodeRole role)
    {
        (Decider[] counts, string group) = role switch
        {
            NodeRole.Broker => (new[] { Decider.Brokers }, "broker|kafka"),
            NodeRole.Controller => ([Decider.Controllers, Decider.Voters], "controller"),
            NodeRole.Combined => ([Decider.Brokers, Decider.Controllers, Decider.Voters], "broker|kafka"),
            _ => ([Decider.ZooKeepers, Decider.Ensemble], "zookeeper|zk"),
        };
        var declared = draft.Nodes.Where(node => node.Role == role).Take(MostNodesSearched)
            .Select(node => PlaceOf(node.Name) ?? PlaceOf(ClusterValues.SetOf(node)));
        return draft.Origins.GetValueOrDefault($"{role}")
            ?? draft.Cluster.SupplierOf($"{role}")
            ?? (draft.Cluster.HasUnknownVoters && role != NodeRole.Broker ? Draft.Assumed : null)
            ?? Places(mention => mention.At.Value != "0" && Counts(mention))
            ?? List(declared.OfType<string>())
            ?? whole;

        string? PlaceOf(string node) => audit?.Text.PlaceOfNode(node, group, path => !audit.Context.Side.Contains(path));

        // The name of a set of pods may not tell its role.
        bool Counts(Mention mention) =>
            mention.Kind == Decider.Brokers && audit!.Values.NamedBy(mention.At) is { Count: > 0 } set
            ? set.Exists(node => node.Role == role)
            : counts.Contains(mention.Kind);
    }

    /// <summary>The source of each value in the table of a plan.</summary>
    public Dictionary<Deciding, ValueOrigin> OfDecidingValues()
    {
        var roles = draft.Nodes.Select(node => node.Role).Distinct().ToList();
        var topics = draft.Topics.OrderBy(Reserve).Select(topic => OriginOfTopic(topic.Name));
        var limit = draft.UnmetReplicas.Count > 0 ? "; limited by the number of brokers" : "";
        var forced = draft.IsForcedIntoOneZone ? "the files keep all nodes in one zone" : null;
        var origins = new Dictionary<Deciding, ValueOrigin>
        {
            [Deciding.Brokers] = OriginOf(roles.Where(role => role is NodeRole.Broker or NodeRole.Combined).Select(OfNodes)),
            [Deciding.Voters] = OriginOf(roles.Where(role => role is not (NodeRole.Broker or NodeRole.Observer)).Select(OfNodes)),
            [Deciding.Machines] = OriginOf([Machines()]) with { Note = draft.SplitMachine ?? draft.UnknownMachines },
            [Deciding.Zones] = OriginOf([Zones()]) with { Note = forced, OpenFor = draft.WithoutZone },
            [Deciding.Sites] = new("--same-site"),
            [Deciding.Racks] = OriginOf([Racks]),
            [Deciding.Topics] = OriginOf([(List(topics) ?? whole) + limit]),
            [Deciding.Release] = OriginOf([draft.KafkaHint is { } hint ? $"{Release}; {hint.Text}" : Release]),
        };
        foreach (var name in Deciding.Settings.Names())
        {
            var source = draft.Cluster.KafkaSettings.ContainsKey(name) ? OfSetting(name) : null;
            origins[DecidingNames.OfSetting(name)] = OriginOf([source ?? "Kafka's default"]);
        }

        if (draft.UsesControllerMinimum)
        {
            var lines = Named(Mention.Minimum).Where(found => found.Word == $"{draft.ControllerMinimum}");
            origins[Deciding.Minimum] = OriginOf([List(lines.Select(found => found.Place)) ?? "Kafka's default, on the controllers"]);
        }

        return origins;
    }

    /// <summary>The lines that bind pods to zones, or to each other's; null if there are none.</summary>
    public string? ZoneRules() => draft.IsForcedIntoOneZone || draft.Nodes.Exists(node => node.Limits.Zones.Count > 0)
        ? Lines(found => found.Parents.Contains("podAffinity") ? found.Name == "topologyKey" && IsRule(found) : IsZoneRule(found))
        : null;

    // The topic that can lose the fewest replicas decides, so it is named first.
    private static int Reserve(TopicLayout topic) =>
        Math.Min(topic.Replication - topic.MinInsyncReplicas, topic.MinInsyncReplicas - 1);

    private bool IsZoneRule(Assignment found) => found.Parents.Intersect(RuleKeys).Any()
        && draft.Nodes.Exists(node => node.Limits.Zones.Intersect(found.Value.Split(',')).Any());

    private ValueOrigin OriginOf(IEnumerable<string> sources)
    {
        var source = string.Join(", ", sources.Distinct());
        var own = audit?.OwnAssignments ?? [];
        return new(source, IsStated: own.Any(found => source.StartsWith(found.Place, StringComparison.Ordinal)));
    }

    private string OriginOfTopic(string name) =>
        draft.Origins.GetValueOrDefault($"topic {name}") ?? Decided($"topic {name}") ?? _topics[name].FirstOrDefault() ?? whole;

    // A reader that has evaluated a template knows which of several variables with one value has decided.
    private string? Decided(string subject) => List(
        from server in draft.Cluster.Kafkas
        let at = server.Places.GetValueOrDefault(subject)
        where at.Line > 0
        let file = audit?.Text.NameOfFile(Path.GetFullPath(at.File))
        where file is not null
        select $"{file}:{at.Line}");

    private string Machines() => draft.UnknownMachines is not null
        ? Draft.Assumed
        : draft.Origins.GetValueOrDefault("--machines") ?? Lines(found => found.Name == "topologyKey" && IsRule(found)) ?? whole;

    private string Zones()
    {
        if (draft.HasAssumedZones || draft.Nodes.Count == 1)
        {
            return Draft.Assumed;
        }

        var zones = draft.Zones;
        var stated = new[] { ZoneRules(), draft.Origins.GetValueOrDefault("--zones") }.OfType<string>().ToList();
        return (stated.Count > 0 ? string.Join(", ", stated) : null)
            ?? (draft.Cluster.Brokers.All(broker => broker.Zone == broker.Rack) ? Decided("broker.rack") : null)
            ?? Places(mention => mention.Kind == Decider.Rack)
            ?? Lines(found => found.Value.Split(',').Any(zones.Contains) && found.Context.Split(' ').Intersect(ZoneWords).Any())
            ?? Lines(found => found.Name == "topologyKey" && PodZones.IsZone(found.Value) && IsRule(found))
            ?? whole;
    }

    private static bool IsRule(Assignment found) => found.Parents.Intersect([PodZones.Required, "topologySpreadConstraints"]).Any();

    private string? Lines(Func<Assignment, bool> condition) =>
        List((audit?.OwnAssignments ?? []).Where(condition).Select(found => found.Place));

    private IEnumerable<Assignment> Named(string setting) => (audit?.OwnAssignments ?? []).Where(found =>
        (SettingNames.Of(found.Name) ?? SettingNames.OfZooKeeper(found.Name)) == setting);

    private string? Places(Func<Mention, bool> condition) =>
        List((audit?.Agreeing ?? []).Where(mention => audit!.IsOwn(mention.At) && condition(mention)).SelectMany(PlacesOf));

    // In the table, the line that gives a variable its value goes before the expression that uses it.
    private IEnumerable<string> PlacesOf(Mention mention)
    {
        var inputs = mostNamed == 1 && mention.At.IsExpression ? audit!.Text.Inputs(mention.At) : [];
        return inputs.Where(input => audit!.IsOwn(input) && audit.Values.Of(mention).Contains(MentionValues.Of(mention, input)))
            .Select(input => input.Place)
            .Append(mention.At.Place);
    }

    // Of a base and its overlay, either may have the line that decides.
    private string? List(IEnumerable<string> places)
    {
        var files = places.GroupBy(place => place.Split(':')[0]).ToList();
        return mostNamed == 1 && files.Count == 2
            ? Assignment.Places(files.Select(file => file.First()).Concat(places), mostNamed: 2)
            : Assignment.Places(places, mostNamed);
    }
}
