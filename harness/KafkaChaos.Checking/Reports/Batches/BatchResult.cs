using KafkaChaos.Checking;

namespace KafkaChaos.Reports;

/// <summary>One run of a batch.</summary>
/// <param name="Round">From 1. A round has a second run where the first was inconclusive and was repeated; its last one counts.</param>
/// <param name="Outcome">What it came to.</param>
/// <param name="Summary">Why.</param>
/// <param name="Took">From before its first container to after its last.</param>
/// <param name="Judgement">Null where it has no verdict.</param>
internal sealed record BatchRun(int Round, BatchOutcome Outcome, RunSummary Summary, TimeSpan Took, Judgement? Judgement)
{
    /// <summary>Null unless its verdict is conclusive.</summary>
    public RunMetrics? Metrics { get; init; }

    /// <summary>Whether it stands for a scenario that was never to run, and so for all of its rounds.</summary>
    public bool WasNeverDue =>
        this is { Outcome: BatchOutcome.Skipped } or { Outcome: BatchOutcome.Inconclusive, Judgement: null, Took.Ticks: 0 };

    /// <summary>Whether its scenario runs only in some nights, by the suite's rotation.</summary>
    public bool IsRotating { get; init; }

    /// <summary>Of the software that a test of a release ran on. With the same, later nights may skip it. Otherwise null.</summary>
    public string? Fingerprint { get; init; }
}

/// <summary>One scenario of a batch with all of its runs.</summary>
/// <param name="Name">Unique in the batch.</param>
/// <param name="Runs">In their order; empty where the batch ended before.</param>
internal sealed record BatchEntry(string Name, IReadOnlyList<BatchRun> Runs)
{
    /// <summary>The run that decides: the first of the worst rounds. Null where there is none.</summary>
    public BatchRun? Decisive => Runs.GroupBy(run => run.Round).Select(round => round.Last()).MaxBy(run => run.Outcome);

    public BatchOutcome Outcome => Decisive?.Outcome ?? BatchOutcome.NotRun;

    /// <summary>Whether it is skipped for good, and not only until its turn.</summary>
    public bool DoesNotApply => Decisive is { Outcome: BatchOutcome.Skipped, IsRotating: false };

    /// <summary>The page of the run that decides; null where there is none.</summary>
    public string? Report => Decisive?.Judgement?.Folder is { } folder ? RunFiles.In(folder).Report : null;

    /// <summary>Why it did not pass, in sentences; empty where it did and there is nothing to do.</summary>
    public IReadOnlyList<string> Reasons => Decisive is not { Summary: var summary } ? []
        : Outcome == BatchOutcome.Passed ? [.. new[] { Decisive.Judgement?.Workaround, summary.Remedy }.OfType<string>()]
        : [.. new[] { summary.Sentence, summary.Why, summary.Remedy }.OfType<string>()];

    /// <summary>The notes of its checks, and what was not tested; null if there is neither.</summary>
    public string? Remark => Decisive?.Judgement is { } judgement ? Remarks.Line(judgement) : null;

    /// <summary>Every run in a word, such as <c>inconclusive, passed</c>; null where there is only one.</summary>
    public string? Tries => Runs.Count > 1 ? string.Join(", ", Runs.Select(run => BatchOutcomes.Word(run.Outcome))) : null;
}

/// <summary>What a batch came to.</summary>
/// <param name="Name">What was run, such as a folder or a batch file.</param>
/// <param name="Started">When.</param>
/// <param name="Took">From its first run to its last.</param>
/// <param name="Entries">In the order in which they were given.</param>
/// <param name="IsCancelled">Whether the user ended it.</param>
internal sealed record BatchResult(string Name, DateTimeOffset Started, TimeSpan Took, IReadOnlyList<BatchEntry> Entries, bool IsCancelled)
{
    /// <summary>How many runs there were to be, and how many of them ended.</summary>
    public (int Planned, int Ended) Runs { get; init; }

    /// <summary>What is new tonight; empty until it is kept beside the earlier nights.</summary>
    public IReadOnlyList<string> News { get; init; } = [];

    /// <summary>What the batch file accepts, and which of those lines can go, a sentence each.</summary>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>What its verdicts say nothing about, a sentence each.</summary>
    public IReadOnlyList<string> NotChecked => [.. Entries.SelectMany(entry => entry.Runs).SelectMany(run => run.Judgement?.NotChecked ?? []).Distinct()];

    /// <summary>Why the change that it rehearsed is not safe; otherwise null. It fails then, even if each run passed.</summary>
    public string? WhyUnsafe { get; init; }

    /// <summary>Why it doesn't tell whether the change that it rehearsed is safe; otherwise null. It can't pass then.</summary>
    public string? WhyIncomplete { get; init; }

    /// <summary>The worst of all.</summary>
    public BatchOutcome Outcome =>
        WhyUnsafe is not null ? BatchOutcome.Failed
        : IsOnlyIncomplete ? BatchOutcome.Inconclusive
        : WorstOfEntries;

    private BatchOutcome WorstOfEntries => Entries.Select(entry => entry.Outcome).DefaultIfEmpty(BatchOutcome.NotRun).Max();

    private bool IsOnlyIncomplete => WhyIncomplete is not null && WorstOfEntries < BatchOutcome.Inconclusive;

    /// <summary>The worst first; equal ones as they were given.</summary>
    public IEnumerable<BatchEntry> WorstFirst => Entries.OrderByDescending(entry => entry.Outcome);

    /// <summary>Those that a summary lists, the worst first. Beside others, several that were skipped are only counted.</summary>
    public IEnumerable<BatchEntry> Listed => WorstFirst.Where(entry => SkippedLine is null || !entry.DoesNotApply);

    /// <summary>Stands for the entries that aren't listed; null if all are.</summary>
    public string? SkippedLine =>
        Entries.Count(entry => entry.DoesNotApply) is > 1 and var skipped && skipped < Entries.Count
            ? $"{skipped} scenarios don't apply here, or repeat another. junit.xml has each reason, and `validate` tells them before a run."
            : null;

    /// <summary>All of it in a sentence, such as <c>2 of 12 scenarios failed, 1 is inconclusive, 9 passed.</c></summary>
    public string Headline
    {
        get
        {
            var counts = BatchOutcomes.Headline([.. Entries.Select(entry => entry.Outcome)], passedToo: true);
            return WhyUnsafe is not null ? $"Not safe. {counts}"
                : IsOnlyIncomplete ? "The rehearsal is incomplete."
                : counts;
        }
    }
}
