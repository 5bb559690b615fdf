using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Which services of a team's project a run starts, and which its cluster replaces.</summary>
internal sealed class ServiceProject
{
    private const int MaxSecretBytes = 1024 * 1024;

    private readonly List<ComposeEntry> _all;

    /// <exception cref="EnvironmentException">It lacks a service that is named, or needs a consent.</exception>
    public ServiceProject(TeamService service, JsonObject model)
    {
        (Service, Model) = (service, model);
        _all = [.. (model["services"] as JsonObject ?? []).Select(entry => new ComposeEntry(entry.Key, entry.Value!.AsObject()))];
        Main = Named(service.Name);
        if (Main.HasBrokerSettings)
        {
            throw Refusal($"{Main.Name} is a broker, which the run's cluster replaces.", "name the service that uses it");
        }

        foreach (var (name, value) in service.Environment)
        {
            (Main.Definition["environment"] ??= new JsonObject())[name] = ComposeEntry.Escape(ServiceSecrets.Expand(value));
        }

        InputOwner = service.Input.Url is { } url && new Uri(url) is { IsLoopback: false } address
            ? Hosting(address.Host)
            : Main;
        List<ComposeEntry> named =
            [Main, InputOwner, .. service.With.Append(service.OutputContainer ?? service.Name).Select(Named)];
        var brokers = service.Brokers.Select(broker => broker.Split(':')[0]).ToList();
        Replaced = [.. _all.Except(named).Where(entry => entry.IsBroker || entry.IsZooKeeper || brokers.Contains(entry.Name))];
        Started = WithDependencies(named);
        ServiceRisks.Require(this);
        foreach (var entry in Started)
        {
            AddSecrets(entry);
        }

        Secrets.AddSetting("", $"{service.Input.Url} {service.Input.Value} {service.OutputCommand}");
        foreach (var (name, value) in service.Input.Headers)
        {
            Secrets.AddSetting(name, ServiceSecrets.Expand(value));
        }
    }

    public TeamService Service { get; }

    /// <summary>As Compose prints it. A service that has only an image gets the same form.</summary>
    public JsonObject Model { get; }

    public ComposeEntry Main { get; }

    /// <summary>The service that gets the HTTP requests.</summary>
    public ComposeEntry InputOwner { get; }

    public IReadOnlyList<ComposeEntry> Started { get; }

    public IReadOnlyList<ComposeEntry> Replaced { get; }

    public ServiceSecrets Secrets { get; } = new();

    public string Source => Service.Image ?? string.Join(", ", Service.ComposeFiles);

    /// <summary>Each instance of the service, and one container for each of the others.</summary>
    public IEnumerable<(string Name, ComposeEntry Entry)> Containers =>
        Started.SelectMany(entry => entry == Main ? Service.InstanceNames : [entry.Name], (entry, name) => (name, entry));

    /// <summary>The container of the output command, if the service uses it, or else all others.</summary>
    public IReadOnlyList<ComposeEntry> Databases
    {
        get
        {
            var others = Started.Except([Main, InputOwner]).ToList();
            return others.Find(entry => entry.Name == Service.OutputContainer && Uses(Main, entry)) is { } named
                ? [named]
                : others;
        }
    }

    /// <exception cref="EnvironmentException">Compose is missing or refuses the files, or the project can't be used.</exception>
    public static async Task<ServiceProject> ReadAsync(TeamService service, CancellationToken cancellationToken)
    {
        if (service.Image is null)
        {
            return new(service, await ComposeProgram.ReadAsync(service.ComposeFiles, cancellationToken));
        }

        var command = new JsonArray([.. service.Command.Select(word => JsonValue.Create(ComposeEntry.Escape(word)))]);
        var only = new JsonObject { ["image"] = service.Image, ["command"] = command };
        return new(service, new() { ["services"] = new JsonObject { [service.Name] = only } });
    }

    /// <summary>Its own names, and those that links give it.</summary>
    public IEnumerable<string> HostNamesOf(ComposeEntry entry) => entry.HostNames.Union(
        from link in Started.SelectMany(other => other.Texts("links"))
        let names = link.Split(':')
        where names[0] == entry.Name
        select names[^1]);

    private static bool Uses(ComposeEntry user, ComposeEntry other) =>
        user.Dependencies.Contains(other.Name) || other.HostNames.Any(user.Addresses);

    private List<ComposeEntry> WithDependencies(List<ComposeEntry> named)
    {
        var started = named.Distinct().ToList();
        for (var next = 0; next < started.Count; next++)
        {
            var user = started[next];
            var others = _all.Except(Replaced).Except(started).ToList();
            started.AddRange(others.FindAll(other => Uses(user, other)));
        }

        return started;
    }

    private void AddSecrets(ComposeEntry entry)
    {
        foreach (var (name, value) in entry.Settings.Concat(ComposeEntry.Pairs(entry.Map("build")["args"])))
        {
            Secrets.AddSetting(name, value);
        }

        var sources =
            entry.Items("secrets").SelectMany(secret => ComposeEntry.Pairs(Model["secrets"]?[$"{secret["source"]}"]));
        foreach (var (kind, place) in sources)
        {
            Secrets.Add(kind switch
            {
                "environment" => Environment.GetEnvironmentVariable(place) ?? "",
                "file" when new FileInfo(place) is { Exists: true, Length: > 0 and < MaxSecretBytes } =>
                    File.ReadAllText(place),
                _ => "",
            });
        }
    }

    private ComposeEntry Named(string name) =>
        _all.Find(entry => entry.Name == name) ?? throw Unknown(name, "correct the name");

    private ComposeEntry Hosting(string host) =>
        _all.Find(entry => entry.HostNames.Contains(host, StringComparer.OrdinalIgnoreCase))
        ?? throw Unknown(host, "use a service's name as the host of the input's URL, because requests stay within the run");

    private EnvironmentException Unknown(string name, string remedy) => Refusal($"There is no service {name}.", remedy);

    private EnvironmentException Refusal(string what, string remedy) => new(
        what, Source, string.Join(", ", _all.Select(entry => entry.Name)), "one of these", remedy);
}
