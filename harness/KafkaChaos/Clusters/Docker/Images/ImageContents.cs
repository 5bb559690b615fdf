using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What a shell found in a team's image: Java, and the jar of Kafka or ZooKeeper.</summary>
/// <param name="SearchPath">The image's <c>PATH</c>.</param>
/// <param name="Java">The path of a <c>java</c> that starts; null if there is none.</param>
/// <param name="Jar">The path of the server's jar; null if there is none.</param>
/// <param name="MissingTools">Programs that a node needs and the image lacks.</param>
internal sealed record ImageContents(
    string SearchPath, string? Java, string? Jar, IReadOnlyList<string> MissingTools)
{
    // Apache and Strimzi, Bitnami, and Confluent.
    private static readonly string[] KafkaFolders = ["/opt/kafka/libs", "/opt/bitnami/kafka/libs", "/usr/share/java/kafka"];

    // Up to 3.4, ZooKeeper's own jar is beside the folder lib. Strimzi and Confluent run the one that comes with Kafka.
    private static readonly string[] ZooKeeperHomes =
        ["/apache-zookeeper-*", "/zookeeper-*", "/opt/bitnami/zookeeper", "/opt/zookeeper*"];

    /// <summary>The version in the jar's name, with a vendor's suffix such as <c>-ccs</c>.</summary>
    public string FullVersion => JarName.Match(Jar ?? "").Groups["full"].Value;

    /// <summary>The same without the suffix.</summary>
    public string Version => JarName.Match(Jar ?? "").Groups["numbers"].Value;

    /// <summary>Where the jar is looked for, as patterns of the shell.</summary>
    public static IReadOnlyList<string> Folders(NodeKind kind, TeamImage image)
    {
        if (image.Jars.Count > 0)
        {
            return image.Jars;
        }

        string[] kafka = ["\"$KAFKA_HOME\"/libs", .. KafkaFolders];
        string[] homes = ["\"$ZOOKEEPER_HOME\"", .. ZooKeeperHomes];
        return kind == NodeKind.Kafka ? kafka : [.. homes.SelectMany(home => new[] { $"{home}/lib", home }), .. kafka];
    }

    /// <summary>Prints what <see cref="Parse"/> reads. Slim images lack <c>find</c>, so the shell does all of it.</summary>
    public static string Script(NodeKind kind, TeamImage image)
    {
        var javas = image.Java ?? """
            "$(command -v java)" "$JAVA_HOME"/bin/java /opt/bitnami/java/bin/java /usr/lib/jvm/*/bin/java
            """;
        var jar = kind == NodeKind.Kafka ? "kafka_2.*.jar" : "zookeeper-[0-9]*.jar";
        var jars = string.Join(' ', Folders(kind, image).Select(folder => $"{folder}/{jar}"));
        return $"""
            echo "path $PATH"
            for tool in sleep mkdir sync ls grep paste du df; do command -v $tool >/dev/null || echo "missing $tool"; done
            for java in {javas}; do
              if [ -x "$java" ] && "$java" -version; then echo "java $java"; break; fi
            done
            for jar in {jars}; do [ ! -f "$jar" ] || echo "jar $jar"; done
            """;
    }

    public static ImageContents Parse(string output)
    {
        var values = output.Split('\n')
            .Select(line => line.Split(' ', 2))
            .Where(words => words.Length == 2)
            .ToLookup(words => words[0], words => words[1]);
        var jar = values["jar"].FirstOrDefault(JarName.IsMatch);
        return new(values["path"].FirstOrDefault() ?? "", values["java"].FirstOrDefault(), jar, [.. values["missing"]]);
    }

    // Packages of Confluent also have the server's tests and sources, in jars of the same name with another ending.
    private static Regex JarName => field ??= new(
        @"/(kafka_2\.[0-9.]+|zookeeper)-(?<full>(?<numbers>[0-9]+(\.[0-9]+)+)[^/]*)(?<!-tests?|sources|doc)\.jar\z",
        RegexOptions.CultureInvariant);
}
