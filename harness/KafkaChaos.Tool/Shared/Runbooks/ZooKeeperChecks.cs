using static KafkaChaos.Planning.MoveFacts;
using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>Read-only commands about an ensemble. Of the four-letter words, only <c>srvr</c> is allowed by default.</summary>
internal sealed class ZooKeeperChecks(MoveFacts facts)
{
    private bool ListsMembers => VersionRule.Reconfig.Holds(facts.Request.Today.ZooKeeper!.Version);

    public static string Status(Node member) =>
        $"echo srvr | nc -w 3 {Placeholder.Quoted(ClientHostOf(member))} {Placeholder.Quoted(ClientPortOf(member))}";

    public static Instruction.Shell Modes(string text, IEnumerable<Node> members) =>
        Run(NodeKind.ZooKeeper, text, members.Select(member => $"{Status(member)} | grep Mode"));

    // A follower serves only once it has caught up with its leader.
    public static Instruction.Shell Serving(IReadOnlyList<Node> members)
    {
        if (members is [var only])
        {
            return Run(NodeKind.ZooKeeper, "It serves.", $"{Status(only)} | grep -cE 'Mode: (leader|standalone)'").Until("1");
        }

        var others = members.OrderBy(member => !member.CanVote).Skip(1);
        return Modes("One member leads, and all others have caught up with it.", members)
            .Until(["Mode: leader", .. others.Select(member => member.CanVote ? "Mode: follower" : "Mode: observer")]);
    }

    /// <summary>A node without a vote says follower, too, so only the members' own lists tell who votes.</summary>
    public Instruction.Shell Voters(IReadOnlyList<Node> members)
    {
        var keys = members.Where(member => member.CanVote).Select(voter => $"server.{IdOf(voter)}");
        return ListsMembers
            ? Run(
                NodeKind.ZooKeeper,
                "Every member lists exactly these voters. The first number counts the lists.",
                $"{Lists(members)} | grep :participant | cut -d= -f1 | sort | uniq -c")
                .Until(keys.Select(key => $"{members.Count} {key}"))
            : RunOn(members, "It lists exactly these voters.", $@"grep '^ *server\.' {Config} | grep -v :observer | cut -d= -f1")
                .MustPrint(keys);
    }

    /// <summary>Proves which id is on which host. A member may list itself as 0.0.0.0.</summary>
    public IEnumerable<Instruction.Shell> Identities(IReadOnlyList<Node> members)
    {
        if (!ListsMembers)
        {
            return members.Select(member => RunOn([member], "It has this id.", $"cat \"$({DataDir})/myid\"").MustPrint(IdOf(member)));
        }

        var lines = $"{Lists(members)} | grep -vF =0.0.0.0: | cut -d';' -f1 | sort -u";
        return [Run(NodeKind.ZooKeeper, "The members have these ids, hosts and ports.", lines).MustPrint(members.Select(ServerLine))];
    }

    private static string Lists(IEnumerable<Node> members) =>
        $"for server in {string.Join(' ', members.Select(ClientEndpoint).Select(Placeholder.Quoted))}; "
        + @"do zkCli.sh -server ""$server"" config; done | grep '^server\.'";
}
