using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>Looks for the smallest layout to which a plan gives the same answers: all that votes, the fewest brokers in each zone, and a small topic for each class of topics.</summary>
internal sealed class SmallerCopy
{
    private readonly Topology _whole;
    private readonly IReadOnlySet<string> _named;

    // Settings that a layout leaves out are the software's own, or those of a run. They decide only about the topics that Kafka keeps for itself.
    private readonly IReadOnlyList<(bool Exists, PlanAnswers Answers)> _clusters;
    private readonly IReadOnlyList<(Acks Acks, PlanAnswers Answers)> _topics;

    // Those that may be left out. What votes stays, for the quorum's answers.
    private readonly Dictionary<string, List<Node>> _brokers;

    private string _difference = "a zone has too few brokers for the replicas of a partition";

    private SmallerCopy(Topology whole, IEnumerable<Acks> acks, IReadOnlySet<string> named)
    {
        (_whole, _named) = (whole, named);
        _clusters = [.. PlanAnswers.Existences.Select(exists => (exists, new PlanAnswers(whole with { Exists = exists, Topics = [] }, Acks.All)))];
        _topics = [.. acks.Append(Acks.All).Distinct().Select(one => (one, new PlanAnswers(whole, one)))];
        _brokers = whole.Nodes.Where(node => node.Role == NodeRole.Broker).GroupBy(node => node.Zone).ToDictionary(zone => zone.Key, zone => zone.ToList());
    }

    private IReadOnlyList<TopicClass> Classes => _topics[0].Answers.Classes;

    /// <param name="whole">The layout.</param>
    /// <param name="acks">Of every producer.</param>
    /// <param name="named">Words of the scenario: the brokers, topics and partitions that it calls by name stay.</param>
    /// <param name="difference">Where there is none, what was different in the last copy that was tried.</param>
    /// <returns>Null where no copy has the same answers.</returns>
    public static Topology? Of(Topology whole, IEnumerable<Acks> acks, IReadOnlySet<string> named, out string difference)
    {
        var search = new SmallerCopy(whole, acks, named);
        var copy = search.Find();
        difference = search._difference;
        return copy;
    }

    private Topology? Find()
    {
        var fewest = _brokers.ToDictionary(zone => zone.Key, zone => 1 + Math.Max(0, zone.Value.FindLastIndex(broker => _named.Overlaps([broker.Name, broker.HostName]))));
        foreach (var sizes in Sizes().Select(sizes => sizes.ToDictionary(zone => zone.Key, zone => Math.Max(zone.Value, fewest[zone.Key]))))
        {
            if (With(sizes) is { } copy)
            {
                return Lowered(copy, sizes, fewest);
            }
        }

        return null;
    }

    /// <summary>How many brokers to try in each zone: ever more, up to all.</summary>
    private IEnumerable<Dictionary<string, int>> Sizes()
    {
        var (smallest, largest) = (_brokers.Values.Select(brokers => brokers.Count).DefaultIfEmpty().Min(), _brokers.Values.Select(brokers => brokers.Count).DefaultIfEmpty().Max());
        for (var size = 1; size < largest; size += 1 + (size / 4))
        {
            yield return Each(_ => size);

            // Kafka places replicas otherwise where zones differ in size.
            if (smallest < largest)
            {
                yield return Each(all => all > smallest ? size + 1 : size);
            }
        }

        yield return Each(all => all);

        Dictionary<string, int> Each(Func<int, int> size) => _brokers.ToDictionary(zone => zone.Key, zone => Math.Min(zone.Value.Count, size(zone.Value.Count)));
    }

    private Topology Lowered(Topology copy, Dictionary<string, int> sizes, Dictionary<string, int> fewest)
    {
        foreach (var zone in sizes.Keys.ToList())
        {
            while (sizes[zone] > fewest[zone])
            {
                sizes[zone]--;
                if (With(sizes) is not { } smaller)
                {
                    sizes[zone]++;
                    break;
                }

                copy = smaller;
            }
        }

        return copy;
    }

    /// <returns>Null where no size of its topics gives the same answers.</returns>
    private Topology? With(Dictionary<string, int> sizes)
    {
        var gone = _brokers.SelectMany(zone => zone.Value.Skip(sizes[zone.Key])).Select(broker => broker.Name).ToHashSet(StringComparer.Ordinal);
        var bare = _whole with
        {
            Nodes = [.. _whole.Nodes.Where(node => !gone.Contains(node.Name)).Select(node => node with { Hardware = null })],
            ZooKeeper = _whole.ZooKeeper is { } zooKeeper ? zooKeeper with { Hardware = null } : null,
            Kafka = _whole.Kafka is { } kafka ? kafka with { Hardware = null } : null,
            Topics = [],
        };
        var brokers = bare.Brokers.Count();
        if (Classes.Any(alike => alike.Replication > brokers) || _clusters.Any(one => IsOther(one.Answers.DifferenceOfCluster(new PlanAnswers(bare with { Exists = one.Exists }, Acks.All)))))
        {
            return null;
        }

        // How many partitions a topic has decides what is certain to be hit.
        var found = new IReadOnlyList<TopicLayout>?[Classes.Count];
        for (var partitions = Math.Max(1, brokers); partitions > 0; partitions--)
        {
            var tried = Classes.Select((alike, place) => found[place] ?? Topics(alike, bare, partitions)).ToList();
            if (tried.Contains(null))
            {
                return null;
            }

            var copy = bare with { Topics = [.. tried.SelectMany(topics => topics!)] };
            var answers = _topics.Select(one => (Whole: one.Answers, Copy: new PlanAnswers(copy, one.Acks))).ToList();
            for (var place = 0; place < found.Length; place++)
            {
                found[place] ??= tried[place]!.Any(topic => answers.Exists(one => IsOther(one.Whole.DifferenceOf(topic.Name, one.Copy)))) ? null : tried[place];
            }

            if (!found.Contains(null))
            {
                return copy with { Topics = Unlike(copy.Topics) };
            }
        }

        return null;
    }

    /// <summary>What made a difference in the layout may make none in its copy: of topics that are alike in it, those that the scenario names are enough, or else the first.</summary>
    private List<TopicLayout> Unlike(IReadOnlyList<TopicLayout> topics)
    {
        var shapes = topics.Where(topic => LastNamed(topic) is not null).Select(ShapeOf).ToHashSet();
        return [.. topics.Where(topic => LastNamed(topic) is not null || shapes.Add(ShapeOf(topic)))];

        static (int Partitions, int Replication, int Minimum, string Placement) ShapeOf(TopicLayout topic) =>
            (topic.Partitions, topic.Replication, topic.MinimumThatCounts, string.Join(';', (topic.Placement ?? []).Select(row => string.Join(' ', row))));
    }

    private bool IsOther(string? difference)
    {
        _difference = difference ?? _difference;
        return difference is not null;
    }

    /// <returns>Those of a class that the scenario names, or else its first; null where their replicas have no room.</returns>
    private List<TopicLayout>? Topics(TopicClass alike, Topology copy, int partitions)
    {
        var all = _whole.Topics.Where(topic => alike.Topics.Contains(topic.Name)).ToList();
        var rows = alike.Placed is null ? null : Rows(all, copy);
        if (rows?.Count == 0)
        {
            return null;
        }

        var named = all.Where(topic => LastNamed(topic) is not null).ToList();
        return [.. (named.Count > 0 ? named : [all[0]]).Select(topic =>
        {
            var least = 1 + (LastNamed(topic) ?? 0);
            return rows is null
                ? topic with { Partitions = Math.Max(least, Math.Min(partitions, alike.Smallest)) }
                : topic with { Partitions = Math.Max(least, rows.Count), Placement = [.. Enumerable.Range(0, Math.Max(least, rows.Count)).Select(place => rows[place % rows.Count])] };
        })];
    }

    /// <summary>The highest partition of a topic that the scenario names, or 0 where it names the topic alone; null where it does neither.</summary>
    private int? LastNamed(TopicLayout topic) => _named
        .Where(word => word == topic.Name || word.StartsWith(topic.Name + "/", StringComparison.Ordinal))
        .Select(word => int.TryParse(word[topic.Name.Length..].TrimStart('/'), NumberStyles.None, CultureInfo.InvariantCulture, out var partition) && partition < topic.Partitions ? partition : 0)
        .Select(partition => (int?)partition).Max();

    /// <summary>Every placement of some topics, with as many replicas in each zone as it has; empty where a zone has too few brokers for one.</summary>
    private List<IReadOnlyList<string>> Rows(List<TopicLayout> topics, Topology copy)
    {
        var zoneOf = _whole.Brokers.ToDictionary(broker => broker.Name, broker => broker.Zone, StringComparer.Ordinal);
        var left = copy.Brokers.ToLookup(broker => broker.Zone, broker => broker.Name);
        var rows = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        foreach (var row in topics.SelectMany(topic => topic.Placement!))
        {
            var taken = row.Where(broker => left[zoneOf[broker]].Contains(broker)).ToList();
            var placed = new List<string>();
            foreach (var broker in row)
            {
                if (taken.Contains(broker))
                {
                    placed.Add(broker);
                }
                else if (left[zoneOf[broker]].Except(taken).FirstOrDefault() is { } other)
                {
                    taken.Add(other);
                    placed.Add(other);
                }
                else
                {
                    return [];
                }
            }

            // Who leads makes a difference to a run, and the order of the others none.
            placed = [placed[0], .. placed.Skip(1).Order(StringComparer.Ordinal)];
            rows.TryAdd(string.Join(' ', placed), placed);
        }

        return [.. rows.Values];
    }
}
