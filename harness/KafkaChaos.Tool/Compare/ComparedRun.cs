using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>What a comparison takes from a run. All runs are judged by this version, whichever recorded them.</summary>
/// <param name="Name">Its folder.</param>
/// <param name="Sentence">The first line of its result.</param>
/// <param name="Objections">Checks that did not pass.</param>
/// <param name="Facts">What may explain a difference, such as the machine, by what it is.</param>
internal sealed record ComparedRun(
    string Name, Verdict Verdict, string Sentence, IReadOnlyList<Finding> Objections, IReadOnlyDictionary<string, string> Facts, IReadOnlyList<MeasuredFigure> Figures)
{
    public const string Scenario = "scenario";
    private const string Software = "software";
    public const string ScenarioFile = "scenario file";

    /// <summary>For which share of the load the machine was short of CPU or disk; null where that was not measured.</summary>
    public double? Starved { get; init; }

    /// <summary>Whether it passed although it lost records or had an outage.</summary>
    [JsonIgnore]
    public bool HasExpectedDamage { get; init; }

    /// <summary>Runs that have it in common are repetitions.</summary>
    [JsonIgnore]
    public (string Scenario, string Software, string File) Kind => (Facts[Scenario], Facts[Software], Facts[ScenarioFile]);

    /// <summary>Such as <c>lose-one-zone-of-three, Kafka 3.9.2</c>.</summary>
    public string Title => $"{Facts[Scenario]}, {Facts[Software]}";

    /// <param name="name">Of its folder.</param>
    /// <param name="run">As recorded.</param>
    /// <param name="scenario">The text of its scenario, with that of its topology.</param>
    public static ComparedRun Of(string name, RecordedRun run, string scenario)
    {
        var judgement = run.Judge();
        return new(
            name, judgement.Verdict, RunSummary.Of(judgement).Sentence, [.. judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed)],
            new Dictionary<string, string>
            {
                [Scenario] = judgement.Scenario,
                [Software] = SoftwareOf(run),
                [ScenarioFile] = string.Join('\n', Lines(scenario)),
                ["machine"] = RunPage.Machine(run.Environment) is { Length: > 0 } machine ? machine : "unknown",
                ["monitoring"] = run.History.Of<AlertsEvaluated>().Any() ? "watched by Prometheus" : "none",
                ["KafkaChaos"] = run.History.Of<RunStarted>().FirstOrDefault() is { } started ? Build.Replace(started.Tool, "$1") : "unknown",
            },
            [.. MeasuredFigure.Of(run.History, judgement)])
        {
            Starved = StarvedIn(run.History),
            HasExpectedDamage = judgement.ExpectedDamage is not null,
        };
    }

    private static double? StarvedIn(History history)
    {
        var starvation = new Starvation(history);
        return history.Began(Phase.Load) is { } from && (history.Began(Phase.FinalRead) ?? history.Latest) is var to && starvation.IsKnown(from, to) ? starvation.Of(from, to) / (to - from) : null;
    }

    // Where nodes were replaced, the images are of all versions that ran.
    private static string SoftwareOf(RecordedRun run)
    {
        const string Images = "images.";
        var ran = run.Environment.Keys.Where(name => name.StartsWith(Images, StringComparison.Ordinal)).Select(name => name[Images.Length..])
            .Union(run.History.Of<ClusterDescribed>().SelectMany(described => described.Software.Values)).ToList();
        return ran.Count == 0 ? "unknown" : string.Join(", ", ran);
    }

    // What the software's versions and comments say is no difference of its own.
    private static IEnumerable<string> Lines(string scenario) =>
        scenario.Split('\n').Select(line => Release.Replace(Comment.Replace(line, ""), "VERSION").Trim()).Where(line => line.Length > 0);

    private static Regex Comment => field ??= new(@"(^|\s)#.*$");

    // The commit in full tells a person no more than its beginning.
    private static Regex Build => field ??= new(@"(\+[0-9a-f]{7})[0-9a-f]+$");

    private static Regex Release => field ??= new(@"\b\d+\.\d+\.\d+\b");
}
