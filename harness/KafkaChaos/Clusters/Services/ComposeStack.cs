using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>A project that starts as a whole, as with <c>docker compose up</c>, except for its Kafka and ZooKeeper.</summary>
internal sealed partial class ComposeStack : ComposeProject
{
    /// <exception cref="EnvironmentException">A service needs a consent.</exception>
    public ComposeStack(ComposeModel model, IReadOnlyList<string> files, IReadOnlyList<ServiceConsent> allowed)
        : base(WithoutInactive(model), files, allowed)
    {
        Replaced = [.. All.Where(Roles.IsServer)];
        Started = [.. All.Except(Replaced).Where(entry => entry.HasReplicas)];
        TopicJobs = [.. Started.Where(Roles.IsTopicJob)];
        Prepare();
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
        return new(await ComposeModel.ReadAsync(files, cancellationToken), files, allowed);
    }

    private static ComposeModel WithoutInactive(ComposeModel model)
    {
        foreach (var name in model.Inactive)
        {
            model.Json["services"]!.AsObject().Remove(name);
        }

        return model;
    }

    [GeneratedRegex(@"\b(SASL_PLAINTEXT|SASL_SSL)://|\bSSL://|\b(?!SSL:|SASL_)\w+:(SSL|SASL_)")]
    private static partial Regex Secure();
}
