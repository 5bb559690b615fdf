using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Makes plans.</summary>
internal static class Plans
{
    /// <param name="name">Of the scenario or the topology file.</param>
    /// <param name="topology">What is planned.</param>
    /// <param name="acks">The producer's.</param>
    /// <param name="scope">Which losses of several at once to look at.</param>
    /// <exception cref="FormatException">A setting that a rule needs is no number.</exception>
    public static Plan Of(string name, Topology topology, Acks acks, PlanScope scope) => Of(name, topology, acks, scope, null);

    /// <param name="name">As above, and so are the others.</param>
    /// <param name="topology">What is planned.</param>
    /// <param name="acks">The producer's.</param>
    /// <param name="scope">Which losses of several at once to look at.</param>
    /// <param name="looked">Told of each of these losses: how many were looked at, and how many there are.</param>
    internal static Plan Of(string name, Topology topology, TopicAcks acks, PlanScope scope, Action<long, long>? looked = null)
    {
        // Spare nodes don't run until a step adds them, so they have no vote and no replica.
        topology = topology.AtLaunch;
        var table = new LossTable(topology, acks);
        var units = Loss.All(topology);
        var single = SingleLosses(topology, table);
        var parts = single.ToDictionary(row => (row.Unit, row.Name), row => row.Badness);
        var rows = new List<PlanRow>(single);
        var counts = new List<PlanCount>();
        var all = units.Sum(unit => (scope.Pairs ? unit.Count * (unit.Count + 1L) / 2 : 0) + (scope.Transient ? (long)unit.Count * units[0].Count : 0));
        var done = 0L;
        foreach (var unit in units.Where(unit => unit.Count > 0))
        {
            if (scope.Pairs)
            {
                Add(LossKind.Pair, unit[0].Unit, Pairs(unit, table, parts));
            }

            if (scope.Transient)
            {
                Add(LossKind.WhileRestarting, unit[0].Unit, WhileRestarting(unit, units[0], table, parts));
            }
        }

        // No change of the layout makes up for the storage, so the advice is for disks that last.
        var advice = new PlanChanges(topology, acks, single.FindAll(row => row.Unit == Unit.Domain));
        var target = new TargetLayout(topology, new(acks));
        rows = WithStorage(topology, table, rows);
        var domains = rows.FindAll(row => row is { Kind: LossKind.Single, Unit: Unit.Domain });
        IReadOnlyList<string> answer =
        [
            .. topology.HidesVoters ? ["If the quorum survives, this holds:"] : Array.Empty<string>(),
            .. PlanAnswer.Of(topology, rows, counts),
            .. new[] { target.Sentence }.OfType<string>(),
            .. UnknownPlaces.SharedSites(topology, table),
            .. UnknownPlaces.OfPlan(topology),
        ];
        var warnings = PlanWarnings.Of(topology, acks).ToList();
        var pause = new UsualPause(topology, ClusterSettings.Of(topology)).Describe(single);
        var rebuild = RebuildOutlook.Of(topology);
        var ofLoad = new[] { rebuild, pause, new LoadGrowth(topology).Describe(single) }.OfType<string>().ToList();
        List<string> notes = [.. warnings, .. ofLoad, .. PlanNotes.Of(topology, acks)];
        return new Plan(name, acks.Weakest, table.Topics, notes, rows, counts, PlanMeaning.Of(topology, answer, domains, advice, target))
        {
            TopicAcks = acks,
            Answer = answer,
            Target = target,
            Partitions = PartitionLoss.Of(topology, single, acks),
            Links = LinkLoss.All(topology, acks, table, looked),
            Warnings = warnings,
            Pause = pause,
        };

        void Add(LossKind kind, Unit unit, IEnumerable<(PlanRow Row, bool Said)> found)
        {
            var (losses, said) = (0L, 0L);
            var news = new Dictionary<string, PlanRow>(StringComparer.Ordinal);
            var ids = new Dictionary<Cell, int>(ReferenceEqualityComparer.Instance);
            foreach (var (row, isSaid) in found)
            {
                looked?.Invoke(++done, all);
                losses += row.Alike;
                if (isSaid)
                {
                    said += row.Alike;
                    continue;
                }

                var key = string.Join(' ', row.Cells.Select(cell => cell is null ? 0 : ids.TryGetValue(cell, out var id) ? id : ids[cell] = ids.Count + 1));
                news[key] = news.TryGetValue(key, out var first) ? first with { Alike = first.Alike + row.Alike } : row;
            }

            rows.AddRange(news.Values);
            counts.Add(new PlanCount(kind, unit, losses, said));
        }
    }

    /// <summary>A row for each node, machine, zone and site.</summary>
    internal static List<PlanRow> SingleLosses(Topology topology, LossTable table) =>
    [
        .. from loss in Loss.All(topology).SelectMany(unit => unit)
           from member in loss.Members
           select table.Row(LossKind.Single, loss.Unit, member.Name, member.Nodes, 1) with
           {
               Role = loss.Unit == Unit.Node ? RoleOf(topology.NodeNamed(member.Name)) : null,
               ShortName = loss.Unit == Unit.Domain ? ShortNameOfSite(topology, member.Nodes[0]) : null,
           },
    ];

    /// <summary>A plan of single losses for a decision. It has no words and no target, whose search plans many times.</summary>
    internal static Plan OfLosses(Topology topology, TopicAcks acks)
    {
        topology = topology.AtLaunch;
        var table = new LossTable(topology, acks);
        var single = SingleLosses(topology, table);
        return new("", acks.Weakest, table.Topics, [], WithStorage(topology, table, single), [], [])
        {
            TopicAcks = acks,
            Partitions = PartitionLoss.Of(topology, single, acks),
        };
    }

    /// <summary>The single losses, with the harm that shared folders and storage which doesn't last add.</summary>
    internal static List<PlanRow> WithStorage(Topology topology, TopicAcks acks)
    {
        var table = new LossTable(topology, acks);
        return WithStorage(topology, table, SingleLosses(topology, table));
    }

    private static List<PlanRow> WithStorage(Topology topology, LossTable table, List<PlanRow> rows)
    {
        var shared = new SharedFolders(topology);
        return rows.ConvertAll(row => shared.Apply(row, table)).ConvertAll(new VolatileData(topology).Apply);
    }

    private static IEnumerable<(PlanRow Row, bool Said)> Pairs(
        IReadOnlyList<Loss> losses, LossTable table, Dictionary<(Unit Unit, string Name), int[]> parts)
    {
        for (var one = 0; one < losses.Count; one++)
        {
            for (var other = one; other < losses.Count; other++)
            {
                var (first, second) = (losses[one].Members, losses[other].Members);
                if (one == other && first.Count < 2)
                {
                    continue;
                }

                var (a, b) = (first[0], one == other ? first[1] : second[0]);
                var alike = one == other ? first.Count * (first.Count - 1) / 2 : first.Count * second.Count;
                var unit = losses[one].Unit;
                var row = table.Row(LossKind.Pair, unit, $"{a.Name} + {b.Name}", [.. a.Nodes, .. b.Nodes], alike);
                yield return (row, IsSaid(row, parts[(unit, a.Name)], parts[(unit, b.Name)]));
            }
        }
    }

    private static IEnumerable<(PlanRow Row, bool Said)> WhileRestarting(
        IReadOnlyList<Loss> losses, IReadOnlyList<Loss> nodes, LossTable table, Dictionary<(Unit Unit, string Name), int[]> parts)
    {
        foreach (var loss in losses)
        {
            var (name, lost) = loss.Members[0];
            var down = lost.ToHashSet(StringComparer.Ordinal);
            foreach (var node in nodes)
            {
                var others = node.Members.Where(member => !down.Contains(member.Name)).ToList();
                if (others.Count == 0)
                {
                    continue;
                }

                var row = table.Row(
                    LossKind.WhileRestarting, loss.Unit, $"{name} while {others[0].Name} restarts", [.. lost, others[0].Name], loss.Members.Count * others.Count);
                yield return (row, IsSaid(row, parts[(loss.Unit, name)], parts[(Unit.Node, others[0].Name)]));
            }
        }
    }

    internal static string RoleOf(Node node) => node switch
    {
        { Kind: NodeKind.ZooKeeper } => "ZooKeeper node",
        { IsBroker: true } => "broker",
        _ => "controller",
    };

    /// <summary>Whether no cell is worse than in the worse of the parts.</summary>
    private static bool IsSaid(PlanRow row, int[] one, int[] other)
    {
        var badness = row.Badness;
        for (var column = 0; column < badness.Length; column++)
        {
            if (badness[column] > Math.Max(one[column], other[column]))
            {
                return false;
            }
        }

        return true;
    }

    private static string? ShortNameOfSite(Topology topology, string node)
    {
        var site = topology.DomainOf(topology.NodeNamed(node));
        var zones = topology.Zones.Where(zone => zone.Domain == site).Select(zone => zone.Name).ToList();

        // An import names a site by joining its zones, which then needn't be listed again.
        var namesItsZones = site.Split('-').Order().SequenceEqual(zones.SelectMany(zone => zone.Split('-')).Order());
        return namesItsZones ? $"site {site}" : null;
    }
}
