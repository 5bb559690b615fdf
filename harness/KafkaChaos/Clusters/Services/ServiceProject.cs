using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The project of a service under test: that service starts, with those that it uses.</summary>
/// <remarks>A service that has only an image gets a model of the same form.</remarks>
internal sealed class ServiceProject : ComposeProject
{
    /// <exception cref="EnvironmentException">It lacks a service that is named, or needs a consent.</exception>
    public ServiceProject(TeamService service, JsonObject model)
        : base(model, service.ComposeFiles, service.Allowed)
    {
        Service = service;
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
        Replaced = [.. All.Except(named).Where(entry => entry.IsBroker || entry.IsZooKeeper || brokers.Contains(entry.Name))];
        Started = WithDependencies(named);
        ServiceRisks.Require(this);
        FindSecrets();
        Secrets.AddSetting("", $"{service.Input.Url} {service.Input.Value} {service.OutputCommand}");
        foreach (var (name, value) in service.Input.Headers)
        {
            Secrets.AddSetting(name, ServiceSecrets.Expand(value));
        }
    }

    public TeamService Service { get; }

    public ComposeEntry Main { get; }

    /// <summary>The service that gets the HTTP requests.</summary>
    public ComposeEntry InputOwner { get; }

    public override string Source => Service.Image ?? base.Source;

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
            return new(service, await ComposeProgram.ReadAsync(service.ComposeFiles, allProfiles: true, cancellationToken));
        }

        var command = new JsonArray([.. service.Command.Select(word => JsonValue.Create(ComposeEntry.Escape(word)))]);
        var only = new JsonObject { ["image"] = service.Image, ["command"] = command };
        return new(service, new() { ["services"] = new JsonObject { [service.Name] = only } });
    }

    public override string? ZoneOf(string container) => Service.ZoneOf(container);

    private static bool Uses(ComposeEntry user, ComposeEntry other) =>
        user.Dependencies.Contains(other.Name) || other.HostNames.Any(user.Addresses);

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

    private ComposeEntry Hosting(string host) =>
        All.FirstOrDefault(entry => entry.HostNames.Contains(host, StringComparer.OrdinalIgnoreCase))
        ?? throw Unknown(host, "use a service's name as the host of the input's URL, because requests stay within the run");

    private EnvironmentException Unknown(string name, string remedy) => Refusal($"There is no service {name}.", remedy);

    private EnvironmentException Refusal(string what, string remedy) => new(
        what, Source, string.Join(", ", All.Select(entry => entry.Name)), "one of these", remedy);
}
