using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>What may be done to a cluster that somebody else runs, and needs tomorrow.</summary>
/// <param name="Allowed">Names of the nodes that may be broken. No other is ever touched.</param>
/// <param name="Faults">What can be done to them.</param>
/// <param name="AtOnce">How many may be down at once; null for those of one zone.</param>
internal sealed record DamageRules(IReadOnlySet<string> Allowed, IReadOnlySet<Fault> Faults, int? AtOnce)
{
    /// <summary>Why a step can't be taken here, whatever its nodes; null where that doesn't keep it back.</summary>
    public Func<Fault, string?> Refusal { get; init; } = _ => null;

    /// <summary>Why a step can't be taken in the way that it asks for; null where that doesn't keep it back.</summary>
    public static string? Objection(FaultOptions? options) => options is FaultOptions.Isolation and not { From: Peers.All, Direction: Direction.Both }
        ? "nodes of a cluster that KafkaChaos didn't start can only be isolated from everybody and in both directions; leave from and direction out"
        : null;

    /// <summary>In words, for whoever has to agree.</summary>
    public string Limit => AtOnce is { } most ? string.Create(CultureInfo.InvariantCulture, $"At most {most} node{(most == 1 ? " is" : "s are")} down at once.") : "Only nodes of one zone are down at once.";

    /// <param name="fault">What is to be done.</param>
    /// <param name="nodes">To all of them.</param>
    /// <param name="down">The nodes that are down already, the isolated ones included.</param>
    /// <param name="isIsolated">Whether a node is isolated.</param>
    /// <returns>Why it must not be done; null where it may.</returns>
    public string? Objection(Fault fault, IReadOnlyCollection<Node> nodes, IEnumerable<Node> down, Func<Node, bool> isIsolated)
    {
        var kind = FaultKind.Of(fault);
        Fault[] parts = kind.BeginsWith is { } begins ? [begins, FaultKind.Of(begins).Undo!.Value] : kind.Undo is { } undo ? [fault, undo] : [fault];
        if ((kind.Needs != Ability.None && !Faults.Contains(fault)) || fault == Fault.Finalize)
        {
            return $"{kind.WithArticle} isn't possible on a cluster that KafkaChaos didn't start";
        }

        if (parts.Where(part => !Faults.Contains(part)).ToList() is [var missing, ..])
        {
            return $"nobody said how to {FaultKind.Of(missing).Key} a node here";
        }

        if (nodes.Where(node => !Allowed.Contains(node.Name)).Select(node => node.Name).ToList() is { Count: > 0 } others)
        {
            return $"{string.Join(", ", others)} {(others.Count == 1 ? "isn't" : "aren't")} listed under nodes, so KafkaChaos doesn't touch {(others.Count == 1 ? "it" : "them")}";
        }

        // With its process, a node's own network ends, and with that the isolation; of one that is down, there is none.
        if (!kind.IsUndo && nodes.FirstOrDefault(node => isIsolated(node) || (fault == Fault.Isolate && down.Contains(node))) is { } broken)
        {
            return $"{broken.Name} is {(isIsolated(broken) ? "isolated" : "down")}, which has to be undone first";
        }

        // A rolling step takes its nodes in parts, and each part is asked for.
        var after = kind.IsUndo || kind.IsRolling ? [] : nodes.Concat(down).DistinctBy(node => node.Name).ToList();
        return AtOnce is { } most && after.Count > most ? $"{after.Count} nodes would be down at once ({Names(after)}), and at-once allows {most}"
            : AtOnce is null && after.Select(node => node.Zone).Distinct().Count() > 1 ? $"nodes of several zones would be down at once ({Names(after)}); if the cluster bears that, set at-once to {after.Count}"
            : null;
    }

    private static string Names(IEnumerable<Node> nodes) => string.Join(", ", nodes.Select(node => node.Name));
}
