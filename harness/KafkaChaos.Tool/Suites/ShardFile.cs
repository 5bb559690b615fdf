using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>The results of one shard so far (<c>shard-2-of-4.json</c>).</summary>
/// <param name="Suite">The name of the whole suite.</param>
/// <param name="Pipeline">The run of the CI system that it belongs to; null if none was named.</param>
/// <param name="Shard">Which part it is.</param>
/// <param name="Rounds">How often each scenario was to run.</param>
/// <param name="Started">When the shard began.</param>
/// <param name="Took">From then to its last result.</param>
/// <param name="Runs">Those that have ended.</param>
internal sealed record ShardFile(
    string Suite,
    string? Pipeline,
    Shard Shard,
    int Rounds,
    DateTimeOffset Started,
    TimeSpan Took,
    IReadOnlyList<ShardRun> Runs)
{
    public const string Pattern = "shard-*-of-*.json";

    /// <inheritdoc cref="BatchResult.Accepted"/>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    public static string? CurrentPipeline =>
        CiVariables.Pipeline.Select(Environment.GetEnvironmentVariable).FirstOrDefault(id => !string.IsNullOrEmpty(id));

    private static JsonSerializerOptions Options { get; } = HistoryFormat.FileOf<ShardFile>();

    public static string PathOf(Shard shard, string folder) => PathOf(shard.Number, shard.Count, folder);

    public static string PathOf(int number, int count, string folder) => Path.Combine(folder, $"shard-{number}-of-{count}.json");

    public static ShardFile Of(Shard shard, int rounds, BatchResult result)
    {
        var runs = result.Entries.SelectMany(entry => entry.Runs.Select(run => ShardRun.Of(entry.Name, run)));
        return new(result.Name, CurrentPipeline, shard, rounds, result.Started, result.Took, [.. runs]) { Accepted = result.Accepted };
    }

    /// <exception cref="HistoryFormatException">The file is damaged, or something else.</exception>
    public static ShardFile Read(string path)
    {
        try
        {
            using var text = SavedText.Open(path);
            var file = JsonSerializer.Deserialize<ShardFile>(text.ReadToEnd(), Options);
            return file is not null && file.IsConsistent() ? file : throw new JsonException("its parts don't agree");
        }
        catch (JsonException problem)
        {
            var line = (int)(problem.LineNumber ?? 0) + 1;
            var message = $"not the results of a shard ({problem.Message}); copy the file again, or run that shard again";
            throw new HistoryFormatException(path, line, message, problem);
        }
    }

    public void Write(string folder)
    {
        Directory.CreateDirectory(folder);
        WholeFile.Write(PathOf(Shard, folder), JsonSerializer.Serialize(this, Options) + "\n");
    }

    private bool IsConsistent() =>
        Rounds is >= 1 and <= BatchFileReader.MostRounds
        && Shard.IsValid(Shard.Number, Shard.Count)
        && Shard.Assignments.All(assigned => assigned is not null && Shard.IsValid(assigned.Shard, Shard.Count))
        && Runs.All(run => run is not null)
        && Accepted.All(sentence => sentence is not null);
}

/// <summary>A <see cref="BatchRun"/> as it is stored. Its folder lies beside the file, wherever both are copied.</summary>
internal sealed record ShardRun(
    string Scenario,
    int Round,
    BatchOutcome Outcome,
    TimeSpan Took,
    string Sentence,
    string? Why,
    string? Remedy,
    string? Folder,
    Judgement? Judgement)
{
    /// <inheritdoc cref="RunSummary.Check"/>
    public string? Check { get; init; }

    /// <inheritdoc cref="RunSummary.Timeline"/>
    public IReadOnlyList<TimelineEntry>? Timeline { get; init; }

    /// <inheritdoc cref="BatchRun.Metrics"/>
    public RunMetrics? Metrics { get; init; }

    /// <inheritdoc cref="BatchRun.IsRotating"/>
    public bool IsRotating { get; init; }

    /// <inheritdoc cref="BatchRun.Fingerprint"/>
    public string? Fingerprint { get; init; }

    public static ShardRun Of(string scenario, BatchRun run)
    {
        var (sentence, why, remedy) = run.Summary;
        var folder = Path.GetFileName(run.Judgement?.Folder);
        return new(scenario, run.Round, run.Outcome, run.Took, sentence, why, remedy, folder, run.Judgement)
        {
            Check = run.Summary.Check,
            Timeline = run.Summary.Timeline,
            Metrics = run.Metrics,
            IsRotating = run.IsRotating,
            Fingerprint = run.Fingerprint,
        };
    }

    public BatchRun ToBatchRun(string parentFolder)
    {
        var folder = Folder is null ? null : Path.Combine(parentFolder, Path.GetFileName(Folder));
        var judgement = Judgement is null ? null : Judgement with { Folder = folder };
        var summary = new RunSummary(Sentence, Why, Remedy) { Check = Check, Timeline = Timeline ?? [] };
        return new(Round, Outcome, summary, Took, judgement) { Metrics = Metrics, IsRotating = IsRotating, Fingerprint = Fingerprint };
    }
}
