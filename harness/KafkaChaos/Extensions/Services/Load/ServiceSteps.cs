using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Times the steps and the inputs of a service, so that each failure tests what it is meant to.</summary>
internal sealed class ServiceSteps(
    Scenario scenario,
    ServiceLearned learned,
    ServiceOperator instances,
    ServiceLedger ledger,
    OutputSearch search,
    ServiceWait wait,
    Recorder recorder)
{
    // Among so many inputs, one goes to the partition that is cut off.
    private const int InputsAtCut = 16;

    // At a low rate, a whole row would take minutes. Every earlier input is waited for anyway.
    private static readonly TimeSpan LongestRowTime = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan HoldTimeout = TimeSpan.FromSeconds(3);

    // After an outage of 12 s, TCP may wait as long again before it repeats a packet.
    private static readonly TimeSpan TurnUpTime = TimeSpan.FromSeconds(15);

    private readonly TeamService _service = scenario.Service!;
    private readonly int _fullRow = WarmUpSize.Of(scenario).FullRow;

    /// <summary>How many inputs in a row show that it works again.</summary>
    public int Row => Math.Clamp((int)(learned.Rate * LongestRowTime.TotalSeconds), WarmUpSize.ShortestRow, _fullRow);

    private TimeSpan RowTime => TimeSpan.FromSeconds(Row / learned.Rate);

    private TimeSpan RowTimeout => _service.PauseLimit + OutputCuts.Backoff(scenario) + RowTime;

    /// <summary>Takes one of the service's own steps.</summary>
    public async Task TakeAsync(ServiceStep step, CancellationToken cancellationToken)
    {
        await (step switch
        {
            { IsAfterCommit: true } => WaitForRiskAsync(cancellationToken),
            { Fault: Fault.Isolate } => HoldInputsAsync(cancellationToken),
            { Fault: Fault.Start } => WaitForSurvivorsAsync(cancellationToken),
            _ => Task.CompletedTask,
        });
        await instances.TakeAsync(step, cancellationToken);
        SetPaceAfter(step.Fault, isCut: step.Fault == Fault.Isolate);
        if (step.Fault == Fault.Heal)
        {
            search.Interrupt();
        }

        await (step.Wait switch
        {
            ServiceStartWait.Startup => Task.Delay(learned.Startup, cancellationToken),
            ServiceStartWait.Outputs => WaitForOutputsAsync(step, cancellationToken),
            _ => Task.CompletedTask,
        });
    }

    /// <summary>Surrounds a step of the cluster.</summary>
    /// <param name="step">It is due now.</param>
    /// <param name="takeAsync">Takes it. It is told for how long the step was put off.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task AroundAsync(Step step, Func<TimeSpan, Task> takeAsync, CancellationToken cancellationToken)
    {
        var (due, isCut) = (recorder.Now, OutputCuts.IsCut(step));
        await (isCut ? HoldInputsAsync(cancellationToken) : Task.CompletedTask);
        await (step.UndoesOnOutcome ? WaitForOutcomeAsync(cancellationToken) : Task.CompletedTask);
        await takeAsync(recorder.Now - due);
        SetPaceAfter(step.Fault, isCut);
    }

    /// <returns>The first of a row of new inputs that have arrived; null if there was none in time.</returns>
    public async Task<int?> WaitForRowAsync(CancellationToken cancellationToken)
    {
        var from = ledger.Sent;
        await wait.ForDueAsync("finish new inputs", RowTimeout, () => ledger.FindRow(from, Row) is not null, cancellationToken);
        return ledger.FindRow(from, Row);
    }

    /// <summary>Waits while inputs still come, because a service may commit only after so many of them.</summary>
    /// <param name="due">The inputs from before this time need a commit.</param>
    /// <param name="extraTime">Beyond the limit for its commits.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Task WaitForCommitsAsync(TimeSpan due, TimeSpan extraTime, CancellationToken cancellationToken) => wait.ForEvidenceAsync(
        "commit its inputs",
        CommitProgress.LimitOf(_service, learned) + extraTime,
        soFar => CommitProgress.All(soFar).All(commits => commits.IsDecided(due)),
        cancellationToken);

    // An undo would free a service that hangs for as long as a node is away. The waits outlast the service's limits, so
    // the checks judge such a hang. Where the plan stops the service, any stall is an outage, and a short one will do.
    private async Task WaitForOutcomeAsync(CancellationToken cancellationToken)
    {
        var (soFar, from) = (wait.SoFar(), ledger.Sent);
        var at = soFar.History.Latest;
        var now = new Continuity(soFar, at);
        var isRuledOut = !now.HasMajority || now.RulesOut(Stall.Of(_service, new Span(at, at)));
        var timeout = isRuledOut ? RowTime + LongWaits.Stalled : RowTimeout;
        var hasCarriedOn = await wait.ForPossibleAsync("carry on", timeout, HasCarriedOn, cancellationToken);
        if (hasCarriedOn && !isRuledOut)
        {
            // A stall of the service doesn't count toward a pause of its commits, so there is time for one of each.
            await WaitForCommitsAsync(at, RowTimeout, cancellationToken);
        }

        bool HasCarriedOn() => ledger.FindRow(from, Row) is not null && ledger.HaveArrived(..from);
    }

    // A write that leaves just before the cut arrives, and lacks only its acknowledgement. A service that waits for it
    // would have nothing to lose. Later records of an input are not waited for, because they are meant to meet the cut.
    private Task<bool> HoldInputsAsync(CancellationToken cancellationToken)
    {
        ledger.Pace = new(0);
        return wait.ForPossibleAsync("finish its write", HoldTimeout, () => ledger.Backlog == 0, cancellationToken);
    }

    private void SetPaceAfter(Fault fault, bool isCut)
    {
        if (isCut && OutputCuts.IsLong(scenario) && _service.Input.StatedRate is null)
        {
            // A write must wait from the beginning, and the backlog of minutes would count as the service's pause.
            ledger.Pace = new(learned.Rate) { Burst = InputsAtCut, SlowsAt = recorder.Now + OutputCuts.Brief };
        }
        else if (isCut || fault == Fault.Heal)
        {
            ledger.Pace = new(learned.Rate);
        }
    }

    // A service may learn only after the heal that its connection is gone, and exit then.
    private async Task WaitForOutputsAsync(ServiceStep start, CancellationToken cancellationToken)
    {
        if (await WaitForRowAsync(cancellationToken) is null && _service.MayExit && !await wait.IsAliveAsync(cancellationToken))
        {
            await instances.TakeAsync(start, cancellationToken);
            await WaitForRowAsync(cancellationToken);
        }
    }

    // The step asks the measurement that the check will judge, so the two can't disagree.
    private Task<bool> WaitForRiskAsync(CancellationToken cancellationToken) => wait.ForEvidenceAsync(
        "hold inputs for a commit interval",
        RowTimeout + (learned.CommitInterval ?? TimeSpan.Zero),
        soFar => InputsAtRisk.At(soFar, recorder.Now)?.Risk is not (KillRisk.NothingWaiting or KillRisk.CommitNotDue),
        cancellationToken);

    // After the restart, nobody could tell whether the service has recovered an input, or whether it was never at risk.
    private async Task WaitForSurvivorsAsync(CancellationToken cancellationToken)
    {
        var deadline = recorder.Now + TurnUpTime;
        while (recorder.Now < deadline && MayTurnUp(wait.SoFar()))
        {
            await Task.Delay(ServiceWait.EvidenceInterval, cancellationToken);
        }

        bool MayTurnUp(Trial soFar) =>
            soFar.ServiceStates.LastFault(_service.Name, recorder.Now) is { Fault: Fault.Kill } kill
            && InputsAtRisk.At(soFar, kill.At) is { EarlyCommits: { Missing: > 0, TurnedUp: 0 }, Outage: var outage }
            && outage.Span.To < recorder.Now;
    }
}
