using KafkaChaos.Model;
using static KafkaChaos.Planning.MoveCommands;

namespace KafkaChaos.Planning;

/// <summary>The stages that start, repoint and stop Kafka's processes.</summary>
internal sealed class BrokerStages(MoveRequest request, MovedNodes nodes)
{
    private readonly bool _isKRaft = request.Today.IsKRaft;

    private List<Node> Members => [.. nodes.All.Where(node => _isKRaft ? node.IsController : node.Kind == NodeKind.ZooKeeper)];

    /// <summary>How new brokers or controllers are configured and started.</summary>
    public List<Instruction> Launch(List<Node> joining)
    {
        var changesVoters = nodes.Joining.Concat(nodes.Leaving).Any(node => node.CanVote);
        List<Instruction> steps = [.. joining.Select(node => Configure(node, changesVoters))];
        if (_isKRaft)
        {
            var quorum = changesVoters ? " --no-initial-controllers" : "";
            steps.Add(new(
                "On each new node, format the disk with the cluster's id, which meta.properties of any running node has:",
                $"kafka-storage.sh format --cluster-id \"$CLUSTER_ID\" --config server.properties{quorum}"));
        }

        return [.. steps, new($"Start {Names(joining)}.")];
    }

    public MoveStage Start(List<Node> joining)
    {
        var steps = Launch(joining);
        Instruction verify = _isKRaft
            ? new("Each must be listed as an observer with a lag near 0:", KRaftStages.Describe(nodes.Today.First(node => node.IsBroker)))
            : new("Each must be listed:", $"kafka-broker-api-versions.sh {Bootstrap(nodes)} | grep 'id:'");
        return new(
            $"Start {Names(joining)}", steps, [verify], [new("Stop them, unless a topic was created on them meanwhile.")]);
    }

    /// <summary>Nodes that only know the old members would find none once those are gone.</summary>
    public MoveStage Repoint(List<Node> running)
    {
        var replaced = _isKRaft ? "in place of controller.quorum.voters" : "and keep a chroot at its end if there is one";
        Instruction[] steps =
        [
            new($"On {Names(running)}, set this, {replaced}. Every name in it must resolve:", QuorumSetting(Members, _isKRaft)),
            new("Restart them one at a time."),
            AllInSync(nodes, "Before each restart"),
        ];
        var rollback = _isKRaft
            ? "None is needed. A dynamic quorum ignores controller.quorum.voters."
            : "None is needed, because the list has the old members, too.";
        return new("Tell Kafka's nodes of the new voters", steps, [AllInSync(nodes, "After the last restart")], [new(rollback)])
        {
            Restarts = true,
        };
    }

    public MoveStage Stop(List<Node> leaving)
    {
        List<Instruction> steps =
        [
            new(
                "A topic that was created during the move may have replicas here. Plan again unless this lists no partition:",
                $"kafka-log-dirs.sh {Bootstrap(nodes)} --describe --broker-list {string.Join(',', leaving.Select(IdOf))}"),
            new("Stop them, and keep their disks until you are sure."),
        ];
        if (_isKRaft)
        {
            steps.Add(new("Unregister the brokers:", [.. leaving.Select(node => $"{ToolCall.Unregister(Broker(nodes), IdOf(node))}")]));
        }

        Instruction rollback = new("Start them again. They have neither votes nor replicas.");
        return new($"Stop {Names(leaving)}", steps, [AllInSync(nodes, "Afterward")], [rollback]);
    }

    private Instruction Configure(Node node, bool changesVoters)
    {
        var roles =
            node.Role switch { NodeRole.Combined => "broker,controller", NodeRole.Controller => "controller", _ => "broker" };
        string?[] lines =
        [
            $"{(_isKRaft ? "node.id" : "broker.id")}={IdOf(node)}",
            _isKRaft ? $"process.roles={roles}" : null,
            node.IsBroker && request.Wanted.Kafka is { Racks: true } ? $"broker.rack={request.Wanted.RackOf(node)}" : null,
            changesVoters ? QuorumSetting(Members, _isKRaft) : null,
        ];
        var listeners = node.IsController ? "listeners, whose advertised CONTROLLER must have its host name" : "listeners";
        var text = $"Give {node.Name} in zone {node.Zone} the settings of a running node of its kind, its own {listeners}, and";
        text += _isKRaft && changesVoters ? ", without controller.quorum.voters:" : ":";
        return new(text, [.. lines.OfType<string>()]);
    }
}
