using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>One stage of an upgrade that was rehearsed.</summary>
/// <param name="Stage">What changed, such as <c>restart with Kafka 3.9.2</c>.</param>
/// <param name="Back">The way back once it is done; null where there is none.</param>
/// <param name="Alone">By itself; null where the run did not come so far.</param>
/// <param name="WithLoss">While a zone was lost; null if the stage loses none, or the run did not come so far.</param>
internal sealed record UpgradeRow(string Stage, string? Back, StageTimes? Alone, StageTimes? WithLoss)
{
    public const string AbortedWord = "aborted";

    /// <summary>Of a move: the zone that was lost in the stage; null if none could be.</summary>
    public string? LostZone { get; init; }

    /// <summary>Whether it changes the cluster, so that it could have a rollback.</summary>
    public bool IsStage { get; init; } = true;

    /// <summary>Of the run that tried the rollback; null if none did.</summary>
    public BatchOutcome? BackOutcome { get; init; }

    /// <summary>What the stage took, and its pauses without and with a lost zone.</summary>
    public IEnumerable<string> TimeCells =>
    [
        Alone == StageTimes.Aborted ? AbortedWord : Alone is null ? "not run" : Told(Alone.Took),
        Told(Alone?.Pause),
        WithLoss == StageTimes.Aborted ? AbortedWord : Told(WithLoss?.Pause),
    ];

    /// <summary>Whether the stage can be rolled back, in a word or two. Only a run that passed makes it a yes.</summary>
    public string BackVerdict => Back is null ? "none" : BackOutcome switch
    {
        BatchOutcome.Passed => "yes",
        null or BatchOutcome.Skipped or BatchOutcome.NotRun => "not tried",
        { } outcome => BatchOutcomes.Word(outcome),
    };

    /// <summary>Such as <c>2.4 s</c>; a dash where it was not seen.</summary>
    public static string Told(TimeSpan? time) =>
        time is { } known ? Durations.Seconds(TimeSpan.FromSeconds(Math.Round(known.TotalSeconds, 1))) : "-";
}

/// <summary>A column of a rehearsal's table, after the times that every such table has.</summary>
internal sealed record RehearsalColumn(string Title, Func<UpgradeRow, string> Cell)
{
    public static RehearsalColumn LostZone { get; } = new("Zone", row => row.LostZone ?? "-");

    public static RehearsalColumn Rollback { get; } = new("Rollback", row => row.IsStage ? row.BackVerdict : "-");
}

/// <summary>What a stage took.</summary>
/// <param name="Took">From its first step until its last took effect, without the everyday work in between.</param>
/// <param name="Pause">The longest time for which a partition took no record; null if that says nothing.</param>
internal sealed record StageTimes(TimeSpan? Took, TimeSpan? Pause)
{
    /// <summary>Of a stage that began and did not end. Its times so far would look like a result.</summary>
    public static StageTimes Aborted { get; } = new(Took: null, Pause: null);
}

/// <summary>A run of a rehearsal in one line.</summary>
/// <param name="Name">Of the run.</param>
/// <param name="Outcome">What it came to.</param>
/// <param name="Lost">Acknowledged records that were gone in the end; null where the run did not tell.</param>
/// <param name="Report">Its page; null where there is none.</param>
internal sealed record UpgradeRun(string Name, BatchOutcome Outcome, long? Lost, string? Report);

/// <summary>A line at the top of a rehearsal's page, such as its date.</summary>
internal sealed record RehearsalFact(string Label, string Text);

/// <summary>The instructions that a rehearsal's runs were given.</summary>
internal sealed record RehearsedRunbook(string Title, Document Stages);

/// <summary>All that a rehearsal of an upgrade showed.</summary>
/// <param name="Headline">The answer in a sentence, and what else a reader must know first.</param>
/// <param name="Rows">In the order of the stages.</param>
/// <param name="Runs">In their order.</param>
internal sealed record UpgradeTable(string Headline, IReadOnlyList<UpgradeRow> Rows, IReadOnlyList<UpgradeRun> Runs)
{
    /// <summary>Whether a run of its stages failed, had damage or needed the restart of a hung broker, as the headline then says.</summary>
    public bool IsUnsafe { get; init; }

    /// <summary>Whether its headline gives no answer, because a run that decides was left out or proved nothing.</summary>
    public bool IsIncomplete { get; init; }

    public IReadOnlyList<RehearsalColumn> Columns { get; init; } = [RehearsalColumn.Rollback];

    public IReadOnlyList<RehearsalFact> Facts { get; init; } = [];

    /// <summary>One for each release from which it began.</summary>
    public IReadOnlyList<RehearsedRunbook> Runbooks { get; init; } = [];

    /// <summary>What the runs say nothing of, such as the parts of the layout that a smaller copy left out.</summary>
    public IReadOnlyList<string> NotChecked { get; init; } = [];

    /// <summary>A job that rehearses a change must not be green if it is unsafe or untested, even if each run passed.</summary>
    public BatchResult Conclude(BatchResult result) => result with
    {
        WhyUnsafe = IsUnsafe ? Headline : null,
        WhyIncomplete = IsIncomplete ? Headline : null,
    };
}
