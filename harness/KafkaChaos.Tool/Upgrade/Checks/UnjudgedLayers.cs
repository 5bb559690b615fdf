namespace KafkaChaos.Tool;

/// <summary>What stands between a team's files and Apache's jars. No plan knows all of its rules.</summary>
internal static class UnjudgedLayers
{
    /// <param name="topology">The cluster before the upgrade.</param>
    /// <param name="platform">Who carries it out.</param>
    /// <param name="stages">Of the upgrade. Software that none of them replaces doesn't count.</param>
    public static List<string> Of(Topology topology, UpgradePlatform platform, IReadOnlyList<UpgradeStage> stages)
    {
        var manager = topology.Deployment.Operator ?? (platform.IsByHand ? null : platform.Name);
        if (manager is not null)
        {
            return [manager == Deployment.Msk ? manager : $"the {manager} operator"];
        }

        var images = stages.Select(stage => stage.Software).Distinct()
            .SelectMany(kind => ImagesOf(topology, kind)).Distinct().ToList();
        var isConfluent = stages.Any(stage => ProjectVersion.IsConfluent(stage.Software, stage.To));
        return images.Count > 0 ? [$"the {Plurals.Noun(images.Count, "image")} {Names.And(images)}"]
            : isConfluent ? ["what Confluent Platform adds"]
            : [];
    }

    private static IEnumerable<string> ImagesOf(Topology topology, NodeKind kind)
    {
        var (fact, named) = kind == NodeKind.Kafka
            ? (FactNames.VendorImage, topology.Kafka?.TeamImage)
            : (FactNames.ZooKeeperVendorImage, topology.ZooKeeper?.TeamImage);
        var found = (topology.Original?.FactsOf(fact) ?? []).Select(image => image.Value);
        return found.Append(named?.Name).OfType<string>();
    }
}
