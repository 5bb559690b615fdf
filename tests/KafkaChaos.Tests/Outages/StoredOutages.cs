using System.Collections.Concurrent;
using KafkaChaos.Checking;

namespace KafkaChaos.Tests.Outages;

/// <summary>The real runs in this folder, each read once.</summary>
internal static class StoredOutages
{
    private static readonly ConcurrentDictionary<string, Lazy<Task<RecordedRun>>> Runs = new();

    public static Task<RecordedRun> ReadAsync(string name) =>
        ReadFileAsync(Path.Combine(OutageAnswers.FolderOf(Repository.Root, name), "history.jsonl.gz"));

    public static Task<RecordedRun> ReadFileAsync(string history) =>
        Runs.GetOrAdd(history, _ => new(() => RecordedRun.ReadAsync(history, CancellationToken.None))).Value;

    /// <summary>The mutation tester calls this by its name before each test, so that each mutant gets a new judgement.</summary>
    public static void Forget() => Runs.Clear();

    public static async Task<Judgement> JudgeAsync(string name) => (await ReadAsync(name)).Judge();

    /// <param name="history">One of <see cref="EveryStoredRunTests.Histories"/>.</param>
    public static async Task<Judgement> JudgeHistoryAsync(string history) =>
        (await ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history))).Judge();
}
