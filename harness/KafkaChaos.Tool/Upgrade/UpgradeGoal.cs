namespace KafkaChaos.Tool;

/// <summary>What <c>--to</c> asks for: a release of Kafka, one of ZooKeeper, KRaft, or several of these with commas.</summary>
/// <param name="Kafka">The release with which the brokers end; null if only ZooKeeper changes.</param>
/// <param name="ZooKeeper">Null if it keeps its release.</param>
/// <param name="EndsOnKRaft">Whether that was asked for, or the new Kafka has no other mode.</param>
internal sealed record UpgradeGoal(string? Kafka, string? ZooKeeper, bool EndsOnKRaft)
{
    public const string KRaftWord = "kraft";
    public const string Examples = "4.3.1, kraft or zookeeper:3.9.4, or one of each, as in 3.9.2,zookeeper:3.9.4";
    public const string NoFinalize = "--no-finalize";
    public const string NotFinalized =
        "The last stage is left out, so the metadata version and the quorum stay as they are, and new features stay off.";

    /// <summary>Whether the way may end by raising the metadata version, which the new release doesn't need.</summary>
    public bool Finalizes { get; init; } = true;

    /// <summary>The release by which a plan names its end.</summary>
    public Release Target => Releases.First();

    public IEnumerable<Release> Releases =>
    [
        .. Kafka is null ? [] : new[] { new Release(NodeKind.Kafka, Kafka) },
        .. ZooKeeper is null ? [] : new[] { new Release(NodeKind.ZooKeeper, ZooKeeper) },
    ];

    public static string[] WordsOf(string text) => text.Split(',', StringSplitOptions.TrimEntries);

    /// <summary>The same text, where it asks for this release in place of any other of its software.</summary>
    public static string With(string text, Release release)
    {
        var others = WordsOf(text).Where(word => IsKRaftWord(word) || VersionWord.Read(word).Kind != release.Kind);
        return string.Join(',', others.Append(VersionWord.Of(release)));
    }

    /// <summary>Whether each word is a version or <see cref="KRaftWord"/>, and no software has two.</summary>
    public static bool IsWellFormed(string text)
    {
        var releases = ReleasesIn(text);
        return releases.TrueForAll(release => Words.IsVersion(release.QualifiedVersion))
            && releases.DistinctBy(release => release.Kind).Count() == releases.Count;
    }

    /// <summary>The software of which a release without a prefix is meant beside this text.</summary>
    public static NodeKind SoftwareOf(string text) =>
        AsksForKRaft(text) || Find(text, NodeKind.Kafka) is not null ? NodeKind.Kafka : NodeKind.ZooKeeper;

    /// <summary>What a text means for a cluster to which there is no <see cref="Objection"/>.</summary>
    public static UpgradeGoal Of(Topology topology, string text, UpgradePlatform platform)
    {
        var zooKeeper = Find(text, NodeKind.ZooKeeper);
        if (SoftwareOf(text) == NodeKind.ZooKeeper)
        {
            return new(null, zooKeeper, EndsOnKRaft: false);
        }

        // The same words still serve when ZooKeeper's stage is done.
        zooKeeper = zooKeeper == topology.ZooKeeper?.Version ? null : zooKeeper;
        var today = topology.Kafka!;
        var staysOnItsRelease = topology.IsKRaft || UnfinishedMigration.HasBegun(topology);
        var release = Find(text, NodeKind.Kafka) is { } written ? ProjectVersion.AsTarget(written, today)
            : staysOnItsRelease ? today.QualifiedVersion
            : UpgradeRoute.ReleaseOfMigration(today.QualifiedVersion, platform);
        return new(release, zooKeeper, AsksForKRaft(text) || VersionRule.NoZooKeeper.Holds(release));
    }

    /// <summary>Why there is nothing to plan; null where there is.</summary>
    public static string? Objection(Topology topology, string text, UpgradePlatform platform, bool finalizes = true)
    {
        if (SoftwareOf(text) == NodeKind.Kafka && !topology.Releases.Any(release => release.Kind == NodeKind.Kafka))
        {
            var hint = Find(text, NodeKind.Kafka) is { } version ? $"; for ZooKeeper, write --to zookeeper:{version}" : "";
            return $"it has no Kafka to upgrade{hint}";
        }

        var goal = Of(topology, text, platform);
        return goal.ObjectionOfZooKeeper(topology, platform)
            ?? goal.ObjectionOfKafka(topology, text, platform)
            ?? (finalizes ? null : goal.ObjectionToNoFinalize(topology, platform));
    }

    /// <summary>The software whose release is only assumed, and no older than the wanted one; null if none is so.</summary>
    public NodeKind? WithUnknownWay(Topology topology) => (
        from wanted in Releases
        join today in topology.Releases on wanted.Kind equals today.Kind
        where IsAssumed(topology, today.Kind) && !(today.Kind == NodeKind.Kafka && Migrates(topology))
        where ProjectVersion.Of(today.Kind, wanted.QualifiedVersion) <= ProjectVersion.Of(today.Kind, today.QualifiedVersion)
        select (NodeKind?)today.Kind).FirstOrDefault();

    public static string OptionOf(NodeKind kind) => kind == NodeKind.Kafka ? "--version" : "--zookeeper-version";

    /// <summary>Whether the way has a migration, or the rest of one.</summary>
    public bool Migrates(Topology topology) => EndsOnKRaft && (!topology.IsKRaft || UnfinishedMigration.HasBegun(topology));

    /// <summary>What follows "to" in a headline, such as <c>4.3.1</c>, <c>KRaft</c> or <c>3.9.2 with ZooKeeper 3.9.4</c>.</summary>
    public string NameOfEnd(Topology topology)
    {
        var (kind, version) = (Target.Kind, Target.QualifiedVersion);
        var name = ProjectVersion.IsConfluent(kind, version) ? ProjectVersion.Name(kind, version) : version;
        if (Migrates(topology) && !VersionRule.NoZooKeeper.Holds(version))
        {
            name = version == topology.Kafka!.QualifiedVersion ? "KRaft" : $"{name} on KRaft";
        }

        return Kafka is null || ZooKeeper is null ? name : $"{name} with {ProjectVersion.Name(NodeKind.ZooKeeper, ZooKeeper)}";
    }

    private static bool IsKRaftWord(string word) => word.Equals(KRaftWord, StringComparison.OrdinalIgnoreCase);

    private static bool AsksForKRaft(string text) => WordsOf(text).Any(IsKRaftWord);

    private static List<Release> ReleasesIn(string text) =>
        [.. WordsOf(text).Where(word => !IsKRaftWord(word)).Select(VersionWord.Read)];

    private static string? Find(string text, NodeKind kind) =>
        ReleasesIn(text).Find(release => release.Kind == kind)?.QualifiedVersion;

    private static bool IsAssumed(Topology topology, NodeKind kind) => kind == NodeKind.Kafka
        ? topology.Original is { HasAssumedRelease: true }
        : EnsembleSettings.Of(topology).HasAssumedRelease;

    private static string NotLater(Topology topology, NodeKind kind, string today)
    {
        var name = ProjectVersion.Name(kind, today);
        var option = OptionOf(kind);
        return IsAssumed(topology, kind)
            ? $"the import did not see its release, so it counts as {name}; import with {option}, or give --to a later release"
            : $"it has {name}; give --to a later release";
    }

    private string? ObjectionToNoFinalize(Topology topology, UpgradePlatform platform)
    {
        var stages = platform.IsByHand
            ? UpgradeRoute.ByHand(topology, this, platform)
            : UpgradeRoute.OfVendor(topology, this, platform);
        return stages is [.., { Work: UpgradeWork.Finalize }]
            ? null
            : $"this upgrade doesn't end with a stage that raises the metadata version; leave out {NoFinalize}";
    }

    private string? ObjectionOfZooKeeper(Topology topology, UpgradePlatform platform)
    {
        const NodeKind Kind = NodeKind.ZooKeeper;
        if (ZooKeeper is null)
        {
            return null;
        }

        if (topology.Releases.FirstOrDefault(release => release.Kind == Kind) is not { QualifiedVersion: var today })
        {
            return "it has no ZooKeeper to upgrade";
        }

        return !platform.IsByHand ? $"{platform.Name} chooses ZooKeeper's release itself; give --to a release of Kafka"
            : topology.HasUnknownVoters ? "its ensemble is unknown; import zoo.cfg, too"
            : ProjectVersion.Of(Kind, ZooKeeper) <= ProjectVersion.Of(Kind, today) ? NotLater(topology, Kind, today)
            : null;
    }

    private string? ObjectionOfKafka(Topology topology, string text, UpgradePlatform platform)
    {
        const NodeKind Kind = NodeKind.Kafka;
        if (Kafka is null)
        {
            return null;
        }

        var today = topology.Kafka!.QualifiedVersion;
        var order = ProjectVersion.Of(Kind, Kafka).CompareTo(ProjectVersion.Of(Kind, today));
        if (order < 0 || (order == 0 && !Migrates(topology)))
        {
            var canMigrate = (this with { EndsOnKRaft = true }).Migrates(topology);
            return AsksForKRaft(text) && !canMigrate
                ? "it is on KRaft already, unless controllers whose files are missing still use ZooKeeper; "
                    + "give --to a later release"
                : NotLater(topology, Kind, today) + (canMigrate ? $", or --to {KRaftWord} for the migration alone" : "");
        }

        var needed = UpgradeRoute.ReleaseOfMigration(Kafka, platform);
        var begins = Migrates(topology) && !UnfinishedMigration.HasBegun(topology);
        return begins && !VersionRule.NoZooKeeper.Holds(Kafka) && needed != Kafka
            ? $"the migration needs {ProjectVersion.Name(Kind, needed)}; give --to {needed},{KRaftWord}"
            : null;
    }
}
