using System.Text.Json.Serialization;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>One side of a comparison: runs whose differences are noise.</summary>
/// <param name="Label">Such as <c>before</c>.</param>
internal sealed record RunGroup(string Label, IReadOnlyList<ComparedRun> Runs)
{
    /// <summary>Whether a run of it proves anything.</summary>
    public bool IsCertain => Runs.Any(run => run.Verdict != Verdict.Inconclusive);

    /// <summary>Those whose figures count: an inconclusive run's only where there is no other.</summary>
    [JsonIgnore]
    public IEnumerable<ComparedRun> Counted => Runs.Where(run => !IsCertain || run.Verdict != Verdict.Inconclusive);

    /// <summary>For which share of the load the machine was short of CPU or disk, on average; null where that is not known.</summary>
    public double? Starved => Runs.Average(run => run.Starved);

    /// <summary>Puts the repetitions of one scenario with the same software together; the first run's are the baseline.</summary>
    /// <param name="runs">At least two. Where all are alike, the first is compared with the others.</param>
    public static IReadOnlyList<RunGroup> Of(IReadOnlyList<ComparedRun> runs)
    {
        var alike = runs.GroupBy(run => run.Kind).Select(kind => kind.ToList()).ToList();
        return alike.Count == 1 ? Of([runs[0]], [.. runs.Skip(1)])
            : alike.Count == 2 ? Of(alike[0], alike[1])
            : [.. alike.Select((kind, place) => new RunGroup(place == 0 ? "before" : $"after {place}", kind))];
    }

    public static IReadOnlyList<RunGroup> Of(IReadOnlyList<ComparedRun> before, IReadOnlyList<ComparedRun> after) => [new("before", before), new("after", after)];

    /// <summary>In how many of its runs a check failed.</summary>
    public int Failed(string property) => Runs.Count(run => run.Objections.Any(finding => finding.Property == property && finding.Verdict == Verdict.Failed));
}
