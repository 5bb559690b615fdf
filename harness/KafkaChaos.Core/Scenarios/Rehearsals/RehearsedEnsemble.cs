using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>
/// Gives the ZooKeeper servers of a rehearsal the team's settings, logins and TLS, and names what they lack.
/// </summary>
internal sealed class RehearsedEnsemble
{
    private readonly Topology _topology;
    private readonly ZooKeeperSoftware _software;
    private readonly EnsembleSettings _stated;
    private readonly OriginalSettings _ofKafka;

    private RehearsedEnsemble(Topology topology) =>
        (_topology, _software, _stated, _ofKafka) =
        (topology, topology.ZooKeeper!, EnsembleSettings.Of(topology), OriginalSettings.Of(topology));

    // A cluster that somebody has described by hand has the defaults of every run.
    private bool IsImported => _stated.All.Any(setting => setting.Place is not null);

    private bool HasQuorumLogin => _stated.On(ZooKeeperKeys.QuorumSasl).Count > 0;

    private bool BrokersUseTls => EnsembleSettings.IsTrue(_ofKafka.Find("zookeeper.ssl.client.enable")?.Value);

    // Brokers that set ACLs must have a name, from a login or a certificate.
    // The provider alone offers no login: a JAAS file with only the quorum's sections has none for clients.
    private bool HasClientLogin => _stated.Facts.Contains(ZooKeeperFact.ClientLogin)
        || (_stated.ClientLogin.Any() && !_stated.Facts.Contains(ZooKeeperFact.QuorumLogin))
        || (EnsembleSettings.IsTrue(_ofKafka.Find("zookeeper.set.acl")?.Value) && !BrokersUseTls);

    /// <param name="topology">With its Kafka as the rehearsal has it, if it has one.</param>
    public static Topology Of(Topology topology) =>
        topology.Ensemble.Any() ? new RehearsedEnsemble(topology).Build() : topology;

    /// <summary>Names what the import did not see of the ensemble, if the steps change its release.</summary>
    public static Topology WithGaps(Topology topology, IEnumerable<Step> steps)
    {
        var isUpgraded = topology.Kafka is null
            || steps.Any(step => step.Options is FaultOptions.Replacement { To.Kind: NodeKind.ZooKeeper });
        if (topology.Rehearsal is not { Ensemble: not null } setup || !isUpgraded)
        {
            return topology;
        }

        var stated = EnsembleSettings.Of(topology);
        string?[] gaps =
        [
            stated.IsUnread ? "your zoo.cfg" : null,
            stated.HasAssumedRelease ? "the real release of your ZooKeeper" : null,
        ];
        return topology with { Rehearsal = setup with { Missing = [.. setup.Missing, .. gaps.OfType<string>()] } };
    }

    /// <summary>Whether a run has its own: addresses, paths, credentials, and access for its clients.</summary>
    private static bool IsReplaced(StatedSetting setting) => Replaced.IsMatch(ZooKeeperKeys.Bare(setting.Name))
        || ZooKeeperKeys.IsMember(setting.Name) || ZooKeeperKeys.IsCredential(setting.Name)
        || ZooKeeperKeys.IsOfLogs(setting.Name) || RunLimits.LimitsConnections(setting.Name, setting.Value ?? "");

    private Topology Build()
    {
        var theirs = _stated.All.Where(setting => !IsReplaced(setting)).ToList();
        var kept = theirs.FindAll(setting => Lacked(setting) is null);
        var ofBrokers = _ofKafka.OfBrokers.Where(
            setting => setting.Value is not null && OfConnection.IsMatch(setting.Name)).ToList();
        var suites = kept.Concat(ofBrokers).Where(setting => setting.Name.EndsWith("suites", StringComparison.Ordinal));
        var servers = _topology.Ensemble.Select((node, index) => (node.Name, SettingsOf(index, kept)));
        var ensemble = new EnsembleSetup(servers.ToDictionary())
        {
            LoginSections = [.. LoginSections()],
            BrokersLogIn = HasClientLogin,
            OfBrokers = ofBrokers.DistinctBy(setting => setting.Name)
                .ToDictionary(setting => setting.Name, setting => setting.Value!),
            BrokersUseTls = BrokersUseTls,
            HasSecurePort =
                _stated.Find(ZooKeeperKeys.SecurePort).Count > 0 || (BrokersUseTls && !_stated.ClientTls.Any()),
            KeyStores = [.. KeyStores()],
            NeedsRsa = suites.Any(setting => !setting.Value!.Contains("ECDSA", StringComparison.Ordinal)),
            AllowsEphemerals =
                _stated.On("localSessionsEnabled").Count == 0 || _stated.On("localSessionsUpgradingEnabled").Count > 0,
        };

        // The run's limits follow from the tick that the servers really have.
        var shared = new Dictionary<string, string>(_software.Settings);
        if (IsImported)
        {
            shared.TryAdd("tickTime", Defaults.Theirs("tickTime"));
        }

        var setup = _topology.Rehearsal ?? new() { Missing = _ofKafka.Unread };
        return _topology with
        {
            ZooKeeper = _software with { Settings = shared },
            Rehearsal = setup with
            {
                Ensemble = ensemble,
                HasPlugIns = setup.HasPlugIns || kept.Exists(ZooKeeperKeys.IsPlugIn),
                MissingPlugIns = [.. setup.MissingPlugIns.Union(theirs.Select(MissingPlugIn).OfType<string>())],
                Missing = [.. setup.Missing.Union(MissingLogins()).Union(theirs.Select(Lacked).OfType<string>())],
            },
        };
    }

    private Dictionary<string, string> SettingsOf(int index, List<StatedSetting> kept)
    {
        var settings = Defaults.ZooKeeper
            .Where(standard =>
                !IsImported || (standard.Name is "initLimit" or "syncLimit" && _topology.Ensemble.Count() > 1))
            .ToDictionary(standard => standard.Name, standard => standard.Ours);
        foreach (var same in kept.GroupBy(setting => setting.Name))
        {
            // Where the team's servers differ, so do ours.
            var variants = same.Count() + (same.All(_stated.IsOnlyOnSome) ? 1 : 0);
            if (same.ElementAtOrDefault(index % variants) is { } setting)
            {
                settings[same.Key] = setting.Value!;
            }
        }

        // Without a zoo.cfg, the brokers' files tell what the servers must offer.
        if (_stated.IsUnread && HasClientLogin && !settings.ContainsValue(ZooKeeperKeys.SaslProvider))
        {
            settings["authProvider.sasl"] = ZooKeeperKeys.SaslProvider;
        }

        if (BrokersUseTls && !_stated.ClientTls.Any())
        {
            settings["serverCnxnFactory"] = ZooKeeperKeys.Netty;
        }

        return settings;
    }

    /// <returns>What the rehearsal lacks because it can't have a setting; null if it can.</returns>
    private string? Lacked(StatedSetting setting)
    {
        if (MissingPlugIn(setting) is { } plugIn)
        {
            return $"the plug-in {plugIn}";
        }

        if (setting.Name.StartsWith("quorum.auth.", StringComparison.Ordinal) && HasKerberos(ZooKeeperFact.QuorumLogin))
        {
            return "the login by Kerberos between ZooKeeper's servers";
        }

        var key = ZooKeeperKeys.Bare(setting.Name);
        var lacksCode = key == "ssl.authProvider" && setting.Value != "x509";
        return setting.Value is null || Unusable.IsMatch($"{key}={setting.Value}")
            || (lacksCode && _software.TeamImage is not { HasEveryRelease: true })
            ? $"ZooKeeper's {setting.Name}"
            : null;
    }

    private string? MissingPlugIn(StatedSetting setting) =>
        ZooKeeperKeys.IsPlugIn(setting) && _software.TeamImage is not { HasEveryRelease: true }
            ? setting.Shown ?? setting.Name
            : null;

    private bool HasKerberos(string login) => _stated.MechanismOf(login) == ZooKeeperFact.Kerberos;

    private IEnumerable<string> MissingLogins()
    {
        if (HasKerberos(ZooKeeperFact.ClientLogin))
        {
            yield return "the login to ZooKeeper by Kerberos";
        }

        var isOfQuorumUnknown = HasQuorumLogin && _stated.MechanismOf(ZooKeeperFact.QuorumLogin) is null;
        if (isOfQuorumUnknown || (HasClientLogin && _stated.MechanismOf(ZooKeeperFact.ClientLogin) is null))
        {
            yield return "ZooKeeper's JAAS file (it used DIGEST-MD5)";
        }
    }

    private IEnumerable<string> LoginSections() => ZooKeeperKeys.LoginSections
        .Where(known => known.Login == ZooKeeperFact.QuorumLogin ? HasQuorumLogin : HasClientLogin)
        .SelectMany(known => _stated.ValuesOf(known.Key, known.Section).Select(section => section ?? known.Section))
        .Distinct();

    private IEnumerable<string> KeyStores()
    {
        if (_stated.ClientTls.Any() || BrokersUseTls)
        {
            yield return "ssl";
        }

        string[] users = ["sslQuorum", "portUnification", "admin.portUnification", "admin.forceHttps"];
        if (users.SelectMany(_stated.On).Any())
        {
            yield return "ssl.quorum";
        }
    }

    private static Regex Replaced => field ??= new(
        @"^((secureC|c)lientPort(Address)?|admin\.serverAddress|metricsProvider\.httpHost|peerType|version"
        + @"|data(Log)?Dir|dynamicConfigFile|ssl\.(quorum\.)?(key|trust)Store\.type|4lw\.commands\.whitelist)\z");

    // These lock our own clients out, or need the team's files and services.
    private static Regex Unusable => field ??= new(
        @"^((sessionRequireClientSASLAuth|enforce\.auth\.enabled|ssl\.(quorum\.)?(crl|ocsp))=true|(oraclePath|kinit)=.*"
        + @"|DigestAuthenticationProvider\.(enabled=false|digestAlg=(?!SHA1).*)|(db|datadir)\.autocreate=false)\z",
        RegexOptions.IgnoreCase);

    private static Regex OfConnection => field ??= new(
        @"^zookeeper\.(set\.acl|clientCnxnSocket|ssl\.(?!keystore|truststore|crl|ocsp))");
}
