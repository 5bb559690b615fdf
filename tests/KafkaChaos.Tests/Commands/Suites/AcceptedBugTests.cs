using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A line under <c>accepted</c> that names a known bug, from <c>init</c> to the night and the upgrade.</summary>
internal sealed class AcceptedBugTests
{
    private const string Line = "{ bug: ZOOKEEPER-4712, release: 3.8.6 }";
    private const string OtherLine = "{ bug: ZOOKEEPER-4394, release: 3.8.6 }";
    private const string Dirty = "{ bug: ZOOKEEPER-1549, release: 3.9.4 }";
    private const string OldEpoch = "{ bug: ZOOKEEPER-2354, release: 3.9.4 }";
    private const string Suite = "resilience/nightly.yaml";
    private const string Init = $"kafkachaos init --ci none {TeamRepository.Places}";

    [TestCase(Line, "3.8.6", "zookeeper-4712", ExitCode.Passed)]
    [TestCase(Line, "3.8.6", "zookeeper-4712-digest", ExitCode.Passed)]
    [TestCase(Dirty, "3.9.4", "zookeeper-1549", ExitCode.Passed)]
    [TestCase(OldEpoch, "3.9.4", "zookeeper-2354", ExitCode.Passed)]
    [TestCase(OldEpoch, "3.9.4", "zookeeper-1549", ExitCode.Failed)]
    [TestCase("", "3.9.4", "zookeeper-2354", ExitCode.Failed)]
    [TestCase("", "3.8.6", "zookeeper-4712", ExitCode.Failed)]
    [TestCase(Line, "3.8.4", "zookeeper-4712", ExitCode.Failed)]
    [TestCase("{ bug: ZOOKEEPER-4712, release: 3.8.6, until: 2020-01-31 }", "3.8.6", "zookeeper-4712", ExitCode.Failed)]
    [TestCase(Line, "3.8.6", "zookeeper-4925", ExitCode.Failed)]
    [TestCase(Line, "3.8.6", "../Defects/skipped-transaction", ExitCode.Failed)]
    [Slow]
    public async Task Night_WithAFailedRun_PassesOnlyForThatBugOnThatRelease(string line, string version, string run, int code)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync($"KnownBugs/{run}/history.jsonl.gz");

        var result = await NightAsync(PlanOf(line, version), judgement);

        Assert.That(ExitCode.Of(result), Is.EqualTo(code));
        Assert.That(result.Entries[0].Reasons[1], code == 0 ? Does.EndWith($"{run.Split('-')[1]} (nightly.yaml:2).") : Does.Not.Contain("accepts"));
    }

    [TestCase(Line, ExitCode.Failed)]
    [TestCase($"{Line}, {OtherLine}", ExitCode.Passed)]
    public async Task Night_WithTwoBugsInOneCheck_NeedsALineForEach(string lines, int code)
    {
        var ofBoth = FakeRuns.Finding("invariants", Verdict.Failed) with { KnownBugs = ["ZOOKEEPER-4712", "ZOOKEEPER-4394"] };

        var result = await NightAsync(PlanOf(lines, "3.8.6"), FakeRuns.Judgement("a", ofBoth));

        Assert.That(ExitCode.Of(result), Is.EqualTo(code));
    }

    [TestCase(Verdict.Failed, BatchOutcome.Failed)]
    [TestCase(Verdict.Inconclusive, BatchOutcome.Inconclusive)]
    public async Task Night_WithAnotherObjectionBesideTheBug_TellsThat(Verdict other, BatchOutcome outcome)
    {
        var ofBug = FakeRuns.Finding("invariants", Verdict.Failed) with { KnownBugs = ["ZOOKEEPER-4712"] };

        var result = await NightAsync(PlanOf(Line, "3.8.6"), FakeRuns.Judgement("a", ofBug, FakeRuns.Finding("locks", other)));

        Assert.That((result.Outcome, result.Entries[0].Decisive!.Summary.Check), Is.EqualTo((outcome, "locks")));
    }

    [TestCase("3.8.6", "Accepted: ZOOKEEPER-4712 on ZooKeeper 3.8.6 (nightly.yaml:2). ZooKeeper 3.9.3 fixes it.")]
    [TestCase("3.9.2", "now runs ZooKeeper 3.9.2, which has that bug, too")]
    [TestCase("3.9.3", "No longer needed: ZOOKEEPER-4712 on ZooKeeper 3.8.6")]
    public async Task Night_WithoutTheBug_CallsTheLineNeedlessOnlyAfterAnUpgrade(string version, string sentence)
    {
        var result = await new FakeRuns().RunAsync(PlanOf(Line, version));

        Assert.That(result.Accepted.Single(), Does.Contain(sentence));
        Assert.That(result.Entries[0].Reasons, Is.Empty);
    }

    [TestCase("{ bug: ZOOKEEPER-4712 }", "release: missing")]
    [TestCase("{ release: 3.8.6 }", "bug: missing")]
    [TestCase("{ bug: ZOOKEEPER-4721, release: 3.8.6 }", "ZOOKEEPER-4712")]
    [TestCase("{ bug: ZOOKEEPER-4712, release: 3.9.4 }", "ZooKeeper 3.9.4 doesn't have ZOOKEEPER-4712")]
    [TestCase("{ bug: ZOOKEEPER-4712, release: 3.8.6, site: east }", "site")]
    public void Suite_WithAWrongLine_IsRefused(string line, string message)
    {
        var (input, _) = BatchFile.Read(SuiteWith(line), BuiltIns.Named);

        Assert.That(input.HasErrors, Is.True);
        Assert.That(input.Problems.Select(problem => $"{problem}"), Has.Some.Contains(message));
    }

    [Test]
    [SecondTier]
    public async Task Init_OnAReleaseWithTheBug_WarnsAndAcceptsItOnlyByTheOption()
    {
        var ensemble = TeamRepository.Ensemble(1, 2, 3).Replace("3.9.4", "3.8.6", StringComparison.Ordinal);
        using var repository = new TeamRepository().With(("compose.yaml", ensemble));

        var warned = await repository.TypeAsync($"{Init} --verbose");
        Assert.That(warned, Does.Contain("The nightly job tests ZooKeeper 3.8.6, and may meet its bug ZOOKEEPER-4712"));
        Assert.That(repository.TextOf(Suite), Does.Not.Contain("accepted"));

        var unfixed = $"  - {Dirty}\n  - {OldEpoch}\n".Replace("3.9.4", "3.8.6", StringComparison.Ordinal);
        var command = warned.Split('\n').Single(line => line.Contains("init --accept-bugs", StringComparison.Ordinal));
        var gate = await repository.TypeAsync($"{command} >/dev/null; {command} >/dev/null; {TeamRepository.Gate} --verbose");
        Assert.That(repository.TextOf(Suite), Does.EndWith($"accepted:\n{unfixed}  - {OtherLine}\n  - {Line}\n"));
        Assert.That(gate, Does.Contain("Accepted: ZOOKEEPER-4712 on ZooKeeper 3.8.6"));

        var upgraded = await repository.TypeAsync($"sed -i s/3.8.6/3.9.4/ compose.yaml; {Init}; kafkachaos validate {Suite}");
        Assert.That(upgraded, Does.Contain("No longer needed: ZOOKEEPER-4712").And.Not.Contain("its bug ZOOKEEPER-4712"));
        Assert.That(upgraded, Does.Contain("which has that bug, too, so change the release"));
    }

    [Test]
    [SecondTier]
    public async Task Init_WithBothOptionsOnAnExistingSuite_AddsHarmsAndBugs()
    {
        const string TeamsInit = $"{TwoBuildingTeam.Init} {TwoBuildingTeam.Options}";
        using var repository = new TeamRepository().With(TwoBuildingTeam.Files);

        await repository.TypeAsync($"{TeamsInit}; {TeamsInit} --accept-harm --accept-bugs");

        Assert.That(repository.TextOf(Suite), Does.Contain("harm: stops").And.Contain(Line));
    }

    private static SourceFile SuiteWith(string line) =>
        new("nightly.yaml", $"scenarios: {ReleaseVariant.OfZooKeeper}\naccepted: [{line}]");

    private static BatchPlan PlanOf(string line, string version)
    {
        var (input, file) = BatchFile.Read(SuiteWith(line), BuiltIns.Named);
        var (verb, options) = (new Verb("run", ""), new BatchOptions());
        options.AddTo(verb);
        return options.Plan(verb.Parse($"--at-once 1 --version zookeeper:{version}"), "nightly", input.Items, false, file);
    }

    private static Task<BatchResult> NightAsync(BatchPlan plan, Judgement judgement) => new FakeRuns()
        .With(plan.Items.Single().Read.Required.Name, () => FakeRuns.Result(judgement with { Folder = null }))
        .RunAsync(plan);
}
