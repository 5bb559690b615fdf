using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The images that tests build on. Each is made before it is named, or Docker would try to pull it.</summary>
/// <remarks>They stay in the engine. <c>alpine-java</c> lists how the look-alike of Apache's image differs from it.</remarks>
internal static class TestImages
{
    /// <summary>Stands before the official names of the look-alikes. No registry is there, so none can be pulled.</summary>
    public const string Mirror = "localhost:1/look-alike";

    private const string AlpineJava = $"{Mirror}/alpine-java:21";

    private const string ApacheKafka = """
        COPY --chown=1000:1000 jars /opt/kafka/libs
        VOLUME ["/etc/kafka/secrets", "/var/lib/kafka/data", "/mnt/shared/config"]
        USER appuser
        EXPOSE 9092
        ENTRYPOINT ["/__cacert_entrypoint.sh"]
        CMD ["/etc/kafka/docker/run"]
        """;

    private static readonly ConcurrentDictionary<string, Lazy<Task>> Made = new();

    /// <summary>Has <c>offline/images/build</c> make an image, such as <c>base</c>.</summary>
    public static Task MakeOfflineAsync(string word) => OnceAsync(word, () => RunAsync("offline/images/build", word));

    /// <returns>The name of Debian with Java 17 and GNU's programs.</returns>
    public static async Task<string> DebianAsync()
    {
        await MakeOfflineAsync("base");
        return OwnImage.Offline;
    }

    /// <returns>The name of the look-alike of Apache's image without Kafka.</returns>
    public static async Task<string> AlpineAsync()
    {
        await OnceAsync(AlpineJava, () => RunAsync("tests/KafkaChaos.ClusterTests/Images/alpine-java", AlpineJava));
        return AlpineJava;
    }

    /// <returns>The name of the look-alike of an official image, under <see cref="Mirror"/>.</returns>
    public static async Task<string> LookAlikeAsync(NodeKind kind, string version)
    {
        var name = ImageMirror.Parse(Mirror).Official(kind, version).Reference;
        await OnceAsync(name, async () =>
        {
            var dockerfile = kind == NodeKind.Kafka
                ? $"FROM {await AlpineAsync()}\n{ApacheKafka}"
                : $"FROM {await DebianAsync()}\n{ZooKeeper(version)}";
            await BuildAsync(name, dockerfile, context => ReleaseJars.CopyAsync(kind, version, Path.Combine(context, "jars")));
        });
        return name;
    }

    /// <summary>Makes the look-alikes of these releases of Kafka.</summary>
    /// <returns>The variables with which the tool takes them for the official images.</returns>
    public static async Task<Dictionary<string, string>> AsOfficialKafkaAsync(params string[] versions)
    {
        await Task.WhenAll(versions.Select(version => LookAlikeAsync(NodeKind.Kafka, version)));
        return new() { [ImageMirror.Variable] = Mirror };
    }

    /// <param name="name">Of the new image.</param>
    /// <param name="dockerfile">It may name only images that the engine has.</param>
    /// <param name="fill">Writes what it copies into the folder that it is given.</param>
    public static async Task BuildAsync(string name, string dockerfile, Func<string, Task>? fill = null)
    {
        var context = Directory.CreateTempSubdirectory("kafkachaos-image-").FullName;
        try
        {
            await (fill?.Invoke(context) ?? Task.CompletedTask);
            await File.WriteAllTextAsync(Path.Combine(context, "Dockerfile"), dockerfile);
            await Command.DockerAsync("", "build", "--quiet", "--network", "none", "--tag", name, context);
        }
        finally
        {
            Directory.Delete(context, recursive: true);
        }
    }

    // The official image is Ubuntu with Java 17, so Debian is close to it. A run must replace its entry point.
    private static string ZooKeeper(string version) => $"""
        COPY jars /apache-zookeeper-{version}-bin/lib
        VOLUME ["/data", "/datalog", "/logs"]
        WORKDIR /apache-zookeeper-{version}-bin
        EXPOSE 2181 2888 3888 8080
        ENTRYPOINT ["/docker-entrypoint.sh"]
        CMD ["zkServer.sh", "start-foreground"]
        """;

    private static Task OnceAsync(string key, Func<Task> make) => Made.GetOrAdd(key, _ => new(make)).Value;

    private static async Task RunAsync(string script, string argument)
    {
        var (code, output) = await Command.TryAsync("", "/", Path.Combine(ToolProcess.Home, script), argument);
        Assert.That(code, Is.Zero, output);
    }
}
