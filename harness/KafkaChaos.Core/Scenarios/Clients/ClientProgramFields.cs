using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>The fields that make a producer or a consumer run in a container.</summary>
internal static class ClientProgramFields
{
    private static readonly Regex ImagePattern = new(
        @"^[A-Za-z0-9][A-Za-z0-9._/:-]*(:[A-Za-z0-9_][A-Za-z0-9._-]*|@sha256:[0-9a-f]{64})\z",
        RegexOptions.CultureInvariant);

    private static readonly Regex VariablePattern = new(@"^[A-Za-z_][A-Za-z0-9_]*\z", RegexOptions.CultureInvariant);

    public static readonly Field<ClientLibrary> Client = new(
        "client",
        Words.Choice([.. ClientLibrary.All.Select(library => (library.Name, library))]),
        "A stock library with its default settings. Default: KafkaChaos's own client, which has short timeouts.");

    public static readonly Field<string> Image = new("image", Words.Matching("an image with its tag, such as team/client:1.4", ImagePattern),
        "The image of your own client, which reports as Kafka's verifiable clients do.");

    public static readonly Field<string> StartsDuring = new(
        "starts-during", Words.Name, "The name of a step. The client starts when that has taken effect.");

    public static readonly Field<string> Properties = new(
        "config", Words.Text("the name of a file"), "The file with the client's settings, or that of a Spring Boot or .NET application. FILE#prod chooses a profile.");

    private static readonly Field<string> Version = new(
        "version", Words.Version, "With client: java, the Kafka release that it comes from. Default: the cluster's.");

    private static readonly Field<IReadOnlyList<Placed<PrivateText>>> Command = new(
        "command", new ListReader<PrivateText>("words", Words.Private("a word")), "With image, what runs in place of its entry point.");

    private static readonly Field<IReadOnlyList<Named<PrivateText>>> Environment = new(
        "env",
        new NamedReader<PrivateText>("values", Words.Matching("a name such as BROKERS", VariablePattern), Words.Private("a value")),
        "With image, its environment variables. ${NAME} takes a value from KafkaChaos's environment.");

    private static readonly Field<string> Zone = new(
        "zone", Words.PlaceName, "The zone whose faults and latencies reach the client. Default: outside all zones.");

    public static IReadOnlyList<Field> Fields { get; } = [Client, Version, Image, Command, Environment, Zone, StartsDuring, Properties];

    /// <param name="section">Of a producer or a consumer.</param>
    /// <param name="tunedJava">The release that a producer's <c>java</c> names.</param>
    /// <returns>Null for KafkaChaos's own client.</returns>
    public static ClientProgram? Read(Section section, string? tunedJava = null)
    {
        var (library, image) = (section.Get(Client)?.Value, section.Get(Image)?.Value);
        var (version, zone, step) = (section.Get(Version)?.Value, section.Get(Zone)?.Value, section.Get(StartsDuring)?.Value);
        var (command, variables) = (section.Get(Command)?.Value ?? [], ServiceReader.Map(section.Get(Environment)));
        var kinds = new[] { section.Has(Client), section.Has(Image), tunedJava is not null }.Count(isGiven => isGiven);
        if (kinds > 1)
        {
            section.Error(section.Has(Image) ? Image : Client, "only one of client, image and java may stand here");
        }

        Refuse(section, !section.Has(Image), "only with image", Command, Environment);
        Refuse(section, library != ClientLibrary.Java, "only with client: java; for another release of a library, give image", Version);
        Refuse(section, kinds == 0, "only for a client in a container; add client, such as client: java", Zone, StartsDuring);
        CheckZone(section, zone);

        // A file that could be read has taken the place of its name; see ClientPropertiesFile.
        if (section.Get(Properties) is not null && !section.Reading.Problems.HasErrors)
        {
            section.Error(Properties, "only a client below producers or consumers of a scenario file can have one; use settings");
        }

        library ??= tunedJava is null ? null : ClientLibrary.Java;
        var cluster = section.Reading.Launched?.Kafka;
        var release = tunedJava is null ? version ?? cluster?.QualifiedVersion : ProjectVersion.AsClient(tunedJava, cluster);
        return library is null && image is null ? null : new ClientProgram(library)
        {
            JavaRelease = library == ClientLibrary.Java ? release : null,
            IsTuned = tunedJava is not null,
            Image = image,
            Command = [.. command.Select(word => word.Value)],
            Environment = variables,
            Zone = zone,
            StartsDuring = step,
        };
    }

    /// <summary>Reports a client in a container that has more than one topic.</summary>
    /// <param name="section">Of the client.</param>
    /// <param name="kind">The fields of which one makes it such a client.</param>
    /// <param name="topics">Those that it names; empty for all.</param>
    public static void CheckTopics(Section section, IEnumerable<Field> kind, IReadOnlyList<string> topics)
    {
        if (kind.FirstOrDefault(section.Has) is { } field && (topics.Count == 0 ? section.Reading.Topics?.Count : topics.Count) > 1)
        {
            section.Error(field, "a client in a container has one topic; name it as topic, below the client's name");
        }
    }

    private static void Refuse(Section section, bool isWrong, string message, params Field[] fields)
    {
        foreach (var field in fields.Where(field => isWrong && section.Has(field)))
        {
            section.Error(field, message);
        }
    }

    private static void CheckZone(Section section, string? zone)
    {
        if (zone is null || section.Reading.Launched is not { } topology)
        {
            return;
        }

        var zones = topology.Nodes.Select(node => node.Zone).Distinct().ToList();
        if (!zones.Contains(zone))
        {
            section.Error(Zone, "unknown zone", zones);
        }
        else if (topology.Hosts.Count > 1)
        {
            section.Error(Zone, "with several hosts, clients run on this machine, outside of all zones; leave it out");
        }
    }
}
