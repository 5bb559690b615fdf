using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What a result must say if it rests on places or other values that nobody has stated.</summary>
internal static class UnknownPlaces
{
    private const int MostZones = 8;
    private const string Zones = "The topology doesn't say in which zones the nodes are. The zones in the file are assumed, and results about them hold only if they are right.";
    private const string Sites = "The topology doesn't say which zones share a site, so this doesn't tell whether you can lose one.";

    private const string Voters = "Somebody else runs the voters, and nobody can see how many there are or where. Those in the file stand in for them, so this doesn't tell whether the quorum survives a loss.";

    private const string Unseen = "Nobody looked at the cluster's voters, so this doesn't tell how its quorum fared.";

    private const string Topics = "No topic is known, so this doesn't tell what happens to yours. Give them with --topics NAME:PARTITIONS:REPLICAS:MIN_INSYNC.";

    private const string Unconfirmed = "The import assumed or could not read something that could change this answer. Give what is missing, or check it yourself and remove its entry from unconfirmed in what import writes.";

    public const string ForAdvice = "The topology doesn't say which zones share a site. This advice holds only if each zone is a site of its own.";

    /// <returns>One sentence or more for each; empty where all is known.</returns>
    public static IEnumerable<string> Of(Topology topology)
    {
        if (topology.Unknown.Contains(Unit.Zone))
        {
            yield return Zones;
        }

        if (topology.Unknown.Contains(Unit.Domain))
        {
            yield return Sites;
        }

        if (topology.HasUnknownVoters)
        {
            yield return topology.Members.Any() ? Voters : Unseen;
        }

        foreach (var sentence in OfImport(topology))
        {
            yield return sentence;
        }
    }

    /// <summary>The same for a plan, which also speaks of machines.</summary>
    public static IEnumerable<string> OfPlan(Topology topology) => topology.HasUnknownMachines
        ? Of(topology).Append("Nothing keeps the nodes on different machines, so this doesn't tell whether you can lose one.")
        : Of(topology);

    /// <summary>What an answer rests on, in one sentence; null if all is known.</summary>
    /// <param name="topology">What is planned.</param>
    /// <param name="promisesSomething">Whether any loss is said to be survived. Shared places can only make it worse.</param>
    public static string? Condition(Topology topology, bool promisesSomething)
    {
        var unknown = topology.UnknownValues & ~(promisesSomething ? Deciding.None : Deciding.Sites | Deciding.Machines);
        var others = unknown & ~(Deciding.Sites | Deciding.Machines);
        (bool Applies, string Words)[] conditions =
        [
            (unknown.HasAny(Deciding.Sites), "each zone is a site of its own"),
            (unknown.HasAny(Deciding.Machines) && others == Deciding.None, "no two nodes share a machine"),
            (others != Deciding.None, "the unknown values below are as assumed"),
        ];
        var words = Names.And(conditions.Where(condition => condition.Applies).Select(condition => condition.Words));
        return words.Length == 0 ? null : $"This holds if {words}.";
    }

    /// <summary>Those of these sentences that are about what the team's files left open, apart from places.</summary>
    public static IEnumerable<string> OfImport(Topology topology)
    {
        if (DownBrokers(topology) is { } down)
        {
            yield return Names.Sentence($"{down}. The plan counts as if all brokers ran, so import again when they do");
        }

        if (topology.Unconfirmed.Count > 0)
        {
            yield return Unconfirmed;
        }

        foreach (var sentence in topology.Unconfirmed)
        {
            yield return $"Unconfirmed: {sentence}";
        }

        if (topology.HasUnknownTopics)
        {
            yield return Topics;
        }

        foreach (var topic in topology.Topics.Where(_ => topology.HasUnknownTopics))
        {
            var replicas = topic.Replication == 1 ? "1 replica" : $"{topic.Replication} replicas";
            yield return $"{topic.Name} is a made-up topic with {replicas} and min.insync.replicas {topic.MinInsyncReplicas}.";
        }
    }

    /// <summary>Such as <c>broker 1 was down when the cluster was imported</c>; null if none was.</summary>
    public static string? DownBrokers(Topology topology) => topology.DownBrokers switch
    {
        [] => null,
        [var id] => $"broker {id} was down when the cluster was imported",
        var ids => $"brokers {Names.And(ids.Select(id => $"{id}"))} were down when the cluster was imported",
    };

    /// <summary>What it would mean if two of the zones were one building.</summary>
    public static IEnumerable<string> SharedSites(Topology topology, LossTable table)
    {
        var zones = topology.Zones.Select(zone => zone.Name).Where(zone => topology.Nodes.Any(node => node.Zone == zone)).ToList();
        if (!topology.Unknown.Contains(Unit.Domain) || zones.Count is < 2 or > MostZones)
        {
            return [];
        }

        var pairs = zones.SelectMany((one, place) => zones.Skip(place + 1).Select(other => (One: one, Other: other))).ToList();
        var harmful = pairs.Where(pair => !LossEffect.IsHarmless(Row(pair.One, pair.Other))).ToList();
        return harmful.Count == 0 ? []
            : harmful.Count == pairs.Count && pairs.Count > 1 ? [$"If any two of the zones {Names.Zones(zones)} are one site, you can't lose it."]
            : [$"If {Names.Or(harmful.Select(pair => $"{pair.One} and {pair.Other}"))} are one site, you can't lose it."];

        PlanRow Row(string one, string other) =>
            table.Row(LossKind.Single, Unit.Domain, "", [.. topology.Nodes.Where(node => node.Zone == one || node.Zone == other).Select(node => node.Name)], 1);
    }
}
