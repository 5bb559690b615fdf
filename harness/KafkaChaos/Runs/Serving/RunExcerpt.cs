using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>The part of a session between two resets, as a run of its own. It is never stored.</summary>
/// <param name="ScenarioText">Has the earlier steps, too, because later ones may be valid only after them.</param>
/// <param name="EarlierSteps">How many those are.</param>
/// <param name="Events">From <see cref="ExcerptCutter"/>, in the history's own JSON.</param>
internal sealed record RunExcerpt(string ScenarioText, int EarlierSteps, JsonElement Events)
{
    private const string OnlyAtTheEnd = "Duplicates, lost metadata and the replicas' disks. The final verdict covers them.";

    public static RunExcerpt Of(string scenarioText, int earlierSteps, List<HistoryEvent> events) =>
        new(scenarioText, earlierSteps, JsonSerializer.SerializeToElement(events, HistoryFormat.Options));

    public (RecordedRun Run, Judgement Judgement) Judge()
    {
        var history = new History([]).EndedBy(Events.Deserialize<List<HistoryEvent>>(HistoryFormat.Options)!);
        var name = history.Of<RunStarted>().First().Scenario;
        var whole = ScenarioReader.ReadKept(ScenarioText, $"{name}.yaml", topology: null).Required;
        var scenario = whole with
        {
            Steps = [.. whole.Steps.Skip(EarlierSteps)],
            NotChecked = [.. whole.NotChecked, OnlyAtTheEnd],
        };

        // After an upgrade, nodes no longer run the topology's release. That step has proved which one they run.
        var wasUpgraded = whole.Steps.Take(EarlierSteps).Any(step => step.Fault.Replaces());
        var checkers = Property.All.Except(Property.With(CheckTraits.OnlyAtEnd))
            .Where(check => !wasUpgraded || check.Name != Software.Property)
            .Select(check => check.Checker);
        var run = new RecordedRun(scenario, history, new Dictionary<string, string>());
        return (run, run.JudgeBy(trial => Checking.Judge.Of(trial, checkers)));
    }
}
