using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The project of a service under test: that service starts, with those that it uses.</summary>
/// <remarks>A service that is outside of the files gets an entry of the same form, and may use any of their services.</remarks>
internal sealed class ServiceProject : ComposeProject
{
    /// <exception cref="EnvironmentException">It lacks a service that is named, or needs a consent.</exception>
    public ServiceProject(TeamService service, JsonObject model)
        : base(WithOutside(service, model), service.ComposeFiles, service.Allowed)
    {
        Service = service;
        Main = Named(service.Name);
        if (Main.HasBrokerSettings)
        {
            throw Refusal($"{Main.Name} is a broker, which the run's cluster replaces.", "name the service that uses it");
        }

        SetVariables();
        InputOwner = service.Input.Url is { } url ? Hosting(new Uri(url)) : Main;
        var places = service.With.Concat(service.OutputLogs).Append(service.OutputPlace).Except([TeamService.Localhost]);
        List<ComposeEntry> named = [Main, InputOwner, .. places.Select(Named)];
        var brokers = service.Brokers.Select(broker => broker.Split(':')[0]).ToList();
        Replaced = [.. All.Except(named).Where(entry => IsReplaced(entry) || brokers.Contains(entry.Name))];
        Started = [.. WithDependencies(named).Where(entry => entry != Main || !service.IsOnHost)];
        ServiceRisks.Require(this);
        FindSecrets();
        Secrets.AddSetting("", $"{service.Input.Url} {service.Input.Value} {service.OutputCommand} {service.SetUp}");
        Secrets.AddSettings(Main.Settings);
        foreach (var (name, value) in service.Input.Headers)
        {
            Secrets.AddSetting(name, ServiceSecrets.Expand(value));
        }
    }

    public TeamService Service { get; }

    public ComposeEntry Main { get; }

    /// <summary>The service that gets the HTTP requests.</summary>
    public ComposeEntry InputOwner { get; }

    /// <summary>The port at which a service on the host takes the requests; null if it gets none itself.</summary>
    public int? HostPort => Service is { IsOnHost: true, Input.Url: { } url } && InputOwner == Main ? new Uri(url).Port : null;

    public override string Source => Files.Count > 0 ? base.Source : Service.Image ?? Service.Name;

    public override string Subject => $"the service {Service.Name}";

    public override IReadOnlyList<string> Brokers => Service.Brokers;

    /// <summary>Each instance of the service, and one container for each of the others.</summary>
    public override IEnumerable<(string Name, ComposeEntry Entry)> Containers =>
        Started.SelectMany(entry => entry == Main ? Service.InstanceNames : [entry.Name], (entry, name) => (name, entry));

    /// <summary>The container of the output command, if the service uses it, or else all others.</summary>
    public IReadOnlyList<ComposeEntry> Databases
    {
        get
        {
            var others = Started.Except([Main, InputOwner]).ExceptBy(Service.OutputLogs, entry => entry.Name).ToList();
            return others.Find(entry => entry.Name == Service.OutputContainer && Uses(Main, entry)) is { } named
                ? [named]
                : others;
        }
    }

    /// <exception cref="EnvironmentException">Compose is missing or refuses the files, or the project can't be used.</exception>
    public static async Task<ServiceProject> ReadAsync(TeamService service, CancellationToken cancellationToken)
    {
        var model = service.ComposeFiles.Count == 0
            ? []
            : await ComposeProgram.ReadAsync(service.ComposeFiles, allProfiles: !service.IsOutside, cancellationToken);
        return new(service, model);
    }

    public override string? ZoneOf(string container) => Service.ZoneOf(container);

    // It takes the place of the files' service of that name.
    private static JsonObject WithOutside(TeamService service, JsonObject model)
    {
        if (service.IsOutside)
        {
            var words = service.IsOnHost ? service.HostCommand : service.Command;
            var command = new JsonArray([.. words.Select(word => JsonValue.Create(ComposeEntry.Escape(word)))]);
            (model["services"] ??= new JsonObject())[service.Name] = new JsonObject { ["image"] = service.Image, ["command"] = command };
        }

        return model;
    }

    private bool IsReplaced(ComposeEntry entry) =>
        Service.IsOutside ? ComposeStack.IsReplaced(entry) : entry.IsBroker || entry.IsZooKeeper;

    private bool Uses(ComposeEntry user, ComposeEntry other) => user == Main && Service.IsOutside
        ? ComposeStack.HasReplicas(other)
        : user.Dependencies.Contains(other.Name) || other.HostNames.Any(user.Addresses);

    private void SetVariables()
    {
        foreach (var (name, value) in Service.Environment)
        {
            (Main.Definition["environment"] ??= new JsonObject())[name] = ComposeEntry.Escape(ServiceSecrets.Expand(value));
        }

        // Without a terminal, Python keeps lines back. A kill would lose them, and their inputs would count as lost.
        foreach (var logger in Service.OutputLogs.Select(Named).Concat(Service.IsOnHost ? [Main] : []))
        {
            (logger.Definition["environment"] ??= new JsonObject())["PYTHONUNBUFFERED"] ??= "1";
        }
    }

    private List<ComposeEntry> WithDependencies(List<ComposeEntry> named)
    {
        var started = named.Distinct().ToList();
        for (var next = 0; next < started.Count; next++)
        {
            var user = started[next];
            var others = All.Except(Replaced).Except(started).ToList();
            started.AddRange(others.FindAll(other => Uses(user, other)));
        }

        return started;
    }

    private ComposeEntry Named(string name) =>
        All.FirstOrDefault(entry => entry.Name == name) ?? throw Unknown(name, "correct the name");

    private ComposeEntry Hosting(Uri url) => url.IsLoopback
        ? Main
        : All.FirstOrDefault(entry => entry.HostNames.Contains(url.Host, StringComparer.OrdinalIgnoreCase))
            ?? throw Unknown(url.Host, "use a service's name as the host of the input's URL, because requests stay within the run");

    private EnvironmentException Unknown(string name, string remedy) => Refusal($"There is no service {name}.", remedy);

    private EnvironmentException Refusal(string what, string remedy) => new(
        what, Source, string.Join(", ", All.Select(entry => entry.Name)), "one of these", remedy);
}
