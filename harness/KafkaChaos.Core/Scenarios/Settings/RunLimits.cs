using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Which of a team's settings a run can't have, although Kafka would take them.</summary>
internal static class RunLimits
{
    private const int MostNamed = 5;

    // With less than an hour or 100 MB, retention could look like lost records.
    private static readonly Dictionary<string, long> LeastRetention = new()
    {
        ["retention.ms"] = 3_600_000, ["log.retention.ms"] = 3_600_000, ["log.retention.minutes"] = 60,
        ["log.retention.hours"] = 1, ["retention.bytes"] = 100_000_000, ["log.retention.bytes"] = 100_000_000,
    };

    // All clients and probes of a run come from one address.
    private static readonly Dictionary<string, long> LeastConnections = new()
    {
        ["maxClientCnxns"] = 20, ["max.connections.per.ip"] = 100, ["max.connections"] = 200,
        ["max.connection.creation.rate"] = 500,
    };

    public static bool DeletesEarly(string name, string value) => IsBelow(LeastRetention, name, value);

    // For ZooKeeper, 0 is no limit.
    public static bool LimitsConnections(string name, string value) =>
        (name, value) is not ("maxClientCnxns", "0") && IsBelow(LeastConnections, name, value);

    public static bool LimitsThroughput(string name) => name is "quota.producer.default" or "quota.consumer.default";

    /// <summary>Whether it would make a node read or write production's files, secrets or buckets.</summary>
    public static bool ReachesOut(string name) => OfOutside.IsMatch(name);

    /// <summary>Whether it depends on the team's keys, users or listeners, in whose place a run has its own.</summary>
    public static bool IsOfLogins(string name) => OfLogins.IsMatch(name);

    /// <summary>Whether it says who or where a node is.</summary>
    public static bool IsOfPlace(StatedSetting setting) => setting.Topic is null
        ? setting.Name != "log.cleanup.policy" && OwnedSettings.Reason(OwnedSettings.Kafka, setting.Name) is not null
        : setting.Name.EndsWith(".throttled.replicas", StringComparison.Ordinal);

    /// <summary>Whether limits and predictions follow from it, which hold for the whole cluster.</summary>
    public static bool IsShared(string name) =>
        KafkaReader.Counted.Contains(name) || KafkaReader.Flags.Contains(name) || name == MigrationSettings.ProtocolVersion;

    /// <summary>Whether the nodes of a run can have it, if they have its code.</summary>
    public static bool FitsNodes(StatedSetting setting, Topology topology)
    {
        var isReplaced = IsOfPlace(setting) || IsOfLogins(setting.Name);
        var isIgnored = topology.IsKRaft && setting.Name.StartsWith("zookeeper.", StringComparison.Ordinal);
        var limitsLoad = LimitsConnections(setting.Name, setting.Value ?? "") || LimitsThroughput(setting.Name);
        return setting.Value is not null && !ReachesOut(setting.Name) && !isReplaced && !isIgnored && !limitsLoad;
    }

    /// <summary>Says that a run has a static quorum in place of a dynamic one; nothing if it has the topology's.</summary>
    /// <param name="canBeDynamic">False for a run from before KafkaChaos launched dynamic quorums.</param>
    public static IEnumerable<string> OfQuorum(Topology topology, bool canBeDynamic) =>
        topology is { Exists: false, IsKRaft: true, Deployment: { IsDynamic: true, IsRehearsed: false } }
        && !(canBeDynamic && topology.StartsDynamic)
            ? ["Your quorum is dynamic, but this run began with a static one. A dynamic one needs Kafka 4.1, without TLS."]
            : [];

    /// <summary>Names the defaults of Kafka that a run has lowered, where it might have failed with them.</summary>
    public static IEnumerable<string> OfDefaults(Scenario scenario)
    {
        var (topology, load) = (scenario.Topology, scenario.Load);
        if (topology is not { Exists: false, Kafka: { } kafka })
        {
            yield break;
        }

        var effective = Defaults.Effective(topology, NodeKind.Kafka);
        var lowered = Defaults.Kafka
            .Where(known => !kafka.Settings.ContainsKey(known.Name) && effective.GetValueOrDefault(known.Name) != known.Theirs)
            .ToList();
        var hasGroups = scenario.Service is not null || load?.Consumers.Any(consumer => consumer.Group is not null) == true;
        var hasTransactions = load?.Producers.Any(producer => producer.TransactionRecords > 0) == true;
        var counts = lowered.Where(known => known.CountsReplicas)
            .Where(known => known.Name.StartsWith("offsets.", StringComparison.Ordinal) ? hasGroups : hasTransactions)
            .Select(known => $"{known.Name}={effective[known.Name]}")
            .ToList();

        // A rehearsal has these in its headline.
        if (counts.Count > 0 && !topology.FollowsUpgradeRunbook)
        {
            yield return "Kafka's defaults for its internal topics, which need more brokers. "
                + $"This run had {string.Join(", ", counts)}.";
        }

        // Our own heap has less room beside the small buffer than Kafka's has beside the large one.
        var hasOwnHeap = topology.Brokers.Any(broker =>
            topology.HardwareOf(broker).HeapBytes is not null && !broker.Settings.ContainsKey(ReplacedSettings.Memory));
        if (hasOwnHeap && lowered.Exists(known => known.Name == ReplacedSettings.Memory))
        {
            yield return $"Whether your heap holds the default {ReplacedSettings.Memory} of 128 MiB. This run had 16 MiB.";
        }
    }

    /// <summary>The one sentence that names the imported settings that a run lacks; none if it has them all.</summary>
    public static IEnumerable<string> LeftOut(Topology topology)
    {
        if (topology is not { Exists: false, Original: { } original, Kafka: { } kafka })
        {
            return [];
        }

        var ofNodes = topology.Nodes.SelectMany(node => (node.Installation?.Settings ?? node.Settings).Keys)
            .Concat(kafka.Settings.Keys)
            .ToHashSet();
        var ofTopics = topology.Topics.ToDictionary(topic => topic.Name, topic => topic.Settings);
        var ofSamples = topology.Rehearsal?.SampleTopics.SelectMany(topic => topic.Settings.Keys).ToHashSet();
        var names = original.All.Where(setting => !IsOfPlace(setting) && !IsApplied(setting))
            .OrderBy(setting => !setting.TakesClass).ThenBy(setting => setting.Known is null || IsOfLogins(setting.Name))
            .Select(setting => setting.Name).Distinct().ToList();
        var rest = names.Count > MostNamed ? $" and {names.Count - MostNamed} more" : "";
        return names.Count == 0 ? [] : [$"This run left out your {string.Join(", ", names.Take(MostNamed))}{rest}."];

        bool IsApplied(StatedSetting setting) => setting switch
        {
            { Name: "min.insync.replicas" } => true,
            { Topic: null } => ofNodes.Contains(setting.Name) || IsReplaced(setting.Name, topology.Security),
            _ when ofSamples is not null => ofSamples.Contains(setting.Name),
            _ => !ofTopics.TryGetValue(setting.Topic, out var own) || own.ContainsKey(setting.Name),
        };
    }

    private static bool IsReplaced(string name, ClusterSecurity? security) =>
        security is not null && ClusterSecurityReader.Owned.IsMatch(name);

    // A negative number is no limit.
    private static bool IsBelow(Dictionary<string, long> least, string name, string value) =>
        long.TryParse(value, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number)
        && number >= 0 && number < least.GetValueOrDefault(name);

    private static Regex OfOutside => field ??= new(
        @"^(config\.providers|remote\.|rsm\.|rlmm\.|(log\.)?local\.retention\.)");

    private static Regex OfLogins => field ??= new(
        @"^(listener\.name\.|sasl\.|ssl\.(?!protocol|enabled\.protocols)|super\.users|max\.connections\.per\.ip\.overrides"
        + @"|zookeeper\.(ssl\.|set\.acl|clientCnxn))",
        RegexOptions.IgnoreCase);
}
