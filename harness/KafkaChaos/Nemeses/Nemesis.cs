using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Carries out a scenario's steps in time, and undoes at the end what is still done.</summary>
/// <param name="targets">Finds where a step goes.</param>
/// <param name="conditions">Looks once at what a step waits for.</param>
/// <param name="faults">Do them.</param>
/// <param name="patience">How long a cluster may take to be whole between the nodes of a rolling step.</param>
/// <param name="vacancy">How long a role may have no holder that is seen.</param>
/// <param name="recorder">Gets what is done.</param>
/// <param name="time">For the times between steps.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Nemesis(TargetResolver targets, Func<Condition, CancellationToken, Task<Look>> conditions, Faults faults, Func<TimeSpan> patience, Func<TimeSpan> vacancy, Recorder recorder, TimeProvider time)
{
    /// <summary>Index of the undo at the end of a run, which is no step of the scenario.</summary>
    public const int Undo = -1;

    /// <summary>Index of what is prepared before the first step.</summary>
    public const int Preparation = AgentActed.Preparation;

    private readonly RollingStep _rolling = new(faults, conditions, patience, recorder);
    /// <summary>What must be over before the first step, however soon that is due: on a busy machine nobody may have written yet.</summary>
    internal Func<CancellationToken, Task> Ready { get; init; } = _ => Task.CompletedTask;

    /// <summary>Null where the cluster is not made for a migration.</summary>
    internal MigrationMeans? Migration { get; init; }

    /// <summary>Null where no step can change the cluster's members.</summary>
    internal MembershipMeans? Membership { get; init; }

    /// <summary>The nodes of a step's target by what the observers have recorded so far, or null where they know no holder. Null where nobody observes.</summary>
    internal Func<int, Target, IReadOnlySet<string>?>? Observed { get; init; }

    /// <summary>Whether the observers have recorded that a node is up.</summary>
    internal Func<Node, bool> IsSeenUp { get; init; } = _ => true;

    /// <summary>The steps that aim at the team's service, and what takes one.</summary>
    internal (IReadOnlyList<ServiceStep> Steps, Func<ServiceStep, CancellationToken, Task> TakeAsync) Service { get; init; } =
        ([], (_, _) => Task.CompletedTask);

    /// <summary>Elects the preferred leaders for the step of an index. That needs a client, which this module doesn't have.</summary>
    internal Func<int, CancellationToken, Task> ElectLeaders { get; init; } =
        (_, _) => throw new FaultException("no leaders can be elected here");

    /// <summary>What faults have left the nodes in.</summary>
    internal NodeStates States => faults.States;

    private static TimeSpan AbortTimeout { get; } = TimeSpan.FromSeconds(30);

    // A group hears only by its next heartbeat that its coordinator has moved.
    private static TimeSpan HoldOfLastElection { get; } = TimeSpan.FromSeconds(5);

    // Several looks of an observer.
    private static TimeSpan ObserverLag { get; } = TimeSpan.FromSeconds(1);

    // It remembers from step to step whether the quorum is dynamic, and what is being reassigned.
    private MembershipSteps MemberSteps => field ??= new(new MemberWork(
        faults,
        _rolling,
        Membership ?? throw new FaultException("the members of this cluster can't be changed"),
        patience,
        recorder));

    // Voters that are isolated together may still have a quorum, so they count as up.
    private bool HasQuorum => !faults.Cluster.Members.Any()
        || Planning.Quorum.Survives(faults.Cluster.Topology, faults.States.In(NodeState.Dead | NodeState.Paused | NodeState.Off));

    private readonly RoleRecheck _second = new(recorder);

    // Members that were silenced take their time not to answer, for which no step waits.
    private readonly List<Task> _looks = [];

    /// <summary>Carries out the steps, each after its time from the completion of the one before, or when its condition holds.</summary>
    /// <exception cref="FaultException">A step could not be carried out, or all together took longer than the scenario's deadline.</exception>
    /// <exception cref="WaitException">A condition did not hold within its time.</exception>
    public async Task RunAsync(Scenario scenario, CancellationToken token)
    {
        using var late = new CancellationTokenSource(scenario.Deadline ?? Timeout.InfiniteTimeSpan, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(token, late.Token);
        try
        {
            await RunAsync(scenario.Steps, 0, either.Token);
        }
        // The stall may be the harm that the scenario asks for.
        catch (StalledException) when (scenario.Expect.AsksForHarm)
        {
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested && !token.IsCancellationRequested)
        {
            throw new FaultException($"the steps were not done within the scenario's deadline of {Durations.ExactSeconds(scenario.Deadline!.Value)}")
            {
                Remedy = "raise the deadline, or shorten the steps",
            };
        }
    }

    /// <param name="steps">All of them.</param>
    /// <param name="from">Those before it were taken.</param>
    /// <param name="token">Ends it.</param>
    internal async Task RunAsync(IReadOnlyList<Step> steps, int from, CancellationToken token)
    {
        for (var index = from; index < steps.Count; index++)
        {
            await TakeServiceStepsAsync(index, token);
            var step = steps[index];
            var wait = step.After - ServiceStep.WaitBefore(Service.Steps, index);
            var begun = recorder.Now;
            var ready = index == 0 ? Ready(token) : Task.CompletedTask;
            await WaitAsync(step.When, wait, $"step {index + 1}", token);
            var early = !ready.IsCompleted;
            await ready;
            if (!step.Fault.HasNodes())
            {
                await TakeWithoutNodesAsync(index, step, isLast: index == steps.Count - 1, token);
                continue;
            }

            var due = step.When is null && !early ? begun + wait : recorder.Now;
            var resolution = await FoundAsync(index, step.Fault, step.Target, token);
            if (step.Options is FaultOptions.Replacement { Rolling: Rolling.NodeByNode } && resolution.Nodes.Count > 1)
            {
                resolution = await LeadersLastAsync(index, resolution, token);
            }

            if (step.Name is { } name)
            {
                targets.Remember(name, resolution);
            }

            // Who votes changes in a migration or with the members, and a supervisor may start voters by itself.
            var hasFixedVoters = Migration is null && !faults.Cluster.IsSupervised
                && !steps.Any(other => other.Fault.ChangesMembers());
            if (step.Fault.StartsProcesses() && hasFixedVoters && faults.Cluster.Members.Any())
            {
                StartOrder.Require(faults.Cluster.Topology, faults.States, [.. resolution.Nodes.Select(node => node.Node)]);
            }

            var others = step.Options?.OtherEnd;
            var toward = others is null ? null : await FoundAsync(index, step.Fault, others, token);
            await ApplyAsync(index, due, step.Fault, step.Options, resolution, toward, token, step.Runbook);
            LookAgain(index, step.Fault, step.Target, resolution, token);
            if (others is not null)
            {
                LookAgain(index, step.Fault, others, toward!, token);
            }

            if (step.Fault.IsUndo() || step.Fault.Returns())
            {
                await SeenBackAsync(resolution, token);
            }
        }

        await TakeServiceStepsAsync(steps.Count, token);
        await Task.WhenAll(_looks);
    }

    /// <summary>Checks that a step can be taken now, in a run whose members don't change. It leaves no trace.</summary>
    /// <returns>The nodes that it would go to.</returns>
    /// <exception cref="FaultException">A node is in no state for it.</exception>
    /// <exception cref="WaitException">No node holds the role that it aims at.</exception>
    internal async Task<IReadOnlyList<string>> CheckAsync(int index, Step step, CancellationToken token)
    {
        var target = await FoundAsync(index, step.Fault, step.Target, token);
        var toward = step.Options?.OtherEnd is { } others ? await FoundAsync(index, step.Fault, others, token) : null;
        var otherEnd = OtherEndOf(step.Options, target, toward)?.Nodes;
        await faults.CheckAsync(step.Fault, new Injection(index, step.Options, target.Nodes, otherEnd), token);
        if (step.Fault.StartsProcesses() && faults.Cluster.Members.Any())
        {
            StartOrder.Require(faults.Cluster.Topology, faults.States, [.. target.Nodes.Select(node => node.Node)]);
        }

        return NamesOf(target);
    }

    // The load ends soon after the last step, whose effect would otherwise hardly be seen.
    private async Task TakeWithoutNodesAsync(int index, Step step, bool isLast, CancellationToken token)
    {
        if (step.Options is FaultOptions.NewRate change)
        {
            // The producer follows the history, so both have the same moment for the change.
            recorder.Record(new RateChanged(index, change.Producer, change.Rate) { At = recorder.Now });
            await PassAsync(change.Hold ?? (isLast ? FaultOptions.NewRate.HoldOfLastStep : TimeSpan.Zero), token);
            return;
        }

        await ElectLeaders(index, token);
        await PassAsync(isLast ? HoldOfLastElection : TimeSpan.Zero, token);
    }

    private async Task TakeServiceStepsAsync(int before, CancellationToken token)
    {
        foreach (var step in Service.Steps.Where(step => step.Before == before))
        {
            await WaitAsync(step.When, step.After, $"the service's {FaultKind.Of(step.Fault).Key}", token);
            await Service.TakeAsync(step, token);
        }
    }

    private Task WaitAsync(Await? when, TimeSpan after, string step, CancellationToken token) => when is null
        ? PassAsync(after, token)
        : Wait.UntilAsync($"{Words(when.Condition)}, before {step}", when.Within, cancelled => conditions(when.Condition, cancelled), token);

    // A step can know that its nodes serve before the observers do. A fault at that moment could not be shown to have hit a node that was up.
    private async Task SeenBackAsync(ResolvedTarget back, CancellationToken token)
    {
        var serving = back.Nodes.Where(node => (faults.States[node.Name] & (NodeState.Down | NodeState.Isolated)) == 0).Select(node => node.Node).ToList();
        try
        {
            await Wait.UntilAsync("the observers", ObserverLag, _ => Task.FromResult(new Look(serving.TrueForAll(node => IsSeenUp(node)), back.Because)), token);
        }
        // One has gone again, or its observer is blind, which the verdict will say.
        catch (WaitException)
        {
        }
    }

    // A timer may fire some milliseconds early.
    private async Task PassAsync(TimeSpan span, CancellationToken token)
    {
        var begun = time.GetTimestamp();
        for (var left = span; left > TimeSpan.Zero; left = span - time.GetElapsedTime(begun))
        {
            await Task.Delay(left, time, token);
        }
    }

    // A look-up can know a new holder before the observer does. A fault at that moment could not be shown to have hit the role.
    private async Task<ResolvedTarget> FoundAsync(int index, Fault fault, Target target, CancellationToken token)
    {
        if (!target.IsLookedUp)
        {
            return await targets.FindAsync(index, target, token);
        }

        // Without a quorum nobody can be asked who leads a partition, but neither can that change.
        if (target.Innermost is not Target.HolderOf && !HasQuorum && Observed?.Invoke(index, target) is { Count: > 0 } lastSeen)
        {
            return targets.LastSeen(lastSeen, fault);
        }

        var found = await HeldAsync(index, fault, target, token);
        if (Observed is not { } observed)
        {
            return found;
        }

        try
        {
            await Wait.UntilAsync("the observer", ObserverLag, _ => Task.FromResult(new Look(observed(index, target)?.SetEquals(NamesOf(found)) is true, found.Because)), token);
            return found;
        }
        // The role has moved on, or the observer is blind, which the verdict will say.
        catch (WaitException)
        {
            return await HeldAsync(index, fault, target, token);
        }
    }

    // Between two holders a role has none, and the members of a busy machine may not answer at once.
    private async Task<ResolvedTarget> HeldAsync(int index, Fault fault, Target target, CancellationToken token)
    {
        ResolvedTarget? found = null;
        await Wait.UntilAsync($"a node to have the role that step {index + 1} aims at", vacancy(), async cancelled =>
        {
            found = await (fault.IsUndo() ? targets.LookUpAsync(index, target, cancelled) : targets.FindAsync(index, target, cancelled));
            return new Look(true, found.Because);
        }, token);
        return found!;
    }

    // Whoever leads goes last: else the next node that leads may go next, and each time the others elect.
    private async Task<ResolvedTarget> LeadersLastAsync(int index, ResolvedTarget found, CancellationToken token)
    {
        var leading = new HashSet<INode>();
        foreach (var role in Enum.GetValues<Role>())
        {
            try
            {
                leading.UnionWith((await targets.LookUpAsync(index, new Target.HolderOf(role), token)).Nodes);
            }
            // Then nobody has to be last.
            catch (Exception nobody) when (nobody is FaultException or NoQuorumException)
            {
            }
        }

        return found with { Nodes = [.. found.Nodes.OrderBy(leading.Contains)] };
    }

    private void LookAgain(int index, Fault fault, Target target, ResolvedTarget went, CancellationToken token)
    {
        if (RoleRecheck.Tells(fault, target))
        {
            _looks.Add(_second.TakeAsync(index, NamesOf(went), cancelled => NowAsync(index, target, cancelled), token));
        }
    }

    private async Task<(IReadOnlyList<string> Nodes, string Because)> NowAsync(int index, Target target, CancellationToken token)
    {
        var now = await targets.LookUpAsync(index, target, token);
        return (NamesOf(now), now.Because);
    }

    // Nodes that are isolated together go on hearing each other, unlike those that are slow together.
    private static ResolvedTarget? OtherEndOf(FaultOptions? options, ResolvedTarget target, ResolvedTarget? toward) =>
        options is FaultOptions.Isolation && toward is not null ? toward with { Nodes = [.. toward.Nodes.Except(target.Nodes)] } : toward;

    private static IReadOnlyList<string> NamesOf(ResolvedTarget resolution) => [.. resolution.Nodes.Select(node => node.Name)];

    /// <summary>Undoes every state that a node is still in. What a migration or a step has retired stays as it is.</summary>
    /// <exception cref="EnvironmentException">One does not serve again.</exception>
    public async Task UndoAsync(CancellationToken token)
    {
        foreach (var (undo, names) in OpenUndos())
        {
            await ApplyAsync(Undo, null, undo.Fault, null, targets.Still(names, undo.Fault), null, token);
        }
    }

    /// <summary>Undoes what it can after a failure, and waits for no node to serve.</summary>
    internal async Task AbortAsync(CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(AbortTimeout);
        faults.Starter.IsRunAborted = true;

        // A start that nobody waits for would read as if these nodes had come back.
        var failed = recorder.Snapshot().Of<FaultFailed>().Where(failure => failure.Fault.IsUndo()).ToList();
        var damaged = faults.States.In(FaultKind.WithDamagedFiles);
        foreach (var (undo, names) in OpenUndos().TakeWhile(_ => !limit.IsCancellationRequested))
        {
            var givenUp = failed.Where(failure => failure.Fault == undo.Fault).Select(failure => failure.Node)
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
            await ApplyAsync(Undo, null, undo.Fault, null, targets.Still(names, undo.Fault), null, token);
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

    private static string Words(Condition condition) => condition switch
    {
        Condition.FullInSync => "all replicas to be in sync",
        Condition.QuorumWhole => "every voter to lead or follow",
        Condition.EveryNodeServes => "every node to serve",
        Condition.WritesSucceed => "every partition and the quorum to accept a write",
        Condition.Acknowledged records => string.Create(CultureInfo.InvariantCulture, $"{records.Records} acknowledged records"),
        _ => throw new InvalidOperationException($"condition {condition} is not known"),
    };

    /// <param name="toward">The other end of a network fault; null where it is toward everybody, or there is none.</param>
    private async Task ApplyAsync(int step, TimeSpan? due, Fault fault, FaultOptions? options, ResolvedTarget resolution, ResolvedTarget? toward, CancellationToken token, RunbookPart? runbook = null)
    {
        await faults.Cluster.ReadyAsync(fault, resolution.Nodes, token);
        var isolation = options as FaultOptions.Isolation;
        toward = OtherEndOf(options, resolution, toward);
        await faults.Open.CheckBeforeAsync(fault, resolution.Nodes, token);
        var blocked = options?.BlockedDirection;
        recorder.Record(new FaultRequested(step, fault, NamesOf(resolution), toward is null ? resolution.Because : $"{resolution.Because}, toward {toward.Because}", faults.Method(fault))
        {
            At = recorder.Now,
            Due = due,
            Injector = faults.InjectorOf(fault),
            From = blocked is null ? isolation?.Each : null,
            Others = blocked is null ? null : NamesOf(toward!),
            Direction = blocked ?? isolation?.Direction,
        });
        await (options switch
        {
            FaultOptions.Migration migration => MigrateAsync(step, migration, resolution.Nodes, token),
            _ when fault.ChangesMembers() => MemberSteps.ApplyAsync(step, fault, options, runbook, resolution.Nodes, token),
            _ when fault.Returns() => _rolling.ApplyAsync(step, fault, options, resolution.Nodes, token),
            _ => faults.ApplyAsync(step, fault, options, resolution.Nodes, toward?.Nodes, token),
        });
        await faults.Open.CheckAfterAsync(step, token);
    }

    private Task MigrateAsync(int step, FaultOptions.Migration how, IReadOnlyList<INode> nodes, CancellationToken token) =>
        new MigrationStep(faults.Cluster, Migration ?? throw new FaultException("this cluster has no controllers beside its ZooKeeper, so nothing can be migrated"), _rolling, patience, recorder).ApplyAsync(step, how, nodes, token);
}
