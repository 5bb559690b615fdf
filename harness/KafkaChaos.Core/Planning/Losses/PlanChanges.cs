using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>The rules for what would let a topology survive the loss of a machine or a site, and what would not.</summary>
internal sealed class PlanChanges(Topology topology, TopicAcks acks, IReadOnlyList<PlanRow> domains)
{
    private const int Sites = NodeSpread.Sites;

    private readonly List<string> _voters = DomainsOf(topology, QuorumRules.VotersOf(topology));
    private readonly List<string> _brokers = DomainsOf(topology, topology.Brokers);

    // Domains without which there is no quorum.
    private readonly List<PlanRow> _fatal = [.. domains.Where(row => row.Quorum is { Answer: not Answer.Yes })];

    // Classes of topics that some domain's loss stops or robs, for want of replicas. Without a quorum, all topics are in doubt.
    // Replicas are judged for acks=all, which is advised with them.
    private readonly List<TopicCells> _weak = [.. (acks.Weakest == Acks.All ? domains : SiteLosses(topology, Acks.All))
        .SelectMany(row => row.Topics.Where(topic => topic.Writable.Answer == Answer.No || topic.LostByPowerLoss.Answer == Answer.Yes
            || (row.Quorum is not { Answer: not Answer.Yes } && (topic.Writable.Answer != Answer.Yes || topic.LostByPowerLoss.Answer != Answer.No))))
        .DistinctBy(topic => topic.Topics[0])];

    /// <summary>What a reader should know of a witness that is there.</summary>
    public string? Witness => !topology.HidesVoters && _fatal.Count == 0 && _brokers.Count > 0 && _voters.Except(_brokers).ToList() is { Count: > 0 } witnesses
        ? $"{Names.And(witnesses)} is a witness: it has a vote and no broker. It keeps the quorum if another site is lost. It holds no replica, so it protects no records."
        : null;

    private LossTable Table => field ??= new(topology, acks);

    /// <summary>The changes of somebody who follows the rules until they advise nothing new. They name no node.</summary>
    public static IReadOnlyList<Change> Followed(Topology topology, TopicAcks acks)
    {
        var changes = new List<Change>();
        for (var before = -1; changes.Count > before;)
        {
            before = changes.Count;
            var layout = Change.Of(changes).Apply(topology);
            var advised = new PlanChanges(layout, acks, SiteLosses(layout, acks)).Find().SelectMany(change => change.Parts);
            changes = [.. changes.UnionBy(advised, change => change.Remedy)];
        }

        return changes;
    }

    /// <summary>The next changes that move no node to another zone.</summary>
    public static IEnumerable<Change> OfSettings(Topology topology, TopicAcks acks)
    {
        var rules = new PlanChanges(topology, acks, SiteLosses(topology, acks));
        foreach (var change in rules.Find().Where(change => change.Parts.Count > 0))
        {
            if (!change.Parts.Any(part => part is NodeSpread or ZonePerSite))
            {
                yield return change;
            }
        }

        if (rules.OfTransactions() is { } ofTransactions)
        {
            yield return ofTransactions;
        }
    }

    private IEnumerable<Change> Find()
    {
        if (OfMachines() is { } ofMachines)
        {
            yield return ofMachines;
        }

        var ofSites = OfTooFewSites();
        if (ofSites is not null)
        {
            yield return ofSites;
        }

        if (_fatal.Count > 0 && _voters.Count >= Sites)
        {
            yield return Change.Of(SpreadVoters());
        }

        if (_weak.Count > 0 && (_brokers.Count < Sites ? OfCountsAfter(ofSites!) : OfReplicas()) is { } ofReplicas)
        {
            yield return ofReplicas;
        }

        if (OfConsumerGroups() is { } ofGroups)
        {
            yield return ofGroups;
        }

        if (acks.Weakest != Acks.All && domains.Any(row => LossEffect.LosesRecords(row, byKill: false)))
        {
            yield return AcksAll.For(acks.Load) with { Why = "Without acks=all, replicas don't protect acknowledged records." };
        }
    }

    /// <summary>What protects records, but costs more than a better place for replicas.</summary>
    public string? Flush => acks.Weakest == Acks.All && domains.Any(row => LossEffect.LosesRecords(row, byKill: false)) && topology.Kafka?.Settings.GetValueOrDefault("log.flush.interval.messages") != "1"
        ? "log.flush.interval.messages=1 also protects acknowledged records from a power loss, but writes each one to disk first. It doesn't keep the cluster available."
        : null;

    private static List<PlanRow> SiteLosses(Topology layout, TopicAcks acks)
    {
        var table = new LossTable(layout, acks);
        var sites = Loss.Domains(layout).SelectMany(alike => alike.Members);
        return [.. sites.Select(site => table.Row(LossKind.Single, Unit.Domain, site.Name, site.Nodes, 1))];
    }

    /// <summary>The smallest spread with which the loss of a machine does the least harm; null if none helps.</summary>
    private Change? OfMachines()
    {
        var best = MachineSpread.Ways(topology).MinBy(spread => HarmOfMachines(spread.Apply(topology)));
        return best is not null && HarmOfMachines(best.Apply(topology)) < HarmOfMachines(topology)
            ? best with { Why = "Nodes on one machine fail together." }
            : null;
    }

    // A node without a named machine has its own. All layouts share one table, so that their columns compare.
    private int HarmOfMachines(Topology layout)
    {
        var rows = Loss.Machines(layout).Concat(Loss.Nodes(layout))
            .Select(alike => Table.Row(LossKind.Single, alike.Unit, "", alike.Members[0].Nodes, 1));
        return rows.Max(row => row.Badness.Sum());
    }

    private Change? OfTooFewSites()
    {
        var needsBrokers = _weak.Count > 0 && _brokers.Count < Sites;
        if (_fatal.Count == 0 || _voters.Count >= Sites)
        {
            return needsBrokers ? Change.Of(SpreadBrokers(topology)) : null;
        }

        var voters = SpreadVoters();
        if (!needsBrokers)
        {
            return Change.Of(voters);
        }

        // A combined node takes its broker along.
        var movesBrokers = voters is not null && topology.Brokers.Any(broker => voters.Moved.ContainsKey(broker.Name));
        var brokers = SpreadBrokers(movesBrokers ? voters!.Apply(topology) : topology);
        return Change.Of(voters, brokers);
    }

    private NodeSpread? SpreadVoters() =>
        topology.ZooKeeper is { Groups.Count: > 0 } ? null : NodeSpread.Of(topology, ofVoters: true, NodeSpread.VotersInSites(topology));

    private static NodeSpread? SpreadBrokers(Topology layout) => NodeSpread.Of(layout, ofVoters: false, Sites);

    private List<TopicLayout> WeakTopics()
    {
        var byName = topology.Topics.ToLookup(topic => topic.Name);
        return [.. _weak.SelectMany(alike => alike.Topics).Select(name => byName[name].First())];
    }

    private Change? OfCountsAfter(Change spread)
    {
        var layout = spread.Apply(topology);
        return UsualReplicas(topology, new PlanChanges(layout, Acks.All, SiteLosses(layout, Acks.All)).WeakTopics());
    }

    private Change OfReplicas()
    {
        var weak = WeakTopics();
        if (UsualReplicas(topology, weak) is { } ofCounts)
        {
            return ofCounts;
        }

        var settings = ClusterSettings.Of(topology);
        var unclean = weak.FindAll(topic => settings.HasUncleanElectionsWith(topic.UncleanElections));
        if (unclean.Count == 0)
        {
            // Those that Kafka places must not keep the advice for the others back.
            var placed = weak.FindAll(topic => topic.Placement is not null);
            return OfPlacement(NamesOf(topology, placed), [.. placed.Select(topic => topic.Name)], isPlaced: placed.Count > 0);
        }

        var own = unclean.Where(topic => topic.UncleanElections == true).Select(topic => topic.Name).ToList();
        return Advise(
            $"turn off unclean.leader.election.enable{(own.Count > 0 ? $" for {Names.Some(own)}" : "")}",
            "It lets a replica lead that lacks acknowledged records.",
            new CleanElections());
    }

    /// <summary>Replication 3 and min.insync.replicas 2; null if the topics have that.</summary>
    public static Change? UsualReplicas(Topology topology, List<TopicLayout> weak)
    {
        var unusual = weak.Where(topic => topic is not { Replication: 3, MinInsyncReplicas: 2 }).ToList();
        if (unusual.Count == 0)
        {
            return null;
        }

        var count = ReplicaCount.Exactly(3, 2, unusual).For(unusual, topology);
        var told = topology.HasUnknownTopics ? new ReplicaCount(3, 2) : count;
        return Advise(
            Remedies.Clause(Remedies.GiveReplicas(NamesOf(topology, unusual), told.Replication, told.MinInSync)),
            "Then a partition can lose any one replica: two are left, which is enough to write, "
                + "and an acknowledged record is on one of them.",
            count);
    }

    private static string NamesOf(Topology topology, List<TopicLayout> topics) =>
        topology.HasUnknownTopics ? "your topics" : ReplicaCount.NamesOf(topics);

    private Change OfPlacement(string names, HashSet<string> topics, bool isPlaced)
    {
        if (isPlaced)
        {
            var how = topology.Brokers.All(broker => broker.ExistingId is not null) ? " (--fix moves.json writes the moves)" : "";
            return Advise(
                $"move replicas of {names} to other sites{how}",
                "One site holds too many replicas of a partition.",
                new ReplicaSpread { Topics = topics });
        }

        return topology.Kafka switch
        {
            { Racks: false } => Advise(
                "turn on rack awareness",
                "Without broker.rack, Kafka may put all replicas of a partition into one zone.",
                new RackAwareness()),
            { RackNames.Count: > 0 } => Advise(
                "give each broker its zone as broker.rack",
                "Kafka spreads replicas over racks, and yours don't keep them in different sites.",
                new RackAwareness()),
            _ => Change.Of(new ReplicaSpread(), new ZonePerSite()),
        };
    }

    // Consumer groups depend on a topic that Kafka creates by settings of its own, whatever the other topics have.
    private Change? OfConsumerGroups()
    {
        var stop = domains.Any(row => row is { Groups.Answer: not Answer.Yes, Quorum: not { Answer: not Answer.Yes } });
        if (!stop || topology.Brokers.Count() < Sites)
        {
            return null;
        }

        var offsets = TopicClass.Offsets(topology, ClusterSettings.Of(topology));
        if (offsets.Replication < Sites)
        {
            return offsets.Placed is null
                ? Advise(
                    "set offsets.topic.replication.factor to 3",
                    "Consumer groups keep their offsets in __consumer_offsets. If that topic exists already, reassign its partitions, too.",
                    BrokerSetting.OffsetReplicas(Sites))
                : Advise(
                    "reassign __consumer_offsets to 3 replicas",
                    "Consumer groups keep their offsets there. offsets.topic.replication.factor only holds when Kafka creates that topic.",
                    BrokerSetting.OffsetReplicas(Sites));
        }

        // In two sites, one has most of an odd number of replicas. One more evens that out.
        var evened = offsets.Replication + 1;
        if (_brokers.Count == 2 && offsets.Placed is null && evened <= topology.Brokers.Count()
            && KeepsGroups(BrokerSetting.OffsetReplicas(evened)))
        {
            return Advise(
                $"set offsets.topic.replication.factor to {evened}",
                "Then each site has enough replicas of __consumer_offsets. If that topic exists already, reassign it, too.",
                BrokerSetting.OffsetReplicas(evened));
        }

        // However well they are spread, one site holds its share of the replicas.
        var left = offsets.Replication - (int)Math.Ceiling((double)offsets.Replication / Math.Max(Sites, _brokers.Count));
        if (offsets.MinInsyncReplicas > left)
        {
            return Advise(
                $"lower min.insync.replicas of the brokers to {left}",
                "It also holds for __consumer_offsets, in which consumer groups keep their offsets.",
                BrokerSetting.Of("min.insync.replicas", left));
        }

        // With weak topics, the advice on their placement comes first.
        return _weak.Count > 0 ? null
            : _brokers.Count < Sites ? SpreadBrokers(topology)
            : OfPlacement(offsets.Topics[0], [offsets.Topics[0]], isPlaced: offsets.Placed is not null);
    }

    private Change? OfTransactions()
    {
        if (domains.All(KeepsTransactions))
        {
            return null;
        }

        var own = Table.Transactions!;
        var spread = OfPlacement(own.Topics[0], [own.Topics[0]], isPlaced: true);
        if (own.Placed is not null && SiteLosses(spread.Apply(topology), acks).TrueForAll(KeepsTransactions))
        {
            return spread;
        }

        var minimum = BrokerSetting.Of("transaction.state.log.min.isr", 2);
        var (three, four) = (BrokerSetting.TransactionReplicas(Sites), BrokerSetting.TransactionReplicas(Sites + 1));
        BrokerSetting[][] ways = [[minimum], [three], [three, minimum], [four], [four, minimum]];
        var helpful =
            from way in ways
            where SiteLosses(Change.Of(way).Apply(topology), acks).TrueForAll(KeepsTransactions)
            select Advise(
                $"for transactions, set {Names.And(way.Select(setting => $"{setting.Name} to {setting.Value}"))}",
                "They keep their state in __transaction_state. If that topic exists already, change it, too.",
                way);
        return helpful.FirstOrDefault();

        static bool KeepsTransactions(PlanRow row) =>
            row is not { Transactions.Answer: not Answer.Yes, Quorum: not { Answer: not Answer.Yes } };
    }

    private bool KeepsGroups(Change change) =>
        SiteLosses(change.Apply(topology), acks).TrueForAll(row => row.Groups?.Answer == Answer.Yes);

    /// <param name="what">Such as <c>use acks=all</c>.</param>
    /// <param name="why">In sentences.</param>
    /// <param name="edits">What somebody does who follows it; none if only the cluster's owner can tell.</param>
    private static Change Advise(string what, string why, params IEnumerable<Change?> edits) =>
        Change.Of(edits) with { Remedy = Names.Sentence(what), Why = why };

    private static List<string> DomainsOf(Topology topology, IEnumerable<Node> nodes) =>
        [.. nodes.Select(topology.DomainOf).Distinct()];
}
