using System.Text.Json;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>
/// <c>explain</c> prints what <c>explain.json</c> has. A kind of damage is <c>loss</c>, <c>writing</c>, <c>reading</c>,
/// <c>committing</c>, <c>service</c>, <c>quorum</c>, or <c>check:ID</c> for a check that failed.
/// </summary>
/// <param name="Scenario">The name of the run's scenario.</param>
/// <param name="Answer">The sentences of the result.</param>
/// <param name="Repeated">The kinds of damage that came again. Absent if no repetition counted.</param>
/// <param name="Runs">The run that is explained, and then all others in their order.</param>
/// <param name="Faults">What leaving out each fault has shown.</param>
/// <param name="Fixes">The fixes that were tried.</param>
/// <param name="Fixed">The scenario with the best fix.</param>
/// <param name="NotTried">The labels of the runs that did not fit into <c>--max-runs</c>.</param>
/// <param name="Notes">Further sentences about the result.</param>
/// <param name="Cancelled">Whether the command was stopped before its end.</param>
/// <output>explain</output>
internal sealed record ExplainJson(
    string Scenario,
    IEnumerable<string> Answer,
    IEnumerable<string>? Repeated,
    IEnumerable<ExplainJson.RunEntry> Runs,
    IEnumerable<ExplainJson.FaultEntry> Faults,
    IEnumerable<ExplainJson.FixEntry> Fixes,
    ExplainJson.BestFix? Fixed,
    IEnumerable<string> NotTried,
    IEnumerable<string> Notes,
    bool Cancelled)
{
    public static string Of(ExplainResult result)
    {
        var json = new ExplainJson(
            result.Scenario, ExplainText.Answer(result), result.Repeated?.Select(Id), result.Runs.Select(EntryOf),
            result.Faults.Select(EntryOf), result.Fixes.Select(EntryOf),
            result.Fixed is { } scenario ? new(scenario.Fix.Remedy, scenario.Path, scenario.Difference) : null,
            result.NotTried, ExplainText.Notes(result), result.IsCancelled);
        return FormattedReport.JsonOf(json) + "\n";
    }

    private static RunEntry EntryOf(ControlRun run)
    {
        var stalls = run.Damage?.Stalls.ToDictionary(
            stall => Id(new(stall.Key)), stall => Math.Round(stall.Value.Length.TotalSeconds, 3));
        return new(
            run.Kind, run.Label, run.Folder, run.Damage?.Lost, stalls, run.Damage?.FailedChecks,
            run.Damage?.Symptoms().Select(Id), run.Doubt);
    }

    private static FaultEntry EntryOf(FaultEffect fault) => new(fault.Step, fault.Name, fault.IsInWhy, Changes(fault.Without));

    private static FixEntry EntryOf(FixEffect fix) => new(
        fix.Remedy, fix.IsAdvised, fix.Works, Changes(fix.With), fix.NewSymptoms.Select(Id), fix.Places, fix.OpenPlaces,
        fix.Costs, fix.RisksLoss);

    private static Dictionary<string, SymptomChange>? Changes(IReadOnlyDictionary<Symptom, SymptomChange>? changes) =>
        changes?.ToDictionary(change => Id(change.Key), change => change.Value);

    private static string Id(Symptom symptom) =>
        symptom.Check is { } check ? $"check:{check}" : JsonNamingPolicy.KebabCaseLower.ConvertName($"{symptom.Kind}");

    /// <param name="Kind">What the run is for.</param>
    /// <param name="Label">What was different, such as <c>without step 2 (kill)</c>.</param>
    /// <param name="Folder">The run's folder.</param>
    /// <param name="Lost">How many acknowledged records, and inputs of a service, it lost. Absent if unknown.</param>
    /// <param name="StalledSeconds">Its longest stall of each kind.</param>
    /// <param name="FailedChecks">The ids of the checks that failed.</param>
    /// <param name="Damage">The kinds of damage that it had. Absent if it didn't run.</param>
    /// <param name="Doubt">Why it proves nothing. Absent if it counts.</param>
    internal sealed record RunEntry(
        ControlKind Kind, string Label, string? Folder, long? Lost, Dictionary<string, double>? StalledSeconds,
        IEnumerable<string>? FailedChecks, IEnumerable<string>? Damage, string? Doubt);

    /// <param name="Step">The fault's step, from 1. Absent for a step of a service.</param>
    /// <param name="Fault">Its name, such as <c>the kill (step 2)</c>.</param>
    /// <param name="InWhy">Whether the cause that the result names rests on it. Absent if unknown.</param>
    /// <param name="Without">What became of each kind of damage without it. Absent if nothing was proved.</param>
    internal sealed record FaultEntry(int? Step, string Fault, bool? InWhy, Dictionary<string, SymptomChange>? Without);

    /// <param name="Remedy">The fix, as advice.</param>
    /// <param name="Advised">Whether it is the advice of the run's own result.</param>
    /// <param name="Works">Whether no damage is left, wherever the faults go.</param>
    /// <param name="With">What became of each kind of damage in its worst run. Absent if nothing was proved.</param>
    /// <param name="NewDamage">The kinds of damage that it has, and the first run had not.</param>
    /// <param name="Places">The sites or zones that the faults went to in turn. Empty unless it is a placement.</param>
    /// <param name="OpenPlaces">Those of them for which it has no run that counts.</param>
    /// <param name="Costs">What it costs or gives up, in a sentence each.</param>
    /// <param name="RisksLoss">Whether it makes a loss of records more likely.</param>
    internal sealed record FixEntry(
        string Remedy, bool Advised, bool Works, Dictionary<string, SymptomChange>? With, IEnumerable<string> NewDamage,
        IEnumerable<string> Places, IEnumerable<string> OpenPlaces, IEnumerable<string> Costs, bool RisksLoss);

    /// <param name="Remedy">The fix, as advice.</param>
    /// <param name="File">The path of the scenario that has it.</param>
    /// <param name="Difference">The lines that went and came, after <c>-</c> and <c>+</c>.</param>
    internal sealed record BestFix(string Remedy, string File, IEnumerable<string> Difference);
}
