using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Tells where each deciding value of a topology comes from: a line, an answer, or somebody's default.</summary>
/// <param name="draft">Knows which values were answered or assumed.</param>
/// <param name="audit">Null if a running cluster was asked.</param>
/// <param name="whole">What stands for a value without a line of its own: the files, or the cluster.</param>
internal sealed class ValueSources(Draft draft, TextAudit? audit, string whole)
{
    // Each name is searched for in all text, and only the first places are shown.
    private const int MostNodesSearched = 12;

    private readonly ILookup<string, string> _topics = (
        from found in audit?.Text.Assignments ?? []
        where found.Name.Contains("topic", StringComparison.OrdinalIgnoreCase)
            || (found.Name == "name" && found.Context.Contains("topic", StringComparison.Ordinal))
        from item in found.Value.Split([',', '\n'], StringSplitOptions.TrimEntries)
        orderby found.Name != "Topic"
        select (Topic: item.Split(':')[0], found.Place)).ToLookup(named => named.Topic, named => named.Place);

    public string Release => draft.Origins.GetValueOrDefault("--version")
        ?? Places(mention => mention.Kind is Decider.Release or Decider.Image)
        ?? whole;

    public string ZooKeeperRelease => draft.Origins.GetValueOrDefault("--zookeeper-version") ?? whole;

    public string Racks => Places(mention => mention.Kind is Decider.Rack or Decider.RackAwareness)
        ?? (draft.Cluster.HasRacks ? whole : "Kafka's default");

    /// <summary>The deciding settings that the topology leaves to Kafka, such as <c>min.insync.replicas=1</c>.</summary>
    public IEnumerable<string> Defaults => Mention.Settings.Except(draft.Cluster.KafkaSettings.Keys)
        .Order(StringComparer.Ordinal)
        .Select(name => $"{name}={ClusterValues.DefaultOf(name)}");

    /// <summary>Returns null for a setting that decides nothing.</summary>
    public string? OfSetting(string name) => !Mention.Settings.Contains(name) && !SettingRules.Decides(name)
        ? null
        : draft.Cluster.SupplierOf(name)
            ?? Places(mention => mention.Setting == name && !mention.IsOfTopic)
            ?? Assignment.Places(Named(name).Select(found => found.Place))
            ?? whole;

    public string OfTopic(string name)
    {
        var origin = draft.Origins.GetValueOrDefault($"topic {name}") ?? _topics[name].FirstOrDefault() ?? whole;
        return draft.Inherited.TryGetValue(name, out var inherited)
            ? $"{origin}; {inherited} as the brokers have it"
            : origin;
    }

    public string OfNodes(NodeRole role)
    {
        Decider[] counts = role switch
        {
            NodeRole.Broker => [Decider.Brokers],
            NodeRole.Controller => [Decider.Controllers, Decider.Voters],
            NodeRole.Combined => [Decider.Brokers, Decider.Controllers, Decider.Voters],
            _ => [Decider.ZooKeepers, Decider.Ensemble],
        };
        var declared = draft.Nodes.Where(node => node.Role == role).Take(MostNodesSearched)
            .Select(node => audit?.Text.PlaceOfNode(node.Name) ?? audit?.Text.PlaceOfNode(ClusterValues.SetOf(node)));
        return draft.Origins.GetValueOrDefault($"{role}")
            ?? draft.Cluster.SupplierOf($"{role}")
            ?? (draft.Cluster.HasUnknownVoters && role != NodeRole.Broker ? "assumed" : null)
            ?? Places(mention => mention.At.Value != "0" && Counts(mention))
            ?? Assignment.Places(declared.OfType<string>())
            ?? whole;

        // The name of a set of pods may not tell its role.
        bool Counts(Mention mention) =>
            mention.Kind == Decider.Brokers && audit!.Values.NamedBy(mention.At) is { Count: > 0 } set
            ? set.Exists(node => node.Role == role)
            : counts.Contains(mention.Kind);
    }

    private IEnumerable<Assignment> Named(string setting) => (audit?.Text.Assignments ?? []).Where(found =>
        (SettingNames.Of(found.Name) ?? SettingNames.OfZooKeeper(found.Name)) == setting);

    private string? Places(Func<Mention, bool> condition) =>
        Assignment.Places((audit?.Agreeing ?? []).Where(condition).Select(mention => mention.At.Place));
}
