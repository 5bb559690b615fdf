using KafkaChaos.Model;
using static KafkaChaos.Planning.MoveCommands;

namespace KafkaChaos.Planning;

/// <summary>The stages that change KRaft's controllers.</summary>
internal static class KRaftStages
{
    /// <summary>The command that lists voters and observers, by way of a broker or a controller.</summary>
    public static string Describe(Node asked) => asked.IsController
        ? $"{ToolCall.DescribeQuorum(ToolCall.ByController, Endpoint(asked, ControllerPort))}"
        : $"{ToolCall.DescribeQuorum(ToolCall.ByBroker, Endpoint(asked, BrokerPort))}";

    public static MoveStage MakeDynamic(IReadOnlyList<Node> voters)
    {
        var asked = Endpoint(voters[0], ControllerPort);
        return new(
            "Make the quorum dynamic",
            [new("Skip this stage if kraft.version is at level 1 already:", $"{ToolCall.MakeDynamic(asked)}")],
            [new("kraft.version must have the finalized level 1:", $"{ToolCall.DescribeFeatures(asked)}")],
            [new("None. A dynamic quorum can't become static again.")]);
    }

    /// <param name="change">Of one voter.</param>
    /// <param name="launch">Tells how a new controller is started. One that is a broker, too, runs already.</param>
    public static MoveStage Change(VoterChange change, Func<List<Node>, List<Instruction>> launch)
    {
        var asked = change.After.Intersect(change.Before).First();
        Instruction healthy = new(
            "Go on only if every voter, and a newcomer, has a lag near 0 and fetched just now. "
                + "Removing a live voter while another is dead can stop all writes:",
            Describe(asked));
        Instruction verify = new(
            $"The leader and the followers must be {Planning.Names.And(change.After.Select(voter => $"{IdOf(voter)}"))}:",
            Describe(asked));
        if (change.Joins is { } joins)
        {
            var start = joins.IsBroker ? [] : launch([joins]);
            return new(VoterTitle.Of(change), [.. start, healthy, Add(asked, joins)], [verify], [Remove(asked, joins)]);
        }

        var leaves = change.Leaves!;
        Instruction[] stop = leaves.IsBroker ? [] : [VoterTitle.Stop(leaves)];
        Instruction[] restart = leaves.IsBroker ? [] : [new($"Start {leaves.Name} again.")];
        return new(VoterTitle.Of(change), [healthy, Remove(asked, leaves)], [verify, .. stop], [.. restart, Add(asked, leaves)]);
    }

    private static Instruction Add(Node asked, Node voter) => new(
        $"On {voter.Name}, with its own configuration file:",
        $"{ToolCall.AddController(Endpoint(asked, ControllerPort), "server.properties")}");

    private static Instruction Remove(Node asked, Node voter) => new(
        $"Take the directory id of {voter.Name} from that list. With controller.quorum.auto.join.enable, stop it first:",
        $"{ToolCall.RemoveController(Endpoint(asked, ControllerPort), IdOf(voter), "$DIRECTORY_ID")}");
}
