using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>A scenario of one night.</summary>
/// <param name="Name">As the batch named it.</param>
/// <param name="Outcome">What it came to.</param>
/// <param name="Took">How long its run took.</param>
/// <param name="Reason">Why it did not pass; null where it did.</param>
/// <param name="Report">Its page, relative to the folder of runs; null where it has none.</param>
internal sealed record NightRun(string Name, BatchOutcome Outcome, TimeSpan Took, string? Reason, string? Report)
{
    /// <summary>Its lost records and longest stalls, in one line; null without a verdict, and in older files.</summary>
    public string? Impact { get; init; }

    /// <summary>The notes of its checks, and what was not tested; null if there is neither, and in older files.</summary>
    public string? Remark { get; init; }

    /// <summary>Of each of its runs that has a verdict; empty in older files.</summary>
    public IReadOnlyList<RunMetrics> Metrics { get; init; } = [];

    /// <inheritdoc cref="BatchRun.IsRotating"/>
    public bool IsRotating { get; init; }

    /// <inheritdoc cref="BatchRun.Fingerprint"/>
    public string? Fingerprint { get; init; }
}

/// <summary>What one batch came to.</summary>
/// <param name="Suite">The batch's name: nights of one name are compared.</param>
/// <param name="Started">When.</param>
/// <param name="Runs">In the order of the batch.</param>
internal sealed record Night(string Suite, DateTimeOffset Started, IReadOnlyList<NightRun> Runs)
{
    /// <summary>What its verdicts say nothing about, a sentence each.</summary>
    public IReadOnlyList<string> NotChecked { get; init; } = [];

    /// <inheritdoc cref="BatchResult.Accepted"/>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>Whether it only says that its suite has not started. It has no data, so any later night replaces it.</summary>
    public bool IsPlaceholder() => Runs is [{ Outcome: BatchOutcome.NotStarted, Took.Ticks: 0 } only] && only.Name == Suite;

    /// <param name="batch">As it ended, or stands.</param>
    /// <param name="folder">That of the runs.</param>
    public static Night Of(BatchResult batch, string folder) =>
        new(batch.Name, batch.Started, [.. batch.Entries.Select(entry => RunOf(entry, folder))])
        {
            NotChecked = batch.NotChecked,
            Accepted = batch.Accepted,
        };

    private static NightRun RunOf(BatchEntry entry, string folder)
    {
        var reason = entry.Outcome == BatchOutcome.Passed || entry.Reasons.Count == 0 ? null : FactText.Sentences(entry.Reasons);
        var page = entry.Report is { } report
            ? Path.GetRelativePath(folder, report).Replace(Path.DirectorySeparatorChar, '/')
            : null;
        return new(entry.Name, entry.Outcome, entry.Decisive?.Took ?? TimeSpan.Zero, reason, page)
        {
            Impact = entry.Decisive?.Judgement?.Impact?.ToString(),
            Remark = entry.Remark,
            Metrics = [.. entry.Runs.Select(run => run.Metrics).OfType<RunMetrics>()],
            IsRotating = entry.Runs.Any(run => run.IsRotating),
            Fingerprint = entry.Decisive?.Fingerprint,
        };
    }
}

/// <summary>The last nights, as a file that a CI system carries from one to the next (<c>suite.json</c>).</summary>
/// <param name="Nights">The oldest first.</param>
internal sealed record NightFile(IReadOnlyList<Night> Nights)
{
    /// <summary>Most that are kept of a suite.</summary>
    public const int Most = 90;

    private static JsonSerializerOptions Options { get; } = HistoryFormat.FileOf<NightFile>();

    /// <exception cref="HistoryFormatException">The file is something else, or of a later version.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static NightFile Read(string path)
    {
        if (!File.Exists(path))
        {
            return new NightFile([]);
        }

        try
        {
            return JsonSerializer.Deserialize<NightFile>(File.ReadAllText(path), Options) ?? throw new JsonException("it holds null");
        }
        catch (JsonException problem)
        {
            throw new HistoryFormatException(path, (int)(problem.LineNumber ?? 0) + 1, $"not the nights of a suite: {problem.Message}", problem);
        }
    }

    /// <summary>With one more, or with one that went on.</summary>
    public NightFile With(Night night)
    {
        var earlier = Nights.Where(kept => !kept.IsPlaceholder()).ToLookup(kept => kept.Suite == night.Suite);
        var same = earlier[true].Where(kept => kept.Started != night.Started).Append(night).OrderBy(kept => kept.Started);
        return new NightFile([.. earlier[false], .. night.IsPlaceholder() ? same : same.TakeLast(Most)]);
    }

    public List<Night> Of(string suite) => [.. Nights.Where(night => night.Suite == suite)];

    public string ToJson() => JsonSerializer.Serialize(this, Options) + "\n";
}
