using static KafkaChaos.Model.MigrationSettings;
using static KafkaChaos.Tool.Instructions;
using static KafkaChaos.Planning.MoveFacts;

namespace KafkaChaos.Tool;

/// <summary>The three stages from ZooKeeper to KRaft, which are planned in their order.</summary>
/// <param name="facts">Of the cluster.</param>
/// <param name="brokers">Their file, as the earlier stages have left it.</param>
internal sealed class MigrationStages(UpgradeFacts facts, PlannedFile brokers)
{
    private const string OfZooKeeper = "zookeeper.*";

    private readonly ControllerListener _listener = new(facts);
    private readonly MigrationCommands _commands = new(facts);
    private readonly RunningNodeChecks _running = new(facts);

    public UpgradeStage Bridge(UpgradeStage stage)
    {
        const string Copy = "before-migration";
        return stage with
        {
            Do = "Start new controllers, and restart every broker with their address. They copy the metadata.",
            Back = "Stop the controllers, clean up ZooKeeper, erase the controllers' metadata folders, and restart "
                + "every broker with its old settings.",
            Actions =
            [
                .. facts.Healthy,
                _commands.IsOurs,
                _commands.NoEarlierCopy,
                .. facts.BackUpZooKeeper(),
                .. _listener.Notes(),
                .. InstallControllers(stage.To),
                Start(facts.Controllers, _commands.KnowsLeader),
                new Instruction.Note(
                    "If a controller exits now with \"Should not have ZK migrations enabled\" and metadata.version 3.0-IV1, "
                    + "start it again. It has met a race in the first election."),
                Backup(facts.Brokers, Copy),
                .. brokers.Set(facts.Brokers, Quorum(brokers, NodeRole.Broker)),
                new Instruction.Note(
                    "Change no setting, ACL or quota until all brokers have restarted, because the request can hang. "
                    + "Remove no quota of a client or an address until the migration has ended."),
                .. facts.Platform.IsByHand ? RestartInSafeOrder() : [facts.Roll(facts.Brokers), _commands.WritesToZooKeeper],
                new Instruction.Note("If replicas stay out of sync now, restart the broker that leads their partitions."),
            ],
            Rollback =
            [
                _commands.WritesToZooKeeper.Else(
                    "If the copy was never complete, go on. Otherwise, restart the active controller first, "
                    + "because what it has not written to ZooKeeper is lost."),
                StopControllers(""),
                .. _commands.HandBack(),
                _commands.Erase,
                .. facts.Healthy,
                Restore(facts.Brokers, Copy),
                facts.RollOnZooKeeper(facts.Brokers),
            ],
        };
    }

    public UpgradeStage KRaft(UpgradeStage stage)
    {
        const string Copy = "before-kraft";
        var id = ("node.id", Instruction.Edit.ValueOf("broker.id"));
        var statedId = brokers.Find("node.id");
        var someLackId = statedId is not null && OriginalSettings.Of(facts.Today).IsOnlyOnSome(statedId);
        (string, string)[] newId = statedId is null ? [id] : [];
        var authorizer = AuthorizerFor(brokers);
        return stage with
        {
            Do = $"Restart every broker in KRaft mode{(authorizer.Length > 0 ? ", with the StandardAuthorizer" : "")}.",
            Back = "Restart every broker with the settings of the stage before, then go back from there.",
            Actions =
            [
                .. facts.Healthy,
                _commands.WritesToZooKeeper,
                Backup(facts.Brokers, Copy),
                .. brokers.Set(facts.Brokers, [("process.roles", "broker"), .. newId, .. authorizer]),
                .. someLackId ? [brokers.Complete(facts.Brokers, id)] : Array.Empty<Instruction>(),
                brokers.Remove(facts.Brokers, "broker.id", ProtocolVersion, ControlPlane, Flag, OfZooKeeper),
                facts.Roll(facts.Brokers),
            ],
            Rollback =
            [
                Restore(facts.Brokers, Copy),
                facts.Roll(facts.Brokers),
                new Instruction.Note("KRaft is still in control. To end that, also roll back the stage before."),
            ],
        };
    }

    public UpgradeStage End(UpgradeStage stage) => stage with
    {
        Do = "Restart every controller without ZooKeeper. Then switch ZooKeeper off.",
        Actions =
        [
            .. _running.BeforeFinalStep(facts.KafkaNodes, stage.To),
            _running.BrokersAreOnKRaft(),
            new KRaftChecks(facts.Commands).CaughtUp(facts.Controllers),
            Edit(facts.Controllers, [Flag, OfZooKeeper]),
            facts.Roll(facts.Controllers),
            _commands.HasLeftZooKeeper,
            _running.ControllersHaveLeftZooKeeper(),
            new Instruction.Note("If anything else uses this ensemble, leave it running."),
            facts.Today.Ensemble.Any()
                ? Stop([.. facts.Today.Ensemble])
                : new Instruction.Note("Only then stop ZooKeeper's servers. Keep the data until you are sure."),
        ],
    };

    private static (string, string)[] AuthorizerFor(PlannedFile file) =>
        NeedsZooKeeper(file.Find(Authorizer)?.Value) ? [(Authorizer, KRaftAuthorizer)] : [];

    // A copy has the secrets, the defaults of topics and all else that a controller takes over from the brokers.
    private List<Instruction> InstallControllers(string release)
    {
        var (nodes, model, file) = (facts.Controllers, facts.Brokers[0], brokers.Copy());
        var places = Names.And(nodes.Select(node => $"{Labels(node)} in zone {node.Zone}"));
        var keys = facts.Listeners.Encrypts ? " A keystore must have a certificate for the controller's own host." : "";
        var text = $"Install {ProjectVersion.Name(NodeKind.Kafka, release)} for {places}. Give each a new copy of the "
            + $"properties file of {Labels(model)}, of the files that it names, and of its JAAS file if it has one. "
            + $"Java reads that one only with -Djava.security.auth.login.config=FILE in KAFKA_OPTS.{keys}";
        string[] identity = ["broker.id", "listeners", "advertised.listeners", "log.dirs", ProtocolVersion];
        var removed = identity.Union(file.Lines.Where(IsOnlyForBrokers).Select(line => line.Name));
        (string, string)[] role = [("process.roles", "controller"), ("log.dirs", Placeholder.For(Placeholder.MetadataDir))];
        return
        [
            new Instruction.Copy(text, model.Name) { Nodes = NamesOf(nodes) },
            file.Remove(nodes, [.. removed]),
            .. file.Set(nodes, [.. role, .. Quorum(file, NodeRole.Controller), .. AuthorizerFor(file)]),
            .. nodes.SelectMany(node => file.Copy().Set(
                [node], ("node.id", IdOf(node)), ("listeners", $"{_listener.Name}://{QuorumEndpoint(node)}"))),
            _commands.Format(UpgradeRoute.LineOf(release)),
        ];
    }

    private List<(string, string)> Quorum(PlannedFile file, NodeRole role)
    {
        var voters = facts.Controllers.Select(node => $"{IdOf(node)}@{QuorumEndpoint(node)}");
        return [(Flag, "true"), (Voters, string.Join(',', voters)), .. _listener.LinesFor(file, role)];
    }

    // KRaft takes over when the last broker registers, which is just when the leaders take that broker back.
    private List<Instruction> RestartInSafeOrder()
    {
        const string Copy = "before-takeover";
        const string OneDay = "86400000";
        List<Node> earlier = [.. facts.Brokers.SkipLast(1)], last = [facts.Brokers[^1]];
        return
        [
            .. earlier.Count > 0 ? [facts.RollOnZooKeeper(earlier) with { Election = null }] : Array.Empty<Instruction>(),
            StopControllers(" KRaft must not take over while the last broker catches up, or a broker can hang."),
            Backup(last, Copy),
            .. brokers.Copy().Set(last, (RegistrationTimeout, OneDay)),
            facts.Roll(last) with { Election = null },
            Start(facts.Controllers, _commands.WritesToZooKeeper),
            Restore(last, Copy),
        ];
    }

    private Instruction.Stop StopControllers(string why) =>
        new($"Stop {Labels(facts.Controllers)}.{why}") { Nodes = NamesOf(facts.Controllers) };
}
