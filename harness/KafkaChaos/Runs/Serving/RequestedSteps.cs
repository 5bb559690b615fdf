using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Takes the steps that requests ask for, one at a time. None of them ends the run, however it fails.</summary>
/// <param name="steps">Those of the run.</param>
/// <param name="log">Validates and saves them.</param>
/// <param name="stage">The cluster under load.</param>
/// <param name="recorder">Has the run's clock.</param>
/// <param name="obstacleOf">Says why this machine can't take a step, or null if it can.</param>
internal sealed class RequestedSteps(OrderedSteps steps, StepLog log, RunStage stage, Recorder recorder, Func<Step, string?> obstacleOf)
{
    // A scenario has a limit, below which the last reset must still fit.
    private static readonly int MaxFaults = StepsSoFar.Most - (2 * FaultKind.Undos.Count);

    private TimeSpan _lastEnded = recorder.Now;

    public Task<StepAnswer> TakeAsync(YamlMap request, CancellationToken token) => TakeAsync(() => log.Read(request), token);

    /// <summary>The answer to a request that has changed nothing.</summary>
    public static StepAnswer Refusal(Exception reason) => reason is ScenarioException invalid
        ? new(StepOutcome.Invalid, invalid.Message) { Problems = invalid.Problems }
        : new(StepOutcome.Impossible, Describe(reason));

    /// <summary>Undoes a step's fault on the nodes that still have it.</summary>
    public async Task<StepAnswer> UndoAsync(int step, CancellationToken token) =>
        log.Open.FirstOrDefault(open => open.Index == step) is { } fault
            ? await TakeAsync(() => log.Read(FaultKind.Of(fault.Fault).Undo!.Value, fault.Nodes), token)
            : new(StepOutcome.Done);

    /// <summary>Undoes every open fault by steps of the scenario, so that a replay does the same.</summary>
    public async Task<StepAnswer> UndoAllAsync(CancellationToken token)
    {
        var restored = new List<string>();
        string? error = null;

        // An undo may need a later one first, as a broker needs the voters, so those that are left are tried again.
        for (var round = 0; round < 2; round++)
        {
            foreach (var (undo, nodes) in stage.Nemesis.OpenUndos())
            {
                var answer = await TakeAsync(() => log.Read(undo.Fault, nodes), token);
                restored.AddRange(answer.Nodes);
                error = answer.Error ?? error;
            }
        }

        return stage.Nemesis.OpenUndos().Any()
            ? new(StepOutcome.Failed, $"not every fault could be undone: {error}")
            : new(StepOutcome.Done) { Nodes = [.. restored.Distinct()] };
    }

    /// <summary>The message of a failure, with what was seen.</summary>
    public static string Describe(Exception failure) => failure switch
    {
        EnvironmentException environment => $"{environment.What} {environment.Seen}",
        FaultException { Remedy: { } remedy } => $"{failure.Message}; {remedy}",
        _ => failure.Message,
    };

    private async Task<StepAnswer> TakeAsync(Func<ValidStep> read, CancellationToken token)
    {
        var after = recorder.Now - _lastEnded;
        ValidStep next;
        IReadOnlyList<string> nodes;
        try
        {
            next = read();
            nodes = await CheckAsync(next.Step, token);
        }
        catch (Exception reason) when (reason is ScenarioException || !Run.IsBug(reason))
        {
            return Refusal(reason);
        }

        // The scenario is saved first, because it must have every step of the history if this program dies.
        stage.Folder.Keep(log.Add(next, nodes, after), recorder.Secrets);
        recorder.Recorded += log.Follow;
        try
        {
            await steps.TakeNextAsync(next.Step, stage, token);

            // A role may have moved since the check, so the ledger says where the step went.
            return new(StepOutcome.Done) { Step = log.Count - 1, Nodes = log.NodesOf(log.Count - 1) ?? nodes };
        }
        catch (Exception failure) when (failure is StalledException || !Run.IsBug(failure))
        {
            steps.Reservation ??= $"Step {steps.Count} was not proved: {Describe(failure)}";
            await NoteLateUndoAsync(next.Step.Fault, nodes, failure, token);
            log.Reconcile(stage.Nemesis.States);
            return new(StepOutcome.Failed, Describe(failure)) { Nodes = nodes };
        }
        finally
        {
            recorder.Recorded -= log.Follow;
            _lastEnded = recorder.Now;
        }
    }

    private Task<IReadOnlyList<string>> CheckAsync(Step step, CancellationToken token)
    {
        if (log.Count >= MaxFaults && !step.Fault.IsUndo())
        {
            var limit = Plurals.Count(MaxFaults, "step");
            throw new FaultException($"a cluster takes no fault after {limit}") { Remedy = "start another one" };
        }

        return obstacleOf(step) is { } obstacle
            ? throw new FaultException(obstacle)
            : stage.Nemesis.CheckAsync(steps, step, token);
    }

    // An undo whose nodes run but got ready too late must count, or no later step could reach them.
    private async Task NoteLateUndoAsync(Fault fault, IReadOnlyList<string> nodes, Exception failure, CancellationToken token)
    {
        var kind = FaultKind.Of(fault);
        if (failure is not NotServingException || !(kind.IsUndo || fault.Returns()))
        {
            return;
        }

        foreach (var name in nodes)
        {
            if ((await stage.Observers.Cluster.Named(name).StateAsync(token)).Running)
            {
                stage.Nemesis.States.Take(kind.IsUndo ? fault : Fault.Start, name);
                stage.Nemesis.States[name] &= ~kind.Revives;
            }
        }
    }
}
