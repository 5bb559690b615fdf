using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Takes a scenario's steps, each at its time, and undoes the faults that are left at the end.</summary>
/// <param name="targets">Finds the nodes of a step.</param>
/// <param name="conditions">Polls a condition that a step waits for.</param>
/// <param name="faults">Applies the faults.</param>
/// <param name="patience">How long a rolling step waits for a healthy cluster between two nodes.</param>
/// <param name="vacancy">How long a step waits for some node to hold the role that it aims at.</param>
/// <param name="recorder">Records each request.</param>
/// <param name="time">Measures the waits between steps.</param>
internal sealed class Nemesis(
    TargetResolver targets, Func<Condition, CancellationToken, Task<Look>> conditions, Faults faults,
    Func<TimeSpan> patience, Func<TimeSpan> vacancy, Recorder recorder, TimeProvider time)
{
    /// <summary>Index of the undo at the end of a run, which is no step of the scenario.</summary>
    public const int Undo = -1;

    /// <summary>Index of what is prepared before the first step.</summary>
    public const int Preparation = AgentActed.Preparation;

    private const string AtTheEnd = "after the last step";

    private static readonly TimeSpan AbortTimeout = TimeSpan.FromSeconds(30);

    // A group hears only by its next heartbeat that its coordinator has moved.
    private static readonly TimeSpan HoldOfLastElection = TimeSpan.FromSeconds(5);

    private readonly RollingStep _rolling = new(faults, conditions, patience, recorder);
    private readonly List<Task> _roleChecks = [];

    /// <summary>Waits until the load has begun. On a busy machine, the first step can be due before that.</summary>
    internal Func<CancellationToken, Task> Ready { get; init; } = _ => Task.CompletedTask;

    /// <summary>Null if the cluster is not made for a migration.</summary>
    internal MigrationMeans? Migration { get; init; }

    /// <summary>Null if no step can change the cluster's members.</summary>
    internal MembershipMeans? Membership { get; init; }

    /// <summary>Gives the nodes of a step's target as the pollers know them; null if nothing polls.</summary>
    internal Func<int, Target, IReadOnlySet<string>?>? Observed { get; init; }

    /// <summary>Whether the pollers have recorded that a node is up.</summary>
    internal Func<Node, bool> IsSeenUp { get; init; } = _ => true;

    internal IReadOnlyList<IStepHooks> Extensions { get; init; } = [];

    /// <summary>Elects the preferred leaders for a step. That needs a client, which this module doesn't have.</summary>
    internal Func<int, CancellationToken, Task> ElectLeaders { get; init; } =
        (_, _) => throw new FaultException("no leaders can be elected here");

    /// <summary>Whether a node that doesn't get ready is recorded. Otherwise, the caller gets an exception.</summary>
    internal bool OutlastsFailedStarts { get; set; }

    /// <summary>What is left to undo on each node.</summary>
    internal NodeStates States => faults.States;

    internal History HistorySoFar => recorder.Snapshot();

    internal StepTiming Timing { get; } = new(targets, conditions, time);

    private ExitedNodes? Exited => faults.Starter.Exited;

    private StepAim Aim => new(targets, faults, vacancy, Observed);

    private MigrationStep MigrationSteps => Migration is null
        ? throw new FaultException("this cluster has no controllers beside its ZooKeeper, so nothing can be migrated")
        : new(faults.Cluster, Migration, _rolling, patience, recorder);

    // It remembers from step to step whether the quorum is dynamic, and what is being reassigned.
    private MembershipSteps MemberSteps => field ??= new(Work);

    // It remembers the nodes' files.
    private UpgradeStages UpgradeStages => field ??= new(Work, Migration is null ? null : MigrationSteps, Extensions);

    private MemberWork Work => field ??= new(
        faults,
        _rolling,
        Membership ?? throw new FaultException("the members of this cluster can't be changed"),
        patience,
        recorder);

    /// <summary>Takes all steps. Each waits for its condition, or for its time since the end of the step before.</summary>
    /// <exception cref="FaultException">A step failed, or the steps took longer than the scenario's deadline.</exception>
    /// <exception cref="WaitException">A condition did not hold within its time.</exception>
    public async Task RunAsync(Scenario scenario, CancellationToken token)
    {
        using var deadline = new CancellationTokenSource(scenario.Deadline ?? Timeout.InfiniteTimeSpan, time);
        using var running = CancellationTokenSource.CreateLinkedTokenSource(token, deadline.Token);
        try
        {
            await RunAsync(scenario.Steps, 0, running.Token);
            await (scenario.Steps is [.., { Fault: Fault.RebuildQuorum }] ? HoldRebuildAsync(token) : Task.CompletedTask);
        }
        catch (StalledException) when (scenario.Expect.AsksForHarm)
        {
            // The stall may be the harm that the scenario asks for, so the checks decide.
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested && !token.IsCancellationRequested)
        {
            var limit = Durations.ExactSeconds(scenario.Deadline!.Value);
            throw new FaultException($"the steps were not done within the scenario's deadline of {limit}")
            {
                Remedy = "raise the deadline, or shorten the steps",
            };
        }
    }

    /// <summary>Takes the steps from an index on.</summary>
    internal async Task RunAsync(IReadOnlyList<Step> steps, int from, CancellationToken token)
    {
        using var moments = steps.Skip(from).Any(step => step.Moment is not null) ? new MomentWatch(recorder) : null;
        for (var index = from; index < steps.Count;)
        {
            var step = steps[index];
            await WaitForWritesAfterAsync(steps.ElementAtOrDefault(index - 1), index, token);
            var waited = await TakeInsertedStepsAsync(index, token);
            if (step.Moment is null)
            {
                var due = await WaitUntilDueAsync(index, step, step.When is null ? step.Delay - waited : step.Delay, token);
                moments?.Reset();
                await TakeWithExtensionsAsync(steps, index, due, token);
            }
            else if (!await TakeInMomentAsync(steps, index, moments!, token) && step.RoundEnd is { } next)
            {
                recorder.Record(new RoundUndone(index, next) { At = recorder.Now });
                await UndoAllAsync("with its round", token);
                index = next;
                continue;
            }

            index++;
        }

        await TakeInsertedStepsAsync(steps.Count, token);
        await Task.WhenAll(_roleChecks);
    }

    /// <returns>Whether its fault fell inside the moment.</returns>
    /// <exception cref="WaitException">The moment never came, and the step is in no round that could be left out.</exception>
    private async Task<bool> TakeInMomentAsync(IReadOnlyList<Step> steps, int index, MomentWatch moments, CancellationToken token)
    {
        var (step, awaited) = (steps[index], steps[index].Moment!);
        await (index == 0 ? Ready(token) : Task.CompletedTask);
        if (step.Delay > TimeSpan.Zero)
        {
            await Timing.DelayAsync(step.Delay, token);
            moments.Reset();
        }

        // A node has its moments while others can't see it, so it is looked up as for an undo.
        var nodes = awaited.Of is null ? faults.Cluster.Nodes : (await Aim.FindAsync(index, Fault.Heal, awaited.Of, token)).Nodes;
        BegunMoment begun;
        try
        {
            begun = await moments.WaitAsync(index, awaited.Moment, nodes, step.When!.Within, token);
        }
        catch (WaitException) when (step.RoundEnd is not null)
        {
            return false;
        }

        moments.Reset();
        await TakeWithExtensionsAsync(steps, index, begun.At, token);
        return await moments.RecordAsync(index, begun, token);
    }

    private Task TakeWithExtensionsAsync(IReadOnlyList<Step> steps, int index, TimeSpan due, CancellationToken token)
    {
        var step = steps[index];
        Func<TimeSpan, Task> take = step.Fault.HasNodes()
            ? delay => TakeAsync(index, step, due + delay, token)
            : _ => TakeWithoutNodesAsync(index, step, isLast: index == steps.Count - 1, token);
        foreach (var extension in Extensions)
        {
            var inner = take;
            take = delay => extension.AroundStepAsync(index, step, own => inner(delay + own), token);
        }

        return take(TimeSpan.Zero);
    }

    /// <summary>Checks that a step can be taken now, after those that were taken. It records nothing.</summary>
    /// <returns>The nodes that it would go to.</returns>
    /// <exception cref="FaultException">A node is in no state for it.</exception>
    /// <exception cref="WaitException">No node holds the role that it aims at.</exception>
    internal async Task<IReadOnlyList<string>> CheckAsync(IReadOnlyList<Step> taken, Step step, CancellationToken token)
    {
        // These check their nodes part by part.
        if (!step.Fault.HasNodes() || step.Fault.ChangesMembers() || step.Fault == Fault.Migrate)
        {
            return [];
        }

        var index = taken.Count;
        var target = await Aim.FindAsync(index, step.Fault, step.Target, token);
        var otherEnd = OtherEndOf(step, target, await FindTowardAsync(index, step, token));
        await faults.CheckAsync(step.Fault, new Injection(index, step.Options, target.Nodes, otherEnd?.Nodes), token);
        return target.Names;
    }

    /// <summary>Undoes every fault that is left. What a migration or a step has retired stays as it is.</summary>
    /// <exception cref="EnvironmentException">A node does not get ready again.</exception>
    public Task UndoAsync(CancellationToken token) => UndoAllAsync(AtTheEnd, token);

    private async Task UndoAllAsync(string when, CancellationToken token)
    {
        await NoteExitsAsync(token);
        await NoteFailedStartsAsync(token);
        if (faults.Cluster.OustedVoters.Any())
        {
            await new FormerVoters(Work).RetireAsync(new(Undo, Fault.RebuildQuorum, token));
        }

        foreach (var (undo, names) in OpenUndos())
        {
            await ApplyUndoAsync(undo.Fault, names, when, token);
        }

        await faults.Starter.Unawaited.CompleteAsync(token);
        await NoteFailedStartsAsync(token);
        await OutlastAsync(Undo, Fault.Start, [], faults.Starter.AwaitPendingAsync(token), token);
    }

    /// <summary>Undoes what it can after a failure, and doesn't wait for nodes to get ready.</summary>
    internal async Task AbortAsync(CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(AbortTimeout);
        faults.Starter.IsRunAborted = true;
        await faults.Starter.Unawaited.StopAllAsync();

        // A start that nobody waits for would read as if these nodes had come back.
        var ledger = recorder.Snapshot().Faults;
        var damaged = faults.States.In(FaultKind.WithDamagedFiles);
        foreach (var (undo, names) in OpenUndos().TakeWhile(_ => !limit.IsCancellationRequested))
        {
            var givenUp = names.Where(name => ledger.On(name).Any(tried => tried.Failure?.Fault == undo.Fault))
                .Concat(undo.Fault.StartsProcesses() ? damaged : []);

            // The history has an undo that fails, and the run reports the failure that ended it.
            await UndoWhereDueAsync(undo, [.. names.Except(givenUp)], limit.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task UndoWhereDueAsync(FaultKind undo, List<string> names, CancellationToken token)
    {
        // A step that failed halfway may have left a process running that counts as dead.
        foreach (var name in undo.Running == false ? names.ToList() : [])
        {
            if ((await faults.Cluster.Named(name).StateAsync(token)).Running)
            {
                names.Remove(name);
            }
        }

        if (names.Count > 0)
        {
            await ApplyUndoAsync(undo.Fault, names, AtTheEnd, token);
        }
    }

    /// <summary>The undos that are due, in their order. It is lazy, because each changes what the next has to do.</summary>
    internal IEnumerable<(FaultKind Undo, List<string> Nodes)> OpenUndos()
    {
        var isMigrated = recorder.Snapshot().Of<MigrationEnded>().Any();
        var retired = faults.Cluster.Ensemble.Where(_ => isMigrated).Select(node => node.Name).ToList();
        var removed = faults.Cluster.AllNodes.Except(faults.Cluster.Nodes).Select(node => node.Name).ToList();
        foreach (var undo in FaultKind.Undos)
        {
            // A repaired node can only serve if enough of the others are started with it.
            var states = undo.MayComeLate && faults.States.In(undo.Undoes).Count > 0 ? undo.Leaves : undo.Undoes;
            var staysDown = states.HasFlag(NodeState.Dead) ? removed.Concat(retired) : removed;
            if (faults.States.In(states).Except(staysDown).ToList() is { Count: > 0 } names)
            {
                yield return (undo, names);
            }
        }
    }

    private async Task TakeAsync(int index, Step step, TimeSpan due, CancellationToken token)
    {
        // 1. Find the nodes.
        await NoteExitsAsync(token);
        await NoteFailedStartsAsync(token);
        await faults.Starter.RestartPendingAsync(token);
        var target = await Aim.FindAsync(index, step.Fault, step.Target, token);
        if (step is { Options: FaultOptions.Replacement { Rolling: Rolling.NodeByNode }, Runbook: null }
            && target.Nodes.Count > 1)
        {
            target = await Aim.LeadersLastAsync(index, target, token);
        }

        if (step.Name is { } name)
        {
            targets.Remember(name, target);
        }

        RequireNoExit(index, step, target);
        var toward = await FindTowardAsync(index, step, token);

        // 2. Apply the fault.
        await ApplyAsync(index, step, due, target, OtherEndOf(step, target, toward), token);

        // 3. Record whether a role had moved just before. Unresponsive voters delay that, so no step waits for it.
        BeginRoleCheck(index, step.Fault, step.Target, target, token);
        if (toward is not null)
        {
            BeginRoleCheck(index, step.Fault, step.Options!.OtherEnd!, toward, token);
        }

        // 4. Let the pollers see returned nodes, or the next fault could not be proved to hit a node that was up.
        if ((step.Fault.IsUndo() || step.Fault.Returns()) && step.Options is not FaultOptions.Unawaited)
        {
            var returned = target.Nodes.Where(node => (States[node.Name] & (NodeState.Down | NodeState.Isolated)) == 0);
            await StepAim.PollersAgreeAsync(() => returned.All(node => IsSeenUp(node.Node)), token);
        }
    }

    // The undo brings the lost brokers back, which would hide whether the rebuild was enough.
    private async Task HoldRebuildAsync(CancellationToken token)
    {
        try
        {
            var writes = new Await(new Condition.WritesSucceed(), QuorumRebuilt.WritesReturnWithin);
            await Timing.WaitAsync(writes, TimeSpan.Zero, "the lost nodes return", token);
        }
        catch (WaitException)
        {
            // The check `rebuild` judges that.
        }
    }

    // The load ends soon after the last step, whose effect would otherwise hardly be seen.
    private async Task TakeWithoutNodesAsync(int index, Step step, bool isLast, CancellationToken token)
    {
        if (step.Options is FaultOptions.NewRate change)
        {
            // The producer follows the history, so both have the same moment for the change.
            recorder.Record(new RateChanged(index, change.Producer, change.Rate) { At = recorder.Now });
            await Timing.DelayAsync(change.Hold ?? (isLast ? FaultOptions.NewRate.HoldOfLastStep : TimeSpan.Zero), token);
            return;
        }

        await ElectLeaders(index, token);
        await Timing.DelayAsync(isLast ? HoldOfLastElection : TimeSpan.Zero, token);
    }

    // The undo may have come during an outage, which must not run into that of the next fault.
    private Task WaitForWritesAfterAsync(Step? previous, int index, CancellationToken token) =>
        previous is { UndoesOnOutcome: true, When: { } writes }
            ? Timing.WaitAsync(writes, TimeSpan.Zero, $"step {index + 1}", token)
            : Task.CompletedTask;

    /// <returns>How much of the wait before the scenario's step was theirs.</returns>
    private async Task<TimeSpan> TakeInsertedStepsAsync(int before, CancellationToken token)
    {
        var waited = TimeSpan.Zero;
        foreach (var step in Extensions.SelectMany(extension => extension.StepsBefore(before)))
        {
            await Timing.WaitAsync(step.When, step.Delay, step.Name, token);
            await step.TakeAsync(token);
            waited += step.After;
        }

        return waited;
    }

    /// <returns>When the step was due.</returns>
    private async Task<TimeSpan> WaitUntilDueAsync(int index, Step step, TimeSpan delay, CancellationToken token)
    {
        var scheduled = recorder.Now + delay;
        var load = index == 0 ? Ready(token) : Task.CompletedTask;
        await Timing.WaitAsync(step.When, delay, $"step {index + 1}", token);
        var isOnSchedule = step.When is null && load.IsCompleted;
        await load;
        return isOnSchedule ? scheduled : recorder.Now;
    }

    /// <returns>Null unless the step is a network fault between two targets.</returns>
    private async Task<ResolvedTarget?> FindTowardAsync(int index, Step step, CancellationToken token) =>
        step.Options?.OtherEnd is { } others ? await Aim.FindAsync(index, step.Fault, others, token) : null;

    // Nodes that are isolated together go on hearing each other, unlike those that are slow together.
    private static ResolvedTarget? OtherEndOf(Step step, ResolvedTarget target, ResolvedTarget? toward) =>
        step.Options is FaultOptions.Isolation && toward is not null
            ? toward with { Nodes = [.. toward.Nodes.Except(target.Nodes)] }
            : toward;

    private Task NoteExitsAsync(CancellationToken token) => Exited?.RefreshAsync(token) ?? Task.CompletedTask;

    private async Task NoteFailedStartsAsync(CancellationToken token)
    {
        foreach (var (step, failure) in faults.Starter.Unawaited.TakeFailures())
        {
            await OutlastAsync(step, Fault.Start, [], Task.FromException(failure), token);
        }
    }

    // The cluster is to blame for this, so the run leaves the remaining steps out and still counts its records.
    private void RequireNoExit(int index, Step step, ResolvedTarget target)
    {
        var kind = FaultKind.Of(step.Fault);
        var exited = target.Nodes.FirstOrDefault(node => Exited?.Contains(node) == true && States[node.Name].HasFlag(NodeState.Dead));
        if (kind.Running == true && exited is not null)
        {
            throw new StalledException($"{exited.Name} has exited, so a start must come before the {kind.Noun} of step {index + 1}");
        }
    }

    private void BeginRoleCheck(int index, Fault fault, Target target, ResolvedTarget hit, CancellationToken token)
    {
        if (RoleRecheck.Tells(fault, target))
        {
            _roleChecks.Add(new RoleRecheck(recorder).TakeAsync(index, hit.Names, LookUpAsync, token));
        }

        async Task<(IReadOnlyList<string> Nodes, string Because)> LookUpAsync(CancellationToken timeout)
        {
            var holders = await targets.LookUpAsync(index, target, timeout);
            return (holders.Names, holders.Because);
        }
    }

    private Task ApplyUndoAsync(Fault undo, List<string> nodes, string when, CancellationToken token)
    {
        var step = new Step(null, TimeSpan.Zero, undo, new Target.Nodes(nodes));
        return ApplyAsync(Undo, step, due: null, targets.Still(nodes, undo, when), otherEnd: null, token);
    }

    private async Task ApplyAsync(
        int index, Step step, TimeSpan? due, ResolvedTarget target, ResolvedTarget? otherEnd, CancellationToken token)
    {
        var (fault, options, nodes) = (step.Fault, step.Options, target.Nodes);
        Exited?.AreRestarted = index == Undo && fault.StartsProcesses();
        faults.Starter.Unawaited.Step = options is FaultOptions.Unawaited ? index : null;
        await faults.Cluster.ReadyAsync(fault, nodes, token);
        await faults.Open.CheckBeforeAsync(fault, nodes, token);
        recorder.Record(RequestOf(index, step, target, otherEnd) with { Due = due });
        var work = options switch
        {
            _ when step.Runbook is { } part && fault.IsStageOfUpgrade() =>
                UpgradeStages.ApplyAsync(new(index, fault, token), part, options, nodes),
            FaultOptions.Migration migration => MigrationSteps.ApplyAsync(index, migration, nodes, token),
            _ when fault.ChangesMembers() => MemberSteps.ApplyAsync(index, fault, options, step.Runbook, nodes, token),
            _ when fault.Returns() => _rolling.ApplyAsync(index, fault, options, nodes, token),
            _ => faults.ApplyAsync(index, fault, options, nodes, otherEnd?.Nodes, token),
        };
        await OutlastAsync(index, fault, nodes, work, token);
        await OutlastAsync(index, Fault.Start, [], faults.Starter.AwaitPendingAsync(token), token);
        faults.Starter.Unawaited.Step = null;
        if (index != Undo && fault.IsUndo() && nodes.Intersect(faults.Cluster.OustedVoters).Any())
        {
            await new SecondQuorumProbe(Work).WatchAsync(token);
        }

        await faults.Open.CheckAfterAsync(index, token);
        await NoteExitsAsync(token);
    }

    private async Task OutlastAsync(int index, Fault fault, IReadOnlyList<INode> nodes, Task work, CancellationToken token)
    {
        try
        {
            await work;
        }
        catch (NotServingException failure) when (OutlastsFailedStarts)
        {
            await new FailedStarts(faults, recorder).NoteAsync(index, fault, nodes, failure, token);
        }
    }

    private FaultRequested RequestOf(int index, Step step, ResolvedTarget target, ResolvedTarget? otherEnd)
    {
        var (isolation, blocked) = (step.Options as FaultOptions.Isolation, step.Options?.BlockedDirection);
        var because = otherEnd is null ? target.Because : $"{target.Because}, toward {otherEnd.Because}";
        return new(index, step.Fault, target.Names, because, faults.Method(step.Fault))
        {
            At = recorder.Now,
            Injector = faults.InjectorOf(step.Fault),
            From = blocked is null ? isolation?.Each : null,
            Others = blocked is null ? null : otherEnd!.Names,
            Direction = blocked ?? isolation?.Direction,
        };
    }
}
