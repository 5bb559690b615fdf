using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Which services of a team's project a run starts, and which its cluster replaces.</summary>
/// <param name="model">As Compose prints it.</param>
/// <param name="files">Full paths.</param>
/// <param name="allowed">What the user has agreed to.</param>
internal abstract class ComposeProject(JsonObject model, IReadOnlyList<string> files, IReadOnlyList<ServiceConsent> allowed)
{
    private const int MaxSecretBytes = 1024 * 1024;

    public JsonObject Model => model;

    public IReadOnlyList<string> Files => files;

    public IReadOnlyList<ServiceConsent> Allowed => allowed;

    public IReadOnlyList<ComposeEntry> Started { get; protected init; } = [];

    public IReadOnlyList<ComposeEntry> Replaced { get; protected init; } = [];

    public PublishedPorts Ports => new(this);

    public ServiceSecrets Secrets { get; } = new();

    /// <summary>What it is made from, for messages.</summary>
    public virtual string Source => string.Join(", ", files);

    /// <summary>What messages call it, such as <c>the service billing</c>.</summary>
    public abstract string Subject { get; }

    /// <summary>Addresses at which it expects Kafka, beside those that its files show.</summary>
    public virtual IReadOnlyList<string> Brokers => [];

    public virtual IEnumerable<(string Name, ComposeEntry Entry)> Containers => Started.Select(entry => (entry.Name, entry));

    /// <summary>The values of Compose's <c>secrets</c>, which are in the files and variables of this machine.</summary>
    public IEnumerable<string> SecretValues =>
        from secret in Started.SelectMany(entry => entry.Items("secrets"))
        from source in ComposeEntry.Pairs(Model["secrets"]?[$"{secret["source"]}"])
        select ReadSecret(source.Name, source.Value);

    protected IReadOnlyList<ComposeEntry> All { get; } =
        [.. (model["services"] as JsonObject ?? []).Select(entry => new ComposeEntry(entry.Key, entry.Value!.AsObject()))];

    /// <returns>Null for a container outside of all zones.</returns>
    public virtual string? ZoneOf(string container) => null;

    /// <summary>Its own names, and those that links give it.</summary>
    public IEnumerable<string> HostNamesOf(ComposeEntry entry) => entry.HostNames.Union(
        from link in Started.SelectMany(other => other.Texts("links"))
        let names = link.Split(':')
        where names[0] == entry.Name
        select names[^1]);

    /// <summary>Learns what to hide in the logs of the services that start.</summary>
    protected void FindSecrets()
    {
        var settings = Started.SelectMany(entry => entry.Settings.Concat(ComposeEntry.Pairs(entry.Map("build")["args"])));
        Secrets.AddSettings(settings);
        foreach (var value in SecretValues)
        {
            Secrets.Add(value);
        }
    }

    private static string ReadSecret(string kind, string place) => kind switch
    {
        "environment" => Environment.GetEnvironmentVariable(place) ?? "",
        "file" when new FileInfo(place) is { Exists: true, Length: > 0 and < MaxSecretBytes } => File.ReadAllText(place),
        _ => "",
    };
}
