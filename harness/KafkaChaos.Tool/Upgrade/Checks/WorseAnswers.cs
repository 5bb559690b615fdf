namespace KafkaChaos.Tool;

/// <summary>Compares what <c>plan</c> answers before and after each stage of an upgrade.</summary>
internal static class WorseAnswers
{
    private const string Optional = $"To leave that stage out, add {UpgradeGoal.NoFinalize}. "
        + "The cluster then runs the new release without its new features.";

    /// <summary>The same stages, each with what it takes away.</summary>
    public static List<UpgradeStage> AddTo(List<UpgradeStage> stages, Topology today, UpgradeFacts facts)
    {
        // Nothing can be said of places that are unknown, or of controllers that stand somewhere already.
        if (today.Kafka is null || today.HidesVoters || today.UnknownValues.HasAny(Deciding.Zones)
            || UnfinishedMigration.HasBegun(today))
        {
            return stages;
        }

        var before = today.AtLaunch;
        return [.. stages.Select((stage, index) =>
        {
            var after = After(before, stage, facts);
            var losses = ReferenceEquals(after, before) ? [] : OfLosses(before, after).Concat(OfRebuild(before, after));
            var worse = losses.Select(loss => $"After stage {index + 1}, {loss}").ToList();
            before = after;
            var isOptional = worse.Count > 0 && stage.Work == UpgradeWork.Finalize && ReferenceEquals(stage, stages[^1]);
            return stage with { TakesAway = isOptional ? [.. worse, Optional] : worse };
        })];
    }

    private static Topology After(Topology topology, UpgradeStage stage, UpgradeFacts facts) => stage.Work switch
    {
        UpgradeWork.Software => topology with { Kafka = topology.Kafka! with { Version = stage.To } },
        UpgradeWork.End => topology with
        {
            Kafka = topology.Kafka! with { Metadata = MetadataMode.KRaft },
            ZooKeeper = null,
            Nodes = [.. topology.Brokers, .. facts.Controllers],
            Deployment = topology.Deployment with { IsDynamic = false },
        },
        _ when facts.Platform.IsByHand && DynamicQuorumChecks.IsMadeDynamic(topology, stage) =>
            topology with { Deployment = topology.Deployment with { IsDynamic = true } },
        _ => topology,
    };

    private static IEnumerable<string> OfRebuild(Topology before, Topology after)
    {
        var earlier = RebuildOutlook.BySite(before);
        return
            from site in RebuildOutlook.BySite(after)
            where earlier.ContainsKey(site.Key) && site.Value.Price > earlier[site.Key].Price
            group site.Key by (Before: earlier[site.Key].Text, After: site.Value.Text) into alike
            select $"without site {Names.Or(alike)}, the quorum {alike.Key.After}. "
                + $"Before it, the quorum {alike.Key.Before}.";
    }

    private static IEnumerable<string> OfLosses(Topology before, Topology after)
    {
        var earlier = RowsOf(before);
        return
            from place in RowsOf(after)
            where earlier.ContainsKey(place.Key)
            from harm in NewHarms(earlier[place.Key], place.Value)
            group place.Key by harm into alike
            select $"without {Names.Or(alike)}, {alike.Key}.";
    }

    private static IEnumerable<string> NewHarms(PlanRow before, PlanRow after)
    {
        var isWorse = AnswersOf(before).Zip(AnswersOf(after)).Any(cell => cell.Second > cell.First);
        if (isWorse && LossEffect.Stops(after) is { } stops && stops != LossEffect.Stops(before))
        {
            yield return $"{stops}. Before it, {LossEffect.Stops(before) ?? "everything goes on"}";
        }

        bool[] causes = [true, false];
        if (causes.Any(byKill => LossEffect.LosesRecords(after, byKill) && !LossEffect.LosesRecords(before, byKill)))
        {
            yield return "acknowledged records can be lost where they couldn't before";
        }

        static IEnumerable<Answer?> AnswersOf(PlanRow row) => row.Topics
            .SelectMany(topic => new Cell?[] { topic.Readable, topic.Writable })
            .Concat([row.Quorum, row.Groups])
            .Select(cell => cell?.Answer);
    }

    // A zone that is a whole site has no answer of its own.
    private static Dictionary<string, PlanRow> RowsOf(Topology topology)
    {
        var table = new LossTable(topology, Acks.All);
        Unit[] units = topology.UnknownValues.HasAny(Deciding.Sites) ? [Unit.Zone] : [Unit.Domain, Unit.Zone];
        var places =
            from unit in units
            from place in topology.Nodes.GroupBy(node => topology.PlaceOf(node, unit), node => node.Name)
            select (Name: $"{unit.Noun()} {place.Key}", Unit: unit, Nodes: place.ToList());
        return places.DistinctBy(place => string.Join(' ', place.Nodes))
            .ToDictionary(place => place.Name, place => table.Row(LossKind.Single, place.Unit, place.Name, place.Nodes, 1));
    }
}
