using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>What all stages of an upgrade's runbook share: the nodes, their files, and how to restart them.</summary>
internal sealed class UpgradeFacts
{
    // As in Kafka's manual. Ids that ZooKeeper generates begin at 1001.
    private const int FirstControllerId = 3000;

    private static readonly Version FirstWithElections = new(2, 4);

    /// <param name="today">The cluster before the upgrade.</param>
    /// <param name="platform">Decides the waits.</param>
    /// <param name="hidesAddresses">Whether each id, host and port is a placeholder, which a rehearsal fills in.</param>
    public UpgradeFacts(Topology today, UpgradePlatform platform, bool hidesAddresses = false)
    {
        (Platform, Files) = (platform, new(today));
        Listeners = new(Files.Shared);
        var isGuarded = Files.HasAuthorizer || Listeners.AllProtocolsInUse.Any(name => name != ClusterSecurity.None);
        Today = today with
        {
            Nodes = [.. today.AtLaunch.Nodes.Select(Shown)],
            Deployment = today.Deployment with { NeedsLogin = today.Deployment.NeedsLogin || isGuarded },
        };

        // A rollback may begin while any one broker is down.
        Commands = new(new(Today, Today), new(Today, Today)) { AskedNodes = 2 };
        Brokers = [.. Today.Brokers];
        Controllers = Today.Controllers.Any() ? [.. Today.Controllers] : [.. NewControllers(today).Select(Shown)];

        var chroot = Commands.Chroot == Deployment.NoChroot ? "" : Commands.Chroot;
        var connect = Files.Shared.All.FirstOrDefault(line => line.Name == MigrationSettings.Connect);
        var stated = hidesAddresses ? null : connect?.Value;
        var servers = Today.Ensemble.Any() && Today.Ensemble.All(server => server.Address is { Host: not null, Port: not null })
            ? string.Join(',', Today.Ensemble.Select(MoveFacts.ClientEndpoint))
            : Placeholder.For(Placeholder.ZooKeeperServers);
        ZooKeeperConnect = stated ?? (servers + chroot);

        Node Shown(Node node) => hidesAddresses ? node with { Address = new(), ExistingId = null } : node;
    }

    public Topology Today { get; }

    public UpgradePlatform Platform { get; }

    /// <summary>Gives Kafka's tools their addresses and logins.</summary>
    public MoveFacts Commands { get; }

    public StatedFiles Files { get; }

    public BrokerListeners Listeners { get; }

    public IReadOnlyList<Node> Brokers { get; }

    /// <summary>KRaft's voters: today's, or those that a migration installs.</summary>
    public IReadOnlyList<Node> Controllers { get; }

    /// <summary>The controllers and the brokers of the cluster on KRaft.</summary>
    public IReadOnlyList<Node> KafkaNodes => [.. Controllers.UnionBy(Brokers, node => node.Name)];

    /// <summary>With the chroot.</summary>
    public string ZooKeeperConnect { get; }

    /// <summary>Begins a command for ZooKeeper. The brokers' own login and keys open what it guards.</summary>
    public string ZooKeeperShell
    {
        get
        {
            var usesTls = IsOn("zookeeper.ssl.client.enable");
            var login = (IsOn("zookeeper.set.acl") && !usesTls) || EnsembleSettings.Of(Today).ClientLogin.Any()
                ? $"KAFKA_OPTS=-Djava.security.auth.login.config={Placeholder.Word(Placeholder.JaasFile)} "
                : "";
            var keys = usesTls ? $" -zk-tls-config-file {Placeholder.Word(Placeholder.ZooKeeperTlsConfig)}" : "";
            return $"{login}zookeeper-shell.sh {Placeholder.Quoted(ZooKeeperConnect)}{keys}";
        }
    }

    /// <summary>No stage begins before these hold.</summary>
    public IEnumerable<Instruction> Healthy => Brokers.Count > 0 ? [new BrokerChecks(Commands).InSync] : [];

    /// <summary>Copies the data of each of ZooKeeper's servers while it runs.</summary>
    /// <remarks>The logs are copied last, so that they have every change that a snapshot has.</remarks>
    public IEnumerable<Instruction> BackUpZooKeeper()
    {
        const string Text = "Keep a copy of its snapshots and transaction logs. This must list files named log, and no error. "
            + "The copy lacks every later change, so put it back as version-2 only if the whole ensemble doesn't start again.";
        string[] lines =
        [
            $"copy=$(mktemp -d {Placeholder.Quoted($"{Placeholder.For(Placeholder.BackupDir)}/zookeeper.XXXXXX")})",
            "for key in dataDir dataLogDir; do",
            $$"""  folder=$(sed -nE "s/^\s*$key\s*[=: ]\s*(.*\S)\s*$/\1/p" {{MoveFacts.Config}} | tail -1)""",
            """  [ -z "$folder" ] || cp -RLp "$folder/version-2" "${copy:?}/$key" """.TrimEnd(),
            "done",
            """ls "$copy"/*/log.*""",
        ];
        return Today.Ensemble.ToList() is [_, ..] members ? [RunOn(members, Text, lines)] : [];
    }

    /// <summary>A rolling restart of Kafka's nodes, with the waits that their roles need.</summary>
    /// <param name="nodes">In their order.</param>
    /// <param name="release">With which they come back; null if it stays.</param>
    public Instruction.Restart Roll(IReadOnlyList<Node> nodes, string? release = null)
    {
        var (checks, hasBrokers) = (new BrokerChecks(Commands), nodes.Any(node => node.IsBroker));
        Instruction.Shell?[] waits =
        [
            hasBrokers ? checks.Answering(Brokers.Count) : null,
            hasBrokers && Platform.Wait != UpgradeWait.MinimumInSync ? checks.InSync : null,
            nodes.Any(node => node.IsController) ? new KRaftChecks(Commands).CaughtUp(Controllers) : null,
        ];
        var hasTool = release is null || UpgradeRoute.LineOf(release) >= FirstWithElections;
        var restart = RestartWith(release, nodes, [.. waits.OfType<Instruction.Shell>()]) with
        {
            Election = hasBrokers && hasTool && Platform.IsByHand ? checks.Election : null,
        };
        return nodes.Any(node => node.IsController) ? restart.ControllerLast(new KRaftChecks(Commands).Leader) : restart;
    }

    /// <summary>The same of brokers, while one of them is the controller.</summary>
    public Instruction.Restart RollOnZooKeeper(IReadOnlyList<Node> nodes, string? release = null) =>
        Roll(nodes, release).ControllerLast(BrokerChecks.Controller(ZooKeeperShell));

    // Late in a migration, only the controllers' files have such lines.
    private bool IsOn(string key) => Files.Shared.All.Any(line => line.Name == key && EnsembleSettings.IsTrue(line.Value));

    // One stands where each of ZooKeeper's voters is, unless a migration has installed them already.
    private static IEnumerable<Node> NewControllers(Topology today)
    {
        var names = Enumerable.Range(1, int.MaxValue).Select(number => $"controller-{number}")
            .Except(today.Nodes.Select(node => node.Name));
        var ids = Enumerable.Range(FirstControllerId, int.MaxValue - FirstControllerId)
            .Except(today.Brokers.Select(broker => broker.ExistingId ?? 0));
        if (UnfinishedMigration.ListedVoters(today) is [_, ..] listed)
        {
            return listed.Zip(names, (voter, name) => Controller(name, voter.Id, today.Nodes[0].Zone) with
            {
                ExistingId = voter.Id,
                Address = voter.Address,
            });
        }

        var knowsIds = today.Brokers.All(broker => broker.ExistingId is not null);
        var isOurChoice = knowsIds && !UnfinishedMigration.HasBegun(today);
        return today.AtLaunch.Voters.Zip(names, ids).Select(one =>
            Controller(one.Second, one.Third, one.First.Zone) with { ExistingId = isOurChoice ? one.Third : null });
    }

    private static Node Controller(string name, int id, string zone) =>
        new(name, NodeKind.Kafka, id, zone) { Role = NodeRole.Controller };
}
