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
    public bool Restarts => Do.Any(instruction => instruction is Instruction.Restart);

    /// <summary>What the cluster survives afterward, in sentences.</summary>
    public IReadOnlyList<string> CanLose { get; init; } = [];

    /// <summary>The losses that do more harm afterward than both today and in the end.</summary>
    public IReadOnlyList<string> WorseFor { get; init; } = [];

    /// <summary>What it changes, for the checks of a rehearsal.</summary>
    internal StageStep Step { get; init; } = null!;

    /// <summary>The same of its rollback; null if it has none.</summary>
    internal StageStep? RollbackStep { get; init; }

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
    /// <summary>What its placeholders stand for.</summary>
    public IReadOnlyList<RunbookVariables> Variables { get; init; } = [];

    /// <summary>How to stop, replace and start its nodes.</summary>
    public IReadOnlyList<Instruction> NodeCommands { get; init; } = [];

    /// <summary>Today's, and those that join.</summary>
    internal IReadOnlyList<Node> Nodes { get; init; } = [];

    /// <summary>Stage 0, which changes nothing.</summary>
    public IReadOnlyList<Instruction> Checks { get; init; } = [];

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
    /// <summary>Null for the one that fits today's ensemble.</summary>
    public VoterMethod? Method { get; init; }

    /// <summary>Whether every host and port is a placeholder, so that a rehearsal can't reach the real cluster.</summary>
    public bool HidesAddresses { get; init; }

    public bool UsesReconfig => !Today.IsKRaft && (Method == VoterMethod.Reconfig || Today.Deployment.IsDynamic == true);
}
