using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>The stages that bring a new release of ZooKeeper or Kafka, and then its protocol or metadata.</summary>
/// <param name="facts">Of the cluster.</param>
/// <param name="brokers">Their file, as the earlier stages have left it.</param>
internal sealed class ReleaseStages(UpgradeFacts facts, PlannedFile brokers)
{
    private const string Protocol = MigrationSettings.ProtocolVersion;

    // ZooKeeper 3.4 exits on a transaction of a type that it doesn't know.
    private const string UntilNewerCreate = "until a client has used a create that ZooKeeper 3.4 lacks: one that returns "
        + "the znode's Stat, a container, or a znode with a TTL";

    private readonly RunningNodeChecks _running = new(facts);

    public UpgradeStage ZooKeeper(UpgradeStage stage)
    {
        var members = facts.Today.Ensemble.ToList();
        var mayLackSnapshot = !VersionRule.NeedsSnapshot.Holds(stage.From) && VersionRule.NeedsSnapshot.Holds(stage.To);
        Instruction[] restarts = !mayLackSnapshot ? [Roll(stage.To)] :
        [
            new Instruction.Note("A server may have no snapshot, and the new release doesn't start without one."),
            Edit(members, [], $"{VersionRule.TrustEmptySnapshot}=true"),
            Roll(stage.To),
            new Instruction.Note("That setting would also hide a lost snapshot, so it must not stay."),
            Edit(members, [VersionRule.TrustEmptySnapshot]),
            Roll(null),
        ];
        var caution = mayLackSnapshot ? $" They need {VersionRule.TrustEmptySnapshot}=true for that start only." : "";
        var condition = ProjectVersion.Of(NodeKind.ZooKeeper, stage.From) < new Version(3, 5)
            && ProjectVersion.Of(NodeKind.ZooKeeper, stage.To) >= new Version(3, 5) ? UntilNewerCreate : null;
        return stage with
        {
            Do = $"Restart the servers with {ProjectVersion.Name(NodeKind.ZooKeeper, stage.To)}, the leader last.{caution}",
            Back = $"Restart every server with the old release.{(condition is null ? "" : $" That works only {condition}.")}",
            BackCondition = condition,
            Actions = [.. NoPlainPort(members), ZooKeeperChecks.Serving(members), .. facts.BackUpZooKeeper(), .. restarts],
            Rollback = [Roll(stage.From)],
        };

        Instruction Roll(string? release) => ZooKeeperStages.RestartLeaderLast(members, members, release);
    }

    public UpgradeStage Software(UpgradeStage stage, bool isOnKRaft)
    {
        var (before, after) = (UpgradeRoute.LineOf(stage.From), UpgradeRoute.LineOf(stage.To));
        var nodes = isOnKRaft ? "every controller and broker" : "every broker";
        var restart = $"{nodes} with {ProjectVersion.Name(NodeKind.Kafka, stage.To)}.";
        List<Instruction> pin = [];
        var title = $"Restart {restart}";
        if (!isOnKRaft && brokers.Find(Protocol) is { } stated)
        {
            title = $"{title} Keep {stated}.";
            pin = [new Instruction.Note($"Every broker's file must have {stated}. Add it where it is missing.")];
        }
        else if (!isOnKRaft && before < after)
        {
            title = $"Add {Protocol}={before}, which your files lack. Then restart {restart}";
            var why = new Instruction.Note("Without the next line, the first restart would end the way back.");
            pin = [why, .. brokers.Set(facts.Brokers, (Protocol, $"{before}"))];
        }

        var rounds = RoundsOf(isOnKRaft);
        Func<IReadOnlyList<Node>, string, Instruction> roll = isOnKRaft ? facts.Roll : facts.RollOnZooKeeper;
        var planned = stage with
        {
            Do = title,
            Back = $"Restart {nodes} with the old version.",
            Actions = [.. facts.Healthy, .. pin, .. rounds.Select(round => roll(round, stage.To))],
            Rollback = [.. Enumerable.Reverse(rounds).Select(round => roll(round, stage.From))],
        };
        return UpgradeRoute.IsRollbackKnown(stage.From, stage.To) ? planned : planned.WithUnprovenRollback();
    }

    public UpgradeStage RaiseProtocol(UpgradeStage stage)
    {
        var line = $"{UpgradeRoute.LineOf(stage.To)}";
        return stage with
        {
            Do = $"Restart every broker with {Protocol}={line}.",
            Actions =
            [
                .. _running.BeforeFinalStep(facts.Brokers, stage.To),
                .. brokers.Set(facts.Brokers, (Protocol, line)),
                facts.RollOnZooKeeper(facts.Brokers),
            ],
        };
    }

    // Kafka lets some levels be lowered again, but the old release may still die on the record of the higher one.
    public UpgradeStage RaiseMetadata(UpgradeStage stage)
    {
        const string Level = @"sed -nE 's/.*metadata\.version.*FinalizedVersionLevel: ([0-9]+\.[0-9]+).*/\1/p'";
        var line = UpgradeRoute.LineOf(stage.To);

        // The tool of 3.x has no --release-version.
        string[] arguments = ["upgrade", line.Major < 4 ? "--metadata" : "--release-version", $"{line}"];
        var describe = facts.Commands.Ask(KafkaTool.Features, "describe");
        var isMadeDynamic = DynamicQuorumChecks.IsMadeDynamic(facts.Today, stage);
        var text = "Use the new release's tool." + (isMadeDynamic
            ? $" It also {DynamicQuorumChecks.Effect}. First make sure that they can: with localhost, none leads again."
            : "");
        return stage with
        {
            Do = $"Run {new ToolCall(KafkaTool.Features, arguments)}."
                + (isMadeDynamic ? $" Then restart every controller and broker with {MigrationSettings.BootstrapServers}." : ""),
            Actions =
            [
                .. _running.BeforeFinalStep(facts.KafkaNodes, stage.To),
                Run(NodeKind.Kafka, text, facts.Commands.Ask(KafkaTool.Features, arguments)),
                Run(NodeKind.Kafka, "The metadata has the new version.", $"{describe} | {Level}").Until($"{line}"),
                .. isMadeDynamic ? ReplaceVoters() : [],
            ],
        };
    }

    // As Kafka's manual asks. The list would be wrong after the first change of the quorum.
    private List<Instruction> ReplaceVoters()
    {
        var servers = string.Join(',', facts.Controllers.Select(MoveFacts.QuorumEndpoint));
        return
        [
            new KRaftChecks(facts.Commands).Level(isDynamic: true) with { Repeats = true },
            Edit(facts.KafkaNodes, [MigrationSettings.Voters], $"{MigrationSettings.BootstrapServers}={servers}"),
            .. RoundsOf(isOnKRaft: true).Select(nodes => facts.Roll(nodes)),
        ];
    }

    // Controllers come first.
    private List<IReadOnlyList<Node>> RoundsOf(bool isOnKRaft)
    {
        IReadOnlyList<Node>[] roles = [[.. facts.Controllers.Where(node => isOnKRaft && !node.IsBroker)], facts.Brokers];
        return [.. roles.Where(nodes => nodes.Count > 0)];
    }

    // A rehearsal's servers always have a plain port, for our own clients.
    private IEnumerable<Instruction> NoPlainPort(List<Node> members)
    {
        var hasTls = EnsembleSettings.Of(facts.Today).Find(ZooKeeperKeys.SecurePort).Count > 0;
        if (hasTls && members.Exists(member => member.Address.Port is null))
        {
            yield return new Instruction.Note(
                $"If a server has no plain client port, set {Placeholder.ZooKeeperPort} to its secureClientPort, and let "
                + "nc use TLS. Add -cert and -key with a client's PEM files unless ssl.clientAuth is none or want:")
            {
                Lines = ["""nc() { timeout "$2" openssl s_client -quiet -connect "$3:$4" 2>/dev/null; }"""],
            };
        }
    }
}
