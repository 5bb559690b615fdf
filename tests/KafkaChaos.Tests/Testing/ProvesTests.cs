using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;
using NUnit.Framework.Internal;

namespace KafkaChaos.Tests.Testing;

/// <summary>Each constraint, on real runs that prove it, refute it, or say nothing about it.</summary>
internal sealed class ProvesTests
{
    private const string WithoutMajority = "five-voters-listed-three-run";
    private const string Inconclusive = "others/late-retransmission";
    private const string LateOnABusyMachine = "others/node-pool-drain-does-not-wait";

    [TestCase(nameof(Proves.QuorumSurvived), "offsets-with-one-replica", true)]
    [TestCase(nameof(Proves.QuorumSurvived), WithoutMajority, false)]
    [TestCase(nameof(Proves.QuorumLost), WithoutMajority, true)]
    [TestCase(nameof(Proves.ControllerElected), "offsets-with-one-replica", true)]
    [TestCase(nameof(Proves.ControllerElected), "all-brokers-lose-power", false)]
    [TestCase(nameof(Proves.PartitionLeadersElected), "coordinator-loses-power", true)]
    [TestCase(nameof(Proves.PartitionLeadersElected), WithoutMajority, false)]
    [TestCase(nameof(Proves.ProducersContinued), "coordinator-loses-power", true)]
    [TestCase(nameof(Proves.ProducersContinued), "cut-clients-off-from-a-leader", false)]
    [TestCase(nameof(Proves.NoRecordLost), "coordinator-loses-power", true)]
    [TestCase(nameof(Proves.NoRecordLost), "all-brokers-lose-power", false)]
    [TestCase(nameof(Proves.NoRecordLost), LateOnABusyMachine, true)]
    [TestCase(nameof(Proves.NoDamage), "coordinator-loses-power", true)]
    [TestCase(nameof(Proves.NoDamage), WithoutMajority, false)]
    public async Task Constraint_OnAStoredRun_SaysWhatHappened(string name, string run, bool holds) =>
        Assert.That(Named(name).ApplyTo(await StoredOutages.JudgeAsync(run)).IsSuccess, Is.EqualTo(holds));

    [TestCase(nameof(Proves.QuorumLeaderElected), "offsets-with-one-replica")]
    [TestCase(nameof(Proves.PartitionLeadersElected), "cut-clients-off-from-a-leader")]
    [TestCase(nameof(Proves.NoRecordLost), Inconclusive)]
    [TestCase(nameof(Proves.NoRecordLost), "others/host-exit-beside-a-stall")]
    [TestCase(nameof(Proves.NoDamage), Inconclusive)]
    [TestCase(nameof(Proves.NoDamage), LateOnABusyMachine)]
    public async Task Constraint_WithoutEvidence_IsNotGreenEvenIfNegated(string name, string stored)
    {
        var run = (await StoredOutages.ReadAsync(stored)).AllowingOutages().Judge();

        Assert.Throws<InconclusiveRunException>(() => Named(name).ApplyTo(run));
        Assert.Throws<InconclusiveRunException>(() => (!Named(name)).ApplyTo(run));
        Assert.Throws<InconclusiveException>(() => Named(name).OrInconclusive.ApplyTo(run));
    }

    [TestCase(nameof(Proves.ProducersContinued))]
    [TestCase(nameof(Proves.PartitionLeadersElected))]
    [TestCase(nameof(Proves.NoRecordLost))]
    [TestCase(nameof(Proves.NoDamage))]
    public async Task Constraint_ATopicWithoutATwinStopped_IsNotGreen(string name)
    {
        var stored = await StoredOutages.ReadAsync("coordinator-loses-power");
        var events = stored.History.Events.SelectMany(recorded =>
            recorded is FaultApplied ? [recorded, new TwinsMissing(["scratch"]) { At = recorded.At }] : new[] { recorded });

        var run = (stored with { History = new History(events).Without(_ => false) }).Judge();

        Assert.That(run.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(() => Named(name).ApplyTo(run), Throws.TypeOf<InconclusiveRunException>().With.Message.Contains("scratch"));
    }

    [TestCase(30, false), TestCase(80, true)]
    public async Task ProducersContinuedWithin_APauseOfAMinute_IsHeldToTheLimit(int seconds, bool holds)
    {
        var constraint = Proves.ProducersContinuedWithin(TimeSpan.FromSeconds(seconds));

        Assert.That(constraint.ApplyTo(await StoredOutages.JudgeAsync("stock-timeouts")).IsSuccess, Is.EqualTo(holds));
    }

    [Test]
    public async Task Failure_HasTheValuesTheWhyAndTheDo()
    {
        using var message = new TextMessageWriter();

        Proves.QuorumSurvived.ApplyTo(await StoredOutages.JudgeAsync(WithoutMajority)).WriteMessageTo(message);

        Assert.That($"{message}", Does.Contain("But was:  Survived = False").And.Contain("why: ").And.Contain("do: "));
    }

    // The fixture then adds neither the result nor its advice to expect the damage.
    [TestCase(Verdict.Failed, true, true)]
    [TestCase(Verdict.Failed, false, false)]
    [TestCase(Verdict.Passed, true, false)]
    public async Task HasFailedBy_AfterAConstraint_HoldsOnlyIfThatShowedAFailedVerdict(Verdict verdict, bool isSameRun, bool expected)
    {
        var run = await StoredOutages.JudgeAsync("all-brokers-lose-power") with { Verdict = verdict, Report = "/runs/report-1.html" };
        bool hasFailed;

        using (new TestExecutionContext.IsolatedContext())
        {
            try
            {
                Assert.That(run, Proves.NoRecordLost);
            }
            catch (AssertionException failure)
            {
                TestExecutionContext.CurrentContext.CurrentResult.RecordException(failure);
            }

            hasFailed = TestReports.HasFailedBy(isSameRun ? run : run with { Report = "/runs/report.html" });
        }

        Assert.That(hasFailed, Is.EqualTo(expected));
    }

    [TestCase(Verdict.Inconclusive, ReasonCodes.HostOverloaded, 2)]
    [TestCase(Verdict.Inconclusive, null, 1)]
    [TestCase(Verdict.Failed, null, 1)]
    public void RetryIfOverloaded_ARedTest_RunsAgainOnlyForThatReason(Verdict verdict, string? reason, int runs)
    {
        var red = new RedTest(new(verdict, "", "", "", [new("harness", verdict, "", [], []) { ReasonCode = reason }]));
        NUnit.Framework.Interfaces.ICommandWrapper retry = new RetryIfOverloadedAttribute();

        using (new TestExecutionContext.IsolatedContext())
        {
            retry.Wrap(red).Execute(TestExecutionContext.CurrentContext);
        }

        Assert.That(red.Runs, Is.EqualTo(runs));
    }

    private static Proves Named(string name) => (Proves)typeof(Proves).GetProperty(name)!.GetValue(null)!;

    private sealed class RedTest(Judgement run)
        : NUnit.Framework.Internal.Commands.TestCommand(TestExecutionContext.CurrentContext.CurrentTest)
    {
        public int Runs { get; private set; }

        public override TestResult Execute(TestExecutionContext context)
        {
            Runs++;
            Assert.That(run, Proves.NoDamage);
            return context.CurrentResult;
        }
    }
}
