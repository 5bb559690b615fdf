using static KafkaChaos.Tool.UpgradeUrgency;

namespace KafkaChaos.Tool;

/// <summary>What an upgrade does to an ensemble's logins and its TLS.</summary>
internal sealed class ZooKeeperLoginChecks(EnsembleUpgrade upgrade)
{
    private const string NoFips = $"Set {ZooKeeperKeys.FipsMode}=false in every server's zoo.cfg.";
    private const string NoDigest = "ZOOKEEPER-4889";

    private readonly EnsembleSettings _stated = upgrade.Stated;

    private List<string?> FipsModes =>
        _stated.ValuesOf(ZooKeeperKeys.FipsMode, upgrade.Reaches("3.9.0") ? "true" : "false");

    private bool MayHaveFips => FipsModes.Exists(value => value is null || EnsembleSettings.IsTrue(value));

    public IEnumerable<UpgradeObstacle> Obstacles() => [.. Quorum(), .. Clients(), .. OnlyNewTls(), .. Tls()];

    private IEnumerable<UpgradeObstacle> Quorum()
    {
        var lines = _stated.On(ZooKeeperKeys.QuorumSasl);
        if (lines.Count == 0 || _stated.On(ZooKeeperKeys.LearnerSasl).Count == 0 || upgrade.IsStandalone)
        {
            yield break;
        }

        var mechanism = _stated.MechanismOf(ZooKeeperFact.QuorumLogin);
        if (mechanism != ZooKeeperFact.Kerberos && MayHaveFips && upgrade.Reaches("3.8.5", "3.9.4"))
        {
            const string Who = "Your ZooKeeper servers log in to each other";
            yield return RefusedDigest(Who, "The quorum would end.", mechanism).At(lines);
        }

        if (mechanism != ZooKeeperFact.Digest && upgrade.Brings("3.7.2", "3.8.3", "3.9.1"))
        {
            yield return new UpgradeObstacle(
                Check,
                $"With Kerberos, {upgrade.Target} refuses a server whose principal has no host.",
                "Give each server a principal such as zookeeper/HOST@REALM, with the host of its server line.",
                "ZOOKEEPER-4753").At(lines);
        }
    }

    private IEnumerable<UpgradeObstacle> Clients()
    {
        var mechanism = _stated.MechanismOf(ZooKeeperFact.ClientLogin);
        if (!_stated.ClientLogin.Any() || mechanism == ZooKeeperFact.Kerberos)
        {
            yield break;
        }

        // Up to 3.9.5, only the side that logs in refuses. ZooKeeper's branch 3.9 has it for servers, too.
        if (MayHaveFips && upgrade.Reaches("3.9.6"))
        {
            yield return RefusedDigest("Clients log in to ZooKeeper", "They would be locked out.", mechanism)
                .At(_stated.ClientLogin);
        }

        if (upgrade.Brings("3.9.4"))
        {
            yield return new UpgradeObstacle(
                Changes,
                $"zkCli.sh and the Java client of {upgrade.Target} don't log in with DIGEST-MD5. Older ones do.",
                $"Start the new ones with -Dzookeeper.{ZooKeeperKeys.FipsMode}=false.",
                NoDigest).At(_stated.ClientLogin);
        }
    }

    private UpgradeObstacle RefusedDigest(string who, string result, string? mechanism)
    {
        var refused = $"with DIGEST-MD5, which {upgrade.Target} refuses in its FIPS mode. {result}";
        var urgency = FipsModes.Exists(EnsembleSettings.IsTrue) ? MustChange : Unknown;
        return mechanism is null
            ? new(Unknown, $"{who}, perhaps {refused}", $"{NoFips} Or import with the JAAS file beside it.", NoDigest)
            : new(urgency, $"{who} {refused}", NoFips, NoDigest);
    }

    private IEnumerable<UpgradeObstacle> OnlyNewTls()
    {
        string[] choices = ["ssl.protocol", "ssl.enabledProtocols"];
        var hasDefault = choices.All(key => _stated.ValuesOf(key, standard: "").Contains(""));
        if (_stated.ClientTls.Any() && hasDefault && upgrade.Brings("3.9.2"))
        {
            yield return new UpgradeObstacle(
                MustChange,
                $"By default, {upgrade.Target} takes only TLS 1.3 from clients, and Kafka's brokers offer only TLS 1.2. "
                + "So do older clients of ZooKeeper. They would be locked out.",
                "Set ssl.enabledProtocols=TLSv1.2,TLSv1.3 in every server's zoo.cfg.",
                "ZOOKEEPER-4415; seen with ZooKeeper 3.9.4").At(_stated.ClientTls);
        }
    }

    private IEnumerable<UpgradeObstacle> Tls()
    {
        var (ofQuorum, ofClients) = (_stated.On("sslQuorum"), _stated.ClientTls.ToList());
        var bringsFips = MayHaveFips && upgrade.Brings("3.9.0");
        if (ofQuorum.Count > 0 && bringsFips)
        {
            var what = $"In its FIPS mode, {upgrade.Target} doesn't verify the host names of other servers.";
            yield return new UpgradeObstacle(Changes, what, NoFips, EnsembleUpgrade.Manual).At(ofQuorum);
        }

        if (ofClients.Count > 0 && (bringsFips || upgrade.Brings("3.8.6", "3.9.5")))
        {
            yield return new UpgradeObstacle(
                Check,
                $"zkCli.sh and the Java client of {upgrade.Target} don't use reverse DNS to verify a server.",
                "See that each certificate has the very name or address that clients connect to.",
                "ZOOKEEPER-4393, ZOOKEEPER-4986").At(ofClients);
        }

        if (ofQuorum.Count + ofClients.Count > 0 && upgrade.Brings("3.9.2"))
        {
            yield return new UpgradeObstacle(
                Check,
                $"{upgrade.Target} prefers TLS 1.3, which has cipher suites of its own.",
                "If you limit the suites, set ssl.protocol and ssl.quorum.protocol to TLSv1.2.",
                "ZOOKEEPER-4415").At(ofQuorum.Concat(ofClients));
        }

        var lax = _stated.Find("ssl.clientAuth").FindAll(line => line.Value?.ToUpperInvariant() is "NONE" or "WANT");
        if (ofClients.Count > 0 && lax.Count > 0 && upgrade.Brings("3.5.7"))
        {
            yield return new UpgradeObstacle(
                Changes,
                $"ZooKeeper {upgrade.From} ignores ssl.clientAuth. {upgrade.To} lets clients in without a certificate.",
                "Set ssl.clientAuth=need, unless you want that.",
                EnsembleUpgrade.Manual).At(lax);
        }

        if (upgrade.IgnoredSuppliers is [_, ..] suppliers)
        {
            yield return new UpgradeObstacle(
                MustChange,
                $"The client port of {upgrade.Target} ignores ssl.context.supplier.class.",
                "Replace it with ssl.keyStore.location and ssl.trustStore.location.",
                "ClientX509Util of ZooKeeper 3.9.4").At(suppliers);
        }
    }
}
