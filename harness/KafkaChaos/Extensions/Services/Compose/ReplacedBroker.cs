using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Extensions.Services;

/// <summary>What a run takes from the broker of a Compose file that its cluster replaces.</summary>
/// <param name="Mode">Null if the run can't have it.</param>
/// <param name="Version">Apache's release; null if the file names none that a run can have.</param>
/// <param name="Remark">Why the run doesn't have exactly what the file says; null if it does.</param>
internal sealed record ReplacedBroker(MetadataMode? Mode, string? Version, string? Remark)
{
    public OriginalSettings Settings { get; private init; } = new([]);

    /// <summary>Of all brokers that have one.</summary>
    public IReadOnlyList<int> Ids { get; private init; } = [];

    /// <summary>Which of its settings could not be read, a sentence each.</summary>
    public IReadOnlyList<string> Doubts { get; private init; } = [];

    /// <summary>The brokers of a second cluster, and those of another product.</summary>
    public IReadOnlyList<string> Unread { get; private init; } = [];

    /// <summary>Reads it as an import would, and tells the project of its listeners and users.</summary>
    /// <returns>Null if the project has no broker.</returns>
    public static ReplacedBroker? Read(ComposeProject project)
    {
        if (project.Replaced.All(entry => entry.IsZooKeeper))
        {
            return null;
        }

        var context = new ImportContext(new Problems());
        var services = ServicesOf(project, context);
        var found = ServerClusters.Of(ServiceServers.Of(services, context)).FirstOrDefault(cluster => cluster.Brokers.Any());
        var release = ReleaseOf(found, found?.IsKRaft == true || !ZooKeepersOf(project).Any());
        found ??= Assume(services.ExceptBy(ZooKeepersOf(project), service => service.Name));
        var brokers = found.Kafkas.FindAll(server => server.Role != NodeRole.Controller);
        var containers = services.IntersectBy(brokers.Select(broker => broker.Name), service => service.Name)
            .Select(ServiceContainer.Of)
            .ToList();
        var settings = new OriginalSettings([.. new FoundSettings(found, audit: null).OfNodes.Select(WithSuperUsers)]);
        var lines = brokers.SelectMany(broker => broker.Settings, (broker, line) => (broker.Name, Line: (line.Key, line.Value)));
        project.DescribeBrokers(lines.ToLookup(own => own.Name, own => own.Line), BrokerUsers.Read(containers, settings));
        return release with
        {
            Settings = settings,
            Ids = [.. brokers.Select(broker => Numbers.Count(broker.Id)).OfType<int>().Distinct()],
            Doubts = [.. containers.SelectMany(broker => new KafkaContainer(broker).Remarks, (_, remark) => remark.Text).Distinct()],
            Unread =
            [
                .. project.Replaced.Select(entry => entry.Name).Except(ZooKeepersOf(project))
                    .Except(found.Kafkas.Where(server => server.Settings.Count > 0).Select(server => server.Name)),
            ],
        };

        // An import leaves out unusual names of users, but here their rights depend on them.
        StatedSetting WithSuperUsers(StatedSetting setting) => setting.Name == BrokerReplacement.SuperUsers
            ? setting with { Value = brokers.Select(broker => broker.Setting(setting.Name)).FirstOrDefault() }
            : setting;
    }

    private static IEnumerable<string> ZooKeepersOf(ComposeProject project) =>
        project.Replaced.Where(entry => entry.IsZooKeeper).Select(entry => entry.Name);

    // An import needs each node's role and quorum. A run replaces both, and can use the other settings without them.
    private static FoundCluster Assume(IEnumerable<ComposeService> brokers)
    {
        var cluster = new FoundCluster("");
        cluster.Kafkas.AddRange(brokers.Select(broker => new KafkaContainer(ServiceContainer.Of(broker)).ToServer()));
        return cluster;
    }

    private static ReplacedBroker ReleaseOf(FoundCluster? found, bool isKRaft)
    {
        var mode = isKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper;
        if (found?.Kafka?.In(isKRaft) is not { } release)
        {
            return new(mode, null, "The file names no release of Kafka; give one with --version.");
        }

        if (MetadataVersions.Objection(mode, release.Version) is { } objection)
        {
            return new(mode, null, $"{objection}.");
        }

        var oldest = SupportedReleases.KafkaOnZooKeeper.Oldest;
        return ProjectVersion.Of(NodeKind.Kafka, release.Version) < oldest
            ? new(mode, null, $"Kafka {release.Version} is too old for a run, which needs at least {oldest}.")
            : new(mode, release.Version, release.Remark);
    }

    /// <summary>What is left of it where the user has asked for releases, which go first.</summary>
    public ReplacedBroker Under(IReadOnlyList<Release> asked)
    {
        var kafka = asked.FirstOrDefault(release => release.Kind == NodeKind.Kafka)?.QualifiedVersion;
        var keepsMode = asked.All(release => release.Kind == NodeKind.Kafka)
            && (kafka is null || Mode is not { } own || MetadataVersions.Objection(own, kafka) is null);
        var mode = keepsMode ? Mode : null;
        return kafka is null ? this with { Mode = mode } : this with { Mode = mode, Version = null, Remark = null };
    }

    // Compose has resolved the variables and the overrides, and its JSON is YAML, too.
    private static List<ComposeService> ServicesOf(ComposeProject project, ImportContext context)
    {
        var file = new SourceFile(project.Files[0], project.Model.ToJsonString());
        var source = new Source(file, Format.Compose, YamlDocument.ParseForeign(file.Text, file.Path, context.Problems));
        var replaced = project.Replaced.Select(entry => entry.Name);
        return [.. ComposeReader.ServicesOf([source], _ => null, context).IntersectBy(replaced, service => service.Name)];
    }
}
