using System.Text.Json.Nodes;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>Writes a team's project anew, with names, images, volumes and a network that belong to one run.</summary>
/// <param name="project">As the team has it.</param>
/// <param name="run">The run's id.</param>
/// <param name="labels">By which the cleanup finds containers and volumes.</param>
internal sealed class IsolatedProject(ComposeProject project, string run, IReadOnlyDictionary<string, string> labels)
{
    public const string ContainerLabel = "kafkachaos.service";
    public const string MaxLogSize = "16m";
    public const string MaxLogFiles = "2";

    // Labels would announce it to a proxy on this machine, and a logging driver would send its log elsewhere.
    private static readonly string[] Dropped =
    [
        "attach", "container_name", "develop", "dns", "dns_opt", "dns_search", "domainname", "env_file", "expose",
        "external_links", "extra_hosts", "hostname", "label_file", "labels", "links", "logging", "mac_address",
        "network_mode", "networks", "ports", "profiles", "pull_policy", "pull_refresh_after", "scale", "tty",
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
        foreach (var (name, entry) in project.Containers.Where(container => project.IsOfFiles(container.Entry)))
        {
            services[name] = Isolate(name, entry);
            services[name]!["network_mode"] = networkMode(entry.NetworkOwner ?? name);
            services[name]!["image"] = project.BuilderOf(entry) is { } builder ? ImageOf(builder) : images[entry.Image!];
        }

        // A volume's name, driver and options may all lead to real data.
        var volumes = project.Started.SelectMany(entry => entry.Items("volumes"))
            .Where(volume => (string?)volume["type"] == "volume")
            .Select(volume => (string?)volume["source"]).OfType<string>().Distinct()
            .Select(volume => KeyValuePair.Create<string, JsonNode?>(volume, new JsonObject { ["labels"] = Map(labels) }));
        var model = ProjectOf(services);
        model["volumes"] = new JsonObject(volumes);
        return model;
    }

    /// <summary>A project that only builds the images. It may have services that never start.</summary>
    public JsonObject WriteBuilds()
    {
        var services = new JsonObject();
        foreach (var entry in project.Builds)
        {
            services[entry.Name] = WithImage(entry, ImageOf(entry));
            services[entry.Name]!["build"] = Without(entry.Map("build"), key => key is "tags" or "cache_to");
        }

        return ProjectOf(services);
    }

    /// <summary>A project that only pulls the image of a service, under this name.</summary>
    public JsonObject WritePull(ComposeEntry entry, string image) => ProjectOf(new() { [entry.Name] = WithImage(entry, image) });

    private static JsonObject WithImage(ComposeEntry entry, string image)
    {
        var service = Without(entry.Definition, key => key != "platform");
        service["image"] = image;
        return service;
    }

    private static JsonObject Map(IReadOnlyDictionary<string, string> values) =>
        new(values.Select(pair => KeyValuePair.Create<string, JsonNode?>(pair.Key, ComposeEntry.Escape(pair.Value))));

    private static JsonObject Without(JsonObject map, Func<string, bool> isDropped) =>
        new(map.Where(pair => !isDropped(pair.Key)).Select(pair => KeyValuePair.Create(pair.Key, pair.Value?.DeepClone())));

    private string ImageOf(ComposeEntry builder) => $"{Cleaner.BuiltImages}/{builder.Name.ToLowerInvariant()}:{run}";

    private JsonObject ProjectOf(JsonObject services)
    {
        var model = new JsonObject { ["name"] = Name, ["services"] = services };
        foreach (var kind in FileKinds.Where(project.Model.ContainsKey))
        {
            model[kind] = project.Model[kind]!.DeepClone();
        }

        return model;
    }

    private bool IsAbsent(string service) => !project.Started.Any(entry => entry.Name == service && project.IsOfFiles(entry));

    private JsonObject Isolate(string name, ComposeEntry entry)
    {
        var copy = Without(entry.Definition, key => Drops(key) || key == "build" || SharesWithAbsent(entry, key));
        copy["container_name"] = ContainerOf(name);
        copy["labels"] = Map(LabelsOf(name));
        copy["depends_on"] = DependenciesOf(entry);
        copy["deploy"] = Without(entry.Map("deploy"), key => key is not ("resources" or "restart_policy"));
        copy["logging"] = new JsonObject
        {
            ["driver"] = "json-file",
            ["options"] = new JsonObject { ["max-size"] = MaxLogSize, ["max-file"] = MaxLogFiles },
        };
        (copy["volumes_from"] as JsonArray)?.RemoveAll(source => IsAbsent($"{source}".Split(':')[0]));

        // Compose 2.26 to 2.40 print "unlimited" as a text, and read it only as a number.
        if (entry.Text("memswap_limit") == "-1")
        {
            copy["memswap_limit"] = -1;
        }

        foreach (var (variable, value) in TopicToolShim.Variables.Where(_ => project.TopicJobs.Contains(entry)))
        {
            (copy["environment"] ??= new JsonObject())[variable] ??= ComposeEntry.Escape(value);
        }

        return copy;
    }

    private bool SharesWithAbsent(ComposeEntry entry, string key) =>
        key is "ipc" or "pid" && entry.Text(key)?.Split(':', 2) is ["service", var owner] && IsAbsent(owner);

    private JsonObject DependenciesOf(ComposeEntry entry)
    {
        var dependencies = Without(entry.Map("depends_on"), IsAbsent);

        // Tools without a shim fail on a topic that the run has already. Compose still waits for their end.
        foreach (var onJob in project.TopicJobs.Select(job => dependencies[job.Name]).OfType<JsonObject>())
        {
            onJob["required"] = false;
        }

        return dependencies;
    }
}
