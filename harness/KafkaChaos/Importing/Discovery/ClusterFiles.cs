using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Files of a repository that describe a cluster together.</summary>
/// <param name="Paths">As an import takes them.</param>
/// <param name="Brokers">Of the largest cluster in them.</param>
internal sealed partial record ClusterFiles(IReadOnlyList<string> Paths, int Brokers)
{
    /// <summary>Finds all, the largest first. Environments such as staging and production stay apart.</summary>
    public static IReadOnlyList<ClusterFiles> In(RepositoryFiles repository)
    {
        var byFormat = repository.Known.ToLookup(source => source.Format);
        Format[] completeInOneFile = [Format.HelmValues, Format.Inventory, Format.CloudFormation, Format.TerraformPlan];
        IEnumerable<IEnumerable<Source>> groups =
        [
            .. ByFolder(byFormat[Format.Kubernetes].Where(source => RepositoryFiles.MentionsKafka(source.File.Text))),
            .. ByFolder(byFormat[Format.Properties]),
            .. byFormat[Format.Terraform].GroupBy(source => Path.GetDirectoryName(source.Path)),
            .. completeInOneFile.SelectMany(format => byFormat[format]).Where(source => !IsOfInventory(source)).Chunk(1),
            .. repository.ComposeProjects,
        ];
        return [.. groups.Select(Read).OfType<ClusterFiles>().OrderByDescending(files => files.Brokers)];
    }

    private static bool IsOfInventory(Source source) => Parts(source.Path).Any(part => part is "group_vars" or "host_vars");

    // A folder without brokers, such as one of topics, belongs to the nearest folders that have some.
    private static IEnumerable<IEnumerable<Source>> ByFolder(IEnumerable<Source> sources)
    {
        var folders = sources.GroupBy(source => ClusterFolder(source.Path)).ToList();
        var withBrokers = folders.FindAll(folder => Read(folder) is { Brokers: > 0 });
        if (withBrokers.Count == 0)
        {
            return [folders.SelectMany(folder => folder)];
        }

        var others = folders.Except(withBrokers).ToList();
        return withBrokers.Select(own =>
            others.Where(other => IsNearest(own.Key, other.Key)).Prepend(own).SelectMany(files => files));

        bool IsNearest(string own, string other) =>
            SharedDepth(own, other) == withBrokers.Max(any => SharedDepth(any.Key, other));
    }

    // Each node may have a folder of its own, such as kafka-1/config.
    private static string ClusterFolder(string file) =>
        Path.Combine([.. Parts(file).SkipLast(1).Reverse().SkipWhile(part => NodeFolder().IsMatch(part)).Reverse()]);

    private static int SharedDepth(string first, string second) =>
        Parts(first).Zip(Parts(second)).TakeWhile(pair => pair.First == pair.Second).Count();

    private static string[] Parts(string path) => path.Split(Path.DirectorySeparatorChar);

    private static ClusterFiles? Read(IEnumerable<Source> sources)
    {
        var files = sources.Select(source => source.File).ToList();
        var paths = files.ConvertAll(file => file.Path);
        try
        {
            var clusters = Formats.Read(files, Environment.GetEnvironmentVariable, new ImportContext(new Problems()));
            return clusters.Count == 0 ? null : new(paths, clusters.Max(cluster => cluster.Brokers.Count()));
        }
        catch (Runs.ScenarioException)
        {
            // They describe a cluster wrongly. The import says how, if they are chosen.
            return new(paths, 0);
        }
    }

    [GeneratedRegex(@"^(conf|config|etc|(node|broker|kafka|server|host|controller|zk|zoo|zookeeper)[-_]?\d+)\z", RegexOptions.IgnoreCase)]
    private static partial Regex NodeFolder();
}
