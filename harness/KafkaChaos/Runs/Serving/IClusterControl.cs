using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>All that a request can do with the cluster of <c>up</c>.</summary>
internal interface IClusterControl
{
    Task<ClusterSnapshot> SnapshotAsync();

    /// <summary>Takes a step after those that were asked for before, and returns when it is proved.</summary>
    Task<StepAnswer> TakeAsync(YamlMap request);

    /// <summary>Returns when a condition holds, or its time is over. Steps are taken meanwhile.</summary>
    Task<StepAnswer> WaitAsync(YamlMap request);

    /// <summary>Undoes all faults, and waits for the recovery.</summary>
    Task<StepAnswer> ResetAsync();
}

/// <summary>What became of a step or a reset.</summary>
internal enum StepOutcome
{
    Done,

    /// <summary>The language refuses it. Nothing was changed.</summary>
    Invalid,

    /// <summary>The nodes are in no state for it, or this machine can't do it. Nothing was changed.</summary>
    Impossible,

    /// <summary>It was begun and not proved, so it may hold in part.</summary>
    Failed,

    /// <summary>The run is ending.</summary>
    TooLate,
}

/// <param name="Outcome">What became of it.</param>
/// <param name="Error">Why it is not done; null if it is.</param>
internal sealed record StepAnswer(StepOutcome Outcome, string? Error = null)
{
    /// <summary>The nodes that it went to.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The place of a step that is done, from 0.</summary>
    public int Step { get; init; }

    /// <summary>Why the language refuses it; empty if it doesn't.</summary>
    public IReadOnlyList<Problem> Problems { get; init; } = [];

    /// <summary>Null unless it was asked for.</summary>
    public RunExcerpt? Excerpt { get; init; }

    /// <summary>The cluster just before a test's step; null for anything else.</summary>
    public ClusterSnapshot? Before { get; init; }

    /// <summary>What a count found; null for anything else.</summary>
    public RecordCount? Records { get; init; }

    public static StepAnswer OfBug(Exception bug) => new(StepOutcome.Failed, $"this is a bug in KafkaChaos; please report it: {bug}");
}
