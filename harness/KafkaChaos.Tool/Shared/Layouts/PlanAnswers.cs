namespace KafkaChaos.Tool;

/// <summary>What a plan answers to the loss of every node, zone and site, and of two zones or sites at once, to be compared with a smaller copy. Nodes of one role in one zone count as the one whose loss is worst, because a copy has fewer of them.</summary>
internal sealed class PlanAnswers
{
    /// <summary>Whether a layout exists, or is started by a run: their defaults differ.</summary>
    public static IReadOnlyList<bool> Existences { get; } = [true, false];

    private readonly Dictionary<string, string> _cluster;
    private readonly Dictionary<string, Dictionary<string, string>> _topics = new(StringComparer.Ordinal);

    public PlanAnswers(Topology topology, Acks acks)
    {
        var table = new LossTable(topology, acks);
        var losses = LossesOf(topology).GroupBy(loss => loss.What, loss => table.Row(loss.Kind, Unit.Zone, loss.What, loss.Nodes, 1)).ToList();
        Classes = table.Topics;
        _cluster = losses.ToDictionary(alike => alike.Key, alike => string.Join(", ", Worst(alike, row => row.Quorum), Worst(alike, row => row.Controller), Worst(alike, row => row.Groups), Worst(alike, row => row.Transactions)));
        foreach (var (place, alike) in Classes.Index())
        {
            var answers = losses.ToDictionary(loss => loss.Key, loss => string.Join(
                ", ",
                Worst(loss, row => row.Topics[place].Readable),
                Worst(loss, row => row.Topics[place].Writable),
                Worst(loss, row => row.Topics[place].LostByKill, yesIsBad: true),
                Worst(loss, row => row.Topics[place].LostByPowerLoss, yesIsBad: true)));
            foreach (var topic in alike.Topics)
            {
                _topics[topic] = answers;
            }
        }
    }

    /// <summary>Topics that fare alike.</summary>
    public IReadOnlyList<TopicClass> Classes { get; }

    /// <summary>The first answer that a layout and its copy don't share.</summary>
    /// <param name="whole">The layout.</param>
    /// <param name="copy">Must have a topic of each class.</param>
    /// <param name="acks">Of every producer.</param>
    /// <returns>A clause; null where a plan answers the same.</returns>
    public static string? Difference(Topology whole, Topology copy, IEnumerable<Acks> acks) =>
        (from one in acks.Append(Acks.All).Distinct()
         from exists in Existences
         select Difference(new PlanAnswers(whole with { Exists = exists }, one), new PlanAnswers(copy with { Exists = exists }, one))).FirstOrDefault(difference => difference is not null);

    /// <summary>The same of the quorum, the controller, consumer groups and transactions.</summary>
    public string? DifferenceOfCluster(PlanAnswers copy) => Difference("the cluster", _cluster, copy._cluster);

    /// <summary>The same of a topic that both have.</summary>
    public string? DifferenceOf(string topic, PlanAnswers copy) => Difference(topic, _topics[topic], copy._topics[topic]);

    private static string? Difference(PlanAnswers whole, PlanAnswers copy) =>
        whole.Classes.FirstOrDefault(alike => !whole.Classes.Any(other => other.Topics.Any(copy._topics.ContainsKey) && whole.AreAlike(alike, other))) is { } missing ? $"the copy has no topic like {missing.Topics[0]}"
        : whole.DifferenceOfCluster(copy) ?? copy._topics.Keys.Select(topic => whole.DifferenceOf(topic, copy)).FirstOrDefault(difference => difference is not null);

    private bool AreAlike(TopicClass one, TopicClass other) =>
        (one.Replication, one.MinInsyncReplicas, one.Placed is null) == (other.Replication, other.MinInsyncReplicas, other.Placed is null) && Difference("", _topics[one.Topics[0]], _topics[other.Topics[0]]) is null;

    private static string? Difference(string of, Dictionary<string, string> whole, Dictionary<string, string> copy)
    {
        var other = whole.Keys.Union(copy.Keys).FirstOrDefault(loss => whole.GetValueOrDefault(loss) != copy.GetValueOrDefault(loss));
        return other is null ? null : $"without {other}, `plan` says \"{whole.GetValueOrDefault(other)}\" of {of}, and \"{copy.GetValueOrDefault(other)}\" in the copy";
    }

    private static string Worst(IEnumerable<PlanRow> alike, Func<PlanRow, Cell?> cell, bool yesIsBad = false) => alike.Select(cell)
        .OrderByDescending(one => yesIsBad ? -(int)one!.Answer : (int)(one?.Answer ?? Answer.Yes)).ThenBy(one => one?.Verdict, StringComparer.Ordinal).First()?.Verdict ?? "-";

    private static IEnumerable<(string What, LossKind Kind, IReadOnlyList<string> Nodes)> LossesOf(Topology topology)
    {
        foreach (var (name, nodes) in Loss.Nodes(topology).Select(loss => loss.Members[0]))
        {
            var node = topology.NodeNamed(name);
            yield return ($"one {node.Role.ToString().ToLowerInvariant()} of zone {node.Zone}", LossKind.Single, nodes);
        }

        foreach (var machine in Loss.Machines(topology).Select(loss => loss.Members[0].Nodes))
        {
            yield return ($"one machine of zone {topology.NodeNamed(machine[0]).Zone}", LossKind.Single, machine);
        }

        foreach (var unit in new[] { Loss.Zones(topology), Loss.Domains(topology) })
        {
            var places = unit.Select(loss => loss.Members[0]).ToList();
            foreach (var (index, one) in places.Index())
            {
                yield return (one.Name, LossKind.Single, one.Nodes);
                foreach (var other in places.Skip(index + 1))
                {
                    yield return ($"{one.Name} and {other.Name}", LossKind.Pair, [.. one.Nodes, .. other.Nodes]);
                }
            }
        }
    }
}
