using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Real runs, judged as a suite with accepted outages would have them judged.</summary>
internal sealed class StoredAcceptanceTests
{
    private const string WithGroup = "others/site-with-two-brokers";

    // Writing stopped for 46 s without main, and for an ordinary failover without annex.
    [TestCase(Unit.Domain, "main", 25, "")]
    [TestCase(Unit.Domain, "main", 5, "availability")]
    [TestCase(Unit.Domain, "annex", 25, "availability survival")]
    [TestCase(Unit.Zone, "az-a", 25, "availability survival")]
    public async Task EachSiteInTurn_FailsOnlyForWhatIsNotAccepted(Unit unit, string place, int seconds, string failed)
    {
        var run = await BothSitesAsync();
        var limit = TimeSpan.FromSeconds(seconds);
        var limits = run.Scenario.Expect with { UnavailableAtMost = limit, QuorumElectedWithin = TimeSpan.FromSeconds(20) };

        var judgement = Accepting(run, limits, new AcceptedHarm(unit, place, PlaceHarm.Outage)).Judge();

        var ofClients = Failed(judgement).Where(check => place == "main" || !check.StartsWith("quorum", StringComparison.Ordinal));
        Assert.That(ofClients, Is.EquivalentTo(failed.Split(' ', StringSplitOptions.RemoveEmptyEntries)), $"{judgement}");
        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(failed.Length == 0 ? BatchOutcome.Damaged : BatchOutcome.Failed));
    }

    [Test]
    public async Task AcceptedOutage_BeforeAClusterThatRecoversTooSlowly_Fails()
    {
        var run = await BothSitesAsync();

        var judgement = Accepting(run, run.Scenario.Expect with { RecoveredWithin = TimeSpan.FromSeconds(2) }, OfMain).Judge();

        Assert.That(Failed(judgement), Is.EqualTo(["recovery"]), $"{judgement}");
    }

    [Test]
    public async Task AcceptedOutage_InASuite_IsToldAndFailsNoTestCase()
    {
        const string Advice = "To allow just this outage";
        var run = await BothSitesAsync();
        var limits = run.Scenario.Expect with { UnavailableAtMost = TimeSpan.FromSeconds(25) };

        var night = await NightOfAsync(Accepting(run, limits, OfMain).Judge());
        var unaccepted = await NightOfAsync(Accepting(run, limits with { UnavailableAtMost = null }).Judge());

        Assert.That(ExitCode.Of(night), Is.EqualTo(ExitCode.Passed));
        Assert.That(GitHubReport.Summary(unaccepted), Does.Contain(Advice));
        Assert.That(GitHubReport.Summary(night), Does.Contain("outage of site main is accepted").And.Not.Contain(Advice));
        Assert.That(JUnitReport.Of(night), Does.Not.Contain("<failure").And.Not.Contain("<error").And.Contain("main is accepted"));
    }

    [Test]
    public async Task AcceptedOutage_AfterWhichStepsWereLeftOut_DoesNotPassAndNamesThem()
    {
        var run = await StoredOutages.ReadAsync("others/second-site-left-out");

        var night = await NightOfAsync(Accepting(run, run.Scenario.Expect, OfMain).Judge());

        await using var terminal = new StringWriter();
        Shown.Batch(StandardOutput.Plain(terminal), night, "suite.html");
        Assert.That(ExitCode.Of(night), Is.EqualTo(ExitCode.Inconclusive));
        Assert.That(new[] { $"{terminal}", GitHubReport.Summary(night) }, Is.All.Match(@"left\s+out:\s+power-off\s+site\s+annex"));
    }

    [TestCase("cellar", "lost consumed-lost")]
    [TestCase("roof", "lost consumed-lost survival availability")]
    public async Task Outage_OfWritesAndAGroup_IsExcusedByItsOwnSitesLineButItsLossIsNot(string site, string failed)
    {
        var run = await StoredOutages.ReadAsync(WithGroup);
        var limits = run.Scenario.Expect with { UnavailableAtMost = TimeSpan.FromSeconds(25) };

        var judgement = Accepting(run, limits, new AcceptedHarm(Unit.Domain, site, PlaceHarm.Outage)).Judge();

        Assert.That(Failed(judgement), Is.EquivalentTo(failed.Split(' ')), $"{judgement}");
    }

    // Both replicas of meters/0 were in the cellar, and tariffs had too few left to be written.
    [TestCase("", "", "")]
    [TestCase("topic: meters, harm: loses-records", "topic: tariffs, harm: loses-records", "lost consumed-lost")]
    [TestCase("left: 0 of 2, min", "left: 1 of 2, min", "lost consumed-lost")]
    [TestCase("left: 0 of 2, min.insync.replicas: 1", "cause: unclean-elections", "lost consumed-lost")]
    [TestCase("loses-records, without: site cellar", "loses-records, without: site roof", "lost consumed-lost")]
    [TestCase("topic: tariffs, harm: stops", "topic: other, harm: stops", "survival")]
    public async Task PowerLoss_WithLinesForItsCauses_FailsOnlyForWhatTheyLeaveOut(string before, string after, string failed)
    {
        const string Lines = """
            - { topic: meters, harm: loses-records, without: site cellar, left: 0 of 2, min.insync.replicas: 1 }
            - { topic: meters, harm: stops, without: site cellar, left: 0 of 2 }
            - { topic: tariffs, harm: stops, without: site cellar, left: 1 of 3 }
            """;
        var run = await StoredOutages.ReadAsync(WithGroup);
        var lines = before.Length == 0 ? Lines : Lines.Replace(before, after, StringComparison.Ordinal);
        var accepted = BatchFile.AcceptedIn(new("nightly.yaml", $"scenarios: x\naccepted:\n{lines}")).Cast<AcceptedHarm>();

        var judgement = Accepting(run, run.Scenario.Expect, [.. accepted]).Judge();

        Assert.That(Failed(judgement), Is.EquivalentTo(failed.Split(' ', StringSplitOptions.RemoveEmptyEntries)), $"{judgement}");
        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(failed.Length == 0 ? BatchOutcome.Damaged : BatchOutcome.Failed));
    }

    // The run's folder is as a suite of an earlier release left it, whose lines named only places.
    [Test]
    public async Task StoredRun_WithALineOfAPlace_OpensAndFailsOnlyForItsLoss()
    {
        var (stored, folder) = (OutageAnswers.FolderOf(Repository.Root, WithGroup), Directory.CreateTempSubdirectory("kafkachaos-"));
        var scenario = await File.ReadAllTextAsync(Path.Combine(stored, "scenario.yaml"))
            + "  accepted: [{ site: cellar, harm: outage }]\n";
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "scenario.yaml"), scenario);
        File.Copy(Path.Combine(stored, "history.jsonl.gz"), Path.Combine(folder.FullName, "history.jsonl.gz"));

        var run = await RecordedRun.ReadAsync(Path.Combine(folder.FullName, "history.jsonl.gz"), CancellationToken.None);
        folder.Delete(recursive: true);

        Assert.That(Failed(run.Judge()), Is.EquivalentTo(["lost", "consumed-lost"]));
    }

    [Test, BothTiers]
    [Slow]
    public async Task EveryRun_WithAllHarmOfItsPlanAccepted_KeepsItsBugsAndBrokenGuarantees()
    {
        using var scope = Assert.EnterMultipleScope();
        foreach (var name in EveryStoredRunTests.SampledHistories)
        {
            var run = await StoredOutages.ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", name));
            var lines = new PlaceHarms(run.Scenario.Topology, TopicAcks.Of(run.Scenario.Load), []).Missing(Unit.Domain);

            var (before, after) = (run.Judge(), Accepting(run, run.Scenario.Expect, [.. lines]).Judge());

            var broken = before.Findings.Where(finding => finding.BreaksGuarantee || finding.KnownBugs is [_, ..]);
            Assert.That(Failed(after), Is.SupersetOf(broken.Select(finding => finding.Property).Intersect(Failed(before))), name);
            Assert.That(after.Findings.Select(finding => finding.ReasonCode), Has.No.Member("checker-error"), name);
            Assert.That(before.Verdict != Verdict.Passed || after.Verdict == Verdict.Passed, $"{name}: {after}");
        }
    }

    [TestCase("only-broker-restarts")]
    [TestCase("two-voters-restart")]
    [TestCase("others/restart-stops-transactions")]
    [TestCase("offsets-with-one-replica")]
    public async Task Outage_OfARestartOrOfOnlyGroupsOrTransactions_PassesWithItsNodesLinesOnly(string name)
    {
        var run = await StoredOutages.ReadAsync(name);
        var nodes = run.Scenario.Topology.Nodes;
        var demands = new Expectations(QuorumSurvives: true) { RecoversByItself = true };
        var lost = run.History.Faults.Actions.SelectMany(action => action.Nodes).ToHashSet();
        var byWasLost = nodes.Select(node => new AcceptedHarm(Unit.Node, node.Name, PlaceHarm.Outage))
            .ToLookup(line => lost.Contains(line.Place!));

        var (with, without) =
            (Accepting(run, demands, [.. byWasLost[true]]).Judge(), Accepting(run, demands, [.. byWasLost[false]]).Judge());

        Assert.That(BatchOutcomes.Of(with), Is.EqualTo(BatchOutcome.Damaged), $"{with}");
        Assert.That(without.Verdict, Is.EqualTo(Verdict.Failed), $"{without}");
    }

    // Each broker is killed in turn, and only one has the group's offsets.
    [Test]
    public async Task Group_StopsAtOnePlace_FailsAlthoughTheOtherPlacesAreAccepted()
    {
        var run = await StoredOutages.ReadAsync("offsets-with-one-replica");
        var lines = run.Scenario.Topology.Brokers.Select(broker => new AcceptedHarm(Unit.Node, broker.Name, PlaceHarm.Outage)).ToList();

        var verdicts = lines.Select(left => Accepting(run, new() { RecoversByItself = true }, [.. lines.Except([left])]).Judge().Verdict);

        Assert.That(verdicts, Is.EquivalentTo([Verdict.Passed, Verdict.Passed, Verdict.Failed]));
    }

    [Test, BothTiers]
    [Slow]
    public async Task EveryRun_WithEveryPlaceAccepted_KeepsItsLossesAndItsFailedRecovery()
    {
        string[] excusable =
        [
            "survival", "quorum", "quorum-windows", "controller", "leaders", "availability", "consumer-delay",
            "consumer-availability",
        ];
        using var scope = Assert.EnterMultipleScope();
        foreach (var name in EveryStoredRunTests.SampledHistories)
        {
            var run = await StoredOutages.ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", name));
            var everywhere =
                from unit in Enum.GetValues<Unit>()
                from place in AcceptedHarm.PlacesIn(run.Scenario.Topology, unit)
                select new AcceptedHarm(unit, place, PlaceHarm.Outage);

            var (before, after) = (run.Judge(), Accepting(run, run.Scenario.Expect, [.. everywhere]).Judge());

            Assert.That(Failed(after), Is.SupersetOf(Failed(before).Except(excusable)), name);
            Assert.That(after.Findings.Select(finding => finding.ReasonCode), Has.No.Member("checker-error"), name);
            Assert.That(before.Verdict != Verdict.Passed || after.Verdict == Verdict.Passed, $"{name}: {after}");
        }
    }

    private static AcceptedHarm OfMain => new(Unit.Domain, "main", PlaceHarm.Outage);

    // The machine was busy in that run, which would leave every broken limit in doubt.
    private static async Task<RecordedRun> BothSitesAsync()
    {
        var run = await StoredOutages.ReadAsync("others/each-site-of-two-buildings");
        return PlantedHarm.WithEvents(run, run.History.Events.Where(recorded => recorded is not MachinePressure));
    }

    private static Task<BatchResult> NightOfAsync(Judgement judgement) =>
        new FakeRuns().With("sites", () => FakeRuns.Result(judgement)).RunAsync(new("nightly", [FakeRuns.Item("sites")]));

    private static RecordedRun Accepting(RecordedRun run, Expectations expect, params AcceptedHarm[] lines) =>
        run with { Scenario = run.Scenario with { Expect = expect with { Accepted = lines } } };

    private static HashSet<string> Failed(Judgement judgement) =>
        [.. judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Property)];
}
