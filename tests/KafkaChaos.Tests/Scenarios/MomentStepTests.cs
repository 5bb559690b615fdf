using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>Steps that aim at a moment, undos that don't wait, and rounds whose nodes play parts.</summary>
internal sealed class MomentStepTests
{
    private const string Kill = "{ after: 1s, kill: { part: first } }";
    private const string AtElection = "{ when: election, within: 5s, kill: { part: second } }";
    private const string StartBoth = "{ after: 1s, start: { part: [first, second] } }";

    [TestCase("election")]
    [TestCase("{ moment: diff, of: { zone: [a] } }")]
    [TestCase("{ log: 'a: [b] #c', until: '\"done\"', of: { role: controller } }")]
    public void Moment_Written_IsReadAsTheSame(string condition)
    {
        var written = StepText.Of(Read(Sample.Steps($"{{ when: {condition}, within: 5s, kill: {{ zone: a }} }}")).Steps[0]);

        var step = Read(Sample.Steps(written)).Steps[0];

        Assert.That(step.Moment, Is.Not.Null);
        Assert.That(StepText.Of(step), Is.EqualTo(written));
        Assert.That(step.Moment.Of is not null, Is.EqualTo(condition.Contains("of:", StringComparison.Ordinal)));
    }

    [TestCase("{ moment: §elektion }", "when.moment", "did you mean election?")]
    [TestCase("{ moment: diff, until: §done }", "when.until", "belongs to log")]
    [TestCase("{ acknowledged: 5, of: §{ zone: a } }", "when.of", "belongs to moment or log")]
    [TestCase("{ moment: diff, to: §2 }", "when.to", "belongs to isr-shrunk")]
    [TestCase("§{ moment: diff, of: { node: kafka-a-1 } }", "when", "only ZooKeeper servers have the moment diff")]
    [TestCase("§{ moment: log-loading, of: { role: zookeeper-leader } }", "when", "only brokers")]
    [TestCase("{ log: §\"Shutting down\\nclosed\" }", "when.log", "line break")]
    [TestCase("{ log: Shutting down, until: §\"all\\nclosed\" }", "when.until", "line break")]
    public void Moment_ThatNoRunCouldSee_IsRefused(string condition, string key, string words) => Sample.HasOneProblem(
        Sample.Steps($"{{ when: {condition}, within: 5s, kill: {{ zone: a }} }}"), $"steps[0].{key}", words);

    [TestCase("kill: { zone: a }", "{ moment: election, of: { same-as: outage } }", ExpectedResult = false)]
    [TestCase("kill: { role: zookeeper-leader }", "{ moment: election, of: { same-as: outage } }", ExpectedResult = false)]
    [TestCase("pause: { zone: a }", "{ log: Notification, of: { zone: a } }", ExpectedResult = false)]
    [TestCase("kill: { role: voters }", "election", ExpectedResult = false)]
    [TestCase("kill: { zone: a }", "election", ExpectedResult = true)]
    [TestCase("kill: { role: zookeeper-leader }", "{ moment: election, of: { role: zookeeper-leader } }", ExpectedResult = true)]
    [TestCase("stop: { zone: a }", "{ log: Shutting down, of: { same-as: outage } }", ExpectedResult = true)]
    public bool Moment_AfterAFault_IsValidOnlyIfANodeCanStillLogIt(string fault, string condition)
    {
        var read = Sample.Read(AfterOutage(fault, condition));

        Assert.That(read.Problems.Where(problem => problem.Severity == Severity.Error), Has.All.Property("Message").Contains("can't come"));
        return read.Scenario is not null;
    }

    [TestCase("{ moment: election, of: { same-as: outage } }")]
    [TestCase("{ log: \"Shutting down\\nclosed\" }")]
    public void Moment_ThatCannotCome_StillOpensInAStoredRun(string condition)
    {
        var text = AfterOutage("kill: { zone: a }", condition);

        Assert.That(Sample.Read(text).Scenario, Is.Null);
        Assert.That(ScenarioReader.ReadKept(text, "scenario.yaml", topology: null).Scenario, Is.Not.Null);
    }

    [TestCase("{ when: election, §of: { zone: b }, within: 5s, kill: { zone: a } }", "of", "when")]
    [TestCase("{ after: 1s, restart: { zone: a }, §wait: nothing }", "wait", "restart")]
    public void Key_BesideTheMapThatTakesIt_IsSentThere(string step, string key, string owner) =>
        Sample.HasOneProblem(Sample.Steps(step), $"steps[0].{key}", $"move it into {owner}");

    [TestCase("3.4.14", "diff", ExpectedResult = false)]
    [TestCase("3.4.14", "election", ExpectedResult = true)]
    [TestCase("3.5.10", "diff", ExpectedResult = true)]
    public bool Moment_OnAnOldZooKeeper_IsValidOnlyIfThatLogsItsEnd(string version, string moment)
    {
        var text = Sample.Steps($"{{ when: {moment}, within: 5s, kill: {{ zone: a }} }}");
        return Sample.Read(text.Replace("3.9.4", version, StringComparison.Ordinal)).Scenario is not null;
    }

    [TestCase("3.5.2", "snapshot", ExpectedResult = false)]
    [TestCase("3.5.2", "truncation", ExpectedResult = true)]
    [TestCase("3.6.0", "snapshot", ExpectedResult = true)]
    public bool Moment_OnAnOldKRaft_IsValidOnlyIfThatLogsItButOpensInAStoredRun(string version, string moment)
    {
        var text = $$"""
            question: A test's own.
            topology:
              zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
              kafka: { version: {{version}}, metadata: kraft }
              topics: { orders: { partitions: 1, replication: 3, min.insync.replicas: 2 } }
            load: { rate: 10/s }
            steps: [{ when: {{moment}}, within: 5s, kill: { zone: a } }]
            """;

        Assert.That(ScenarioReader.ReadKept(text, "scenario.yaml", topology: null).Scenario, Is.Not.Null);
        return Sample.Read(text).Scenario is not null;
    }

    [Test]
    public void WaitNothing_OnEveryUndo_IsAnOptionThatIsWrittenAgain()
    {
        var written =
            from undo in FaultKind.Undos
            let step = new Step(null, TimeSpan.Zero, undo.Fault, Target.Zone("a")) { Options = new FaultOptions.Unawaited() }
            select StepText.Of(step);
        var start = Read(Sample.With("same-as: outage", "same-as: outage, wait: nothing")).Steps[1];

        Assert.That(written.ToList(), Has.Count.EqualTo(8).And.All.Contains("wait: nothing"));
        Assert.That(start.Options, Is.TypeOf<FaultOptions.Unawaited>());
    }

    [Test]
    public void Parts_InSixRoundsOfThreeNodes_HaveEveryOrder()
    {
        var steps = Read(Rounds(6, "", Kill, AtElection, StartBoth)).Steps;

        var casts = steps.Chunk(3).Select(round => (First: NodeOf(round[0]), Second: NodeOf(round[1]))).ToList();

        Assert.That(casts, Is.Unique.And.Count.EqualTo(6));
        Assert.That(casts.Take(3).Select(cast => cast.First), Is.Unique.And.All.StartsWith("zookeeper"));
    }

    [Test]
    public void Parts_OfOtherSeeds_BeginWithEveryNode()
    {
        var first = Enumerable.Range(1, 20).Select(seed => NodeOf(Read(Rounds(1, $"seed: {seed}", Kill)).Steps[0]));

        Assert.That(first.Distinct().Count(), Is.EqualTo(3));
    }

    [TestCase("parts: §[a, b, c], among: { zone: a }", "part: a", "parts", "there are only 2")]
    [TestCase("parts: [a], among: §{ role: controller }", "part: a", "among", "only a run can tell")]
    [TestCase("among: §{ zone: a }", "zone: a", "among", "belongs to parts")]
    [TestCase("parts: [old]", "part: §odl", "steps[0].kill.part", "allowed: old")]
    public void Parts_ThatCannotBePlayed_AreRefused(string parts, string target, string key, string words) => Sample.HasOneProblem(
        Sample.Steps($"{{ repeat: 1, {parts}, steps: [{{ after: 1s, kill: {{ {target} }} }}] }}"), $"steps[0].{key}", words);

    [TestCase("tests: release", 3, 6)]
    [TestCase("", null, null)]
    public void Round_WithAMoment_CanBeCutShortOnlyInATestOfARelease(string key, int? first, int? second)
    {
        var steps = Read(Rounds(2, key, Kill, AtElection, StartBoth)).Steps;

        Assert.That(steps.Select(step => step.RoundEnd), Is.EqualTo([null, first, null, null, second, null]));
    }

    [Test]
    public void Round_ThatLeavesAFaultBehind_IsRefusedInATestOfARelease() => Assert.That(
        Sample.Read(Rounds(1, "tests: release", Kill, AtElection)).Problems.Single().Message,
        Does.Contain("has a fault when it ends"));

    [TestCase(true, "whose records are meant to expire")]
    [TestCase(false, "wrote nothing to expiring")]
    public void IdleTopic_WithAShortRetention_IsFilledOnlyInATestOfARelease(bool testsRelease, string words)
    {
        var scenario = BuiltInScenarios.Read(ReleaseVariant.OfRecoveringReplicas)!.Required with { TestsRelease = testsRelease };

        Assert.That(scenario.ExpiringTopics.Select(topic => topic.Name), testsRelease ? Is.EqualTo(["expiring"]) : Is.Empty);
        Assert.That(Unwritten.Of(scenario).Single(), Does.Contain(words));
    }

    private static string Rounds(int count, string key, params string[] steps) => $"{key}\n" + Sample.Steps(
        $"{{ repeat: {count}, parts: [first, second], among: {{ role: voters }}, steps: [{string.Join(", ", steps)}] }}");

    private static string AfterOutage(string fault, string condition) => Sample.Steps(
        $"{{ after: 1s, as: outage, {fault} }}", $"{{ when: {condition}, within: 5s, kill: {{ node: kafka-b-1 }} }}");

    private static string NodeOf(Step step) => ((Target.Nodes)step.Target).Names.Single();

    private static Scenario Read(string text)
    {
        var read = Sample.Read(text);
        Assert.That(read.Problems, Is.Empty);
        return read.Required;
    }
}
