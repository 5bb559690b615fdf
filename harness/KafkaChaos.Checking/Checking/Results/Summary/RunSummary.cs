using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The story of a run that every report tells: what came of it, why, in which order, and what to do.</summary>
/// <param name="Sentence">Of the finding or the damage that weighs most.</param>
/// <param name="Why">Null if nothing went wrong, or nothing shows why.</param>
/// <param name="Remedy">Null if there is nothing to do.</param>
internal sealed record RunSummary(string Sentence, string? Why, string? Remedy)
{
    /// <summary>The id of the check that weighs most; null if all passed.</summary>
    public string? Check { get; init; }

    /// <summary>The steps whose faults the why rests on, from 1.</summary>
    public IReadOnlyList<int> Steps { get; init; } = [];

    /// <summary>The events that matter most, in the order of their times.</summary>
    public IReadOnlyList<TimelineEntry> Timeline { get; init; } = [];

    /// <summary>Whether the result isn't green, and KafkaChaos knows no cause or no change that would help.</summary>
    [JsonIgnore]
    public bool LacksAnswer { get; init; }

    /// <summary>The advice behind the remedy; null if that only says where to look.</summary>
    internal Change? Change { get; init; }

    /// <summary>What the why rests on; null if it was read from a file.</summary>
    internal CauseTrail? Trail { get; init; }

    /// <summary>Says that brokers refused writes in a plain pass; otherwise null. No file keeps it.</summary>
    internal string? Refusals { get; init; }

    /// <summary>A verdict file of a format before 12 has no summary, so one is made of its findings.</summary>
    public static RunSummary Of(Judgement judgement) => judgement.Summary ?? new SummaryWriter(judgement).Write();

    /// <summary>Whether its sentences refer to a step by its number, from 1.</summary>
    internal bool Names(int step) => Regex.IsMatch($"{Sentence} {Why} {Remedy}", $@"\b[Ss]teps? (\d+(, | and | to ))*{step}\b");
}

/// <summary>One event of the history, in a few words.</summary>
/// <param name="At">Since the run began. A fault has the time of its effect.</param>
/// <param name="Text">Without a full stop.</param>
/// <param name="Rank">A report with little room leaves out the highest first.</param>
internal sealed record TimelineEntry(TimeSpan At, string Text, int Rank)
{
    /// <summary>The index of the step that it tells; null for other events, and if it was read from a file.</summary>
    internal int? Step { get; init; }

    public override string ToString() => $"{Model.Durations.Tenths(At)}  {Text}";
}
