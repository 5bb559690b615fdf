using System.Collections.Concurrent;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.FakeRuns;

namespace KafkaChaos.Tests.Commands;

public sealed class BatchTests
{
    private static readonly BatchItem[] Three = [Item("a"), Item("b"), Item("c")];

    private static BatchPlan Plan => new("suite", Three);

    [TestCase(new[] { Verdict.Passed, Verdict.Passed }, ExitCode.Passed)]
    [TestCase(new[] { Verdict.Inconclusive, Verdict.Passed }, ExitCode.Inconclusive)]
    [TestCase(new[] { Verdict.Failed, Verdict.Inconclusive }, ExitCode.Failed)]
    public async Task TheWorstRunDecides(Verdict[] verdicts, int code)
    {
        var result = await new FakeRuns().With("a", verdicts[0]).With("c", verdicts[1]).RunAsync(Plan);
        Assert.That(ExitCode.Of(result), Is.EqualTo(code));
    }

    [Test]
    public async Task ARunThatCannotStartWeighsMoreThanDoubtAndLessThanAFailure()
    {
        var runs = new FakeRuns().With("a", Verdict.Inconclusive).With("b", () => throw new EnvironmentException("No room.", "/", "1 MB", "2 MB", "make room"));
        var result = await runs.RunAsync(Plan);
        Assert.That(ExitCode.Of(result), Is.EqualTo(ExitCode.Environment));
        Assert.That(result.Entries[1].Reasons, Is.EqualTo((string[])["No room.", "/: 1 MB", "make room"]));
        Assert.That(ExitCode.Of(await runs.With("c", Verdict.Failed).With("b", () => throw new EnvironmentException("", "", "", "", "")).RunAsync(Plan)), Is.EqualTo(ExitCode.Failed));
    }

    [Test]
    public async Task Run_LosesItsVerdictUnderLoad_IsNotSaidToHaveNotStarted()
    {
        var full = new EnvironmentException("No verdict.", "/", "No space left", "", "") { HadRunBegun = true };

        var result = await new FakeRuns().With("a", () => throw full).RunAsync(Plan);

        Assert.That(result.Headline, Is.EqualTo("1 of 3 scenarios is inconclusive, 2 passed."));
        Assert.That(Night.Of(result, ".").Runs[0].Reason, Is.EqualTo("No verdict. /: No space left"));
        Assert.That(ExitCode.Of(result), Is.EqualTo(ExitCode.Environment));
    }

    [Test]
    public async Task AMistakeOfThisProgramEndsOneRunAndNotTheBatch()
    {
        var runs = new FakeRuns().With("a", () => throw new InvalidOperationException("a bug"));
        var result = await runs.RunAsync(Plan);
        Assert.That(runs.Ran, Is.EqualTo((string[])["a", "b", "c"]));
        Assert.That((result.Entries[0].Outcome, ExitCode.Of(result)), Is.EqualTo((BatchOutcome.NotStarted, ExitCode.Environment)));
        Assert.That(result.Entries[0].Reasons, Has.Some.Contains("a bug"));
    }

    [Test]
    public async Task NothingRunProvesNothing()
    {
        Assert.That(ExitCode.Of(await new FakeRuns().RunAsync(new BatchPlan("suite", []))), Is.EqualTo(ExitCode.Inconclusive));
        var skipped = await new FakeRuns().RunAsync(new BatchPlan("suite", [Item("a") with { Skipped = "No." }]));
        Assert.That((ExitCode.Of(skipped), skipped.Headline), Is.EqualTo((ExitCode.Inconclusive, "The scenario was skipped.")));
    }

    [Test]
    public async Task ARunThatIsCancelledEndsTheBatchWithWhatRan()
    {
        using var stop = new CancellationTokenSource();
        var runs = new FakeRuns().With("b", () =>
        {
            stop.Cancel();
            return Result(Judgement("b", Finding("completed", Verdict.Inconclusive)), cancelled: true);
        });
        var result = await runs.RunAsync(Plan, token: stop.Token);
        Assert.That(runs.Ran, Is.EqualTo((string[])["a", "b"]));
        Assert.That(ExitCode.Of(result), Is.EqualTo(ExitCode.Cancelled));
        Assert.That(result.Entries.Select(entry => entry.Outcome), Is.EqualTo((BatchOutcome[])[BatchOutcome.Passed, BatchOutcome.NotRun, BatchOutcome.NotRun]));
    }

    [Test]
    public async Task Run_CancelledAfterItsFinalRead_KeepsItsVerdict()
    {
        using var stop = new CancellationTokenSource();
        var runs = new FakeRuns().With("b", () =>
        {
            stop.Cancel();
            var failed = Judgement("b", Finding("completed", Verdict.Passed), Finding("lost", Verdict.Failed));
            return Result(failed, cancelled: true);
        });

        var result = await runs.RunAsync(Plan, token: stop.Token);

        BatchOutcome[] outcomes = [BatchOutcome.Passed, BatchOutcome.Failed, BatchOutcome.NotRun];
        Assert.That(result.Entries.Select(entry => entry.Outcome), Is.EqualTo(outcomes));
    }

    [Test]
    public async Task Run_CancelledAfterItHasProvedAFailure_Fails()
    {
        using var stop = new CancellationTokenSource();
        var proved = Judgement("b", Finding("completed", Verdict.Inconclusive), Finding("invariants", Verdict.Failed));
        var runs = new FakeRuns().With("b", () =>
        {
            stop.Cancel();
            return Result(proved, cancelled: true);
        });

        var result = await runs.RunAsync(Plan, token: stop.Token);

        Assert.That(result.Headline, Is.EqualTo("1 of 3 scenarios failed, 1 passed, 1 did not run."));
        Assert.That(ExitCode.Of(result), Is.EqualTo(ExitCode.Failed));
    }

    [TestCase(Verdict.Failed, ExitCode.Failed)]
    [TestCase(Verdict.Inconclusive, ExitCode.Cancelled)]
    [TestCase(Verdict.Passed, ExitCode.Cancelled)]
    public void ExitCode_OfOneCancelledRun_TellsOnlyAFailure(Verdict verdict, int code) =>
        Assert.That(Result(Judgement("a", Finding("lost", verdict)), cancelled: true).Code, Is.EqualTo(code));

    [Test]
    public async Task FailFastEndsWithTheFirstFailure()
    {
        var runs = new FakeRuns().With("a", Verdict.Inconclusive).With("b", Verdict.Failed);
        var result = await runs.RunAsync(Plan with { FailFast = true });
        Assert.That(runs.Ran, Is.EqualTo((string[])["a", "b"]));
        Assert.That(result.Headline, Is.EqualTo("1 of 3 scenarios failed, 1 is inconclusive, 1 did not run."));
        Assert.That(result.Runs, Is.EqualTo((3, 2)));
    }

    [Test]
    public async Task EachScenarioHasItsTurnBeforeOneHasItsSecond()
    {
        var runs = new FakeRuns().With("b", Verdict.Passed, Verdict.Failed);
        var result = await runs.RunAsync(Plan with { Rounds = 2 });
        Assert.That(runs.Ran, Is.EqualTo((string[])["a", "b", "c", "a", "b", "c"]));
        Assert.That(result.Entries.Select(entry => (entry.Outcome, entry.Tries)), Is.EqualTo(new (BatchOutcome, string?)[]
        {
            (BatchOutcome.Passed, "passed, passed"), (BatchOutcome.Failed, "passed, failed"), (BatchOutcome.Passed, "passed, passed"),
        }));
    }

    [Test]
    public async Task TheSameSeedGivesTheSameOrder()
    {
        var plan = new BatchPlan("suite", [.. Enumerable.Range(0, 20).Select(number => Item($"s{number}"))]) { Seed = 7 };
        var orders = new List<string>();
        foreach (var one in new[] { plan, plan, plan with { Seed = 8 } })
        {
            var runs = new FakeRuns();
            await runs.RunAsync(one);
            orders.Add(string.Join(' ', runs.Ran));
            Assert.That(runs.Ran, Is.EquivalentTo(plan.Items.Select(item => item.Name)));
        }

        Assert.That(orders[0], Is.EqualTo(orders[1]).And.Not.EqualTo(orders[2]));
    }

    [TestCase(new[] { Verdict.Inconclusive, Verdict.Passed }, BatchOutcome.Passed, "inconclusive, passed")]
    [TestCase(new[] { Verdict.Inconclusive, Verdict.Failed, Verdict.Passed }, BatchOutcome.Failed, "inconclusive, failed")]
    [TestCase(new[] { Verdict.Inconclusive, Verdict.Inconclusive, Verdict.Inconclusive, Verdict.Passed }, BatchOutcome.Inconclusive, "inconclusive, inconclusive, inconclusive")]
    [TestCase(new[] { Verdict.Failed, Verdict.Passed }, BatchOutcome.Failed, null)]
    public async Task OnlyAnInconclusiveRunIsRepeated(Verdict[] verdicts, object outcome, string? tries)
    {
        var result = await new FakeRuns().With("a", verdicts).RunAsync(new BatchPlan("suite", [Item("a")]) { MoreTries = 2 });
        Assert.That((result.Entries[0].Outcome, result.Entries[0].Tries), Is.EqualTo(((BatchOutcome)outcome, tries)));
    }

    /// <summary>Runs that end when they are told to.</summary>
    private sealed class HeldRuns
    {
        private readonly ConcurrentDictionary<int, TaskCompletionSource<RunResult>> _going = [];

        public List<int> Begun { get; } = [];

        public Batch Of(BatchPlan plan) => new(plan, async (item, number, token) =>
        {
            Begun.Add(number);
            await using var ended = token.Register(() => End(number, Verdict.Inconclusive, cancelled: true));
            return await _going.GetOrAdd(number, _ => new()).Task;
        }, TimeProvider.System);

        public void End(int number, Verdict verdict, bool cancelled = false) =>
            _going[number].TrySetResult(Result(Judgement($"run {number}", Finding("lost", verdict)), cancelled));
    }

    [Test]
    public async Task SeveralGoOnAtTheSameTimeAndTheResultKeepsTheirOrder()
    {
        var runs = new HeldRuns();
        var going = runs.Of(new BatchPlan("suite", [Item("a"), Item("b")]) { Rounds = 2, AtOnce = 3 }).RunAsync(CancellationToken.None);
        Assert.That(runs.Begun, Is.EqualTo((int[])[1, 2, 3]));
        runs.End(3, Verdict.Failed);
        Assert.That(runs.Begun, Is.EqualTo((int[])[1, 2, 3, 4]));
        foreach (var number in new[] { 4, 2, 1 })
        {
            runs.End(number, Verdict.Passed);
        }

        var result = await going;
        Assert.That(result.Entries.Select(entry => (entry.Name, entry.Tries)), Is.EqualTo(new (string, string?)[] { ("a", "passed, failed"), ("b", "passed, passed") }));
    }

    [Test]
    public async Task AfterAFailureThoseThatGoOnComeToTheirEnd()
    {
        var runs = new HeldRuns();
        var going = runs.Of(Plan with { AtOnce = 2, FailFast = true }).RunAsync(CancellationToken.None);
        runs.End(1, Verdict.Failed);
        runs.End(2, Verdict.Passed);
        Assert.That((await going).Entries.Select(entry => entry.Outcome), Is.EqualTo((BatchOutcome[])[BatchOutcome.Failed, BatchOutcome.Passed, BatchOutcome.NotRun]));
    }

    [Test]
    public async Task WhoeverCancelsEndsAllThatGoOn()
    {
        using var stop = new CancellationTokenSource();
        var runs = new HeldRuns();
        var going = runs.Of(Plan with { AtOnce = 2 }).RunAsync(stop.Token);
        await stop.CancelAsync();
        var result = await going;
        Assert.That((ExitCode.Of(result), runs.Begun.Count), Is.EqualTo((ExitCode.Cancelled, 2)));
        Assert.That(result.Entries.Select(entry => entry.Outcome), Has.All.EqualTo(BatchOutcome.NotRun));
    }
}
