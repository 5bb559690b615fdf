using System.Globalization;
using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Runs as JUnit's XML, which every CI system reads: a test suite for a run, a test case for a check.</summary>
internal static class JUnitReport
{
    // The elements of a test case that did not pass. A check in doubt says nothing against the cluster: to a CI system that is an error, and no failure.
    private const string Failure = "failure", Error = "error", Skipped = "skipped";

    /// <param name="runs">What each came to, and how long it took.</param>
    public static string Of(IReadOnlyList<(Judgement Judgement, TimeSpan Took)> runs) =>
        Write([.. runs.Select(run => ElementOf(SuiteOf(run.Judgement, run.Took)))]);

    /// <summary>A batch, without the tries that were repeated.</summary>
    /// <param name="batch">As it stands.</param>
    /// <param name="shared">The report that it replaces. What other batches have written into that stays. Null for none.</param>
    public static string Of(BatchResult batch, XElement? shared = null)
    {
        var runs =
            from entry in batch.Entries
            from round in entry.Runs.GroupBy(run => run.Round)
            let name = round.Key == 1 ? entry.Name : $"{entry.Name} {round.Key}"
            select new Suite(name, round.Last().Took, Cases(round.Last()), round.Last().Judgement?.Impact);
        var safe = batch switch
        {
            { WhyUnsafe: { } why } => new Case("safe", Failure, "failed", why, why),
            { WhyIncomplete: { } why } => new Case("safe", Error, "inconclusive", why, why),
            _ => null,
        };
        Suite[] whole = safe is null ? [] : [new(batch.Name, TimeSpan.Zero, [safe], null)];
        var id = shared is null ? null : $"{batch.Started.UtcTicks}";
        var own = whole.Concat(runs).Select(ElementOf).ToList();
        own.ForEach(suite => suite.SetAttributeValue("id", id));
        var beside = shared?.Elements().Where(suite => suite.Attribute("id") is { } other && other.Value != id);
        return Write([.. own, .. beside ?? []]);
    }

    private static Suite SuiteOf(Judgement judgement, TimeSpan took) =>
        new(judgement.Scenario, took, Cases(judgement, RunSummary.Of(judgement)), judgement.Impact);

    private static List<Case> Cases(BatchRun run)
    {
        var summary = run.Summary;
        if (run.Judgement is null)
        {
            var element = run.Outcome == BatchOutcome.Skipped ? Skipped : Error;
            return [new("run", element, BatchOutcomes.Word(run.Outcome), summary.Sentence, ResultDocument.Quote(summary))];
        }

        var cases = Cases(run.Judgement, summary);
        return run.Outcome != BatchOutcome.Known ? cases : [.. cases.Select(test => test.Element == Failure ? AsKnown(test) : test)];

        Case AsKnown(Case test) => test with { Element = Skipped, Message = $"{summary.Why} {test.Message}" };
    }

    private static List<Case> Cases(Judgement judgement, RunSummary summary)
    {
        var lead = judgement.Findings.Where(finding => finding.Property == summary.Check).MaxBy(finding => finding.Verdict);
        return
        [
            .. Damage(judgement, summary),
            .. Unasked(judgement),
            .. from property in judgement.Findings.GroupBy(finding => finding.Property)
               from numbered in property.Index()
               let test = Of(numbered.Index == 0 ? property.Key : $"{property.Key} {numbered.Index + 1}", numbered.Item)
               select ReferenceEquals(numbered.Item, lead) ? WithStory(test, summary) : test,
        ];
    }

    private static Case WithStory(Case test, RunSummary summary) =>
        test with { Message = summary.Sentence, Text = $"{ResultDocument.Quote(summary)}\n\nIn full: {test.Text}" };

    private static Case[] Unasked(Judgement judgement)
    {
        var all = string.Join('\n', (judgement.Impact?.Interventions ?? []).Select(done => done.Text));
        if (judgement.Workaround is { } workaround)
        {
            return [new("interventions", Skipped, "workaround", workaround, all)];
        }

        return all.Length == 0 ? [] : [new("interventions", null, "passed", all, all) { Output = all }];
    }

    // A skipped case is the only one that CI systems show with its message, and without failing the job.
    private static Case[] Damage(Judgement judgement, RunSummary summary) => judgement switch
    {
        { ExpectedDamage: { } damage } => [WithStory(new("damage", Skipped, "damage", damage, damage), summary)],
        { Outage: { } outage } =>
            [new("damage", Skipped, "damage", outage, ResultDocument.Quote(new RunSummary(outage, judgement.OutageCause, null)))],
        _ => [],
    };

    private static Case Of(string name, Finding finding)
    {
        var element = finding switch
        {
            { IsSkipped: true } => Skipped,
            { Verdict: Verdict.Passed } => null,
            { Verdict: Verdict.Failed } => Failure,
            _ => Error,
        };
        var statement = VerdictWords.Statement(finding);
        var text = string.Join('\n', CheckList.Reasons(finding, int.MaxValue).Quote().Prepend(statement));
        return new(name, element, VerdictWords.Word(finding), statement, text) { Output = finding.Note };
    }

    private static string Write(IReadOnlyList<XElement> suites)
    {
        string[] counted = ["tests", "failures", "errors", "time"];
        var sums = counted.Select(name => Number(name, suites.Sum(suite => (double?)suite.Attribute(name) ?? 0)));
        var all = new XElement("testsuites", sums, suites);
        return $"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n{all.ToString().Replace("\r\n", "\n", StringComparison.Ordinal)}\n";
    }

    // Jenkins refuses the count of skipped cases at the root.
    private static XElement ElementOf(Suite suite) => new(
        "testsuite",
        Attribute("name", suite.Name),
        Counts(suite.Cases, suite.Took),
        Count("skipped", suite.Cases, Skipped),
        Properties(suite.Impact),
        suite.Cases.Select(test => ElementOf(suite.Name, test)));

    private static XElement ElementOf(string suite, Case test) => new(
        "testcase",
        Attribute("classname", suite),
        Attribute("name", test.Name),
        test.Element is null
            ? null
            : new XElement(test.Element, Attribute("type", test.Type), Attribute("message", test.Message), Clean(test.Text)),
        test.Output is null ? null : new XElement("system-out", Clean(test.Output)));

    private static XElement? Properties(RunImpact? impact)
    {
        (string Name, double? Value)[] all =
        [
            ("lost-records", impact?.LostRecords),
            ("longest-write-stall-seconds", impact?.LongestWriteStall?.TotalSeconds),
            ("longest-read-stall-seconds", impact?.LongestReadStall?.TotalSeconds),
            ("lost-inputs", impact?.Service?.Lost),
            ("longest-input-wait-seconds", impact?.Service?.LongestWait.TotalSeconds),
        ];
        var measured =
            from property in all
            where property.Value is not null
            select new XElement("property", Attribute("name", property.Name), Number("value", property.Value!.Value));
        return measured.Any() ? new XElement("properties", measured) : null;
    }

    private static XAttribute[] Counts(IReadOnlyList<Case> cases, TimeSpan took) =>
        [new("tests", cases.Count), Count("failures", cases, Failure), Count("errors", cases, Error), Number("time", took.TotalSeconds)];

    private static XAttribute Count(string name, IReadOnlyList<Case> cases, string element) =>
        new(name, cases.Count(test => test.Element == element));

    private static XAttribute Number(string name, double value) => new(name, value.ToString("0.###", CultureInfo.InvariantCulture));

    private static XAttribute Attribute(string name, string value) => new(name, Clean(value));

    // XML has no way to write some characters, and a log line may hold them.
    private static string Clean(string text) => string.Concat(SafeText.Lines(text).EnumerateRunes().Select(rune => rune.Value is 0xFFFE or 0xFFFF ? "\uFFFD" : rune.ToString()));

    private sealed record Suite(string Name, TimeSpan Took, IReadOnlyList<Case> Cases, RunImpact? Impact);

    /// <param name="Element">What stands in a case that did not pass; null for one that did.</param>
    private sealed record Case(string Name, string? Element, string Type, string Message, string Text)
    {
        /// <summary>What CI systems show also of a case that passed.</summary>
        public string? Output { get; init; }
    }
}
