using System.Security.Cryptography;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The run's own credentials, with which a rehearsed ensemble has the team's logins and TLS.</summary>
internal static class EnsembleSecurity
{
    public const int SecurePort = 2281;
    public const string KeyStore = $"{NodeConfiguration.Folder}/zookeeper-key.pem";
    public const string TrustStore = $"{NodeConfiguration.Folder}/zookeeper-authority.pem";

    /// <summary>Of every login, and of the brokers' certificate. ACLs need one name for all brokers.</summary>
    public const string User = "kafka";

    private const string LoginFile = $"{NodeConfiguration.Folder}/zookeeper-logins.conf";
    private const int PasswordLength = 24;

    /// <summary>The same topology, with new credentials if it rehearses an ensemble.</summary>
    public static Topology WithSecrets(Topology topology, IReadOnlyDictionary<string, string> addresses)
    {
        if (topology.Rehearsal is not { Ensemble: { } ensemble } setup)
        {
            return topology;
        }

        using var certificates = new RunCertificates();
        var stores =
            from owner in ensemble.KeyStores.Count > 0 ? ensemble.Settings.Keys.Append(User) : []
            let host = topology.Ensemble.FirstOrDefault(server => server.Name == owner)?.HostName ?? owner
            let issued = certificates.Issue(host, addresses.GetValueOrDefault(host), ensemble.NeedsRsa)
            select (owner, $"{issued.Key}\n{issued.Certificate}\n");
        var secrets = new EnsembleSecrets
        {
            Password = RandomNumberGenerator.GetHexString(PasswordLength, lowercase: true),
            Authority = certificates.Authority + "\n",
            KeyStores = stores.ToDictionary(),
        };
        return topology with { Rehearsal = setup with { Ensemble = ensemble with { Secrets = secrets } } };
    }

    /// <summary>Adds to the lines of <c>zoo.cfg</c>, of which none is secret.</summary>
    public static void Add(Dictionary<string, string> lines, EnsembleSetup ensemble)
    {
        if (ensemble.HasSecurePort)
        {
            lines[ZooKeeperKeys.SecurePort] = NodeConfiguration.Text(SecurePort);
        }

        foreach (var prefix in ensemble.KeyStores)
        {
            (lines[$"{prefix}.keyStore.location"], lines[$"{prefix}.keyStore.type"]) = (KeyStore, "PEM");
            (lines[$"{prefix}.trustStore.location"], lines[$"{prefix}.trustStore.type"]) = (TrustStore, "PEM");
        }
    }

    public static IEnumerable<string> FlagsOf(EnsembleSetup ensemble) =>
        ensemble.LoginSections.Count > 0 ? [$"-Djava.security.auth.login.config={LoginFile}"] : [];

    /// <summary>The files of a server that nobody else may read.</summary>
    public static Dictionary<string, string> SecretsOf(Node server, EnsembleSetup ensemble)
    {
        var files = StoresOf(server.Name, ensemble);
        if (ensemble.LoginSections.Count > 0)
        {
            files[LoginFile] = string.Concat(ensemble.LoginSections.Select(name => LoginSection(name, ensemble)));
        }

        return files;
    }

    public static Dictionary<string, string> StoresOf(string owner, EnsembleSetup ensemble) =>
        ensemble.Secrets is { KeyStores.Count: > 0 } secrets
            ? new() { [KeyStore] = secrets.KeyStores[owner], [TrustStore] = secrets.Authority }
            : [];

    /// <summary>One that serves both sides of a login, because a team may use one name for both.</summary>
    public static string LoginSection(string name, EnsembleSetup ensemble) => $$"""
        {{name}} {
          org.apache.zookeeper.server.auth.DigestLoginModule required
          username="{{User}}" password="{{ensemble.Secrets?.Password}}" user_{{User}}="{{ensemble.Secrets?.Password}}";
        };

        """;
}
