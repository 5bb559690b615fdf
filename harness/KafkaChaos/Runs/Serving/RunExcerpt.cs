using System.IO.Compression;
using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Runs;

/// <summary>The part of a session between two resets, as a run of its own.</summary>
/// <param name="ScenarioText">With all steps of the session so far.</param>
/// <param name="Events">From <see cref="ExcerptCutter"/>, in the history's own JSON.</param>
internal sealed record RunExcerpt(string ScenarioText, JsonElement Events)
{
    public static RunExcerpt Of(string scenarioText, IEnumerable<HistoryEvent> events)
    {
        var inOrder = events.OrderBy(recorded => recorded is not RunStarted).ThenBy(recorded => recorded.At);
        var history = new History([]).EndedBy(inOrder);
        return new(scenarioText, JsonSerializer.SerializeToElement(history.Events, HistoryFormat.Options));
    }

    /// <summary>Makes it a run folder. The history is compressed, because each excerpt has all earlier records.</summary>
    public async Task StoreAsync(string folder)
    {
        var files = RunFiles.CompressedIn(Directory.CreateDirectory(folder).FullName);
        await File.WriteAllTextAsync(files.Scenario, ScenarioText);
        await using var lines = new StreamWriter(new GZipStream(File.Create(files.History), CompressionLevel.Optimal));
        foreach (var recorded in Events.EnumerateArray())
        {
            await lines.WriteAsync($"{recorded.GetRawText()}\n");
        }
    }
}
