using static KafkaChaos.Tool.Instructions;
using static KafkaChaos.Planning.MoveFacts;

namespace KafkaChaos.Tool;

/// <summary>The stages that change KRaft's controllers.</summary>
internal sealed class KRaftStages(MoveFacts facts)
{
    private readonly KRaftChecks _checks = new(facts);

    public MoveStage MakeDynamic(IReadOnlyList<Node> voters)
    {
        var upgrade = Run(NodeKind.Kafka, "This can't be undone.", facts.Line(ToolCall.MakeDynamic(QuorumEndpoint(voters[0]))));
        return new(
            "Make the quorum dynamic",
            [_checks.CaughtUp(voters), _checks.Advertised(voters), upgrade],
            [_checks.Level(isDynamic: true) with { Repeats = true }, _checks.Addresses(voters), _checks.CaughtUp(voters)],
            [new Instruction.Note("None. A dynamic quorum can't become static again.")])
        {
            Step = new(Fault.MakeDynamic, []),
        };
    }

    public MoveStage Change(VoterChange change) => change.ToStage(Make, Confirm);

    private IEnumerable<Instruction> Make(VoterChange change) =>
        change.Joins is { } joins ? Add(joins, change) : Remove(change.Leaves!, change);

    private IEnumerable<Instruction> Confirm(VoterChange change) => change.Leaves is { IsBroker: false } leaves
        ? [_checks.CaughtUp(change.After), Stop(leaves)]
        : [_checks.CaughtUp(change.After)];

    private IEnumerable<Instruction> Add(Node joins, VoterChange change)
    {
        var observes = _checks.CaughtUp(change.Before, joins);
        var isNew = facts.Nodes.Joining.Contains(joins) && !joins.IsBroker;

        // The tool takes the newcomer's identity and its own login from the same file.
        var login = Placeholder.Quoted(Placeholder.For(Placeholder.ControllerClientConfig));
        var file = facts.NeedsLogin ? $"<(cat {Config}; echo; cat {login})" : Config;
        var add = $"{new ToolCall(KafkaTool.MetadataQuorum, ToolCall.ByController, Asked(change))} --command-config {file} add-controller";
        const string IdAndAddress = @"sed -nE 's|.*controller ([0-9]+) [^/]*//([^,]*).*|\1 \2|p'";
        return
        [
            .. isNew ? new BrokerStages(facts).Install(joins, change.Before) : [],
            joins.IsBroker ? observes : Start([joins], observes),
            RunOn([joins], "It would join with this id and address.", $"{add} --dry-run | {IdAndAddress}")
                .MustPrint($"{IdOf(joins)} {QuorumEndpoint(joins)}")
                .Else("Name its controller listener with that address in advertised.listeners, and restart it."),
            RunOn([joins], "Give it a vote.", add),
        ];
    }

    private IEnumerable<Instruction> Remove(Node leaves, VoterChange change)
    {
        var row = Placeholder.Quoted($"^{IdOf(leaves)} .*(Leader|Follower)");
        var remove = facts.Line(new(
            KafkaTool.MetadataQuorum, ToolCall.ByController, Asked(change), "remove-controller", "--controller-id", IdOf(leaves)));
        return
        [
            _checks.CaughtUp(change.Before).Else("Don't go on. Removing a live voter while another is down can stop all writes."),
            Run(
                NodeKind.Kafka,
                $"Take the vote from {Labels(leaves)}.",
                $"directory=$({_checks.Replication} | grep -E {row} | cut -d' ' -f2)",
                $"{remove} --controller-directory-id=\"${{directory:?}}\""),
        ];
    }

    private static string Asked(VoterChange change) => QuorumEndpoint(change.Staying.First());
}
