using static KafkaChaos.Planning.MoveFacts;
using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>Read-only commands about KRaft's quorum.</summary>
internal sealed class KRaftChecks(MoveFacts facts)
{
    /// <summary>Prints a row for each voter and observer, with single spaces between the columns.</summary>
    public string Replication => $@"{facts.Ask(KafkaTool.MetadataQuorum, "describe", "--replication")} | tr -s '\t ' ' '";

    /// <summary>Prints the id of the active controller.</summary>
    public string Leader => $@"{facts.Ask(KafkaTool.MetadataQuorum, "describe", "--status")} | sed -nE 's/^LeaderId:\s*//p'";

    /// <summary>What the topology shows to be wrong for <see cref="Advertised"/>; null if it shows nothing.</summary>
    public static string? WrongAddress(MoveFacts facts) =>
        facts.Nodes.ChangesVoters && facts.Deployment.IsDynamic != true
        && facts.Nodes.Today.FirstOrDefault(node => (node.Address.AdvertisedHost ?? HostOf(node)) != HostOf(node)) is { } wrong
            ? $"{Labels(wrong)} advertises {wrong.Address.AdvertisedHost} as its controller address, so stage 0 stops "
              + "the move. Correct advertised.listeners of the controllers, restart them one at a time, and import again"
            : null;

    // An idle leader writes two records a second, so after the pause, a node that is down has a higher lag.
    public Instruction.Shell CaughtUp(IReadOnlyList<Node> voters, Node? newcomer = null)
    {
        var rows = Placeholder.Quoted(newcomer is null ? "Leader|Follower" : $"Leader|Follower|^{IdOf(newcomer)} ");
        const string Shortened = @"sed -E 's/ .* [01] [0-9]+ [0-9]+ ([A-Z])/ \1/; s/Leader|Follower/Voter/; s/ $//'";
        var also = newcomer is null ? "" : $" So has {Labels(newcomer)}, which has no vote yet.";
        return Ask(
            $"Exactly these controllers vote, and each has a lag of at most 1.{also}",
            $"sleep 2; {Replication} | grep -E {rows} | {Shortened}")
            .Until([.. voters.Select(voter => $"{IdOf(voter)} Voter"), .. newcomer is null ? [] : new[] { $"{IdOf(newcomer)} Observer" }]);
    }

    public Instruction.Shell Addresses(IEnumerable<Node> voters)
    {
        const string Pairs = """grep CurrentVoters | tr '{' '\n' | sed -nE 's|"id": ([0-9]+),[^/]*//([^"]*)".*|\1 \2|p'""";
        return Ask(
            "The voters reach each other at these addresses.",
            $"{facts.Ask(KafkaTool.MetadataQuorum, "describe", "--status")} | {Pairs}")
            .Until(voters.Select(voter => $"{IdOf(voter)} {QuorumEndpoint(voter)}"));
    }

    // Controllers that are gone stay registered, so only the voters' rows count.
    public Instruction.Shell Advertised(IReadOnlyList<Node> voters)
    {
        var list = facts.Line(new(KafkaTool.Registrations, "list-endpoints", ToolCall.ByController, QuorumEndpoint(voters[0])));
        var rows = Placeholder.Quoted($"^({string.Join('|', voters.Select(IdOf))}) ");
        return Ask(
            "Each controller advertises the address at which the others reach it.",
            $"{list} | tr -s ' ' | cut -d' ' -f1-3 | grep -E {rows}")
            .MustPrint(voters.Select(voter => $"{IdOf(voter)} {HostOf(voter)} {QuorumPortOf(voter)}"))
            .Else("Stop, also after a timeout. A dynamic quorum uses these addresses, and with localhost it never elects "
                + "a leader again. Correct advertised.listeners of the controllers, and restart them one at a time.");
    }

    public Instruction.Shell Level(bool isDynamic) => Ask(
        $"The quorum is {(isDynamic ? "dynamic" : "static")}.",
        $@"{facts.Ask(KafkaTool.Features, "describe")} | sed -nE 's/.*(kraft\.version).*FinalizedVersionLevel: ([0-9]+).*/\1=\2/p'")
        .MustPrint($"kraft.version={(isDynamic ? 1 : 0)}");

    private static Instruction.Shell Ask(string text, string line) => Run(NodeKind.Kafka, text, line);
}
