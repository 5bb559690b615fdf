using static KafkaChaos.Tool.Instructions;
using static KafkaChaos.Planning.MoveFacts;

namespace KafkaChaos.Tool;

/// <summary>The stages that start, repoint and stop Kafka's processes.</summary>
internal sealed class BrokerStages(MoveFacts facts)
{
    private readonly BrokerChecks _checks = new(facts);

    private string[] StaticVoters => facts.IsKRaft && facts.Nodes.ChangesVoters ? ["controller.quorum.voters"] : [];

    /// <summary>Prepares a new broker or controller, after the running node that is most like it.</summary>
    public IEnumerable<Instruction> Install(Node node, IEnumerable<Node> running)
    {
        yield return Copy(MovedNodes.ModelOf(node, running)!, node);

        // Kafka takes either key for the id, and refuses two that differ.
        yield return Edit([node], [facts.IsKRaft ? "broker.id" : "node.id", "broker.rack", .. StaticVoters], [.. SettingsOf(node)]);
        if (facts.IsKRaft)
        {
            string[] arguments =
            [
                "format", "--ignore-formatted", $"--cluster-id={Placeholder.For(Placeholder.ClusterId)}",
                "--config", Placeholder.For(Placeholder.Config), .. node.IsController ? ["--no-initial-controllers"] : Array.Empty<string>(),
            ];
            yield return RunOn([node], "Format its disk.", $"{new ToolCall(KafkaTool.Storage, arguments)}");
        }
    }

    /// <param name="joining">Brokers.</param>
    /// <param name="others">The nodes that run already.</param>
    public MoveStage Add(List<Node> joining, List<Node> others) => new(
        $"Start {Labels(joining)}",
        [.. joining.SelectMany(node => Install(node, others)), Start(joining, _checks.Listed([.. others, .. joining]))],
        [_checks.InSync],
        [.. Retire(joining), _checks.Listed(others)])
    {
        Step = new(Fault.AddBroker, joining),
        RollbackStep = new(Fault.RemoveBroker, joining),
    };

    /// <param name="leaving">Brokers.</param>
    /// <param name="others">The nodes that go on.</param>
    public MoveStage Remove(List<Node> leaving, List<Node> others) => new(
        $"Stop {Labels(leaving)}",
        [.. Retire(leaving)],
        [_checks.Listed(others), _checks.InSync],
        [Start(leaving, _checks.Listed([.. others, .. leaving]))])
    {
        Step = new(Fault.RemoveBroker, leaving),
        RollbackStep = new(Fault.AddBroker, leaving),
    };

    /// <summary>Nodes that only know the old members would find none once those are gone.</summary>
    public MoveStage Repoint(List<Node> uninformed, List<Node> running, IReadOnlyList<Node> voters)
    {
        var quorum = facts.IsKRaft ? new KRaftChecks(facts).CaughtUp(voters) : ZooKeeperChecks.Serving(voters);
        Instruction[] health = running.Exists(node => node.IsBroker) ? [quorum, _checks.InSync] : [quorum];
        Instruction[] steps =
        [
            .. health,
            Edit(uninformed, StaticVoters, facts.QuorumSetting),
            .. uninformed.GroupBy(node => node.Role).OrderBy(alike => alike.First().IsBroker).Select(Roll),
        ];
        var rollback = new Instruction.Note("None is needed, because the list has the old voters, too.");
        return new("Tell Kafka's nodes of the new voters", steps, [quorum], [rollback]) { Step = new(Fault.AnnounceVoters, []) };

        Instruction Roll(IGrouping<NodeRole, Node> alike)
        {
            var restart = Restart([.. alike], WaitsOf(alike.Key)) with { Election = alike.First().IsBroker ? _checks.Election : null };
            var shell = $"zookeeper-shell.sh {Placeholder.Quoted(ClientEndpoint(voters[0]) + facts.Chroot)}";
            return !facts.IsKRaft ? restart.ControllerLast(BrokerChecks.Controller(shell))
                : alike.Key == NodeRole.Broker ? restart
                : restart.ControllerLast(new KRaftChecks(facts).Leader);
        }

        // A dedicated controller has no replicas that would show that it is still away.
        Instruction.Shell[] WaitsOf(NodeRole role) => role switch
        {
            NodeRole.Controller => [quorum],
            NodeRole.Combined => [_checks.Listed(running), _checks.InSync, quorum],
            _ => [_checks.Listed(running), _checks.InSync],
        };
    }

    private IEnumerable<Instruction> Retire(List<Node> brokers)
    {
        yield return _checks.Drained(brokers);
        yield return Stop(brokers);
        if (facts.IsKRaft)
        {
            var calls = brokers.Select(broker => ToolCall.Unregister(facts.Bootstrap, IdOf(broker)));
            yield return Run(NodeKind.Kafka, "Unregister what you have stopped.", calls.Select(facts.Line));
        }
    }

    private IEnumerable<string> SettingsOf(Node node)
    {
        var wanted = facts.Request.Wanted;
        var roles = node.Role switch { NodeRole.Combined => "broker,controller", NodeRole.Controller => "controller", _ => "broker" };
        string?[] lines =
        [
            $"{(facts.IsKRaft ? "node.id" : "broker.id")}={IdOf(node)}",
            node.ExistingId > Deployment.HighestBrokerId(facts.Request.Today) ? "broker.id.generation.enable=false" : null,
            facts.IsKRaft ? $"process.roles={roles}" : null,
            node.IsBroker && wanted.Kafka is { Racks: true } ? Setting("broker.rack", wanted.RackOf(node)) : null,
            facts.Nodes.ChangesVoters ? facts.QuorumSetting : null,
        ];
        return lines.OfType<string>().Concat(OwnSettings(node));
    }
}
