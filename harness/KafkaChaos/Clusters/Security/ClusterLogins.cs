using System.Security.Cryptography;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Who can log in to the brokers of one run, and how. It is made anew for each run, and nobody records or prints it.</summary>
internal sealed class ClusterLogins
{
    // Certificates give users the names of nodes, too, and no node's name has a _.
    private const string Brokers = "all_brokers";
    private const string Own = "kafka_chaos";
    private const string Load = "load_clients";

    private const int PasswordLength = 24;

    private readonly ClusterSecurity _security;
    private readonly Dictionary<string, KeyedCertificate> _certificates;

    /// <param name="security">Of the topology.</param>
    /// <param name="nodes">The host names of brokers and controllers, with their addresses.</param>
    public ClusterLogins(ClusterSecurity security, IEnumerable<KeyValuePair<string, string>> nodes)
    {
        using var certificates = new RunCertificates();
        _security = security;
        Authority = certificates.Authority;
        _certificates = nodes.ToDictionary(node => node.Key, node => certificates.Issue(node.Key, node.Value));
        SuperUsers = [.. _certificates.Keys.Select(CertifiedAs), .. security.Mechanism is null ? [] : (string[])[PrincipalOf(Brokers)], PrincipalOf(Own)];
        foreach (var client in new[] { Own, Load })
        {
            _certificates[client] = certificates.Issue(client);
        }
    }

    /// <summary>The certificate that everybody trusts, in PEM.</summary>
    public string Authority { get; }

    /// <summary>Those who may do anything: the nodes, and KafkaChaos itself.</summary>
    public IReadOnlyList<string> SuperUsers { get; }

    /// <summary>By user; of no use where certificates are the login.</summary>
    public IReadOnlyDictionary<string, string> Passwords { get; } =
        new[] { Brokers, Own, Load }.ToDictionary(user => user, _ => RandomNumberGenerator.GetHexString(PasswordLength, lowercase: true));

    /// <summary>The user that brokers are among themselves.</summary>
    public static string BrokerUser => Brokers;

    public string OwnPrincipal => PrincipalOf(Own);

    /// <summary>How KafkaChaos and the clients of a load reach the brokers.</summary>
    public ClusterAccess Access(string bootstrap) => new(bootstrap) { Security = SecurityOf(Own), Load = new(PrincipalOf(Load), SecurityOf(Load)) };

    public KeyedCertificate CertificateOf(Node node) => _certificates[node.HostName];

    private string PrincipalOf(string name) => _security.Mechanism is null ? CertifiedAs(name) : $"User:{name}";

    public static string CertifiedAs(string name) => $"User:CN={name}";

    private Dictionary<string, string> SecurityOf(string user)
    {
        var settings = new Dictionary<string, string> { ["security.protocol"] = _security.Protocol.ToLowerInvariant() };
        if (_security.Encrypts)
        {
            settings["ssl.ca.pem"] = Authority;
        }

        if (_security.Mechanism is { } mechanism)
        {
            (settings["sasl.mechanism"], settings["sasl.username"], settings["sasl.password"]) = (mechanism, user, Passwords[user]);
        }
        else
        {
            (settings["ssl.certificate.pem"], settings["ssl.key.pem"]) = (_certificates[user].Certificate, _certificates[user].Key);
        }

        return settings;
    }
}
