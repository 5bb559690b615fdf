using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Settles how many nodes there are where the files do not.</summary>
internal static class NodeCounts
{
    private const Askable Broker = Askable.Brokers;
    private const Askable Controller = Askable.Controllers;

    public static void Settle(Draft draft, ImportAnswers answers)
    {
        var cluster = draft.Cluster;
        if (cluster.Brokers.Any() && !cluster.Nodes.Exists(node => node.Votes))
        {
            var (role, nodes) = cluster.IsKRaft ? (NodeRole.Controller, "controllers") : (NodeRole.Voter, "ZooKeepers");
            cluster.DoubtCount(role, $"Nothing describes the {nodes}.");
        }

        if (answers.ZooKeepers is > 0 && cluster.IsKRaft)
        {
            throw Refusal.Of("--zookeepers", "this cluster keeps its metadata in KRaft and has no ZooKeeper; leave it out");
        }

        if (answers.Controllers is > 0 && !cluster.IsKRaft)
        {
            throw Refusal.Of("--controllers", "this cluster keeps its metadata in ZooKeeper and has no controllers of its own; leave it out");
        }

        // Where two roles share an option, it counts only the first.
        var counts = Counts(cluster, answers);
        foreach (var (role, subject, given) in counts)
        {
            var isOfOption = counts.First(count => count.Subject == subject).Role == role;
            Settle(draft, role, subject, given, isOfOption ? answers.Ask : null);
        }
    }

    // Where the controllers are brokers, too, --controllers counts these nodes. It must not add further voters to them.
    private static (NodeRole Role, Askable Subject, int? Given)[] Counts(FoundCluster cluster, ImportAnswers answers)
    {
        var roles = cluster.Nodes.Select(node => node.Role).Union(cluster.CountsInDoubt.Keys).ToList();
        var (brokers, voters) = (answers.Brokers, answers.Controllers);
        var votersAreBrokers = roles.Contains(NodeRole.Combined) && !roles.Contains(NodeRole.Controller);
        var both = Math.Min(brokers ?? 0, voters ?? 0);
        return (votersAreBrokers, HasPlainBrokers: roles.Contains(NodeRole.Broker)) switch
        {
            _ when !cluster.IsKRaft =>
                [(NodeRole.Broker, Broker, brokers), (NodeRole.Voter, Askable.Zookeepers, answers.ZooKeepers)],
            (true, true) => [(NodeRole.Combined, Controller, voters), (NodeRole.Broker, Broker, brokers)],

            // The files have one kind of node and the user gives both numbers, so the larger one has nodes of its own.
            (true, false) when both > 0 =>
            [
                (NodeRole.Combined, both == voters ? Controller : Broker, both),
                (NodeRole.Broker, Broker, brokers - both),
                (NodeRole.Controller, Controller, voters - both),
            ],
            (true, false) when voters > 0 => [(NodeRole.Combined, Controller, voters)],
            (_, false) => [(NodeRole.Combined, Broker, brokers), (NodeRole.Controller, Controller, voters)],
            _ => [(NodeRole.Broker, Broker, brokers), (NodeRole.Controller, Controller, voters),
                (NodeRole.Combined, Broker, null)],
        };
    }

    private static void Settle(Draft draft, NodeRole role, Askable subject, int? given, Action<OpenQuestion>? ask)
    {
        var (cluster, option) = (draft.Cluster, OpenQuestion.OptionOf(subject));
        var noun = subject switch { Broker => "broker", Controller => "controller", _ => "ZooKeeper" };
        var doubt = cluster.CountsInDoubt.GetValueOrDefault(role);
        if (given is not null)
        {
            draft.Origins[$"{role}"] = option;
        }

        var some = cluster.Nodes.Where(node => node.Role == role).ToList();
        if (doubt is not null && given is null)
        {
            var assumed = some.Count > 0 ? some.Count : role is NodeRole.Voter or NodeRole.Controller ? Numbers.UsualNodes : 1;
            ask?.Invoke(new(subject, $"{doubt} How many {noun}s are there?") { Assumed = $"{assumed}" });
            draft.Origins[$"{role}"] = Draft.Assumed;
            var text = $"{doubt} {Plurals.Count(assumed, noun)} {Plurals.Agree(assumed, "is", "are")} assumed. "
                + $"Give the number with {option}.";
            cluster.Doubt(role == NodeRole.Voter ? Part.ZooKeeper : Part.Zones, text, CountOf(role), $"{option} NUMBER");
            given = assumed;
        }

        if (given is not { } count || count == some.Count)
        {
            return;
        }

        if (role == NodeRole.Voter && cluster.Groups.Count + cluster.Weights.Count > 0)
        {
            throw Refusal.Of(option, $"the files give groups or weights to {some.Count} ZooKeepers; change the files, or leave this out");
        }

        if (doubt is null && !(cluster.HasFileForEachBroker && subject == Broker && count > some.Count))
        {
            draft.Contradict(option, Plurals.Count(some.Count, noun), stated => role switch
            {
                NodeRole.Voter => stated with { ZooKeepers = null },
                NodeRole.Broker => stated with { Brokers = null },
                NodeRole.Controller => stated with { Controllers = null },
                _ => stated with { Brokers = null, Controllers = null },
            });
        }

        cluster.Nodes.RemoveAll(node => some.Skip(count).Contains(node));

        // Further nodes are like the first, so the rules for its place hold for them, too.
        var first = some.FirstOrDefault() ?? cluster.Nodes.Find(node => node.Role == NodeRole.Combined) ?? new FoundNode(noun, role);
        var limits = first.Limits with { IsPinned = false };
        cluster.Nodes.AddRange(Enumerable.Range(some.Count + 1, Math.Max(0, count - some.Count)).Select(number =>
            new FoundNode($"{noun.ToLowerInvariant()}-{number}", role)
            {
                KnownAs = null,
                Fleet = first.Fleet,
                Limits = limits,
                Resources = first.Resources,
            }));
    }

    /// <summary>The values that depend on how many nodes have a role.</summary>
    public static Deciding CountOf(NodeRole role) => role switch
    {
        NodeRole.Broker => Deciding.Brokers,
        NodeRole.Combined => Deciding.Brokers | Deciding.Voters,
        _ => Deciding.Voters,
    };
}
