using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The file in which Apache publishes a release, and the one beside it that has its checksum.</summary>
/// <param name="Release">Of Kafka or ZooKeeper.</param>
internal sealed record ReleaseArchive(Release Release)
{
    private const int HexDigits = 128;

    /// <summary>What the name of the checksum's file ends in.</summary>
    public const string SumEnding = ".sha512";

    private Version Version => ProjectVersion.Of(Release.Kind, Release.QualifiedVersion);

    public string Name =>
        Release.Kind == NodeKind.Kafka ? $"kafka_{Scala}-{Release.QualifiedVersion}.tgz"
        : Version >= new Version(3, 5, 5) ? $"apache-zookeeper-{Release.QualifiedVersion}-bin.tar.gz"
        : $"zookeeper-{Release.QualifiedVersion}.tar.gz";

    /// <summary>Where it is below the folder of all that Apache publishes.</summary>
    public string Path => Release.Kind == NodeKind.Kafka ? $"kafka/{Release.QualifiedVersion}/{Name}" : $"zookeeper/zookeeper-{Release.QualifiedVersion}/{Name}";

    // Of the builds of one release the one for the newest Scala.
    private string Scala => Version >= new Version(2, 4) ? "2.13" : Version >= new Version(1, 0) ? "2.12" : "2.11";

    /// <summary>The checksum in such a file, whoever wrote that: <c>gpg</c> breaks it into groups and lines behind the archive's name, <c>sha512sum</c> puts the name last.</summary>
    /// <returns>In lower case; null where there is none.</returns>
    public static string? SumIn(string text)
    {
        var sum = string.Concat(text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Where(word => word.All(char.IsAsciiHexDigit)));
        return sum.Length == HexDigits ? sum.ToLowerInvariant() : null;
    }
}
