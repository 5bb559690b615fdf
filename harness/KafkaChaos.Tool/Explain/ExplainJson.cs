using System.Text.Json;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>The result of <c>explain</c> for programs. Its keys are a promise, so they are all written out here.</summary>
internal static class ExplainJson
{
    public static string Of(ExplainResult result)
    {
        var json = new
        {
            result.Scenario,
            Answer = ExplainText.Answer(result),
            Repeated = result.Repeated?.Select(Id).ToList(),
            Runs = result.Runs.Select(Run).ToList(),
            Faults = result.Faults.Select(Fault).ToList(),
            Fixes = result.Fixes.Select(Fix).ToList(),
            Fixed = result.Fixed is { } scenario ? new { scenario.Fix.Remedy, File = scenario.Path, scenario.Difference } : null,
            result.NotTried,
            Notes = ExplainText.Notes(result).ToList(),
            Cancelled = result.IsCancelled,
        };
        return FormattedReport.JsonOf(json) + "\n";
    }

    private static object Run(ControlRun run) => new
    {
        run.Kind,
        run.Label,
        run.Folder,
        run.Damage?.Lost,
        StalledSeconds = run.Damage?.Stalls.ToDictionary(
            stall => Id(new(stall.Key)), stall => Math.Round(stall.Value.Length.TotalSeconds, 3)),
        run.Damage?.FailedChecks,
        Damage = run.Damage?.Symptoms().Select(Id).ToList(),
        run.Doubt,
    };

    private static object Fault(FaultEffect fault) =>
        new { fault.Step, Fault = fault.Name, InWhy = fault.IsInWhy, Without = Changes(fault.Without) };

    private static object Fix(FixEffect fix) => new
    {
        fix.Remedy,
        Advised = fix.IsAdvised,
        fix.Works,
        With = Changes(fix.With),
        NewDamage = fix.NewSymptoms.Select(Id).ToList(),
        fix.Places,
        fix.OpenPlaces,
        fix.Costs,
        fix.RisksLoss,
    };

    private static Dictionary<string, SymptomChange>? Changes(IReadOnlyDictionary<Symptom, SymptomChange>? changes) =>
        changes?.ToDictionary(change => Id(change.Key), change => change.Value);

    private static string Id(Symptom symptom) =>
        symptom.Check is { } check ? $"check:{check}" : JsonNamingPolicy.KebabCaseLower.ConvertName($"{symptom.Kind}");
}
