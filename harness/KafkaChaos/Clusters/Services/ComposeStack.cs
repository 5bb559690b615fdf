using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>A project that starts as a whole, as with <c>docker compose up</c>, except for its Kafka and ZooKeeper.</summary>
internal sealed partial class ComposeStack : ComposeProject
{
    /// <exception cref="EnvironmentException">A service needs a consent.</exception>
    public ComposeStack(JsonObject model, IReadOnlyList<string> files, IReadOnlyList<ServiceConsent> allowed)
        : base(model, files, allowed)
    {
        Replaced = [.. All.Where(IsReplaced)];
        Started = [.. All.Except(Replaced).Where(HasReplicas)];
        ServiceRisks.Require(this);
        FindSecrets();
    }

    public override string Subject => "the services of the Compose file";

    /// <summary>Whether a replaced broker has a listener with encryption or authentication.</summary>
    public bool HasSecureListener => Replaced.SelectMany(entry => entry.Settings)
        .Any(setting => setting.Name.Contains("LISTENER", StringComparison.OrdinalIgnoreCase) && Secure().IsMatch(setting.Value));

    /// <exception cref="EnvironmentException">Compose is missing or refuses the files, or a service needs a consent.</exception>
    public static async Task<ComposeStack> ReadAsync(
        IEnumerable<string> paths, IReadOnlyList<ServiceConsent> allowed, CancellationToken cancellationToken)
    {
        List<string> files = [.. paths.Select(Path.GetFullPath)];
        var stack = new ComposeStack(await ComposeProgram.ReadAsync(files, allProfiles: false, cancellationToken), files, allowed);
        foreach (var secret in LinkedMachine.Current is { } user ? await user.SecretsAsync(cancellationToken) : [])
        {
            stack.Secrets.Add(secret);
        }

        return stack;
    }

    public static bool IsReplaced(ComposeEntry entry) => !IsJob(entry) && (entry.IsBroker || entry.IsZooKeeper || StartsKafka(entry));

    public static bool HasReplicas(ComposeEntry entry) => $"{entry.Map("deploy")["replicas"] ?? entry.Text("scale")}" != "0";

    /// <summary>Whether it runs Kafka's tools and then ends, as one that creates topics does.</summary>
    public static bool IsSetUp(ComposeEntry entry) => IsJob(entry) && !Endless().IsMatch(CommandOf(entry));

    // It has a broker's image, but only for the tools in it.
    private static bool IsJob(ComposeEntry entry) => entry is { IsBroker: true, HasBrokerSettings: false }
        && CommandOf(entry).Length > 0
        && !StartsKafka(entry)
        && !PublishedPort.Of(entry).Any(port => PublishedPorts.IsUsual(port.Target));

    private static bool StartsKafka(ComposeEntry entry) => ServerCommand().IsMatch(CommandOf(entry));

    private static string CommandOf(ComposeEntry entry) =>
        string.Join(' ', entry.Texts("entrypoint").Concat(entry.Texts("command")));

    [GeneratedRegex(@"kafka-server-start|\bredpanda\s+start\b|/docker/run\b")]
    private static partial Regex ServerCommand();

    [GeneratedRegex(@"\bsleep (inf|\d{3})|\btail -[fF]|\bwhile (true|:)|console-consumer|connect-(distributed|standalone)|^\S*\b(ba)?sh$(?<!\.sh)")]
    private static partial Regex Endless();

    [GeneratedRegex(@"\b(SASL_PLAINTEXT|SASL_SSL)://|\bSSL://|\b(?!SSL:|SASL_)\w+:(SSL|SASL_)")]
    private static partial Regex Secure();
}
