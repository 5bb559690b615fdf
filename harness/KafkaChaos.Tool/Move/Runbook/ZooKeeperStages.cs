using static KafkaChaos.Tool.Instructions;
using static KafkaChaos.Planning.MoveFacts;
using static KafkaChaos.Tool.ZooKeeperChecks;

namespace KafkaChaos.Tool;

/// <summary>The stages that change ZooKeeper's voters, by a rolling restart or by <c>reconfig</c>.</summary>
internal sealed class ZooKeeperStages(MoveFacts facts)
{
    private readonly ZooKeeperChecks _checks = new(facts);

    // A port in the line also fits an ensemble with clientPort, so it is right if nobody knows. Reconfig demands it.
    private bool WritesPortsInLines => facts.Request.UsesReconfig
        || (facts.Deployment.HasPortsInServerLines ?? VersionRule.Reconfig.Holds(facts.Request.Today.ZooKeeper!.Version));

    public MoveStage EnableReconfig(IReadOnlyList<Node> voters)
    {
        var members = WithObservers(voters);
        var digest = $"DigestAuthenticationProvider.superDigest=super:{Placeholder.For(Placeholder.SuperDigest)}";
        Instruction[] ofStandalone = members is [var only] ? [Edit(members, ["dynamicConfigFile"], Line(only)), WriteId(only)] : [];
        Instruction[] steps =
        [
            new Instruction.Note("ZooKeeper will rewrite zoo.cfg, so its folder must be writable, and no tool may put the old file back."),
            Serving(members),
            .. ofStandalone,
            Edit(members, [], "reconfigEnabled=true", "standaloneEnabled=false", digest),
            RestartLeaderLast(members, members),
        ];
        Instruction[] rollback =
        [
            new Instruction.Note("The server lines stay in the dynamicConfigFile that ZooKeeper has made."),
            Serving(members),
            Edit(members, [], "reconfigEnabled=false"),
            RestartLeaderLast(members, members),
            _checks.Voters(members),
        ];
        var step = new StageStep(Fault.MakeDynamic, []);
        return new("Turn reconfig on", steps, [_checks.Voters(members)], rollback) { Step = step, RollbackStep = step };
    }

    public MoveStage Change(VoterChange change) =>
        change.ToStage(facts.Request.UsesReconfig ? ByReconfig : ByRestart, Confirm);

    // The command never overwrites the id of a member on whose machine it is pasted by mistake.
    private static Instruction.Shell WriteId(Node member)
    {
        var id = Placeholder.Quoted(IdOf(member));
        return RunOn(
            [member],
            $"Give it its id. If this doesn't print {IdOf(member)}, the machine has another member.",
            $"data=$({DataDir}) && mkdir -p \"${{data:?}}\" && {{ [ -s \"$data/myid\" ] || echo {id} >\"$data/myid\"; }} "
            + $"&& echo {id} | grep -xf \"$data/myid\"");
    }

    public static Instruction.Restart RestartLeaderLast(List<Node> restarted, List<Node> running, string? release = null) =>
        RestartWith(release, restarted, Serving(running)) with
        {
            Modes = restarted.Count > 1 ? Modes("Before the first, see which one leads. That one goes last.", restarted) : null,
        };

    // The members' other lines stay as they are, whatever form they have.
    private IEnumerable<Instruction> ByRestart(VoterChange change)
    {
        var (before, staying) = (WithObservers(change.Before), WithObservers(change.Staying));
        if (change.Joins is { } joins)
        {
            return
            [
                Serving(before),
                .. facts.Nodes.Joining.Contains(joins) ? Configure(joins, change) : [],
                Start([joins], Serving([.. before, joins])),
                Edit(staying, [], Line(joins)),
                RestartLeaderLast(staying, [.. before, joins]),
            ];
        }

        var leaves = change.Leaves!;
        const string Leads = "Nobody follows a leader that is not in their list. Only if this prints anything:";
        return
        [
            Serving(before),
            new Instruction.OnlyIf(Leads, NodeKind.ZooKeeper, [Restart([leaves], Serving(before))])
            {
                Lines = [$"{Status(leaves)} | sed -n '/Mode: leader/p'"],
            },
            Edit(staying, [$"server.{IdOf(leaves)}"]),
            RestartLeaderLast(staying, staying),
        ];
    }

    private IEnumerable<Instruction> ByReconfig(VoterChange change)
    {
        var before = WithObservers(change.Before);
        Instruction[] start = change.Joins is { } joins ? [.. Configure(joins, change), Start([joins], Serving([.. before, joins]))] : [];
        return [Serving(before), .. start, Reconfig(change)];
    }

    private IEnumerable<Instruction> Confirm(VoterChange change)
    {
        var members = WithObservers(change.After);
        return [Serving(members), _checks.Voters(members), .. change.Leaves is { } leaves ? [Stop(leaves)] : Array.Empty<Instruction>()];
    }

    // A line for another newcomer could make a second ensemble. A voter that reconfig removed lacks its own line.
    private IEnumerable<Instruction> Configure(Node joins, VoterChange change)
    {
        string?[] port =
        [
            WritesPortsInLines ? null : $"clientPort={ClientPortOf(joins)}",
            WritesPortsInLines || joins.Address.ClientHost is null ? null : $"clientPortAddress={joins.Address.ClientHost}",
        ];
        var edit = Edit(
            [joins],
            ["server.*", "dynamicConfigFile", "clientPort", "clientPortAddress"],
            [.. WithObservers([.. change.Before, joins]).Select(Line), .. port.OfType<string>(), .. OwnSettings(joins)]);
        return facts.Nodes.Joining.Contains(joins) ? [Copy(change.Before[0], joins), edit, WriteId(joins)] : [edit];
    }

    private Instruction.Shell Reconfig(VoterChange change)
    {
        // Clients that follow the list, as Curator does, would know only the members that have a client port in it.
        var restates = change.Joins is not null && facts.Deployment.HasPortsInServerLines != true;
        var added = restates ? WithObservers(change.After) : [.. change.After.Except(change.Before)];
        var request = "reconfig"
            + (added.Count > 0 ? $" -add {string.Join(',', added.Select(Line))}" : "")
            + (change.Leaves is { } leaves ? $" -remove {IdOf(leaves)}" : "");
        var login = Placeholder.Quoted($"addauth digest super:{Placeholder.For(Placeholder.SuperPassword)}");
        var asked = Placeholder.Quoted(ClientEndpoint(change.Staying.Concat(change.Before).First()));

        // The client echoes what it reads, and so the password.
        var line = $@"printf '%s\n' {login} {Placeholder.Quoted(request)} quit | zkCli.sh -server {asked} | grep -v addauth";
        const string Text = "Change the voters. If the leader changes, this may lose its connection and still succeed.";
        return Run(NodeKind.ZooKeeper, Text, line) with { MayFail = true };
    }

    private string Line(Node member) => !WritesPortsInLines
        ? ServerLine(member)
        : $"{ServerLine(member)};{(member.Address.ClientHost is null ? ClientPortOf(member) : ClientEndpoint(member))}";

    private List<Node> WithObservers(IEnumerable<Node> voters) =>
        [.. voters, .. facts.Nodes.Staying.Where(node => node.Role == NodeRole.Observer)];
}
