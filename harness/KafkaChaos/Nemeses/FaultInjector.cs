using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>One fault that is due on some nodes.</summary>
/// <param name="Step">The step's index, or <see cref="Nemesis.Undo"/>.</param>
/// <param name="Options">Null for a fault that has none.</param>
/// <param name="Nodes">Its target.</param>
/// <param name="Toward">The other end of a network fault; null for everybody.</param>
internal sealed record Injection(int Step, FaultOptions? Options, IReadOnlyList<INode> Nodes, IReadOnlyList<INode>? Toward)
{
    /// <summary>The options of a fault that always has some.</summary>
    public T Required<T>()
        where T : FaultOptions => (T)Options!;
}

/// <summary>How one fault is done.</summary>
/// <param name="Means">What the history says of it.</param>
/// <param name="InjectAsync">Does it, waits for its effect, and records the evidence.</param>
internal sealed record FaultInjector(FaultMeans Means, Func<Injection, CancellationToken, Task> InjectAsync)
{
    /// <summary>Why it would change nothing on a node, beyond what <see cref="Preconditions"/> knows; null if it would.</summary>
    public Func<Injection, INode, string?> Objection { get; init; } = (_, _) => null;

    /// <summary>Reads whether a fault that <see cref="FaultKind.IsRechecked"/> holds; null if nobody can tell.</summary>
    public Func<OpenFault, CancellationToken, Task<FaultReading?>> CheckAsync { get; init; } =
        (_, _) => Task.FromResult<FaultReading?>(null);

    /// <summary>Of a fault that <see cref="FaultKind.IsReapplied"/>: applies it to a process that has just started.</summary>
    public Func<OpenFault, CancellationToken, Task> ReapplyAsync { get; init; } = (_, _) => Task.CompletedTask;

    /// <summary>Of an undo: whether a node is as it was before, although nothing went wrong.</summary>
    public Func<INode, bool> StaysBroken { get; init; } = _ => false;
}
