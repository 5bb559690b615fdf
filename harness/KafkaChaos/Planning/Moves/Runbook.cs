using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>How ZooKeeper's voters are changed.</summary>
internal enum VoterMethod
{
    /// <summary>By new lines in <c>zoo.cfg</c> and a rolling restart, which every release can do.</summary>
    Restart,

    /// <summary>By <c>reconfig</c>, while all members run.</summary>
    Reconfig,
}

/// <summary>One thing that an operator does or looks at.</summary>
/// <param name="Text">A sentence.</param>
/// <param name="Lines">Commands, or lines of a configuration file, that belong to it.</param>
internal sealed record Instruction(string Text, params IReadOnlyList<string> Lines);

/// <summary>What a stage does, as a scenario says it.</summary>
/// <param name="Fault">The step.</param>
/// <param name="Nodes">Its target; empty for a step that has none.</param>
/// <param name="Options">Null if it has none.</param>
internal sealed record StageStep(Fault Fault, IReadOnlyList<Node> Nodes, FaultOptions? Options = null);

/// <summary>A part of a move after which the cluster can stay as it is.</summary>
/// <param name="Title">What it achieves.</param>
/// <param name="Do">In order.</param>
/// <param name="Verify">How the cluster itself confirms it.</param>
/// <param name="Rollback">How to get back to before the stage.</param>
internal sealed record MoveStage(
    string Title, IReadOnlyList<Instruction> Do, IReadOnlyList<Instruction> Verify, IReadOnlyList<Instruction> Rollback)
{
    /// <summary>Whether it restarts nodes, so that one at a time is down.</summary>
    public bool Restarts { get; init; }

    /// <summary>What the cluster survives afterward, in sentences.</summary>
    public IReadOnlyList<string> CanLose { get; init; } = [];

    /// <summary>The losses that do more harm afterward than both today and in the end.</summary>
    public IReadOnlyList<string> WorseFor { get; init; } = [];

    /// <summary>The step of a scenario that does the same; null if another stage's step does it, too.</summary>
    internal StageStep? Step { get; init; }

    /// <summary>The zones with nodes whose processes can all die afterward, and stop nobody.</summary>
    internal IReadOnlyList<string> ExpendableZones { get; init; } = [];
}

/// <summary>The way from one layout of a running cluster to another.</summary>
/// <param name="From">The name of today's layout.</param>
/// <param name="To">The name of the wanted one.</param>
/// <param name="Answer">What changes, and how safe the way is.</param>
/// <param name="Notes">What to check before the first stage.</param>
/// <param name="Stages">In order; none if the layouts are the same.</param>
/// <param name="Files">The contents of the reassignment files that the commands name, by file name.</param>
internal sealed record Runbook(
    string From,
    string To,
    IReadOnlyList<string> Answer,
    IReadOnlyList<string> Notes,
    IReadOnlyList<MoveStage> Stages,
    IReadOnlyDictionary<string, string> Files)
{
    /// <summary>As <see cref="MoveStage.ExpendableZones"/>, before the first stage.</summary>
    internal IReadOnlyList<string> ExpendableZones { get; init; } = [];

    /// <summary>The sites of the wanted layout, and whether all can be written without each.</summary>
    internal IReadOnlyList<(string Name, bool IsExpendable)> Sites { get; init; } = [];
}

/// <summary>What is asked of a runbook.</summary>
/// <param name="Today">The cluster as it runs.</param>
/// <param name="Wanted">The same cluster in another layout.</param>
internal sealed record MoveRequest(Topology Today, Topology Wanted)
{
    public VoterMethod Method { get; init; }
}
