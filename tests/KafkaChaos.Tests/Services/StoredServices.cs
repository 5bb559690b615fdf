using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Outages;

namespace KafkaChaos.Tests.Services;

/// <summary>Reads the real runs in this folder.</summary>
internal static class StoredServices
{
    public static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Services", name, "history.jsonl.gz"));

    /// <summary>Judges one with other events, or with another claim about its service.</summary>
    public static async Task<Judgement> JudgeAsync(
        string name, Func<HistoryEvent, HistoryEvent[]> change, Func<TeamService, TeamService>? claim = null)
    {
        var run = await ReadAsync(name);
        var events = run.History.Events.Where(happened => happened is not Contents).SelectMany(change);
        var scenario = run.Scenario with { Service = claim?.Invoke(run.Scenario.Service!) ?? run.Scenario.Service };
        return (run with { Scenario = scenario, History = new History(events).EndedBy() }).Judge();
    }
}
