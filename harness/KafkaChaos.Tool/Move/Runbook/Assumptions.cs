using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>Stage 0: read-only commands that prove what the other stages take for granted.</summary>
internal static class Assumptions
{
    private const string ReconfigEnabled = "reconfigEnabled *= *true";

    public static List<Instruction> Of(MoveFacts facts) =>
    [
        OfZones(facts.Nodes.Today.Where(node => node.IsBroker || !facts.Request.Today.HidesVoters)),
        .. OfChosenIds(facts.Nodes),
        .. OfBrokers(facts),
        .. facts.IsKRaft ? OfControllers(facts) : OfEnsemble(facts),
    ];

    // An import may have dealt the nodes out evenly over the zones that it was given.
    private static Instruction.Note OfZones(IEnumerable<Node> nodes)
    {
        var zones = nodes.GroupBy(node => node.Zone).Select(zone => $"zone {zone.Key} has {MoveFacts.Labels(zone)}");
        return new($"No command tells where a machine is. Make sure that {string.Join("; ", zones)}.");
    }

    // ZooKeeper would take a newcomer with a member's id for that member's new address.
    private static IEnumerable<Instruction> OfChosenIds(MovedNodes nodes) =>
        from kind in nodes.All.GroupBy(node => node.Kind)
        where kind.Any(node => node.ExistingId is null) && kind.Any(nodes.Joining.Contains)
        let ids = string.Join(' ', kind.Select(MoveFacts.IdOf).Select(Placeholder.Quoted))
        select Run(kind.Key, $"No two {kind.Key} nodes have the same id.", $@"printf '%s\n' {ids} | sort -u | grep -c .")
            .MustPrint($"{kind.Count()}");

    private static IEnumerable<Instruction> OfBrokers(MoveFacts facts)
    {
        if (facts.Nodes.Today.FirstOrDefault(node => node.IsBroker) is not { } broker)
        {
            yield break;
        }

        var checks = new BrokerChecks(facts);
        var listed = checks.Listed(facts.Nodes.Today);
        var newIds = facts.Nodes.Joining.Where(node => node.Kind == NodeKind.Kafka).Select(MoveFacts.IdOf).ToList();
        var free = newIds.Count > 0 ? $" So none has the new id {Names.Or(newIds)}." : "";
        yield return listed with { Text = listed.Text + free, Repeats = false };
        yield return checks.InSync;
        if (!facts.IsKRaft && facts.Nodes.ChangesVoters)
        {
            yield return checks.Chroot(broker);
        }
    }

    private static IEnumerable<Instruction> OfControllers(MoveFacts facts)
    {
        var (checks, isDynamic) = (new KRaftChecks(facts), facts.Deployment.IsDynamic == true);
        var voters = facts.Nodes.Today.Where(node => node.CanVote).ToList();
        if (!facts.Request.Today.HasUnknownVoters)
        {
            yield return checks.CaughtUp(voters);
        }

        if (!facts.Nodes.ChangesVoters)
        {
            yield break;
        }

        yield return checks.Level(isDynamic).Else(OtherQuorum(isDynamic));
        yield return checks.Addresses(voters) with { Repeats = false };
        yield return CountSettings(voters, "No controller joins by itself.", @"controller\.quorum\.auto\.join\.enable *= *true")
            .MustPrint("0")
            .Else("Turn that setting off by a rolling restart. With it, a removed voter comes back.");
        if (!isDynamic)
        {
            yield return checks.Advertised(voters);
        }
    }

    private static IEnumerable<Instruction> OfEnsemble(MoveFacts facts)
    {
        if (!facts.Nodes.ChangesVoters)
        {
            return [];
        }

        var (checks, isDynamic) = (new ZooKeeperChecks(facts), facts.Deployment.IsDynamic == true);
        var members = facts.Nodes.Today.Where(node => node.Kind == NodeKind.ZooKeeper).ToList();
        var configuration = facts.Request.UsesReconfig
            ? CountSettings(members, $"Reconfig is {(isDynamic ? "on" : "off")}.", ReconfigEnabled)
                .MustPrint(isDynamic ? "1" : "0")
                .Else(OtherQuorum(isDynamic))
            : CountSettings(members, "The ensemble is static.", $"{ReconfigEnabled}|dynamicConfigFile")
                .MustPrint("0")
                .Else("A rolling restart can't change its members. Import again, and plan with --voters-by reconfig.");

        // A standalone server has no list.
        return members.Count == 1 && !isDynamic
            ? [ZooKeeperChecks.Serving(members), configuration]
            : [ZooKeeperChecks.Serving(members), .. checks.Identities(members),
                checks.Voters(members) with { Repeats = false }, configuration];
    }

    private static string OtherQuorum(bool isDynamic) =>
        $"Write quorum: {(isDynamic ? "static" : "dynamic")} under deployment in today's topology, and plan again.";
}
