using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>A run as one page (<c>report.html</c>): what broke, when, why, and what to do. It needs no server and no network.</summary>
internal static class RunPage
{
    private static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull,
        Converters = { new PrintableConverter() },
    };

    /// <param name="run">As it was recorded.</param>
    /// <param name="judgement">What came of it.</param>
    public static string Of(RecordedRun run, Judgement judgement)
    {
        var trial = judgement.Trial ?? Trials.Prepare(run.Scenario, run.History).Trial;
        var data = RunData.Of(trial);
        var summary = RunSummary.Of(judgement);
        var started = trial.History.Of<RunStarted>().FirstOrDefault();
        var open = judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed).OrderByDescending(finding => finding.Verdict).ToList();
        var passed = judgement.Findings.Where(finding => finding.HasPassed).ToList();
        var watched = RunSections.Health(judgement).Append(RunSections.Topics(run.History)).Append(RunSections.Alerts(judgement));
        var html = new HtmlRenderer(Html.Sentence);
        return PageTemplate.Fill(typeof(RunPage), "report", new Dictionary<string, string>
        {
            ["title"] = Html.Text($"{Html.Word(judgement)}: {judgement.Scenario}"),
            ["verdict"] = Html.Class(VerdictWords.Tone(judgement)),
            ["scenario"] = Html.Text(judgement.Scenario),
            ["when"] = Html.Text(started is null ? "" : started.Utc.ToString("yyyy-MM-dd HH:mm 'UTC'", System.Globalization.CultureInfo.InvariantCulture)),
            ["mark"] = VerdictWords.Tone(judgement) == judgement.Verdict ? Html.Mark(judgement.Verdict) : Html.DamageMark,
            ["verdict-word"] = Html.Word(judgement),
            ["question"] = Html.Text(judgement.Question),
            ["sentence"] = SummaryHtml.Heading(summary),
            ["unknown"] = string.Concat(UnknownPlaces.Of(run.Scenario.Topology).Select(sentence => $"<p>{Html.Text(sentence)}</p>")),
            ["answers"] = SummaryHtml.Answers(summary, html),
            ["findings-title"] = open.Count > 0 ? $"{open.Count} of {judgement.Findings.Count} checks did not pass" : SummaryWriter.AllPassed(judgement),
            ["open-findings"] = FindingHtml.Open(open),
            ["skipped-findings"] = FindingHtml.Skipped(judgement),
            ["notes"] = string.Concat(Remarks.Notes(judgement).Select(note => $"<p>{Html.Text(note)}</p>")),
            ["passed-summary"] = $"{passed.Count} {(passed.Count == 1 ? "check" : "checks")} passed",
            ["passed-findings"] = string.Concat(passed.Select(FindingHtml.Held)),
            ["numbers"] = SummaryHtml.Numbers(summary, judgement.Impact),
            ["impact"] = html.Of(RunSections.Service(trial).Append(RunSections.FaultsAndStalls(judgement.Impact))),
            ["watched"] = html.Of(watched),
            ["predictions"] = PredictionTable.Of(trial, judgement),
            ["disks"] = html.Of(RunSections.Disks(run.History, run.Scenario.Topology)),
            ["command"] = Html.Text(run.Environment.GetValueOrDefault("command") is { Length: > 0 } command ? command : Command(judgement)),
            ["facts"] = string.Concat(Facts(run, judgement, started).Select(fact => $"<dt>{Html.Text(fact.Name)}</dt><dd>{Html.Text(fact.Value)}</dd>")),
            ["story"] = string.Concat(StoryLines.Of(data, trial).Select(line => $"""<li data-at="{line.At}">{Html.Moment(line.At)}<span>{Html.Text(line.Text)}</span></li>""")),
            ["data"] = JsonSerializer.Serialize(data, Options),
        }, PageTemplate.SitesStyle, PageTemplate.Read("document.css"));
    }

    // Of a run that no command began, or an older version. A scenario whose topology is a file of its own is found by its name alone.
    private static string Command(Judgement judgement)
    {
        var files = judgement.Folder is { } folder ? RunFiles.Of(Path.GetFullPath(folder)) : null;
        return files is null || File.Exists(files.Topology) ? $"kafkachaos run {judgement.Scenario}"
            : $"kafkachaos run {Path.Combine(Path.GetFileName(Path.GetDirectoryName(files.Folder)!), Path.GetFileName(files.Folder), Path.GetFileName(files.Scenario))}";
    }

    private static IEnumerable<(string Name, string Value)> Facts(RecordedRun run, Judgement judgement, RunStarted? started)
    {
        if (judgement.RestsOn is { } tuning)
        {
            yield return ("Rests on", tuning);
        }

        if (judgement.NotChecked.Count > 0)
        {
            yield return ("Not checked", string.Join(' ', judgement.NotChecked));
        }

        if (run.History.Of<ClusterDescribed>().LastOrDefault() is { } described)
        {
            yield return ("Versions", string.Join(", ", described.Software.Values.Distinct()));
        }

        if (Machine(run.Environment) is { Length: > 0 } machine)
        {
            yield return ("Machine", machine);
        }

        yield return ("Run", judgement.Run);
        if (started is not null)
        {
            yield return ("KafkaChaos", started.Tool.Split('+')[0]);
        }
    }

    internal static string Machine(IReadOnlyDictionary<string, string> environment)
    {
        var memory = long.TryParse(environment.GetValueOrDefault("memoryBytes"), out var bytes) ? $"{bytes >> 30} GiB" : null;
        string?[] parts = [Said("cores", "{0} cores"), memory, Said("operatingSystem", "{0}"), Said("kernel", "Linux {0}"), Said("engine", "Docker {0}")];
        return string.Join(", ", parts.OfType<string>());

        string? Said(string name, string format) => environment.GetValueOrDefault(name) is { Length: > 0 } value ? string.Format(System.Globalization.CultureInfo.InvariantCulture, format, value) : null;
    }
}
