using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Outages;

namespace KafkaChaos.Tests.Defects;

/// <summary>The stored runs of <c>bench defects</c>, and edits of them.</summary>
internal static class CaughtDefects
{
    public static Task<RecordedRun> ReadAsync(string defect) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Defects", defect, "history.jsonl.gz"));

    /// <summary>Replaces each event of a type. One that becomes null is left out.</summary>
    public static RecordedRun With<T>(this RecordedRun run, Func<T, HistoryEvent?> edit) => PlantedHarm.WithEvents(
        run, run.History.Events.Select(recorded => recorded is T own ? edit(own) : recorded).OfType<HistoryEvent>());

    /// <summary>The check's worst finding.</summary>
    public static Finding Find(this RecordedRun run, string check) =>
        run.Judge().Findings.Where(finding => finding.Property == check).MaxBy(finding => finding.Verdict)!;
}
