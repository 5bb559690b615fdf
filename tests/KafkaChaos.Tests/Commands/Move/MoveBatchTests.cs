using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What the rehearsal of a move makes of two layouts, and what it says of its runs.</summary>
internal sealed class MoveBatchTests
{
    private const string Today = "six-servers-in-a-and-b";
    private const string Wanted = "seven-servers-with-a-tiebreaker";

    [TestCase("", "AddBroker Reassign RemoveBroker AnnounceVoters AddVoter AddVoter RemoveVoter RemoveVoter")]
    [TestCase(
        "-kraft",
        "MakeDynamic AddBroker Reassign RemoveBroker AnnounceVoters AddVoter AddVoter RemoveVoter RemoveVoter")]
    public void WholeWay_ToTwoSitesAndATiebreaker_TakesEachStageAndThenLosesEachSite(string mode, string stages)
    {
        var steps = Of(BuiltIn(Today + mode), BuiltIn(Wanted + mode)).Items[0].Read.Required.Steps;

        var faults = string.Join(' ', steps.Select(step => step.Fault));

        Assert.That(faults, Is.EqualTo($"{stages} PowerOff PowerOn PowerOff PowerOn PowerOff PowerOn"));
    }

    [Test]
    public void WayWithLosses_InTheReassignment_LosesAZoneWhileReplicasAreCopied()
    {
        var steps = Of(BuiltIn(Today), BuiltIn(Wanted)).Items[1].Read.Required.Steps;

        var stage = steps.SkipWhile(step => step.Fault != Fault.Reassign).Take(4)
            .Select(step => (step.Fault, (step.Options as FaultOptions.Reassignment)?.Waits));

        (Fault, bool?)[] expected = [(Fault.Reassign, false), (Fault.Kill, null), (Fault.Start, null), (Fault.Reassign, true)];
        Assert.That(stage, Is.EqualTo(expected));
    }

    [Test]
    public async Task Rehearsal_WithoutRoomOnTheMachine_RunsSmallerCopiesAndSaysSo()
    {
        var today = Own("a: { zookeeper: 3, kafka: 9 }, b: { kafka: 9 }", partitions: 900);
        var wanted = Own("a: { zookeeper: 1, kafka: 6 }, c: { zookeeper: 1, kafka: 6 }, d: { zookeeper: 1, kafka: 6 }", 900);

        var rehearsal = MoveBatch.Of(today, wanted, VoterMethod.Restart, hasRoom: _ => false);

        var scenario = rehearsal.Items[0].Read.Required;
        Assert.That(scenario.Topology.Brokers.Count(), Is.LessThan(18));
        Assert.That(scenario.Topology.Brokers.Select(broker => broker.Zone).Distinct().Count(), Is.EqualTo(4));
        Assert.That(RehearsalDocument.Page(await TableAsync(rehearsal), "runs"), Does.Contain("smaller copies"));
    }

    [Test]
    public void Rehearsal_WhoseCopyWouldHaveAsManyNodes_KeepsItsPartitions()
    {
        var rehearsal = MoveBatch.Of(BuiltIn(Today), BuiltIn(Wanted), VoterMethod.Restart, hasRoom: _ => false);

        Assert.That(rehearsal.Items[0].Read.Required.NotChecked, Is.Empty);
        Assert.That(SmallerCopies.Of(rehearsal.Items, hasRoom: _ => false), Is.EqualTo(rehearsal.Items));
    }

    [Test]
    public void Rehearsal_ToTheSameLayout_IsRefused() => Assert.That(
        () => Of(BuiltIn(Today), BuiltIn(Today)),
        Throws.InstanceOf<ScenarioException>().With.Message.Contains("nothing to rehearse"));

    [TestCase(BatchOutcome.Passed, BatchOutcome.Passed, "The cluster can move", "a power loss of each site")]
    [TestCase(BatchOutcome.Passed, BatchOutcome.NotRun, "This doesn't tell", "each-stage did not run")]
    [TestCase(BatchOutcome.Inconclusive, BatchOutcome.Passed, "This doesn't tell", "whole-way is inconclusive")]
    [TestCase(BatchOutcome.Passed, BatchOutcome.Damaged, "The move from", "is not safe")]
    [TestCase(BatchOutcome.Failed, BatchOutcome.NotRun, "The move from", "is not safe: whole-way failed")]
    public async Task Headline_UnlessBothRunsPassed_PromisesNothing(
        BatchOutcome whole, BatchOutcome lossy, string start, string part)
    {
        var table = await TableAsync(Of(BuiltIn(Today), BuiltIn(Wanted)), whole, lossy);

        Assert.That(table.Headline, Does.StartWith(start).And.Contain(part));
    }

    [TestCase(BatchOutcome.Passed, BatchOutcome.Passed, ExitCode.Passed)]
    [TestCase(BatchOutcome.Passed, BatchOutcome.Inconclusive, ExitCode.Inconclusive)]
    [TestCase(BatchOutcome.Passed, BatchOutcome.Damaged, ExitCode.Failed)]
    [TestCase(BatchOutcome.Damaged, BatchOutcome.Inconclusive, ExitCode.Failed)]
    [Slow]
    public async Task ExitCode_OfAMove_IsAFailureAfterAnyDamage(BatchOutcome whole, BatchOutcome lossy, int code)
    {
        var rehearsal = Of(BuiltIn(Today), BuiltIn(Wanted));
        var result = ResultOf(rehearsal, whole, lossy);

        var table = await rehearsal.ReadAsync(result, CancellationToken.None);

        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(code));
        var ifCancelled = code == ExitCode.Failed ? code : ExitCode.Cancelled;
        Assert.That(ExitCode.Of(table.Conclude(result with { IsCancelled = true })), Is.EqualTo(ifCancelled));
    }

    [TestCase(BatchOutcome.Passed, 0), TestCase(BatchOutcome.Damaged, 1)]
    public async Task Reports_OfAMoveWhoseRunsAllPassed_HaveAFailureAfterAnyDamage(BatchOutcome lossy, int failures)
    {
        var rehearsal = Of(BuiltIn(Today), BuiltIn(Wanted));
        var runs = ResultOf(rehearsal, BatchOutcome.Passed, lossy);
        var table = await rehearsal.ReadAsync(runs, CancellationToken.None);

        var result = table.Conclude(runs);

        var messages = XDocument.Parse(JUnitReport.Of(result)).Descendants("failure").Select(failure => failure.Value);
        Assert.That(messages, Is.EqualTo(Enumerable.Repeat(table.Headline, failures)));
        Assert.That(GitHubReport.Annotations(result), Has.Exactly(failures).StartsWith("::error "));
        Assert.That(GitHubReport.Summary(result).Split('\n'), Has.Exactly(failures).EqualTo(Markdown.Text(table.Headline)));
    }

    [TestCase(1, true), TestCase(2, false)]
    public async Task Reports_OfAMoveWithARunLeftOut_DoNotSayThatItPassed(int runs, bool isIncomplete)
    {
        var rehearsal = Of(BuiltIn(Today), BuiltIn(Wanted));
        var passed = ResultOf(rehearsal, [.. Enumerable.Repeat(BatchOutcome.Passed, runs)]);

        var result = (await rehearsal.ReadAsync(passed, CancellationToken.None)).Conclude(passed);

        Assert.That(result.Headline, isIncomplete ? Does.Not.Contain("passed") : Does.Contain("passed"));
        Assert.That(ExitCode.Of(result), Is.EqualTo(isIncomplete ? ExitCode.Inconclusive : ExitCode.Passed));
        var errors = XDocument.Parse(JUnitReport.Of(result)).Descendants("testcase")
            .Where(test => (string?)test.Attribute("name") == "safe")
            .Elements("error");
        Assert.That(errors.Select(error => error.Value), Has.Exactly(isIncomplete ? 1 : 0).StartsWith("This doesn't tell"));
        Assert.That(GitHubReport.Annotations(result), Has.Exactly(isIncomplete ? 1 : 0).Contains("This doesn't tell"));
    }

    [Test]
    public async Task Headline_OfALayoutWithoutATiebreaker_NamesTheSiteThatItCannotLose()
    {
        var rehearsal = Of(BuiltIn(Today), BuiltIn("six-servers-in-a-and-c"));

        var table = await TableAsync(rehearsal, BatchOutcome.Passed, BatchOutcome.Passed);

        Assert.That(table.Headline, Does.Contain("It still can't lose site east").And.Not.Contain("each site"));
    }

    private static Layout BuiltIn(string name) =>
        Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", $"{name}.yaml"), out _)!;

    private static Task<UpgradeTable> TableAsync(MoveRehearsal rehearsal, params BatchOutcome[] outcomes) =>
        rehearsal.ReadAsync(ResultOf(rehearsal, outcomes), CancellationToken.None);

    private static BatchResult ResultOf(MoveRehearsal rehearsal, params BatchOutcome[] outcomes)
    {
        var summary = new RunSummary("Ended.", null, null);
        var entries = rehearsal.Items.Zip(outcomes, (item, outcome) => new BatchEntry(item.Name, [RunOf(item.Name, outcome)]));
        return new BatchResult(MoveBatch.Name, DateTimeOffset.UnixEpoch, TimeSpan.Zero, [.. entries], false);

        // An inconclusive run without a verdict is one that the machine has cut short.
        BatchRun RunOf(string name, BatchOutcome outcome) => new(1, outcome, summary, TimeSpan.Zero, outcome == BatchOutcome.Inconclusive
            ? FakeRuns.Judgement(name, FakeRuns.Finding("harness", Verdict.Inconclusive))
            : null);
    }

    private static MoveRehearsal Of(Layout today, Layout wanted) =>
        MoveBatch.Of(today, wanted, VoterMethod.Restart, hasRoom: _ => true);

    private static Layout Own(string zones, int partitions)
    {
        var text = $$"""
            zones: { {{zones}} }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper }
            topics: { events: { partitions: {{partitions}}, replication: 3, min.insync.replicas: 2 } }
            """;
        return new("mine", null, (YamlMap)YamlDocument.Parse(text, "mine.yaml", new Problems())!);
    }
}
