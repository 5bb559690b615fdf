using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>The feature levels that <c>kafka-features.sh upgrade</c> asks for to reach a release line.</summary>
internal static class ReleaseFeatures
{
    private const string MetadataVersion = "metadata.version";

    private const string Script = $"{ApacheTools.FirstToDie}; exec \"$@\"";

    /// <summary>From Kafka 4.0 on, the nodes' own jars are asked, so a later release needs no table.</summary>
    /// <exception cref="FaultException">No node runs, or its Kafka doesn't tell.</exception>
    public static async Task<IReadOnlyDictionary<string, short>> OfAsync(
        string line, ICluster cluster, CancellationToken cancellationToken)
    {
        if (!VersionRule.FeaturesFromFormatting.Holds(line))
        {
            return new Dictionary<string, short> { [MetadataVersion] = MetadataLevels.Of(line) };
        }

        foreach (var node in cluster.Controllers)
        {
            if (await node.StateAsync(cancellationToken) is { Running: true, Paused: false })
            {
                var version = node.Version ?? cluster.Topology.Kafka!.Version;
                return Parse(await AskAsync(node, version, line, cancellationToken));
            }
        }

        throw new FaultException("no controller runs, so nothing can be finalized");
    }

    /// <summary>Reads the output of <c>kafka-storage.sh version-mapping</c>.</summary>
    /// <exception cref="FaultException">It names no metadata version.</exception>
    internal static IReadOnlyDictionary<string, short> Parse(string output)
    {
        // Level 0 means that the line lacks the feature. Kafka's tool leaves those out, too.
        var levels = FeatureLine.Matches(output)
            .Select(match => (Name: match.Groups[1].Value, Level: short.Parse(match.Groups[2].Value, CultureInfo.InvariantCulture)))
            .Where(feature => feature.Level > 0)
            .ToDictionary();
        return levels.ContainsKey(MetadataVersion)
            ? levels
            : throw new FaultException($"kafka-storage.sh version-mapping named no {MetadataVersion}: {output.Trim()}");
    }

    private static async Task<string> AskAsync(INode node, string version, string line, CancellationToken cancellationToken)
    {
        var java = ApacheTools.Java(node, heap: "64m");
        string[] tool = [.. StorageTool.Command(java, version), "version-mapping", "--release-version", line];
        using var output = new MemoryStream();
        try
        {
            await node.ExecuteAsync(["sh", "-c", Script, "sh", .. tool], output, cancellationToken);
        }
        catch (EnvironmentException failure)
        {
            throw new FaultException($"{node.Name} could not tell the features of Kafka {line}: {failure.Seen}");
        }

        return Encoding.UTF8.GetString(output.ToArray());
    }

    private static Regex FeatureLine => field ??= new(@"^([a-z][\w.-]*)=(\d{1,4})\b", RegexOptions.Multiline);
}
