namespace KafkaChaos.Checking;

/// <summary>In which way a node or link didn't do its part.</summary>
internal enum TroubleKind
{
    /// <summary>The cluster notices it by a timeout, and can go on without the node.</summary>
    Down,

    /// <summary>The node starts or shuts down.</summary>
    Passing,

    /// <summary>The node lives, and requests get no answer.</summary>
    Blocked,

    /// <summary>Requests get an answer, but late.</summary>
    Slow,

    /// <summary>The node logged a grave error, and lives on.</summary>
    Error,

    /// <summary>It hinders only new connections, and the history doesn't show when one was needed.</summary>
    Possible,
}

/// <summary>What was wrong with a node or one of its links at a moment.</summary>
/// <param name="Kind">In which way.</param>
/// <param name="Node">Where.</param>
/// <param name="Words">What follows the node's name in a sentence, such as <c>was down (kill at 5 s)</c>.</param>
/// <param name="Faults">The faults behind it; none if no step caused it.</param>
internal sealed record Trouble(TroubleKind Kind, string Node, string Words, params IReadOnlyList<NodeFault> Faults)
{
    /// <summary>Of a link with a rate limit, the bytes per second that had to pass it; otherwise null.</summary>
    public double? NeededRate { get; init; }

    /// <summary>Of a node that had used up a resource, how to give it more; otherwise null.</summary>
    public string? Remedy { get; init; }

    /// <summary>Whether requests were left without an answer, so that only a timeout ends them.</summary>
    public bool IsSilent => Faults.Any(fault => fault.Kind.IsSilent);

    public static Trouble By(NodeFault fault, TroubleKind kind, string words) =>
        new(kind, fault.Node, $"{words} ({fault.Label})", fault);

    /// <summary>Clauses in which nodes that fared alike stand together.</summary>
    public static IEnumerable<string> Clauses(IEnumerable<Trouble> troubles) =>
        from trouble in troubles
        group trouble.Node by trouble.Words into alike
        let nodes = alike.Distinct().ToList()
        select $"{(nodes.Count > 1 ? "each of " : "")}{Planning.Names.And(nodes)} {alike.Key}";
}
