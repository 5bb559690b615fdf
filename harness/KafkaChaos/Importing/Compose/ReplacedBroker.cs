using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>What a run takes from the broker of a Compose file that its cluster replaces.</summary>
/// <param name="IsKRaft">Its metadata mode.</param>
/// <param name="Version">Apache's release; null if the file names none that a run can have.</param>
/// <param name="Remark">Why the run doesn't have exactly what the file says; null if it does.</param>
internal sealed record ReplacedBroker(bool IsKRaft, string? Version, string? Remark)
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
        if (found?.Kafka?.In(isKRaft) is not { } release)
        {
            return new(isKRaft, null, "The file names no release of Kafka; give one with --version.");
        }

        var mode = isKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper;
        if (MetadataVersions.Objection(mode, release.Version) is { } objection)
        {
            return new(isKRaft, null, $"{objection}.");
        }

        var oldest = SupportedReleases.KafkaOnZooKeeper.Oldest;
        return ProjectVersion.Of(NodeKind.Kafka, release.Version) < oldest
            ? new(isKRaft, null, $"Kafka {release.Version} is too old for a run, which needs at least {oldest}.")
            : new(isKRaft, release.Version, release.Remark);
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
