using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>What a run takes from the broker of a Compose file that its cluster replaces.</summary>
/// <param name="Mode">Null if the run can't have it.</param>
/// <param name="Version">Apache's release; null if the file names none that a run can have.</param>
/// <param name="Remark">Why the run doesn't have exactly what the file says; null if it does.</param>
internal sealed record ReplacedBroker(MetadataMode? Mode, string? Version, string? Remark)
{
    /// <returns>Null if the project has no broker.</returns>
    public static ReplacedBroker? Of(ComposeStack stack)
    {
        if (stack.Replaced.All(entry => entry.IsZooKeeper))
        {
            return null;
        }

        var found = Read(stack).FirstOrDefault(cluster => cluster.Brokers.Any());
        var isKRaft = found?.IsKRaft == true || !stack.Replaced.Any(entry => entry.IsZooKeeper);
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
        return kafka is null ? this with { Mode = mode } : new(mode, null, null);
    }

    // Compose has resolved the variables and the overrides, and its JSON is YAML, too.
    private static IReadOnlyList<FoundCluster> Read(ComposeStack stack)
    {
        var context = new ImportContext(new Problems());
        var file = new SourceFile(stack.Files[0], stack.Model.ToJsonString());
        var source = new Source(file, Format.Compose, YamlDocument.ParseForeign(file.Text, file.Path, context.Problems));
        return ComposeReader.Read([source], [], _ => null, context);
    }
}
