using static KafkaChaos.Tool.UpgradeUrgency;

namespace KafkaChaos.Tool;

/// <summary>An ensemble on its way from one release to a later one. Both are Apache's.</summary>
internal sealed record EnsembleUpgrade(Topology Topology, EnsembleSettings Stated, Version From, Version To)
{
    public const string Manual = "ZooKeeper's administrator's guide";

    public string Target => $"ZooKeeper {To}";

    public bool IsStandalone => Topology.Ensemble.Count() == 1;

    /// <summary>The suppliers of a TLS context that the new release's client port no longer loads.</summary>
    public List<StatedSetting> IgnoredSuppliers => Brings("3.9.0") ? Stated.Find("ssl.context.supplier.class") : [];

    /// <summary>Whether the upgrade brings a change, which came with the given release of each line.</summary>
    public bool Brings(params string[] releases) =>
        Reaches(releases) && !VersionRule.HasChange(From, [.. releases.Select(Version.Parse)]);

    /// <summary>Whether the new release has a change.</summary>
    public bool Reaches(params string[] releases) => VersionRule.HasChange(To, [.. releases.Select(Version.Parse)]);
}

/// <summary>What stands in the way of an upgrade of ZooKeeper, and what is different afterward.</summary>
internal static class ZooKeeperUpgradeChecks
{
    /// <param name="topology">With a ZooKeeper, and with or without Kafka.</param>
    /// <param name="toZooKeeperVersion">A later release.</param>
    public static IEnumerable<UpgradeObstacle> Of(Topology topology, string toZooKeeperVersion)
    {
        var upgrade = new EnsembleUpgrade(
            topology,
            EnsembleSettings.Of(topology),
            ProjectVersion.Of(NodeKind.ZooKeeper, topology.ZooKeeper!.Version),
            ProjectVersion.Of(NodeKind.ZooKeeper, toZooKeeperVersion));
        return
        [
            .. Doubts(upgrade),
            .. RollingRestart(upgrade),
            .. FirstSnapshot(upgrade),
            .. new ZooKeeperSettingChecks(upgrade).Obstacles(),
            .. new ZooKeeperLoginChecks(upgrade).Obstacles(),
            .. new ZooKeeperNeighbors(upgrade).Obstacles(),
            .. JavaChecks.OfZooKeeper(topology, toZooKeeperVersion),
        ];
    }

    private static IEnumerable<UpgradeObstacle> Doubts(EnsembleUpgrade upgrade)
    {
        const string Import = "the import";
        if (upgrade.Stated.IsUnread)
        {
            var options = upgrade.Stated.Facts[ZooKeeperFact.Unread].Where(fact => fact.Value == "options").ToList();
            var doubt = new UpgradeObstacle(
                Unknown,
                "The import did not see all of ZooKeeper's zoo.cfg and options, and one of them can end the quorum.",
                "Import the zoo.cfg that a server runs with, too, with its java.env and JAAS file beside it.",
                Import);
            const string Copy = "Copy the options to SERVER_JVMFLAGS in a java.env beside zoo.cfg, and import again.";
            yield return options.Count == 0 ? doubt : doubt.At(options) with { Do = Copy };
        }

        if (upgrade.Stated.HasAssumedRelease)
        {
            var what = $"Nothing names the release of your ZooKeeper, so {upgrade.From} is only assumed.";
            yield return new(Unknown, what, "Import again with --zookeeper-version.", Import);
        }

        var newest = ZooKeeperKeys.Table.Releases[^1];
        if (upgrade.To > newest)
        {
            yield return new(
                upgrade.To.ToString(2) == newest.ToString(2) ? Check : Unknown,
                $"What {upgrade.Target} accepts is inferred from the jars of {newest}.",
                "Read its release notes, and try it with run upgrade.",
                $"the jars of ZooKeeper {newest}");
        }
    }

    // A server of 3.4 may have no snapshot, and the first releases that accept that have bugs.
    private static IEnumerable<UpgradeObstacle> FirstSnapshot(EnsembleUpgrade upgrade)
    {
        const string Remedy = "Go to 3.5.10, or to 3.6.4 or later.";
        if (!upgrade.Brings("3.5.0") || !upgrade.Reaches("3.5.6"))
        {
            yield break;
        }

        if (upgrade.IsStandalone && !upgrade.Reaches("3.5.7"))
        {
            var what = $"A single server that has no snapshot yet loses its data on {upgrade.Target}.";
            yield return new(MustChange, what, Remedy, "ZOOKEEPER-3644");
        }

        if (!upgrade.IsStandalone && !upgrade.Reaches("3.5.10", "3.6.4"))
        {
            var what = $"A follower of {upgrade.Target} may write no first snapshot, "
                + $"and then doesn't start without {VersionRule.TrustEmptySnapshot}.";
            yield return new(Check, what, Remedy, "ZOOKEEPER-3781");
        }
    }

    private static IEnumerable<UpgradeObstacle> RollingRestart(EnsembleUpgrade upgrade)
    {
        // The official image has a dataLogDir without being told.
        var dataFolders = upgrade.Stated.ValuesOf("dataDir", "");
        var logFolders = upgrade.Stated.Find("dataLogDir")
            .Where(folder => folder.Value is null || !dataFolders.Contains(folder.Value))
            .Concat(upgrade.Stated.Facts[ZooKeeperFact.ImageWithoutClientPort]).ToList();
        if (upgrade.From == new Version(3, 4, 11) && !upgrade.IsStandalone && logFolders.Count > 0)
        {
            yield return new UpgradeObstacle(
                MustChange,
                $"ZooKeeper 3.4.11 swaps dataDir and dataLogDir, and {upgrade.To} doesn't start with such folders.",
                "While a server is stopped for its upgrade or rollback, back up and swap its two version-2 folders.",
                "ZOOKEEPER-2960, ZOOKEEPER-2967").At(logFolders);
        }

        if (upgrade.Brings("3.4.6") && upgrade.Reaches("3.5.0") && !upgrade.IsStandalone)
        {
            yield return new(
                MustChange,
                $"Servers of {upgrade.From} and {upgrade.To} can't elect a leader together.",
                "Upgrade ZooKeeper to 3.4.14 first.",
                "ZooKeeper's manual of dynamic reconfiguration");
        }

        var wildcards = upgrade.Stated.Facts[ZooKeeperFact.WildcardAddress];
        var isFixed = upgrade.Reaches("3.5.8", "3.6.1");
        var hasBugToday = upgrade.Brings("3.5.8", "3.6.1") && !upgrade.Brings("3.5.0");
        if (wildcards.Any() && upgrade.Reaches("3.5.0") && (!isFixed || hasBugToday))
        {
            var affected = isFixed ? upgrade.From : upgrade.To;
            yield return new UpgradeObstacle(
                isFixed ? Check : MustChange,
                $"With 0.0.0.0 in its list, a server of {affected} may not rejoin after a restart.",
                "List every server by its host name, and set quorumListenOnAllIPs=true.",
                "ZOOKEEPER-2164").At(wildcards);
        }
    }
}
