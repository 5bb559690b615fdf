using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What a Kafka has in its configuration where clients and brokers must log in.</summary>
/// <remarks>KRaft's controllers keep the port that takes anybody, for KafkaChaos alone: it asks them many times a second.</remarks>
internal sealed class SecurityConfiguration
{
    /// <summary>With which Kafka's tools log in from a broker's container.</summary>
    public const string ClientFile = $"{NodeConfiguration.Folder}/client.properties";

    public const string LoginFile = $"{NodeConfiguration.Folder}/logins.conf";

    /// <summary>With which zookeeper-shell.sh uses TLS as the brokers do.</summary>
    public const string ZooKeeperClientFile = $"{NodeConfiguration.Folder}/zookeeper-client.properties";

    public const string LoginFileFlag = $"-Djava.security.auth.login.config={LoginFile}";

    /// <summary>Without it, a broker's client of ZooKeeper would look for a login in the same file.</summary>
    public const string NoZooKeeperLoginFlag = "-Dzookeeper.sasl.client=false";

    /// <summary>
    /// For each network thread, Kafka locks the PEM file's plain key into a store in memory and unlocks it again.
    /// Java's 10,000 rounds protect nothing there, and take a third of the start.
    /// </summary>
    public const string QuickKeyFlag = "-Dkeystore.pkcs12.keyPbeIterationCount=1";

    public static readonly string[] LoginFlags = [LoginFileFlag, NoZooKeeperLoginFlag];

    private const int QuorumPort = 9094;

    private const string CertificateFile = $"{NodeConfiguration.Folder}/certificate.pem";
    private const string AuthorityFile = $"{NodeConfiguration.Folder}/authority.pem";

    private const string KeyFolder = $"{NodeConfiguration.Folder}/tls";

    private readonly ClusterSecurity _security;
    private readonly ClusterLogins _logins;
    private readonly bool _readsKeyFile;

    private SecurityConfiguration(ClusterSecurity security, ClusterLogins logins, string version) =>
        (_security, _logins, _readsKeyFile) = (security, logins, VersionRule.PemKeyFileWithoutPassword.Holds(version));

    /// <summary>A section of a JAAS file with which a listener can have PLAIN, SCRAM or both.</summary>
    public string LoginOfAnyMechanism => JavaLogin.OfServer(
        JavaLogin.Module("PLAIN", Options(isScram: false)), JavaLogin.Module("SCRAM", Options(isScram: true)));

    /// <summary>Arguments with which a new KRaft cluster gets its users; one that migrates has them from ZooKeeper.</summary>
    public IEnumerable<string> NewUsersOf(Topology topology) =>
        _security.IsScram && topology.IsKRaft ? _logins.Passwords.SelectMany(user => new[] { "--add-scram", $"{_security.Mechanism}=[name={user.Key},password={user.Value}]" }) : [];

    /// <returns>Null where brokers take anybody.</returns>
    public static SecurityConfiguration? Of(Topology topology, ClusterLogins? logins, string version) =>
        topology.Security is { } security ? new(security, logins ?? throw new InvalidOperationException("the topology wants logins, and nobody made any"), version) : null;

    /// <summary>Adds to the lines of <c>server.properties</c>, of which none is secret.</summary>
    public void Add(Dictionary<string, string> lines, Node node, Topology topology)
    {
        // In a rehearsal, the team's settings name the class.
        if (_security.Acls && topology.Rehearsal is null)
        {
            lines[MigrationSettings.Authorizer] = MigrationConfiguration.RunsAsKRaft(node, topology)
                ? MigrationSettings.KRaftAuthorizer
                : MigrationSettings.ZooKeeperAuthorizer;
        }

        if (_security.Acls)
        {
            // Whoever comes to a controller's open port has no name.
            lines["super.users"] = string.Join(';', node.IsController ? _logins.SuperUsers.Append("User:ANONYMOUS") : _logins.SuperUsers);
        }

        if (LogsIn(node, topology))
        {
            lines["inter.broker.listener.name"] = _security.Protocol;
        }

        if (LogsIn(node, topology) && _security.Mechanism is { } mechanism)
        {
            lines["sasl.enabled.mechanisms"] = mechanism;
            lines["sasl.mechanism.inter.broker.protocol"] = mechanism;
        }

        if (_security.Encrypts)
        {
            AddKeys(lines, prefix: "");
            lines["ssl.client.auth"] = _security.Mechanism is null ? "required" : "none";
            if (lines.ContainsKey("controller.quorum.voters"))
            {
                EncryptQuorum(lines, node, topology);
            }
        }
    }

    /// <summary>Of a node's Java.</summary>
    public IEnumerable<string> FlagsOf(Node node, Topology topology)
    {
        foreach (var flag in LogsIn(node, topology) && _security.Mechanism is not null ? LoginFlags : [])
        {
            yield return flag;
        }

        if (_security.Encrypts)
        {
            yield return QuickKeyFlag;
        }
    }

    /// <summary>The files of a node that nobody else may read.</summary>
    public IReadOnlyDictionary<string, string> SecretsOf(Node node, Topology topology)
    {
        var files = new Dictionary<string, string>();
        if (node.IsBroker)
        {
            files[ClientFile] = JavaLogin.Text(_logins.Access("").Security);
        }

        if (LogsIn(node, topology) && _security.Mechanism is { } mechanism)
        {
            files[LoginFile] = JavaLogin.OfServer(JavaLogin.Module(mechanism, Options(_security.IsScram)));
        }

        if (_security.Encrypts)
        {
            var own = _logins.CertificateOf(node);
            if (_readsKeyFile)
            {
                files[CertificateFile] = $"{own.Key}\n{own.Certificate}\n";
            }
            else
            {
                files[$"{KeyFolder}/key.pem"] = own.Key + "\n";
                files[$"{KeyFolder}/chain.pem"] = own.Certificate + "\n";
            }

            files[AuthorityFile] = _logins.Authority + "\n";
        }

        return files;
    }

    /// <summary>Names the node's key and the run's authority, for one listener's prefix or for all.</summary>
    public void AddKeys(Dictionary<string, string> lines, string prefix)
    {
        (lines[$"{prefix}ssl.truststore.type"], lines[$"{prefix}ssl.truststore.location"]) = ("PEM", AuthorityFile);
        lines[$"{prefix}ssl.keystore.type"] = "PEM";
        if (_readsKeyFile)
        {
            lines[$"{prefix}ssl.keystore.location"] = CertificateFile;
            return;
        }

        // Older releases take a plain key only as a setting. A provider keeps it out of server.properties.
        if (lines.TryAdd("config.providers.keys.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider"))
        {
            lines["config.providers"] = lines.TryGetValue("config.providers", out var others) ? $"{others},keys" : "keys";
        }

        lines[$"{prefix}ssl.keystore.key"] = $"${{keys:{KeyFolder}:key.pem}}";
        lines[$"{prefix}ssl.keystore.certificate.chain"] = $"${{keys:{KeyFolder}:chain.pem}}";
    }

    // There the login is a certificate: SCRAM's users are in the metadata that controllers must first elect a leader for.
    private static void EncryptQuorum(Dictionary<string, string> lines, Node node, Topology topology)
    {
        // Nodes take the first.
        lines["controller.listener.names"] = $"QUORUM,{lines["controller.listener.names"]}";
        lines["controller.quorum.voters"] = string.Join(',', topology.Controllers.Select(one => $"{NodeConfiguration.Text(one.Id)}@{one.HostName}:{NodeConfiguration.Text(QuorumPort)}"));
        lines["listener.security.protocol.map"] += ",QUORUM:SSL";
        lines["listener.name.quorum.ssl.client.auth"] = "required";
        if (node.IsController)
        {
            lines["listeners"] += $",QUORUM://:{NodeConfiguration.Text(QuorumPort)}";
        }
    }

    // While a cluster migrates, controllers tell its brokers what to do.
    private static bool LogsIn(Node node, Topology topology) => node.IsBroker || MigrationConfiguration.IsFor(topology);

    // With SCRAM the cluster's metadata has the users, and with PLAIN each broker.
    private IEnumerable<(string Name, string Value)> Options(bool isScram) =>
    [
        ("username", ClusterLogins.BrokerUser),
        ("password", _logins.Passwords[ClusterLogins.BrokerUser]),
        .. isScram ? [] : _logins.Passwords.Select(user => ($"user_{user.Key}", user.Value)),
    ];
}
