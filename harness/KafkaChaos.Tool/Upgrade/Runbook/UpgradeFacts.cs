using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>What all stages of an upgrade's runbook share: the nodes, their files, and how to restart them.</summary>
internal sealed class UpgradeFacts
{
    // As in Kafka's manual. Ids that ZooKeeper generates begin at 1001.
    private const int FirstControllerId = 3000;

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
        var stated = hidesAddresses ? null : Files.Shared.Find(MigrationSettings.Connect)?.Value;
        ZooKeeperConnect = stated ?? (Placeholder.For(Placeholder.ZooKeeperServers) + chroot);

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

    /// <summary>With the chroot.</summary>
    public string ZooKeeperConnect { get; }

    /// <summary>No stage begins before these hold.</summary>
    public IEnumerable<Instruction> Healthy => Brokers.Count > 0 ? [new BrokerChecks(Commands).InSync] : [];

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
        return RestartWith(release, nodes, [.. waits.OfType<Instruction.Shell>()]);
    }

    // One stands where each of ZooKeeper's voters is.
    private static IEnumerable<Node> NewControllers(Topology today)
    {
        var names = Enumerable.Range(1, int.MaxValue).Select(number => $"controller-{number}")
            .Except(today.Nodes.Select(node => node.Name));
        var ids = Enumerable.Range(FirstControllerId, int.MaxValue - FirstControllerId)
            .Except(today.Brokers.Select(broker => broker.ExistingId ?? 0));
        var knowsIds = today.Brokers.All(broker => broker.ExistingId is not null);
        foreach (var (voter, name, id) in today.AtLaunch.Voters.Zip(names, ids))
        {
            yield return new(name, NodeKind.Kafka, id, voter.Zone)
            {
                Role = NodeRole.Controller,
                ExistingId = knowsIds ? id : null,
            };
        }
    }
}
