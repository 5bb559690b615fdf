using System.Collections.Immutable;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>An image that a node can run from, whoever made it: where its Java archives are, and how fast it can start.</summary>
/// <param name="Reference">Name and tag.</param>
/// <param name="Software">What it contains, such as <c>ZooKeeper 3.9.4</c>; differs from what was asked for where a stand-in had to serve.</param>
/// <param name="ClassPath">Arguments of Java that give the class path; where there is an archive, in the order in which it was made.</param>
/// <param name="Archive">Class-data archive for that class path; null where the image has none.</param>
internal sealed record NodeImage(string Reference, string Software, IReadOnlyList<string> ClassPath, string? Archive)
{
    /// <summary>Whether it has <c>ip</c>, <c>nsenter</c>, <c>setpriv</c> and <c>unshare</c>, by which a sandbox links itself.</summary>
    public bool HasNetworkTools { get; init; }

    /// <summary>The version that it contains, such as <c>3.9.4</c>; null for an image that a caller describes.</summary>
    internal string? Version { get; private init; }

    /// <summary>The id of a team's image in this machine's engine. Another host may know its copy by another id.</summary>
    internal string? Id { get; init; }

    /// <summary>What the engine is told to run.</summary>
    internal string RunsAs => Id ?? Reference;

    /// <summary>Variables that its containers get on top of the image's own.</summary>
    internal IReadOnlyDictionary<string, string> Environment { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Arguments that every Java process of this image needs.</summary>
    /// <remarks>
    /// An archive is mapped at its own address, where nothing in it need be adapted. Others' images have none, and may have an
    /// old Java: 11.0.16 and 17.0.2 throw when they read the cgroups of Linux 6.12 (JDK-8287073). They need not read them,
    /// because each process is given its heap. Java 8 before update 191 doesn't know that option.
    /// </remarks>
    internal IReadOnlyList<string> JavaFlags => Archive is null
        ? ["-XX:+IgnoreUnrecognizedVMOptions", "-XX:-UseContainerSupport"]
        : [$"-XX:SharedArchiveFile={Archive}", "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"];

    /// <summary>The image that the project's maintainers publish.</summary>
    public static NodeImage Official(NodeKind kind, string version) => (kind switch
    {
        NodeKind.ZooKeeper => new NodeImage($"zookeeper:{version}", $"ZooKeeper {version}", ["-cp", OfficialZooKeeperJars(version)], null),
        _ => new NodeImage($"apache/kafka:{version}", $"Kafka {version}", ["-cp", "/opt/kafka/libs/*"], null),
    }) with { Version = version };

    /// <summary>The image that is made of the archive which Apache publishes.</summary>
    public static NodeImage OfArchive(NodeKind kind, string version) => Official(kind, version) with
    {
        Reference = $"kafkachaos/apache-{(kind == NodeKind.Kafka ? "kafka" : "zookeeper")}:{version}",
        ClassPath = ["-cp", $"{ArchiveImage.Folder}/*"],
    };

    /// <summary>The image that <c>offline/images</c> builds from a distribution.</summary>
    public static NodeImage Built(NodeKind kind, string version) => (kind switch
    {
        NodeKind.ZooKeeper => new NodeImage($"kafkachaos/zookeeper:{version}", $"ZooKeeper {version}", ["@/opt/zookeeper/classpath.args"], "/opt/zookeeper/kafkachaos.jsa"),
        _ => new NodeImage($"kafkachaos/kafka:{version}", $"Kafka {version}", ["@/opt/kafka/classpath.args"], "/opt/kafka/kafkachaos.jsa"),
    }) with { HasNetworkTools = true, Version = version };

    /// <summary>The image that <c>offline/images</c> builds from Debian's ZooKeeper, where there is no distribution.</summary>
    public static NodeImage Debian { get; } =
        Built(NodeKind.ZooKeeper, "debian") with { Software = "ZooKeeper 3.8.0 of Debian", Version = "3.8.0" };

    /// <summary>The same image with a further jar on its class path, which no class-data archive fits.</summary>
    public NodeImage WithClassesIn(string jar)
    {
        var built = Software.StartsWith("Kafka", StringComparison.Ordinal) ? "/opt/kafka/libs/*" : "/opt/zookeeper/lib/*";
        return this with { ClassPath = ["-cp", $"{(Archive is null ? ClassPath[^1] : built)}:{jar}"], Archive = null };
    }

    // The archives got their present name and layout with 3.5.5.
    private static string OfficialZooKeeperJars(string version) =>
        System.Version.TryParse(version, out var number) && number < new Version(3, 5, 5)
            ? $"/zookeeper-{version}/*:/zookeeper-{version}/lib/*"
            : $"/apache-zookeeper-{version}-bin/lib/*";
}
