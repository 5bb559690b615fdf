using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>An outage fails unless it is named, and the failure prints the line that names just that.</summary>
internal sealed class NamedOutageTests
{
    private const string Quorum = "expect: { may-stop: { quorum: true } }";

    private static string Folder => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Outages");

    // These runs fail for nothing else, so the line is all that they lack.
    private static IEnumerable<string> OnlyWithAnOutage =>
        from line in File.ReadLines(Path.Combine(Folder, "verdicts.txt"))
        where line.EndsWith(": Failed survival=Failed", StringComparison.Ordinal) && !line.StartsWith("Defects/", StringComparison.Ordinal)
        select $"../{line.Split(':')[0]}";

    [Test]
    public async Task PredictedOutage_NobodyNamesIt_FailsAlsoInJUnit()
    {
        var judgement = await JudgeAsync("killed-voters-pass", "expect: {}");

        Assert.That(ExitCode.Of(judgement), Is.EqualTo(ExitCode.Failed));
        Assert.That(JUnitReport.Of([(judgement, TimeSpan.Zero)]), Does.Contain("<failure").And.Contain(Quorum));
        Assert.That(PrintedLine(judgement), Is.EqualTo(Quorum));
    }

    [TestCaseSource(nameof(OnlyWithAnOutage))]
    [Slow]
    public async Task PrintedLine_AddedToTheScenario_PassesAndNoPartOfItIsNeedless(string name)
    {
        var run = await ReadAsync(name);
        var names = ExpectationsOf(PrintedLine(run.Judge())).MayStop;
        var allowed = Allowing(run, names);

        Assert.That(BatchOutcomes.Of(allowed), Is.AnyOf(BatchOutcome.Damaged, BatchOutcome.Passed), $"{allowed}");
        Assert.That(JUnitReport.Of([(allowed, TimeSpan.Zero)]), Does.Not.Contain("<failure"));
        Assert.That(WithOneNameLess(names).Select(fewer => Allowing(run, fewer).Verdict), Is.Not.Empty.And.None.EqualTo(Verdict.Passed));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Outage_OfAScenarioThatNamesNothing_NeverPasses(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var scenario = judgement.Trial!.Scenario;
        var namesNothing = MayStop.NamedBy(scenario).IsEmpty && scenario.Expect.Accepted.Count == 0;

        Assert.That(judgement.Verdict == Verdict.Passed && namesNothing ? judgement.Trial.Incidents.Damage : [], Is.Empty);
    }

    [TestCase("killed-voters-pass", "expect: { may-stop: { topics: '*', consumers: '*' } }", Verdict.Failed)]
    [TestCase("killed-voters-pass", "expect: { quorum: lost }", Verdict.Passed)]
    [TestCase("only-broker-restarts", Quorum, Verdict.Failed)]
    [TestCase("topic-without-load", "expect: { may-stop: { consumers: [billing-group] } }", Verdict.Failed)]
    [TestCase("topic-without-load", "expect: { may-stop: { consumers: [billing-group], topics: [unloaded] } }", Verdict.Passed)]
    [TestCase("only-broker-restarts", "expect: { may-stop: [other] }", Verdict.Failed)]
    [TestCase("only-broker-restarts", "expect: { may-stop: [ord*] }", Verdict.Passed)]
    [TestCase("only-broker-restarts", "expect: { recovers-by-itself: false }", Verdict.Passed)]
    [TestCase("only-broker-restarts", "expect: { recovers-by-itself: false, may-stop: [other] }", Verdict.Failed)]
    [TestCase("only-broker-restarts", "expect: { recovers-by-itself: false, may-stop: [orders] }", Verdict.Passed)]
    [TestCase("others/broker-hangs-and-sends-expire", "expect: {}", Verdict.Failed)]
    [TestCase("others/broker-hangs-and-sends-expire", "expect: { may-stop: [other] }", Verdict.Failed)]
    [TestCase("others/broker-hangs-and-sends-expire", "expect: { may-stop: ['*'] }", Verdict.Passed)]
    [TestCase("others/broker-hangs-and-sends-expire", "expect: { producer: { failed: { at-most: 241 } } }", Verdict.Passed)]
    [TestCase("others/broker-hangs-and-sends-expire", "expect: { producer: { failed: { at-most: 240 } } }", Verdict.Failed)]
    [TestCase("only-broker-restarts", "expect: { producer: { unavailable-at-most: 10m } }", Verdict.Failed)]
    [TestCase("only-broker-restarts", "expect: { may-stop: [orders], producer: { unavailable-at-most: 1s } }", Verdict.Failed)]
    [TestCase("all-brokers-lose-power", "expect: { may-stop: { quorum: true, topics: '*' } }", Verdict.Failed)]
    [Slow]
    public async Task Expect_OfARunWithAnOutage_AllowsOnlyWhatItNames(string name, string line, Verdict verdict) =>
        Assert.That((await JudgeAsync(name, line)).Verdict, Is.EqualTo(verdict));

    [TestCase("../Members/second-ensemble", "add-two-voters-at-once-zookeeper-only")]
    [TestCase("../Members/site-lost-for-good", "lose-a-site-for-good")]
    [TestCase("../Members/site-lost-for-good-kraft", "lose-a-site-for-good-kraft")]
    [TestCase("../Members/site-back-safely", "bring-a-site-back-after-a-rebuild")]
    [TestCase("../Members/site-back-safely-kraft", "bring-a-site-back-after-a-rebuild-kraft")]
    [TestCase("built-in/follower", "cut-off-the-follower-that-a-consumer-reads")]
    [TestCase("built-in/open-transaction", "lose-a-writer-inside-a-transaction")]
    [TestCase("built-in/overload", "overload-two-zones-with-the-load-of-three")]
    [TestCase("built-in/overload-fills-the-queue", "overload-two-zones-with-the-load-of-three")]
    [TestCase("built-in/with-elr", "lose-the-last-replica-with-elr-kraft")]
    [TestCase("built-in/without-elr", "lose-the-last-replica-without-elr-kraft")]
    [TestCase("cut-clients-off-from-a-leader", "cut-clients-off-from-a-leader")]
    [TestCase("two-zones-lose-their-link", "cut-the-link-between-two-zones")]
    [Slow]
    public async Task BuiltInScenario_ByItsStoredRun_NamesItsOutage(string name, string builtIn)
    {
        var judgement = Expecting(await ReadAsync(name), BuiltInScenarios.Read(builtIn)!.Required.Expect);

        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(BatchOutcome.Damaged), $"{judgement}");
    }

    [Test]
    public async Task Check_RunThatPassedByItsPrediction_SaysWhyItFailsNow()
    {
        var before = await JudgeAsync("killed-voters-pass", Quorum);
        var now = await JudgeAsync("killed-voters-pass", "expect: {}");

        Assert.That(VerdictChanges.Of(before, now), Does.Contain("it is failed now").And.EndWith("must name it."));
    }

    [Test, SecondTier]
    public async Task Validate_OnAnotherLayout_PrintsNoLineForTheScenariosOwn()
    {
        using var team = new TeamRepository().With(("cut.yaml", """
            question: Do writes go on?
            topology: three-zones
            load: { rate: 10/s }
            steps: [{ after: 1s, kill: { zone: [a, b] } }, { after: 60s, start: { zone: [a, b] } }]
            """));

        Assert.That(await team.TypeAsync("kafkachaos validate cut.yaml"), Does.Contain("may-stop"));
        Assert.That(await team.TypeAsync("kafkachaos validate cut.yaml --topology three-zones-kraft"), Does.Not.Contain("may-stop"));
    }

    [Test, SecondTier]
    public async Task Quiet_PassWithAnOutage_PrintsOneWordAndWarnsOnStandardError()
    {
        using var folder = new ReadersFolder(Repository.Root);
        var check = $"./kafkachaos check '{Folder}/cut-clients-off-from-a-leader/history.jsonl.gz' --quiet";

        var (code, output) = await folder.TypeAsync($"{check} >out 2>errors && cat out && echo --- && cat errors");

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.StartWith("PASSED\n---\n").And.Contain("passed with expected damage"));
    }

    private static Task<RecordedRun> ReadAsync(string name) =>
        StoredOutages.ReadFileAsync(Directory.GetFiles(Path.GetFullPath(Path.Combine(Folder, name)), "history.jsonl*").Single());

    private static async Task<Judgement> JudgeAsync(string name, string line) => Expecting(await ReadAsync(name), ExpectationsOf(line));

    private static Judgement Allowing(RecordedRun run, MayStop names) => Expecting(run, run.Scenario.Expect with { MayStop = names });

    private static Judgement Expecting(RecordedRun run, Expectations expect) =>
        (run with { Scenario = run.Scenario with { Expect = expect } }).Judge();

    private static Expectations ExpectationsOf(string line) => ScenarioReader.ReadText($$"""
        question: Any?
        topology: three-zones
        load: { rate: 10/s }
        steps: [{ after: 1s, restart: { zone: a } }]
        {{line}}
        """, "named.yaml").Required.Expect;

    // As the terminal shows it, where it may be wrapped.
    private static string PrintedLine(Judgement judgement)
    {
        var shown = string.Join(' ', new ResultDocument(judgement).Brief("").Quote());
        return shown.Split("To allow just this outage, add `") is [_, var rest] ? rest.Split('`')[0] : $"no line in: {shown}";
    }

    private static IEnumerable<MayStop> WithOneNameLess(MayStop names) =>
    [
        .. names.Quorum ? [names with { Quorum = false }] : Array.Empty<MayStop>(),
        .. names.Service ? [names with { Service = false }] : Array.Empty<MayStop>(),
        .. names.Topics.Select(topic => names with { Topics = [.. names.Topics.Except([topic])] }),
        .. names.Consumers.Select(consumer => names with { Consumers = [.. names.Consumers.Except([consumer])] }),
    ];
}
