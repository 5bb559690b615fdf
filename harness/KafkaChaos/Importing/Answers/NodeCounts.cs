using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Settles how many nodes there are where the files do not.</summary>
internal static class NodeCounts
{
    public static void Settle(Draft draft, ImportAnswers answers)
    {
        var cluster = draft.Cluster;
        if (cluster.Brokers.Any() && !cluster.Nodes.Exists(node => node.Votes))
        {
            cluster.ControllersInDoubt ??= "Nothing describes the controllers.";
            cluster.ZooKeepersInDoubt ??= "Nothing describes the ZooKeepers.";
        }

        if (answers.ZooKeepers is > 0 && cluster.IsKRaft)
        {
            throw Refusal.Of("--zookeepers", "this cluster keeps its metadata in KRaft and has no ZooKeeper; leave it out");
        }

        if (answers.Controllers is > 0 && !cluster.IsKRaft)
        {
            throw Refusal.Of("--controllers", "this cluster keeps its metadata in ZooKeeper and has no controllers of its own; leave it out");
        }

        var roles = cluster.Nodes.Select(node => node.Role).ToHashSet();
        var votersAreBrokers = roles.Contains(NodeRole.Combined) && !roles.Contains(NodeRole.Controller)
            && cluster.ControllersInDoubt is null;
        if (votersAreBrokers && (roles.Contains(NodeRole.Broker) || answers.Controllers > 0))
        {
            SettleCombined(draft, answers);
            return;
        }

        if (roles.Contains(NodeRole.Broker) || !cluster.IsKRaft)
        {
            Settle(draft, NodeRole.Broker, "broker", "--brokers", answers.Brokers, cluster.BrokersInDoubt, answers.Ask);
            if (cluster.CombinedInDoubt is { } doubt)
            {
                cluster.Doubt(Part.Zones, doubt, CountOf(NodeRole.Combined));
            }
        }
        else
        {
            Settle(draft, NodeRole.Combined, "broker", "--brokers", answers.Brokers,
                cluster.CombinedInDoubt ?? cluster.BrokersInDoubt, answers.Ask);
        }

        if (cluster.IsKRaft)
        {
            Settle(draft, NodeRole.Controller, "controller", "--controllers", answers.Controllers,
                cluster.ControllersInDoubt, answers.Ask);
        }
        else
        {
            Settle(draft, NodeRole.Voter, "ZooKeeper", "--zookeepers", answers.ZooKeepers, cluster.ZooKeepersInDoubt,
                answers.Ask);
        }
    }

    // Where the controllers are brokers, too, --controllers counts these nodes. It must not add further voters to them.
    private static void SettleCombined(Draft draft, ImportAnswers answers)
    {
        var cluster = draft.Cluster;
        var voters = answers.Controllers > 0 ? answers.Controllers : null;
        if (cluster.Nodes.Exists(node => node.Role == NodeRole.Broker) || answers.Brokers is not { } brokers)
        {
            Settle(draft, NodeRole.Combined, "controller", "--controllers", voters, cluster.CombinedInDoubt, answers.Ask);
            Settle(draft, NodeRole.Broker, "broker", "--brokers", answers.Brokers, cluster.BrokersInDoubt, answers.Ask);
            return;
        }

        // The files have one kind of node and the user gives both numbers, so the larger one has nodes of its own.
        var both = Math.Min(brokers, voters ?? brokers);
        Settle(draft, NodeRole.Combined, "node", "--controllers", both, doubt: null, ask: null);
        Settle(draft, NodeRole.Broker, "broker", "--brokers", brokers - both, doubt: null, ask: null);
        Settle(draft, NodeRole.Controller, "controller", "--controllers", voters - both, doubt: null, ask: null);
    }

    private static void Settle(
        Draft draft, NodeRole role, string noun, string option, int? given, string? doubt, Ask? ask)
    {
        var cluster = draft.Cluster;
        if (given is not null)
        {
            draft.Origins[$"{role}"] = option;
        }

        var some = cluster.Nodes.Where(node => node.Role == role).ToList();
        if (doubt is not null && given is null)
        {
            var assumed = some.Count > 0 ? some.Count : role is NodeRole.Voter or NodeRole.Controller ? Numbers.UsualNodes : 1;
            given = Numbers.Count(ask?.Invoke($"{doubt} How many {noun}s are there?", $"{assumed}")) is > 0 and var answer ? answer : null;
            draft.Origins[$"{role}"] = given is null ? Draft.Assumed : "your answer";
            if (given is null)
            {
                var text = $"{doubt} {Plurals.Count(assumed, noun)} {Plurals.Agree(assumed, "is", "are")} assumed. "
                    + $"Give the number with {option}.";
                cluster.Doubt(role == NodeRole.Voter ? Part.ZooKeeper : Part.Zones, text, CountOf(role), $"{option} NUMBER");
                given = assumed;
            }
        }

        if (given is not { } count || count == some.Count)
        {
            return;
        }

        if (role == NodeRole.Voter && cluster.Groups.Count + cluster.Weights.Count > 0)
        {
            throw Refusal.Of(option, $"the files give groups or weights to {some.Count} ZooKeepers; change the files, or leave this out");
        }

        cluster.Nodes.RemoveAll(node => some.Skip(count).Contains(node));

        // Further nodes are like the first, so the rules for its place hold for them, too.
        var first = some.FirstOrDefault() ?? cluster.Nodes.Find(node => node.Role == NodeRole.Combined) ?? new FoundNode(noun, role);
        var limits = first.Limits with { IsPinned = false };
        cluster.Nodes.AddRange(Enumerable.Range(some.Count + 1, Math.Max(0, count - some.Count)).Select(number =>
            new FoundNode($"{noun.ToLowerInvariant()}-{number}", role) { Fleet = first.Fleet, Limits = limits }));
    }

    private static Deciding CountOf(NodeRole role) => role switch
    {
        NodeRole.Broker => Deciding.Brokers,
        NodeRole.Combined => Deciding.Brokers | Deciding.Voters,
        _ => Deciding.Voters,
    };
}
