using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Joins the results of shards into that of their suite. Whatever lacks a result could not start.</summary>
internal static class ShardMerge
{
    // Without the id of a pipeline, only its age tells last night's file from tonight's.
    private static readonly TimeSpan MaxStartSpread = TimeSpan.FromHours(12);

    /// <param name="folders">They are searched with their subfolders.</param>
    /// <param name="pipeline">If given, only the shards of this pipeline count.</param>
    /// <exception cref="EnvironmentException">There is no shard, or there are shards of several suites.</exception>
    public static BatchResult Of(IReadOnlyList<string> folders, string? pipeline)
    {
        var shards = FindLatest(folders, pipeline);
        var files = shards.Values.Select(found => found.File).ToList();
        var split = files[0].Shard;
        var entries = split.Assignments
            .Select(assigned => EntryOf(assigned, split.Count, shards.GetValueOrDefault(assigned.Shard)));

        // A missing shard is a broken job even if it had nothing to run.
        var missingAndEmpty = Enumerable.Range(1, split.Count)
            .Except(shards.Keys)
            .Except(split.Assignments.Select(assigned => assigned.Shard))
            .Select(number => EntryOf(new ShardAssignment($"shard {number}", number), split.Count, null));

        var started = files.Min(file => file.Started);
        var ended = files.Max(file => file.Started + file.Took);
        return new(files[0].Suite, started, ended - started, [.. entries, .. missingAndEmpty], IsCancelled: false)
        {
            Accepted = [.. files.SelectMany(file => file.Accepted).Distinct()],
        };
    }

    private static Dictionary<int, Found> FindLatest(IReadOnlyList<string> folders, string? pipeline)
    {
        var newestFirst = folders.Where(Directory.Exists)
            .SelectMany(folder => Directory.EnumerateFiles(folder, ShardFile.Pattern, SearchOption.AllDirectories))
            .Select(path => new Found(Path.GetFullPath(path), ShardFile.Read(path)))
            .Where(found => pipeline is null || found.File.Pipeline == pipeline)
            .OrderByDescending(found => found.File.Started)
            .ToList();
        var newest = newestFirst.FirstOrDefault() ?? throw NoShards(folders, pipeline);
        var current = newestFirst.FindAll(found => IsOfSameNight(found.File, newest.File));
        if (current.Find(found => !IsOfSameSuite(found.File, newest.File)) is { } other)
        {
            throw new EnvironmentException(
                "These shards are not parts of one suite.",
                $"{newest.Path} and {other.Path}",
                "different scenarios, numbers of shards, or builds of KafkaChaos",
                "the same command on every machine, but for the shard's number",
                "give each suite a folder of its own, and remove the files of earlier attempts");
        }

        // A job that was run again replaces its earlier attempt.
        return current.DistinctBy(found => found.File.Shard.Number).ToDictionary(found => found.File.Shard.Number);
    }

    private static bool IsOfSameNight(ShardFile file, ShardFile newest) =>
        file.Pipeline == newest.Pipeline
        && (file.Pipeline is not null || newest.Started - file.Started < MaxStartSpread);

    private static bool IsOfSameSuite(ShardFile file, ShardFile other) =>
        file.Shard.Fingerprint == other.Shard.Fingerprint && file.Shard.Count == other.Shard.Count;

    private static BatchEntry EntryOf(ShardAssignment assigned, int count, Found? found)
    {
        var shard = $"Shard {assigned.Shard}/{count}";
        if (found is null)
        {
            return new(assigned.Scenario, [NotStarted(1, $"{shard} is missing.")]);
        }

        var runs = found.File.Runs.Where(run => run.Scenario == assigned.Scenario)
            .Select(run => run.ToBatchRun(Path.GetDirectoryName(found.Path)!))
            .ToList();
        var rounds = runs is [{ WasNeverDue: true }] ? 1 : found.File.Rounds;
        var unfinished = Enumerable.Range(1, rounds)
            .Except(runs.Select(run => run.Round))
            .Select(round => NotStarted(round, $"{shard} ended before this run had a result."));
        return new(assigned.Scenario, [.. runs, .. unfinished]);
    }

    private static BatchRun NotStarted(int round, string sentence)
    {
        var summary = new RunSummary(sentence, null, "Read the log of that shard's job, and run it again.");
        return new(round, BatchOutcome.NotStarted, summary, TimeSpan.Zero, null);
    }

    private static EnvironmentException NoShards(IReadOnlyList<string> folders, string? pipeline) => new(
        "Every shard is missing.",
        string.Join(", ", folders),
        pipeline is null ? $"no file {ShardFile.Pattern}" : $"no file {ShardFile.Pattern} of pipeline {pipeline}",
        "what run --shard left in its folder of runs",
        "copy each shard's folder of runs there, or read the logs of their jobs");

    private sealed record Found(string Path, ShardFile File);
}
