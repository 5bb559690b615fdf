using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Topics get another number of replicas, or another <c>min.insync.replicas</c>. One of the two is given.</summary>
internal sealed record ReplicaCount(int? Replication, int? MinInSync)
    : Change(Remedies.SetReplicas(Replication, MinInSync), string.Join(", ", Settings(Replication, MinInSync)))
{
    private const int MostAdded = 3;

    /// <summary>Whether higher numbers come down to these.</summary>
    public bool MayLower { get; init; }

    /// <summary>The topics that it is for, by their names; null for all.</summary>
    public IReadOnlyDictionary<string, TopicLayout>? Topics { get; private init; }

    /// <summary>Whether it goes beyond the 3 replicas and 2 in sync that a plan advises.</summary>
    public bool IsUnusual => Replication > 3 || MinInSync > 2;

    /// <summary>More replicas, or more of them in sync. Those with which one broker's loss stops no write come first.</summary>
    public static IEnumerable<ReplicaCount> Raises(Topology topology)
    {
        if (topology.Topics.Count == 0)
        {
            return [];
        }

        var replicas = topology.Topics.Min(topic => topic.Replication);
        var minimum = topology.Topics.Min(topic => topic.MinInsyncReplicas);
        return from all in Enumerable.Range(replicas, 1 + Math.Clamp(topology.Brokers.Count() - replicas, 0, MostAdded))
               from needed in Enumerable.Range(minimum, Math.Max(0, all - minimum + 1))
               where all > replicas || needed > minimum
               orderby needed == all, all, needed
               select new ReplicaCount(all > replicas ? all : null, needed > minimum ? needed : null);
    }

    /// <summary>These numbers, without one that all of the topics have already.</summary>
    public static ReplicaCount Exactly(int replication, int minInSync, IReadOnlyList<TopicLayout> topics) => new(
        topics.Any(topic => topic.Replication != replication) ? replication : null,
        topics.All(topic => topic.MinInsyncReplicas == minInSync && topic.Replication != replication) ? null : minInSync)
    {
        MayLower = true,
    };

    /// <summary>The higher of each number, for the topics of all.</summary>
    public static ReplicaCount Highest(IReadOnlyList<ReplicaCount> counts)
    {
        var highest = new ReplicaCount(counts.Max(count => count.Replication), counts.Max(count => count.MinInSync));
        return counts.Any(count => count.Topics is null)
            ? highest
            : highest.Naming([.. counts.SelectMany(count => count.Topics!.Values).DistinctBy(topic => topic.Name)]);
    }

    /// <summary>Only for those of the topics that it changes. It names them, unless the topology has no others.</summary>
    public ReplicaCount For(IEnumerable<TopicLayout> topics, Topology topology)
    {
        var changed = topics.Where(Changes).ToList();
        return changed.Count == 0 || changed.Count == topology.Topics.Count ? this : Naming(changed);
    }

    public bool Changes(TopicLayout topic)
    {
        return Topics?.ContainsKey(topic.Name) != false
            && (Differs(Replication, topic.Replication) || Differs(MinInSync, topic.MinInsyncReplicas));

        bool Differs(int? wanted, int present) => wanted > present || (MayLower && wanted < present);
    }

    public override Topology Apply(Topology topology) => topology with
    {
        Topics = [.. topology.Topics.Select(topic => Topics?.ContainsKey(topic.Name) == false ? topic : Apply(topic, topology))],
    };

    private TopicLayout Apply(TopicLayout topic, Topology topology)
    {
        var wanted = Math.Min(Replication ?? topic.Replication, topology.Brokers.Count());
        var replication = MayLower ? wanted : Math.Max(wanted, topic.Replication);
        var minimum = MinInSync ?? topic.MinInsyncReplicas;
        return topic with
        {
            Replication = replication,
            MinInsyncReplicas = MayLower ? minimum : Math.Max(minimum, topic.MinInsyncReplicas),
            Placement = topic.Placement is { } rows ? ReplicaSpread.Fill(rows, replication, topology) : null,
        };
    }

    private ReplicaCount Naming(List<TopicLayout> topics) => this with
    {
        Topics = topics.ToDictionary(topic => topic.Name),
        Remedy = Remedies.GiveReplicas(NamesOf(topics), Replication, MinInSync),
    };

    /// <summary>A twin goes by the names of the user's topics that it stands in for.</summary>
    public static string NamesOf(IEnumerable<TopicLayout> topics) =>
        Names.Some([.. topics.SelectMany(topic => topic.TwinOf.DefaultIfEmpty(topic.Name)).Distinct()]);

    /// <summary>Each number that is given, such as <c>replication 3</c>.</summary>
    public static IEnumerable<string> Settings(int? replication, int? minInSync)
    {
        string?[] parts =
        [
            replication is null ? null : $"replication {replication}",
            minInSync is null ? null : $"min.insync.replicas {minInSync}",
        ];
        return parts.OfType<string>();
    }
}

/// <summary>Each partition keeps its preferred leader, and gets its other replicas in as many sites as there are.</summary>
internal sealed record ReplicaSpread() : Change(Remedies.SpreadReplicas, "replicas in different sites")
{
    /// <summary>Those that it is for, which may be Kafka's own; null for all of the team's.</summary>
    public IReadOnlySet<string>? Topics { get; init; }

    public override Topology Apply(Topology topology)
    {
        var brokers = topology.AtLaunch.Brokers.Select(broker => broker.Name).ToList();
        return topology with
        {
            Topics = [.. topology.Topics.Select(topic => Topics?.Contains(topic.Name) == false ? topic : Spread(topic))],
            OwnTopics = [.. topology.OwnTopics.Select(topic => Topics?.Contains(topic.Name) == true ? Spread(topic) : topic)],
        };

        TopicLayout Spread(TopicLayout topic)
        {
            var leaders = topic.Placement?.Select(row => row[0])
                ?? Enumerable.Range(0, topic.Partitions).Select(partition => brokers[partition % brokers.Count]);
            return topic with { Placement = Fill([.. leaders.Select(leader => new[] { leader })], topic.Replication, topology) };
        }
    }

    /// <summary>Adds brokers to each row: from the site and zone that have fewest of it, and then the least loaded.</summary>
    /// <remarks>A row that is too long loses its last brokers.</remarks>
    public static IReadOnlyList<IReadOnlyList<string>> Fill(
        IReadOnlyList<IReadOnlyList<string>> rows, int replication, Topology topology)
    {
        var brokers = topology.AtLaunch.Brokers.ToList();
        var places = topology.Brokers.ToDictionary(broker => broker.Name, broker => (broker.Zone, Site: topology.DomainOf(broker)));
        var load = rows.SelectMany(row => row).CountBy(name => name).ToDictionary();

        // A plan tries this many times, so it must not look at every broker for every replica.
        var zones = brokers.Index()
            .GroupBy(broker => places[broker.Item.Name], broker => (load.GetValueOrDefault(broker.Item.Name), broker.Index))
            .ToDictionary(zone => zone.Key, zone => new SortedSet<(int Load, int Index)>(zone));
        return [.. rows.Select(row => row.Count < replication ? Extend([.. row]) : [.. row.Take(replication)])];

        List<string> Extend(List<string> row)
        {
            while (row.Count < Math.Min(replication, brokers.Count))
            {
                var taken = row.ConvertAll(places.GetValueOrDefault);
                var idlest =
                    from zone in zones
                    from broker in zone.Value.Where(broker => !row.Contains(brokers[broker.Index].Name)).Take(1)
                    select (Place: zone.Key, Broker: broker);
                var (own, next) = idlest.MinBy(choice => (
                    taken.Count(place => place.Site == choice.Place.Site),
                    taken.Count(place => place.Zone == choice.Place.Zone),
                    choice.Broker));
                row.Add(brokers[next.Index].Name);
                zones[own].Remove(next);
                zones[own].Add((next.Load + 1, next.Index));
            }

            return row;
        }
    }
}
