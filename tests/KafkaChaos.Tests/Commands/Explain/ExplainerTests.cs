using System.Text.Json;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool.Explain;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.Explaining.FakeRuns;

namespace KafkaChaos.Tests.Commands.Explaining;

/// <summary>What <c>explain</c> runs and concludes. A function stands for the cluster.</summary>
internal sealed class ExplainerTests
{
    private readonly List<Scenario> _ran = [];
    private string _folder = "";

    private string Files => Path.Combine(_folder, "explain");

    [SetUp]
    public void MakeFolder()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-explain-").FullName;
        _ran.Clear();
    }

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task Run_OneFaultCausesItAndTheAdviceWorks_SaysBothAndWritesTheFix()
    {
        var result = await ExplainAsync(Move(), TwoReplicasStop);

        Assert.That(Answer(result), Is.EqualTo(
            "The kill (step 2) alone causes the damage. With replication 3, the damage is gone. "
            + "The reassignment then needs 1 more broker."));
        Assert.That(_ran, Has.Count.EqualTo(4), "it ends with the first fix that works");
        Assert.That(result.Fixes.Single().IsAdvised);
        Assert.That(ScenarioReader.Read(result.Fixed!.Path).Required.Topology.Topics[0].Replication, Is.EqualTo(3));
    }

    [Test]
    public async Task Run_OfTheOnlyFault_StartsNoScenarioWithoutSteps()
    {
        const string Steps = "\nsteps: [ { after: 2s, as: outage, kill: { node: A } }, { after: 9s, start: { same-as: outage } } ]";
        var first = First(ThreeNodes + Steps) with { Folder = _folder };

        var result = await ExplainAsync(first, scenario => Judged(scenario, Stalled(30), null), mostRuns: 50);

        Assert.That(result.Repeated, Is.Not.Empty);
        Assert.That(result.NotTried, Is.Empty);
    }

    [Test]
    public async Task Run_Ends_HasTheSameAnswerInEveryFormat()
    {
        var result = await ExplainAsync(Move(), TwoReplicasStop);
        using var table = new StringWriter();

        TerminalRenderer.Write(StandardOutput.Plain(table), ExplainReport.Of(result, Files));

        Assert.That(table.ToString(),
            Does.Match(@"without step 2 \(kill\) +0 +0.2 s").And.Contain("fixed.yaml").And.Match(@"\+.*kafka-c-1"));
        Assert.That(Read("explain.md"), Does.Contain("| as it was | 0 | **25 s** |").And.Contain("```\n-"));
        Assert.That(Read("explain.html"), Does.Contain("<h1>The kill (step 2) alone causes the damage.</h1>"));
        using var json = JsonDocument.Parse(Read("explain.json"));
        var (faults, runs) = (json.RootElement.GetProperty("faults"), json.RootElement.GetProperty("runs"));
        Assert.That(faults[1].GetProperty("without").GetProperty("writing").GetString(), Is.EqualTo("gone"));
        Assert.That(runs[1].GetProperty("stalledSeconds").GetProperty("writing").GetDouble(), Is.EqualTo(25));
    }

    [Test]
    public async Task Run_Again_RenewsTheFixedScenarioUnlessItWasEdited()
    {
        await ExplainAsync(Move(), TwoReplicasStop);
        var file = (await ExplainAsync(Move(), TwoReplicasStop)).Fixed!.Path;
        await File.AppendAllTextAsync(file, "tags: [ours]\n");
        _ran.Clear();

        Assert.That(() => ExplainAsync(Move(), TwoReplicasStop), Throws.TypeOf<ScenarioException>());
        Assert.That(Read("fixed.yaml"), Does.EndWith("tags: [ours]\n"));
        Assert.That(_ran, Is.Empty);
    }

    [Test]
    public async Task Run_DamageDoesNotComeAgain_ClaimsNothing()
    {
        var result = await ExplainAsync(Move(), scenario => Judged(scenario, Stalled(3)));

        Assert.That(Answer(result), Does.StartWith("The damage didn't come again, so nothing is proved."));
        Assert.That((_ran.Count, File.Exists(Path.Combine(Files, "fixed.yaml"))), Is.EqualTo((1, false)));
    }

    [Test]
    public async Task Run_ControlIsInconclusive_ProvesNothingAboutItsFault()
    {
        var result = await ExplainAsync(Move(), scenario =>
            HasStep(scenario, Fault.Kill) ? TwoReplicasStop(scenario) : Doubted(scenario));

        Assert.That(Answer(result), Does.Contain("Nothing is proved about the kill (step 2).").And.Not.Contain("causes"));
        Assert.That(_ran.Count(scenario => !HasStep(scenario, Fault.Kill)), Is.EqualTo(2), "a spare run goes to a second try");
        Assert.That(ExplainText.Notes(result),
            Has.Some.EqualTo("The run without step 2 (kill) proves nothing: The machine was busy."));
    }

    [Test]
    public async Task Run_FixesAreInconclusive_NoneIsProved()
    {
        var result = await ExplainAsync(Move(), scenario =>
            scenario.Name == "with-a-fix" ? Doubted(scenario) : TwoReplicasStop(scenario));

        Assert.That(Answer(result), Does.EndWith("No fix is proved."));
        Assert.That(result.Fixed, Is.Null);
    }

    [Test]
    public async Task Run_OnlyLessSafetyHelps_SaysThatItRisksLossAndThatTheAdviceFailed()
    {
        var result = await ExplainAsync(Move(), scenario =>
            Judged(scenario, Stalled(HasStep(scenario, Fault.Kill) && scenario.Topology.Topics[0].MinInsyncReplicas > 1 ? 25 : 6)));

        Assert.That(Answer(result), Does.EndWith(
            "With min.insync.replicas 1, the damage is gone. It buys availability with a risk of loss: an acknowledged record "
            + "may be on only 1 broker. With replication 3, as the result advises, the damage stays."));
    }

    [Test]
    public async Task Run_FixEndsTheStallButLosesRecords_IsNoFix()
    {
        var result = await ExplainAsync(Move(), scenario =>
            scenario.Name == "with-a-fix" ? Judged(scenario, Stalled(1, lost: 5)) : TwoReplicasStop(scenario));

        Assert.That(Answer(result), Does.Contain("No fix that was tried works.").And.EndWith("there is new damage: the loss."));
    }

    [Test]
    public async Task Run_FixEndsTheLossButStopsWriting_NamesThePriceAndWritesTheScenario()
    {
        var first = await ReplayAsync("zookeeper-network-flaps");

        var result = await ExplainAsync(first, scenario =>
            Judged(scenario, scenario.Load!.Acks == Acks.All ? Stalled(39) : Stalled(1, lost: 50)) with { Trial = null });

        Assert.That(Answer(result), Does.Match("With acks=all.*, the loss is gone, but writing then stops for 39 s."));
        Assert.That(result.Fixed!.Fix.Works, Is.False, "the exit code stays 1");
        Assert.That(ScenarioReader.Read(result.Fixed.Path).Required.Load!.Acks, Is.EqualTo(Acks.All));
    }

    [Test]
    public async Task Run_StepOfAFixHadNoEffect_IsNoFixThatFailed([Values(Verdict.Inconclusive, Verdict.Failed)] Verdict verdict)
    {
        var missed = new Finding("bite", Verdict.Inconclusive, "The process had exited.", [], []) { NotTested = true };

        var result = await ExplainAsync(Move(), scenario => scenario.Name == "with-a-fix"
            ? Judged(scenario, Stalled(25)) with { Verdict = verdict, Findings = [missed] }
            : TwoReplicasStop(scenario));

        Assert.That(Answer(result), Does.EndWith("No fix is proved."));
    }

    [TestCase("both-brokers-stop-one-returns", "5 Stop, 10 Start, FullInSync Stop, 19 Start")]
    [TestCase("last-replica-loses-its-disk", "5 Isolate, 1 Kill, 10 Heal, 18 Start")]
    [TestCase("controllers-on-ephemeral-disks", "3 Kill, 11 Start, QuorumWhole Wipe, QuorumWhole Wipe")]
    public async Task Advice_OfAReplay_EditsItsSteps(string run, string expected)
    {
        var first = await ReplayAsync(run);

        var steps = new Controls(first).Fixed(first.Advice!).Read.Required.Steps;

        var told = steps.Select(step => $"{step.When?.Condition.GetType().Name ?? $"{step.After.TotalSeconds}"} {step.Fault}");
        Assert.That(string.Join(", ", told), Is.EqualTo(expected));
    }

    [Test]
    public async Task Candidates_OnlyTheBrokerThatStoppedFirstCameBack_IncludeTheOtherOrder()
    {
        var first = await ReplayAsync("both-brokers-stop-one-returns");

        var fix = new FixCandidates(first.Trial, first.Judgement, first.Judgement.Summary!.Trail).All().OfType<StepSwap>().Single();

        Assert.That(fix.Remedy, Is.EqualTo("Start kafka-b-1 first, which stopped last."));
        var steps = Steps(new Controls(first).Fixed(fix).Read).ToList();
        Assert.That(steps[2..], Is.EqualTo(["1s start kafka-b-1", "15s start kafka-a-1"]));
    }

    [Test]
    public async Task Run_TooFewRuns_SaysWhatWasNotTriedAndHowManyItNeeds()
    {
        var result = await ExplainAsync(Move(), TwoReplicasStop, mostRuns: 3);

        Assert.That(_ran, Has.Count.EqualTo(3));
        Assert.That(ExplainText.Notes(result), Has.Some.Match(@"^Not tried: with replication 3.* --max-runs \d has room for all\.$"));
    }

    [Test]
    public async Task Run_Cancelled_KeepsWhatIsKnown()
    {
        using var cancel = new CancellationTokenSource();

        var result = await ExplainAsync(Move(), CancelTheThird, token: cancel.Token);

        Assert.That((result.IsCancelled, result.Runs.Count), Is.EqualTo((true, 3)), "the first run, and the two that ended");
        Assert.That(Read("explain.md"),
            Does.Contain("# Without the reassignment (step 1), there is still the damage.\n\nNothing is proved"));

        Judgement CancelTheThird(Scenario scenario)
        {
            if (_ran.Count == 3)
            {
                cancel.Cancel();
            }

            cancel.Token.ThrowIfCancellationRequested();
            return TwoReplicasStop(scenario);
        }
    }

    [Test]
    public async Task Run_ClusterDoesNotStart_StopsWithTheReason()
    {
        var obstacle = new EnvironmentException("No image.", "Docker", "none", "one", "pull it");
        var explainer = new Explainer(Move(), 6, (_, _, _) => throw obstacle);

        var result = await explainer.RunAsync(CancellationToken.None);

        Assert.That((explainer.Obstacle, result.Runs.Count), Is.EqualTo((obstacle, 2)));
    }

    [TestCase(null, 4, "the loss is gone, but not the write outage. That holds for faults in site east, site west or site new.")]
    [TestCase("west", 4, "as the result advises, the damage stays. That shows with faults in site west.")]
    [TestCase("west", 2, "That is proved only for faults in site east, so the placement isn't proved yet.")]
    public async Task Run_Placement_MustLoseNothingInEachSite(string? losingSite, int runs, string answer)
    {
        var advice = ControlsTests.FixForRecords(First(TwoSites));
        var first = First(TwoSites, impact: Stalled(40, lost: 100) with { Change = advice }) with { Folder = _folder };

        var result = await ExplainAsync(first, Cluster, runs);

        Assert.That(Answer(result), Does.Contain(answer));

        Judgement Cluster(Scenario scenario)
        {
            var loses = scenario.Name == "as-it-was" || ((Target.Domains)scenario.Steps[0].Target).Names[0] == losingSite;
            return Judged(scenario, Stalled(40, loses ? 100 : 0));
        }
    }

    [Test]
    public async Task Run_HalfWorkingFaultMissesTheLeader_ProvesNothing()
    {
        const string steps = "steps: [ { after: 2s, stall-disk: { node: A } }, { after: 1s, kill: { node: B } } ]";
        var first = First(ThreeNodes + steps, leader: "combined-a-1") with { Folder = _folder };

        var result = await ExplainAsync(first, scenario => scenario.Name == "as-it-was"
            ? Judged(scenario, Stalled(30), "combined-a-1")
            : Judged(scenario, Stalled(2), "combined-b-1"));

        Assert.That(Answer(result),
            Does.StartWith("It takes the disk stall (step 1) to cause the damage. Nothing is proved about the kill"));
        Assert.That(ExplainText.Notes(result), Has.Some.Contains("Step 1 spared the node that was the quorum's leader."));
    }

    [Test]
    public async Task Fix_HalfOfTheBrokersCannotReachTheController_KillsThemAll()
    {
        var first = await ExplainedRun.OpenAsync(Stored("Outages/others/wan-cut-with-a-witness"), CancellationToken.None);

        var control = new Controls(first).With(first.Advice!).Single();

        Assert.That(Steps(control.Read), Does.Contain("1s kill kafka-b-1 kafka-b-2"));
    }

    [TestCase("combined-b-1", true)]
    [TestCase("combined-a-1", false)]
    public async Task Run_FixSparesTheLeader_CountsOnlyIfTheDamagedRepetitionDidToo(string leaderOfRepeat, bool counts)
    {
        const string steps = "steps: [ { after: 2s, isolate: { zone: a, from: { zone: [b, c] } } } ]";
        var layout = ThreeNodes.Replace("30/s", "30/s, acks: 1", StringComparison.Ordinal);
        var impact = Stalled(1, lost: 150) with { Change = new AcksAll() };
        var first = First(layout + steps, "combined-a-1", impact) with { Folder = _folder };

        var result = await ExplainAsync(first, Cluster, mostRuns: 2);

        var answer = counts ? "With acks=all, the damage is gone. Writing then stalls for 9 s." : "No fix is proved.";
        Assert.That(Answer(result), Does.Contain(answer));
        Assert.That(File.Exists(Path.Combine(Files, "fixed.yaml")), Is.EqualTo(counts));

        Judgement Cluster(Scenario scenario) => scenario.Name == "as-it-was"
            ? Judged(scenario, Stalled(1, lost: 163), leaderOfRepeat)
            : Judged(scenario, Stalled(9), "combined-b-1");
    }

    [Test]
    public async Task Run_DiskStallNowHitsTheLeaderOfCombinedNodes_ProvesNothingByLessDamage()
    {
        const string steps = "steps: [ { after: 2s, stall-disk: { node: A } }, { after: 1s, kill: { node: B } } ]";
        var first = First(ThreeNodes + steps, leader: "combined-c-1") with { Folder = _folder };

        var result = await ExplainAsync(first, scenario => scenario.Name == "as-it-was"
            ? Judged(scenario, Stalled(30), "combined-c-1")
            : Judged(scenario, Stalled(2), "combined-a-1"));

        Assert.That(Answer(result), Does.Contain("Nothing is proved about the kill"));
        Assert.That(_ran.Select(run => run.Topology.Nodes.Single(node => node.StartsFirst).Name), Is.All.EqualTo("combined-c-1"));
    }

    [Test]
    public async Task Run_OfAService_LeavesOutItsFaultsAndSaysThatItsCodeStays()
    {
        var first = await ExplainedRun.OpenAsync(Stored("Services/rare-commits"), CancellationToken.None) with { Folder = _folder };

        var result = await ExplainAsync(first, scenario => first.Judgement with { Trial = null }, mostRuns: 20);

        Assert.That(_ran.Select(scenario => scenario.Service!.Steps.Count), Has.Some.LessThan(first.Scenario.Service!.Steps.Count));
        Assert.That(ExplainText.Notes(result), Has.Some.Contains("can't change your service's code"));
    }

    [TestCase("Outages/others/slow-start-in-a-running-cluster", "against a running cluster")]
    [TestCase("Outages/stock-timeouts", "no damage to explain")]
    public void Open_RunCannotBeExplained_SaysWhy(string run, string reason) =>
        Assert.That(
            () => ExplainedRun.OpenAsync(Stored(run), CancellationToken.None),
            Throws.TypeOf<ScenarioException>().With.Message.Contains(reason));

    [Test]
    public async Task Open_FolderWithoutItsScenario_SaysSo()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "history.jsonl"), "");

        Assert.That(
            () => ExplainedRun.OpenAsync(_folder, CancellationToken.None),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("has no scenario.yaml"));
    }

    [Test]
    public async Task Latest_AGreenRunCameAfterIt_IsTheDamagedOne()
    {
        Keep("20260101T000000Z-damaged", Move().Judgement with { Verdict = Verdict.Failed });
        Keep("20260102T000000Z-green", new(Verdict.Passed, "run", "green", "Does it hold?", []));

        Assert.That(await ExplainedRun.LatestAsync(_folder, CancellationToken.None), Does.EndWith("damaged"));

        void Keep(string name, Judgement judgement) => File.WriteAllText(
            RunFiles.In(Directory.CreateDirectory(Path.Combine(_folder, name)).FullName).Verdict, VerdictFile.Of([judgement]));
    }

    private static string Stored(string run) => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", run, "history.jsonl.gz");

    private static bool HasStep(Scenario scenario, Fault fault) => scenario.Steps.Any(step => step.Fault == fault);

    private static Judgement TwoReplicasStop(Scenario scenario)
    {
        var afterKill = scenario.Topology.Topics[0].Replication == 2 ? 25 : 7;
        return Judged(scenario, Stalled(HasStep(scenario, Fault.Kill) ? afterKill : 0.2));
    }

    private static Judgement Doubted(Scenario scenario) => Judged(scenario, Stalled(0.2)) with
    {
        Verdict = Verdict.Inconclusive,
        Findings = [new("harness", Verdict.Inconclusive, "The machine was busy.", [], [])],
    };

    private static string Answer(ExplainResult result) => string.Join(' ', ExplainText.Answer(result));

    private string Read(string file) => File.ReadAllText(Path.Combine(Files, file));

    private async Task<ExplainedRun> ReplayAsync(string run) =>
        await ExplainedRun.OpenAsync(Stored($"Outages/replays/{run}"), CancellationToken.None) with { Folder = _folder };

    private ExplainedRun Move() =>
        First(BrokerDiesInAMove, impact: Stalled(30) with { Change = new ReplicaCount(3, null) }) with { Folder = _folder };

    private Task<ExplainResult> ExplainAsync(
        ExplainedRun first, Func<Scenario, Judgement> cluster, int mostRuns = Explainer.UsualRuns, CancellationToken token = default)
    {
        return new Explainer(first, mostRuns, Run).RunAsync(token);

        Task<RunResult> Run(BatchItem item, int number, CancellationToken stop)
        {
            _ran.Add(Runnable.RequireWithSteps(item.Read));
            var folder = new RunFolder(Path.Combine(Files, $"{number}"));
            return Task.FromResult(new RunResult(cluster(item.Read.Required), folder, Cancelled: false));
        }
    }
}
