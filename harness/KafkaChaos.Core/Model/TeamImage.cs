using System.Collections.Immutable;

namespace KafkaChaos.Model;

/// <summary>An image that a topology names itself. Its entry point is never run, only its Java and its jars.</summary>
/// <param name="Name">With a tag or a digest, as Docker takes it. It may contain <see cref="VersionMark"/>.</param>
internal sealed record TeamImage(string Name)
{
    /// <summary>Stands for the release, so that one name serves all releases of an upgrade.</summary>
    public const string VersionMark = "{version}";

    /// <summary>The path of the program <c>java</c>; null if it is to be found.</summary>
    public string? Java { get; init; }

    /// <summary>The folders whose jars make the class path; empty if they are to be found.</summary>
    public IReadOnlyList<string> Jars { get; init; } = [];

    /// <summary>Variables that its containers get on top of the image's own.</summary>
    public IReadOnlyDictionary<string, PrivateText> Environment { get; init; } = ImmutableDictionary<string, PrivateText>.Empty;

    /// <summary>An image with a fixed name has only the old release, so the new one would lack its plug-ins.</summary>
    public bool HasEveryRelease => Name.Contains(VersionMark, StringComparison.Ordinal);

    /// <summary>The image that a release of a topology's nodes runs from; null for an official or built one.</summary>
    public static TeamImage? Of(Topology topology, Release release)
    {
        var named = release.Kind == NodeKind.ZooKeeper ? topology.ZooKeeper?.TeamImage : topology.Kafka?.TeamImage;
        var tag = release.Version;
        if (named is { HasEveryRelease: true })
        {
            return named with { Name = named.Name.Replace(VersionMark, tag, StringComparison.Ordinal) };
        }

        // A fixed name holds only the release that stands beside it.
        var own = release.Kind == NodeKind.ZooKeeper ? topology.ZooKeeper?.Version : topology.Kafka?.QualifiedVersion;
        if (named is not null && release.QualifiedVersion == own)
        {
            return named;
        }

        // Nobody else publishes a release under the numbers of Confluent Platform.
        var mayBeConfluent = topology.FlavourOf(release.Kind) is ImageFlavour.Any or ImageFlavour.Confluent;
        var software = release.Kind == NodeKind.Kafka ? "kafka" : "zookeeper";
        return mayBeConfluent && ProjectVersion.IsConfluent(release.Kind, release.QualifiedVersion)
            ? new($"confluentinc/cp-{software}:{tag}")
            : null;
    }
}
