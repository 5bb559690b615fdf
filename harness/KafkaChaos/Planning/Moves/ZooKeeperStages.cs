using KafkaChaos.Model;
using static KafkaChaos.Planning.MoveCommands;

namespace KafkaChaos.Planning;

/// <summary>The stages that change ZooKeeper's voters, by a rolling restart or by <c>reconfig</c>.</summary>
/// <param name="observers">They stand in every list of members.</param>
internal sealed class ZooKeeperStages(IReadOnlyList<Node> observers)
{
    public static Instruction Roles(IEnumerable<Node> voters) => new(
        "Exactly one must say leader, and the others follower. Two leaders mean two ensembles:",
        [.. voters.Select(voter => $"echo srvr | nc {FilledCommand.Quoted(HostOf(voter))} {ClientPort} | grep Mode")]);

    public static MoveStage EnableReconfig(IReadOnlyList<Node> voters)
    {
        Instruction[] steps =
        [
            new($"Skip this stage if it is on already. Add to zoo.cfg of {Names(voters)}:", "reconfigEnabled=true", "standaloneEnabled=false"),
            new("ZooKeeper will rewrite zoo.cfg, so its folder must be writable, and no other tool may put the old file back."),
            new("Give them a super user, by the Java property zookeeper.DigestAuthenticationProvider.superDigest."),
            new("Restart them one at a time, the leader last. Each must follow before the next."),
        ];
        return new("Turn reconfig on", steps, [Roles(voters)], [new("Take the lines out, and restart again.")]) { Restarts = true };
    }

    public MoveStage ByRestart(VoterChange change)
    {
        var staying = change.After.Intersect(change.Before).ToList();
        List<Instruction> steps =
        [
            Healthy(change),
            .. change.Leaves is { Name: var old }
                ? [new($"If {old} leads, restart it first. Nobody follows a leader that is not in their list.")]
                : Array.Empty<Instruction>(),
            new($"Make these the only server lines in zoo.cfg of {Names(change.After.Concat(observers))}:", [.. Lines(change.After)]),
        ];
        if (change.Joins is { } joins)
        {
            steps.Add(
                new($"Write {IdOf(joins)} into the file myid of {joins.Name}, whose data folder must be empty, and start it."));
        }

        steps.Add(new($"Restart {Names(staying.Concat(observers))} one at a time, the leader last. Each must serve before the next."));
        if (change.Leaves is { } leaves)
        {
            steps.Add(new($"Stop {leaves.Name} only now, because the others needed its vote until here."));
        }

        Instruction rollback = new("Do the same with the old lines:", [.. Lines(change.Before)]);
        return new(VoterTitle.Of(change), steps, [Roles(change.After)], [rollback]) { Restarts = true };
    }

    public MoveStage ByReconfig(VoterChange change)
    {
        var asked = change.After.Intersect(change.Before).Concat(change.Before).First();
        List<Instruction> steps = [Healthy(change)];
        if (change.Joins is { } joins)
        {
            var text = $"Start {joins.Name} with an empty data folder, myid {IdOf(joins)}, the others' settings, "
                + "and only these server lines. "
                + "A line for another newcomer could make a second ensemble:";
            steps.Add(new(text, [.. Lines([.. change.Before, joins])]));
            steps.Add(new("Wait until it says follower. It has no vote yet."));
        }

        steps.Add(new("If this removes the leader, the command may lose its connection and still succeed:", Reconfig(asked, change.Joins, change.Leaves)));
        Instruction verify = new(
            $"The participants must be {Planning.Names.And(change.After.Select(voter => $"server.{IdOf(voter)}"))}:",
            $"zkCli.sh -server {Address(asked, ClientPort)} config");
        Instruction rollback =
            new("Start a voter again that you have stopped, and then:", Reconfig(asked, change.Leaves, change.Joins));
        Instruction[] stop = change.Leaves is { } leaves ? [VoterTitle.Stop(leaves)] : [];
        return new(VoterTitle.Of(change), steps, [verify, .. stop], [rollback]);
    }

    private static Instruction Healthy(VoterChange change) =>
        Roles(change.Before) with { Text = "Go on only if one says leader and all others follower:" };

    private static string Reconfig(Node asked, Node? joins, Node? leaves)
    {
        var request = ReconfigRequest(joins is null ? null : (IdOf(joins), HostOf(joins)), leaves?.ExistingId);

        // The client echoes what it reads, and so the password.
        return $"printf '%s\\n' \"addauth digest super:$SUPER_PASSWORD\" {FilledCommand.Quoted(request)} quit "
            + $"| zkCli.sh -server {Address(asked, ClientPort)} | grep -v addauth";
    }

    private static string Line(Node member) => ServerLine(IdOf(member), HostOf(member));

    private IEnumerable<string> Lines(IEnumerable<Node> voters) =>
        voters.OrderBy(IdOf).Select(Line).Concat(observers.Select(observer => $"{Line(observer)}:observer"));
}

/// <summary>The words that all changes of the voters share.</summary>
internal static class VoterTitle
{
    public static Instruction Stop(Node removed) => new($"Only then stop {removed.Name}, and keep its disk until you are sure.");

    public static string Of(VoterChange change) => change switch
    {
        { Joins: { } joins, Leaves: { } leaves } => $"Replace the voter {leaves.Name} with {joins.Name}",
        { Joins: { } joins } => $"Add the voter {joins.Name}",
        _ => $"Remove the voter {change.Leaves!.Name}",
    };
}
