using static KafkaChaos.Tool.UpgradeUrgency;

namespace KafkaChaos.Tool;

/// <summary>What an upgrade of ZooKeeper ends for its health checks, monitors, scripts and clients.</summary>
internal sealed class ZooKeeperNeighbors(EnsembleUpgrade upgrade)
{
    // A run owns these keys, so the topology's settings can't have them.
    private const string InTopology = "(in a topology: under original-settings)";

    // No file tells about these. Each came with the given release of each line.
    private static readonly (string Since, string What, string Do, string Source)[] Routines =
    [
        ("3.4.12 3.5.4",
            "ZooKeeper doesn't start with transaction logs in dataDir, or snapshots in dataLogDir, if the two differ.",
            "Look into both version-2 folders, and move what is in the wrong one while the server is stopped.",
            "ZOOKEEPER-2967"),
        ("3.5.0", "ZooKeeper's scripts limit its heap to 1000 MB.",
            "If you have no -Xmx and need more, set ZK_SERVER_HEAP.", "ZOOKEEPER-1670"),
        ("3.5.5",
            "ZooKeeper needs Java 8 or later. Only the archive with -bin in its name has jars, all of them in lib.",
            "Run java -version on the servers, and correct your downloads and class paths.", EnsembleUpgrade.Manual),
        ("3.4.14 3.5.5", "getACL needs the right to read or administer a znode.",
            "Give that to tools that copy or audit ACLs.", "ZOOKEEPER-1392"),
        ("3.6.0", "mntr prints zk_learners in place of zk_followers, fractions in zk_avg_latency, and many more lines.",
            "Try your exporter and your alerts with it.", "the jars of ZooKeeper 3.6.4"),
        ("3.6.0", "zkCli.sh loses rmr and ls2, and a server needs the jars of metrics-core and snappy-java.",
            "Use deleteall and ls -s, and put all of lib on the class path.",
            "ZOOKEEPER-3411, the jars of ZooKeeper 3.6.4"),
        ("3.6.0",
            "A session ends in one transaction with all its ephemeral paths. New clients read at most 1 MB, not 4.",
            "If you have such sessions or answers, raise -Djute.maxbuffer on all servers and clients.",
            "ZOOKEEPER-3145, ZOOKEEPER-3593"),
        ("3.8.0", "ZooKeeper promises to work only with clients from 3.5 on.",
            "Try each older one with it.", "ZooKeeper's announcement of 3.8.0"),
        ("3.8.4 3.9.2", "exists needs the right to read a znode.",
            "Give that to clients that only test for protected znodes.", "ZOOKEEPER-2590"),
        ("3.9.4", "A server whose transaction logs have a gap exits with \"Committed proposal cached out of order\".",
            "If one does while the others have a quorum, move its version-2 folders away, and start it again.",
            "ZOOKEEPER-4925"),
        ("3.9.4", "ZooKeeper has SLF4J 2, which ignores older logging jars.",
            "Replace those that you have added to its class path.", "release notes of ZooKeeper 3.9.4"),
    ];

    private readonly EnsembleSettings _stated = upgrade.Stated;

    private bool HasAdminServer => _stated.ValuesOf("admin.enableServer", "true").Exists(value => value != "false");

    public IEnumerable<UpgradeObstacle> Obstacles() =>
    [
        .. upgrade.Brings("3.5.3") ? FourLetterWords() : [],
        .. upgrade.Brings("3.5.0") ? AdminServer().Concat(OfficialImage()) : [],
        .. upgrade.Brings("3.6.0") ? ShownSecrets().Concat(NettyLimit()) : [],
        .. Libraries(),
        .. from routine in Routines
           where upgrade.Brings(routine.Since.Split(' '))
           select UpgradeChecks.Routine(routine.What, routine.Do, routine.Source),
    ];

    private IEnumerable<UpgradeObstacle> FourLetterWords()
    {
        var lists = _stated.ValuesOf(ZooKeeperKeys.Whitelist, "srvr")
            .ConvertAll(list => (list ?? "*").Split(',', StringSplitOptions.TrimEntries));
        var refused = _stated.Facts[ZooKeeperFact.FourLetterWord]
            .Where(sent => lists.Exists(list => !list.Contains("*") && !list.Contains(sent.Value))).ToList();
        var words = refused.Select(sent => sent.Value).OfType<string>().ToList();
        if (words.Count > 0)
        {
            yield return new UpgradeObstacle(
                MustChange,
                $"Your files send {Names.And(words)}, which {upgrade.Target} answers only if it is listed.",
                $"Set {ZooKeeperKeys.Whitelist}={string.Join(',', lists[0].Union(words))} {InTopology}, "
                + "or ZOO_4LW_COMMANDS_WHITELIST in the official image. Add what your monitoring sends.",
                EnsembleUpgrade.Manual).At(refused);
        }
        else if (_stated.Find(ZooKeeperKeys.Whitelist).Count == 0)
        {
            yield return new(
                Changes,
                $"{upgrade.Target} answers no four-letter word but srvr, so checks with ruok, stat or mntr fail.",
                $"List yours, as in {ZooKeeperKeys.Whitelist}=srvr,ruok,stat,mntr.",
                EnsembleUpgrade.Manual);
        }
    }

    private IEnumerable<UpgradeObstacle> AdminServer()
    {
        const string Remedy = $"Set admin.enableServer=false, or a free admin.serverPort {InTopology}.";
        if (!HasAdminServer)
        {
            yield break;
        }

        var ports = _stated.ValuesOf("admin.serverPort", "8080");
        var rivals = _stated.Facts[ZooKeeperFact.OtherPort].Concat(_stated.Find("metricsProvider.httpPort"))
            .Where(other => other.Value is not null && ports.Contains(other.Value)).ToList();
        var result = upgrade.IsStandalone ? "ZooKeeper exits" : "ZooKeeper runs without it";
        if (rivals.Count > 0)
        {
            var what = $"The AdminServer of {upgrade.Target} wants port {rivals[0].Value}, "
                + $"which you use already, so {result}.";
            var urgency = upgrade.IsStandalone ? MustChange : Changes;
            yield return new UpgradeObstacle(urgency, what, Remedy, EnsembleUpgrade.Manual).At(rivals);
        }
        else if (ports.Contains("8080"))
        {
            var what = $"{upgrade.Target} opens an AdminServer on port 8080, without a login. "
                + $"If that port is taken, {result}.";
            yield return new(Changes, what, Remedy, EnsembleUpgrade.Manual);
        }
    }

    private IEnumerable<UpgradeObstacle> ShownSecrets()
    {
        var secrets = _stated.All.Where(setting => setting.Name.EndsWith("password", StringComparison.OrdinalIgnoreCase)
            || setting.Name.EndsWith("superDigest", StringComparison.Ordinal)).ToList();
        if (secrets.Count > 0 && HasAdminServer)
        {
            yield return new UpgradeObstacle(
                Changes,
                $"The AdminServer of {upgrade.Target} shows your settings with their passwords, without a login.",
                $"Keep others from its port, or set admin.enableServer=false {InTopology}.",
                "ZOOKEEPER-3353").At(secrets);
        }
    }

    private IEnumerable<UpgradeObstacle> NettyLimit()
    {
        var netty = _stated.Find("serverCnxnFactory").FindAll(factory => factory.Value == ZooKeeperKeys.Netty);
        if (netty.Count > 0 && _stated.ValuesOf("maxClientCnxns", "60").Exists(limit => limit != "0"))
        {
            yield return new UpgradeObstacle(
                Changes,
                $"With Netty, ZooKeeper {upgrade.From} ignores maxClientCnxns, and {upgrade.To} enforces it.",
                "Set it above the number of connections from your busiest address. Its default is 60.",
                "ZOOKEEPER-3146").At(netty);
        }
    }

    private IEnumerable<UpgradeObstacle> OfficialImage()
    {
        var lists = _stated.Facts[ZooKeeperFact.ImageWithoutClientPort];

        // These are the first releases of which every image was built after June 2020.
        var readsExtra = upgrade.Reaches("3.5.9", "3.6.2");
        if (lists.Any() && (!readsExtra || _stated.ValuesOf("clientPort", "").Contains("")))
        {
            var remedy = readsExtra
                ? $"set clientPort=2181 {InTopology} by ZOO_CFG_EXTRA=clientPort=2181."
                : "add it to every entry in the same edit that changes a server's image, or go to 3.6.2 or later. "
                    + "Images from before June 2020 ignore ZOO_CFG_EXTRA.";
            yield return new UpgradeObstacle(
                MustChange,
                $"The official image of {upgrade.Target} opens no client port, because ZOO_SERVERS lacks \";2181\".",
                $"3.4 refuses that form, so {remedy}",
                "31z4/zookeeper-docker").At(lists);
        }
    }

    private IEnumerable<UpgradeObstacle> Libraries()
    {
        if (upgrade.Brings("3.8.0"))
        {
            var own = _stated.Facts[ZooKeeperFact.Log4J].Concat(_stated.Find("root.logger")).ToList();
            var logback = UpgradeChecks.Routine(
                $"{upgrade.Target} logs with Logback, and ignores log4j.properties and ZOO_LOG4J_PROP.",
                "Put a logback.xml beside zoo.cfg. Without one, it logs at DEBUG.",
                "ZOOKEEPER-4427");
            yield return own.Count == 0 ? logback : logback.At(own) with { Urgency = Changes, IsDetail = false };
        }

        if (upgrade.Brings("3.8.0") && upgrade.Topology.Kafka is { QualifiedVersion: var kafka }
            && ProjectVersion.Of(NodeKind.Kafka, kafka) < new Version(2, 4))
        {
            var what = $"Brokers before Kafka 2.4 have the client of 3.4, which {upgrade.Target} doesn't support.";
            yield return new(Unknown, what, "Upgrade the brokers first.", "KIP-902");
        }

        if (upgrade.Brings("3.9.0") && !upgrade.Reaches("3.9.3"))
        {
            var what = $"{upgrade.Target} can't talk to some old clients, such as the C client of 3.4.";
            yield return new(Changes, what, "Go to 3.9.4 or later.", "ZOOKEEPER-4814");
        }
    }
}
