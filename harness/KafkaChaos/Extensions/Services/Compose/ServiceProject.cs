using System.Collections;
using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>The project of a service under test: that service starts, with those that it uses.</summary>
/// <remarks>A service that is outside of the files gets an entry of the same form, and may use any of their services.</remarks>
internal sealed class ServiceProject : ComposeProject
{
    private readonly ComposeModel _model;

    // Those that start for the service's sake, and not only for a job's.
    private readonly List<ComposeEntry> _used;

    /// <exception cref="EnvironmentException">It lacks a service that is named, or needs a consent.</exception>
    public ServiceProject(TeamService service, ComposeModel model)
        : base(WithOutside(service, model), service.ComposeFiles, service.Allowed)
    {
        (Service, _model) = (service, model);
        Main = Named(service.Name);
        if (Main.HasBrokerSettings && Roles.IsServer(Main))
        {
            throw Refusal($"{Main.Name} is a broker, which the run's cluster replaces.", "name the service that uses it");
        }

        SetVariables();
        InputOwner = service.Input.Address is { } url ? Hosting(url) : Main;
        var places = service.With.Concat(service.OutputLogs).Append(service.OutputPlace).Except([TeamService.Localhost]);
        List<ComposeEntry> named = [Main, InputOwner, .. places.Select(Named)];
        var unwanted = service.Without.Select(Named).ToList();
        if (named.Intersect(unwanted).FirstOrDefault() is { } needed)
        {
            throw new EnvironmentException(
                $"{needed.Name} can't be left out.", Source, "another option names it", "an unused service", "take it out of --without");
        }

        var brokers = service.Brokers.Select(broker => broker.Split(':')[0]).ToList();
        var servers = All.Except(named).Where(entry => Roles.IsServer(entry) || brokers.Contains(entry.Name)).ToList();

        // Profiles may offer several brokers, with the same ports.
        Replaced = service.IsOutside && servers.Exists(IsUp) ? servers.FindAll(IsUp) : servers;
        _used = WithAll(named, Needs);
        var jobs = All.Except(servers).Except(unwanted).Where(entry => Roles.IsTopicJob(entry) && IsUp(entry));
        Started = [.. WithAll(_used.Concat(jobs), Needs).Where(entry => entry != Main || !service.IsOnHost)];
        TopicJobs = [.. Started.Except([Main, InputOwner]).Where(Roles.IsTopicJob)];
        RequireFreeInputPort();
        Prepare();
        if (service.UsesHost)
        {
            // Its commands inherit them, and may print them.
            var inherited = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>();
            Secrets.AddVariables(inherited.Select(variable => ($"{variable.Key}", $"{variable.Value}")));
        }

        bool Needs(ComposeEntry user, ComposeEntry other) => !servers.Contains(other) && !unwanted.Contains(other) && Uses(user, other);
    }

    public TeamService Service { get; }

    public ComposeEntry Main { get; }

    /// <summary>The service that gets the HTTP requests.</summary>
    public ComposeEntry InputOwner { get; }

    /// <summary>The port at which a service on the host takes the requests; null if it gets none itself.</summary>
    public int? HostPort => Service is { IsOnHost: true, Input.Address: { } url } && InputOwner == Main ? url.Port : null;

    public override string Source => Files.Count > 0 ? base.Source : Service.Image ?? Service.Name;

    public override string Subject => $"the service {Service.Name}";

    public override IReadOnlyList<string> Brokers => Service.Brokers;

    /// <summary>Each instance of the service, and one container for each of the others.</summary>
    public override IEnumerable<(string Name, ComposeEntry Entry)> Containers =>
        Started.SelectMany(entry => entry == Main ? Service.InstanceNames : [entry.Name], (entry, name) => (name, entry));

    /// <summary>The jobs that start only to set Kafka up.</summary>
    public IEnumerable<ComposeEntry> MereJobs => SetUpJobs.Except(_used);

    /// <summary>The services of the files that neither start nor are replaced, each with the reason.</summary>
    public IEnumerable<(string Name, string Reason)> Dropped =>
        All.Except([Main, .. Started, .. Replaced]).Select(entry => (entry.Name, WhyDropped(entry)));

    /// <summary>The container of the output command, if the service uses it, or else all others that are no jobs.</summary>
    public IReadOnlyList<ComposeEntry> Databases
    {
        get
        {
            var others = _used.Except([Main, InputOwner]).ExceptBy(Service.OutputLogs, entry => entry.Name).ToList();
            return others.Find(entry => entry.Name == Service.OutputContainer && (Service.IsOutside || Uses(Main, entry))) is { } named
                ? [named]
                : others.FindAll(MayHoldOutput);
        }
    }

    /// <summary>The published ports that lead from the <c>localhost</c> of an image's container to the other services.</summary>
    public IEnumerable<PublishedPort> PortsForImage => Ports.OfServices
        .Where(port => Service.Image is not null && port is { IsTcp: true, Number: > 0 } && port.Service.NetworkOwner != Main.Name)
        .DistinctBy(port => port.Number);

    /// <exception cref="EnvironmentException">Compose is missing or refuses the files, or the project can't be used.</exception>
    public static async Task<ServiceProject> ReadAsync(TeamService service, CancellationToken cancellationToken)
    {
        var files = service.ComposeFiles;
        return new(service, files.Count == 0 ? new(new JsonObject()) : await ComposeModel.ReadAsync(files, cancellationToken));
    }

    public override bool IsOfFiles(ComposeEntry entry) => entry != Main || !Service.IsOutside;

    public override string? ZoneOf(string container) => Service.ZoneOf(container);

    // It takes the place of the files' service of that name.
    private static ComposeModel WithOutside(TeamService service, ComposeModel model)
    {
        if (service.IsOutside)
        {
            var words = service.IsOnHost ? service.HostCommand : service.Command;
            var command = new JsonArray([.. words.Select(word => JsonValue.Create(ComposeEntry.Escape(word.Reveal())))]);
            var services = model.Json["services"] ??= new JsonObject();
            services[service.Name] = new JsonObject { ["image"] = service.Image, ["command"] = command };
        }

        return model;
    }

    // To start a service of a profile, the team activates that profile.
    private bool IsActive(ComposeEntry entry) =>
        !_model.Inactive.Contains(entry.Name) || entry.Texts("profiles").Intersect(Main.Texts("profiles")).Any();

    private bool IsUp(ComposeEntry entry) => IsActive(entry) && entry.HasReplicas;

    private bool Uses(ComposeEntry user, ComposeEntry other) => IsOfFiles(user)
        ? user.Dependencies.Contains(other.Name) || other.HostNames.Any(user.Addresses)
        : IsUp(other) && !ComposeRoles.IsDashboard(other) && !IsIdleRisk(other) && !MayBeCopy(other);

    // No step would touch a copy under another name, and it could deliver what the service loses.
    private bool MayBeCopy(ComposeEntry entry) => Service.IsOutside && Roles.IsApplication(entry);

    // A service outside the files can't reach it, so a refusal would cost the user a consent for nothing.
    private bool IsIdleRisk(ComposeEntry entry) =>
        Service.IsOutside && !IsWithinReach(entry) && !Roles.IsJob(entry) && ServiceRisks.AreOpen(entry, this);

    private bool IsWithinReach(ComposeEntry entry) =>
        !Service.IsOutside || entry.Items("ports").Any() || entry.HostNames.Any(Main.Addresses);

    private bool MayHoldOutput(ComposeEntry entry) =>
        IsWithinReach(entry) && !Roles.IsJob(entry) && !entry.HasBrokerImage && !ComposeRoles.IsDashboard(entry);

    private string WhyDropped(ComposeEntry entry) => entry switch
    {
        _ when Service.Without.Contains(entry.Name) => "as you asked",
        _ when !IsActive(entry) => "its profile isn't active",
        { HasReplicas: false } => "no replicas",
        _ when ComposeRoles.IsDashboard(entry) => "a dashboard",
        _ when MayBeCopy(entry) => $"it uses Kafka, and could do the work of {Main.Name}",
        _ when IsIdleRisk(entry) => "it could touch something outside the run",
        _ => $"{Main.Name} doesn't use it",
    };

    // The requests would reach the other service, or this one could not listen.
    private void RequireFreeInputPort()
    {
        var port = Service.Input.Address is { } url && InputOwner == Main ? url.Port : 0;
        if (PortsForImage.FirstOrDefault(published => published.Number == port) is { Service.Name: var other })
        {
            throw new EnvironmentException(
                $"{Main.Name} can't listen at port {port}.",
                Source,
                $"{other} publishes it, so localhost:{port} leads there",
                "a port that no other service of the file publishes",
                $"if the image stands in for {other}, use --service {other}; otherwise give one of them another port");
        }
    }

    private void SetVariables()
    {
        foreach (var (name, value) in Service.Environment)
        {
            var filled = VariableReferences.Expand(value.Reveal());
            (Main.Definition["environment"] ??= new JsonObject())[name] = ComposeEntry.Escape(filled);
        }

        // Without a terminal, Python keeps lines back. A kill would lose them, and their inputs would count as lost.
        foreach (var logger in Service.OutputLogs.Select(Named).Concat(Service.IsOnHost ? [Main] : []))
        {
            (logger.Definition["environment"] ??= new JsonObject())["PYTHONUNBUFFERED"] ??= "1";
        }
    }

    private ComposeEntry Named(string name) => All.FirstOrDefault(entry => entry.Name == name) ?? throw Missing(name);

    private EnvironmentException Missing(string name)
    {
        var missing = name == Service.Name ? MissingService.Explain(name, All, Source) : Unknown(name, "correct the name");
        var unread = _model.ProfileError is { } error ? $", and a profile that Compose can't read: {error}" : "";
        return new(missing.What, Source, missing.Seen + unread, missing.Expected, missing.Remedy);
    }

    private ComposeEntry Hosting(Uri url)
    {
        var remedy = Service.IsOutside
            ? $"use http://localhost:{url.Port} in the input's URL"
            : "use a service's name as the host of the input's URL, because requests stay within the run";
        var owner = url.IsLoopback
            ? Main
            : All.FirstOrDefault(entry => entry.HostNames.Contains(url.Host, StringComparer.OrdinalIgnoreCase));
        return owner ?? throw Unknown(url.Host, remedy);
    }

    private EnvironmentException Unknown(string name, string remedy) =>
        Refusal($"There is no service {name}.{MissingService.Suggestion(name, [.. All.Select(entry => entry.Name)])}", remedy);

    private EnvironmentException Refusal(string what, string remedy) => new(
        what, Source, string.Join(", ", All.Select(entry => entry.Name)), "one of these", remedy);
}
