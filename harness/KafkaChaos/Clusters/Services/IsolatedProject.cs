using System.Text.Json.Nodes;

namespace KafkaChaos.Clusters;

/// <summary>Writes a team's project anew, with names, images, volumes and a network that belong to one run.</summary>
/// <param name="project">As the team has it.</param>
/// <param name="run">The run's id.</param>
/// <param name="labels">By which the cleanup finds containers and volumes.</param>
internal sealed class IsolatedProject(ComposeProject project, string run, IReadOnlyDictionary<string, string> labels)
{
    /// <summary>Below it, each built image has the run's id as its tag.</summary>
    public const string Repository = "kafkachaos-service";

    public const string ContainerLabel = "kafkachaos.service";
    public const string MaxLogSize = "16m";
    public const string MaxLogFiles = "2";

    // Labels would announce it to a proxy on this machine, and a logging driver would send its log elsewhere.
    private static readonly string[] Dropped =
    [
        "attach", "container_name", "develop", "dns", "dns_opt", "dns_search", "domainname", "env_file", "expose",
        "external_links", "extra_hosts", "hostname", "label_file", "labels", "links", "logging", "mac_address",
        "network_mode", "networks", "ports", "profiles", "pull_policy", "scale", "tty",
    ];

    public static IReadOnlyList<string> FileKinds { get; } = ["configs", "secrets"];

    public string Name => $"kafkachaos-{run}";

    public static bool Drops(string key) => Dropped.Contains(key) || key.StartsWith("x-", StringComparison.Ordinal);

    public string ContainerOf(string name) => $"{Name}-{name}.service";

    public Dictionary<string, string> LabelsOf(string name) => new(labels) { [ContainerLabel] = name };

    /// <param name="networkMode">Of the container that holds a network namespace, by its name.</param>
    /// <param name="images">The names under which the engine has those that are not built.</param>
    public JsonObject Write(Func<string, string> networkMode, IReadOnlyDictionary<string, string> images)
    {
        var services = new JsonObject();
        foreach (var (name, entry) in project.Containers)
        {
            services[name] = Isolate(name, entry);
            services[name]!["network_mode"] = networkMode(entry.NetworkOwner ?? name);
            services[name]!["image"] = BuilderOf(entry) is { } builder ? ImageOf(builder) : images[entry.Image!];
        }

        // A volume's name, driver and options may all lead to real data.
        var volumes = project.Started.SelectMany(entry => entry.Items("volumes"))
            .Where(volume => (string?)volume["type"] == "volume")
            .Select(volume => (string?)volume["source"]).OfType<string>().Distinct()
            .Select(volume => KeyValuePair.Create<string, JsonNode?>(volume, new JsonObject { ["labels"] = Map(labels) }));
        var model = new JsonObject { ["name"] = Name, ["services"] = services, ["volumes"] = new JsonObject(volumes) };
        foreach (var kind in FileKinds.Where(project.Model.ContainsKey))
        {
            model[kind] = project.Model[kind]!.DeepClone();
        }

        return model;
    }

    /// <summary>The service that builds its image, which may be another one; null if it is pulled.</summary>
    public ComposeEntry? BuilderOf(ComposeEntry entry) => project.Started.Prepend(entry)
        .FirstOrDefault(other => other.Definition.ContainsKey("build") && other.Image == entry.Image);

    private static JsonObject Map(IReadOnlyDictionary<string, string> values) =>
        new(values.Select(pair => KeyValuePair.Create<string, JsonNode?>(pair.Key, ComposeEntry.Escape(pair.Value))));

    private static JsonObject Without(JsonObject map, Func<string, bool> isDropped) =>
        new(map.Where(pair => !isDropped(pair.Key)).Select(pair => KeyValuePair.Create(pair.Key, pair.Value?.DeepClone())));

    private string ImageOf(ComposeEntry builder) => $"{Repository}/{builder.Name.ToLowerInvariant()}:{run}";

    private JsonObject Isolate(string name, ComposeEntry entry)
    {
        var copy = Without(entry.Definition, key => Drops(key) || key == "build");
        copy["container_name"] = ContainerOf(name);
        copy["labels"] = Map(LabelsOf(name));
        copy["depends_on"] =
            Without(entry.Map("depends_on"), other => project.Started.All(started => started.Name != other));
        copy["deploy"] = Without(entry.Map("deploy"), key => key is not ("resources" or "restart_policy"));
        copy["logging"] = new JsonObject
        {
            ["driver"] = "json-file",
            ["options"] = new JsonObject { ["max-size"] = MaxLogSize, ["max-file"] = MaxLogFiles },
        };
        if (name == entry.Name && entry.Definition.ContainsKey("build"))
        {
            copy["build"] = Without(entry.Map("build"), key => key is "tags" or "cache_to");
        }

        return copy;
    }
}
