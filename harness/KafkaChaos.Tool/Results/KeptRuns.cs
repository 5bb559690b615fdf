using System.Globalization;
using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>The runs that a folder keeps.</summary>
/// <param name="folder">It need not be there.</param>
/// <param name="isAlive">Whether the program of a run, by its id, still runs.</param>
internal sealed class KeptRuns(string folder, Func<string, bool> isAlive)
{
    public KeptRuns(string folder)
        : this(folder, Platforms.IsAlive)
    {
    }

    /// <summary>All that is there, the latest first.</summary>
    /// <exception cref="IOException">The folder itself can't be read.</exception>
    public async Task<IReadOnlyList<KeptRun>> AllAsync(CancellationToken token)
    {
        var runs = new List<KeptRun>();
        foreach (var path in Directory.Exists(folder) ? Directory.GetDirectories(folder) : [])
        {
            runs.Add(await ReadAsync(path, token));
        }

        return [.. runs.OrderByDescending(run => run.Started).ThenByDescending(run => run.Name, StringComparer.Ordinal)];
    }

    /// <summary>The run that is meant.</summary>
    /// <param name="given">A path, a run's id or its folder's name, or a part of them that no other run has; null for the latest run that has ended.</param>
    /// <param name="token">Ends the search.</param>
    /// <exception cref="ScenarioException">It is no run, or could be several.</exception>
    public async Task<string> FindAsync(string? given, CancellationToken token)
    {
        if (given is not null && Path.Exists(given))
        {
            return given;
        }

        var runs = (await AllAsync(token)).Where(run => run.Id is not null || run.Verdict is not null).ToList();
        if (given is null)
        {
            return runs.FirstOrDefault(run => !run.GoesOn)?.Path ?? throw Refused($"no run in {folder} has ended; start one: {ToolName.Here} run", null, []);
        }

        var exact = runs.Where(run => run.Name == given || run.Id == given).ToList();
        var meant = exact.Count > 0 ? exact : [.. runs.Where(run => run.Name.Contains(given, StringComparison.Ordinal) || run.Id?.StartsWith(given, StringComparison.Ordinal) == true)];
        return meant switch
        {
            [var one] => one.Path,
            [] => throw Refused($"no run in {folder} has that name or id; {ToolName.Here} runs shows them", given, [.. runs.Select(run => run.Name)]),
            _ => throw Refused("several runs are called like that; give the whole name", given, [.. meant.Select(run => run.Name)]),
        };
    }

    /// <summary>The full paths of several runs.</summary>
    /// <exception cref="ScenarioException">As above, or one is given twice: it would seem to have no noise.</exception>
    public async Task<IReadOnlyList<string>> FindAllAsync(IEnumerable<string> given, CancellationToken token)
    {
        var paths = new List<string>();
        foreach (var one in given)
        {
            var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(await FindAsync(one, token)));
            paths.Add(paths.Contains(path) ? throw Refused("this run is given twice", one, []) : path);
        }

        return paths;
    }

    private static ScenarioException Refused(string message, string? given, IReadOnlyList<string> allowed) => new([new Problem("run", 0, 0, "", message, given, allowed)]);

    /// <summary>What one run's folder holds.</summary>
    public async Task<KeptRun> ReadAsync(string path, CancellationToken token)
    {
        var started = default(RunStarted);
        try
        {
            // Asked for all its files, because a folder that can't be entered looks as if it had none.
            var (files, there) = (RunFiles.Of(path), Directory.GetFiles(path));
            started = there.Contains(files.History) ? await StartAsync(files.History, token) : null;
            if (there.Contains(files.Verdict))
            {
                var judgement = await VerdictFile.ReadAsync(files.Verdict, token);
                var entry = Entry(judgement.Verdict, RunSummary.Of(judgement).Sentence);
                return entry with { HasExpectedDamage = judgement.ExpectedDamage is not null };
            }

            return started is null ? Entry(null, there.Contains(files.Scenario) ? DiedRun.NothingRecorded : "This folder holds no run.")
                : isAlive(started.Run) || UnhealedRun.IsBusy(path) ? Entry(null, "The run goes on.") with { GoesOn = true }
                : UnhealedRun.In(path) is { } unhealed ? Entry(null, $"The run ended before it had cleaned up: {unhealed.Command}")
                : Entry(null, $"The run ended before its verdict. To judge what it recorded: {ToolName.Here} show {started.Run}");
        }
        // What happened to one run must not hide the others.
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or HistoryFormatException or InvalidDataException or EnvironmentException)
        {
            return Entry(null, $"The run can't be read: {problem.Message}");
        }

        KeptRun Entry(Verdict? verdict, string sentence) => new(path, started?.Run, started?.Utc ?? TimeIn(Path.GetFileName(path)), verdict, sentence);
    }

    /// <returns>Null where the first line is no start of a run.</returns>
    private static async Task<RunStarted?> StartAsync(string history, CancellationToken token)
    {
        using var text = HistoryReader.Open(history);
        try
        {
            return await text.ReadLineAsync(token) is { } line ? JsonSerializer.Deserialize<HistoryEvent>(line, HistoryFormat.Options) as RunStarted : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static DateTimeOffset? TimeIn(string name) =>
        DateTimeOffset.TryParseExact(name.Split('-')[0], RunFolder.TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
}
