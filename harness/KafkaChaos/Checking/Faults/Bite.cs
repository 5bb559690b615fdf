using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Every step was taken, on the right nodes, took effect, and hit a cluster under load. One finding a step; any doubt is inconclusive.</summary>
internal sealed class Bite : IChecker
{
    private const string Property = "bite";

    public IEnumerable<Finding> Check(Trial trial)
    {
        var timeline = Timeline.Of(trial);
        for (var index = 0; index < trial.Scenario.Steps.Count; index++)
        {
            yield return Check(trial, timeline, index);
        }
    }

    private static Finding Check(Trial trial, Timeline timeline, int index)
    {
        var step = trial.Scenario.Steps[index];
        var name = $"Step {index + 1} ({FaultKind.Of(step.Fault).Key})";
        if (trial.History.Of<FaultRequested>().FirstOrDefault(one => one.Step == index) is not { } request)
        {
            return FindingText.Inconclusive(Property, $"{name} was never reached.").For(RunCauses.Of(trial.History) ?? RunCauses.OfSteps(trial.History) ?? new("The history has no request of it.", Reason.Again));
        }

        // A rolling step has parts of its own, which are other faults.
        var applied = trial.History.Of<FaultApplied>().Where(one => one.Step == index && one.Fault == request.Fault).ToList();
        var missing = Missing(trial, request);
        var without = missing is null ? "" : $" The agent could not start, so KafkaChaos used {request.Method}: {missing.Reason}";
        var evidence = new List<Evidence> { new(request.At, "nemesis", $"{request.Because}; by {request.Method}{without}") { On = missing is null ? [request] : [request, missing] } };
        evidence.AddRange(applied.Select(one => new Evidence(one.Effect, IsTheAgents(request) ? "agent" : "engine", $"{one.Node}: {one.Proof}") { On = [one] }));
        evidence.AddRange(trial.History.Of<FaultFailed>().Where(one => one.Step == index).Select(one => new Evidence(one.At, "nemesis", $"{one.Node}: {one.Reason}") { On = [one] }));
        evidence.AddRange(trial.History.Of<RoleChecked>().Where(one => one.Step == index).Select(one => new Evidence(one.At, "nemesis", $"a second look: {one.Seen}") { On = [one] }));
        var figures = new List<Figure> { new("nodes", applied.Count, "nodes") };
        var apart = "";
        if (applied.Count > 0)
        {
            var bracket = applied.Max(one => one.Seen) - applied.Min(one => one.Sent);
            var atOnce = request.Fault.TakesDown();
            if (atOnce)
            {
                figures.Add(new("skew", Math.Round(Skew.Of(applied).TotalMilliseconds, 3), "ms"));
            }

            figures.Add(new("bracket", Math.Round(bracket.TotalMilliseconds, 3), "ms"));
            if (Skew.OfDeaths(applied) is { } deaths)
            {
                figures.Add(new("death skew", Math.Round(deaths.TotalMilliseconds, 3), "ms"));
            }

            apart = atOnce && applied.Count > 1 ? $", within {FindingText.Milliseconds(Skew.Of(applied))} of each other" : "";
        }

        var role = step.Target.IsLookedUp ? $" ({request.Because})" : "";
        var doubts = Doubts(trial, timeline, index, request, applied).ToList();
        return doubts.Count == 0
            ? FindingText.Passed(Property, $"Step {index + 1} {FaultKind.Of(request.Fault).Did} {FindingText.List(request.Nodes)} at {FindingText.Seconds(applied.Min(one => one.Effect))}{apart}{role}.{without}", figures, evidence)
            : FindingText.Inconclusive(Property, $"{name} may not have worked as asked: {string.Join("; ", doubts)}.{without}", figures, evidence)
                .For(new($"What followed may not be the effect of step {index + 1}.", "Run the scenario again. If it repeats, change the step's target, or wait longer before it.")) with { Nodes = request.Nodes.Count > 0 ? request.Nodes : null };
    }

    private static bool IsTheAgents(FaultRequested request) => request.Method.StartsWith("the agent", StringComparison.Ordinal);

    // Why the engine did what the agent does at one instant; null where that was done, or nobody wanted an agent.
    private static AgentMissing? Missing(Trial trial, FaultRequested request) =>
        FaultKind.Of(request.Fault).Prefers != Ability.None && !IsTheAgents(request) ? trial.History.Of<AgentMissing>().LastOrDefault() : null;

    private static IEnumerable<string> Doubts(Trial trial, Timeline timeline, int index, FaultRequested request, List<FaultApplied> applied)
    {
        var step = trial.Scenario.Steps[index];
        if (request.Nodes.Count == 0)
        {
            yield return "it had no target";
            yield break;
        }

        if (request.Fault != step.Fault)
        {
            yield return $"the history has {FaultKind.Of(request.Fault).WithArticle} instead";
        }

        foreach (var failed in trial.History.Of<FaultFailed>().Where(one => one.Step == index))
        {
            yield return $"it failed on {failed.Node}: {failed.Reason.TrimEnd('.')}";
        }

        foreach (var node in request.Nodes.Where(node => applied.All(one => one.Node != node)))
        {
            yield return $"no effect was seen on {node}";
        }

        if (step.SkewBudget is { } budget && applied.Count > 0 && Skew.Of(applied) is var skew && skew > budget)
        {
            yield return $"the nodes were hit {FindingText.Milliseconds(skew)} apart (limit {FindingText.Milliseconds(budget)})";
        }

        foreach (var one in applied.Where(one => one.Effect < one.Sent - Timeline.ClockTolerance || one.Effect > one.Seen + Timeline.ClockTolerance))
        {
            yield return $"Docker says that {one.Node} was hit at {FindingText.Seconds(one.Effect)}, but KafkaChaos did it between {FindingText.Seconds(one.Sent)} and {FindingText.Seconds(one.Seen)}";
        }

        if (Misdirected(trial, index, request, applied) is { } wrong)
        {
            yield return wrong;
        }

        if (MovedBefore(trial, timeline, index, step.Target, applied) is { } moved)
        {
            yield return moved;
        }

        foreach (var doubt in applied.Count > 0 ? new BiteEvidence(trial, timeline).Doubts(request, applied) : [])
        {
            yield return doubt;
        }
    }

    private static string? MovedBefore(Trial trial, Timeline timeline, int index, Target target, List<FaultApplied> applied)
    {
        var recheck = trial.History.Of<RoleChecked>().FirstOrDefault(check => check.Step == index);
        if (applied.Count == 0 || recheck is not { Held: false })
        {
            return null;
        }

        // The quorum's leader, which KRaft's controller is, changes at once. It is verified from the polled roles.
        var isKRaft = timeline.Modes.At(applied.Max(node => node.Effect)) == MetadataMode.KRaft;
        if (target.Innermost is Target.HolderOf holder && (holder.Role == Role.ZooKeeperLeader || isKRaft))
        {
            return null;
        }

        // A lost controller or partition leader keeps its role until its session ends.
        var session = Trials.SettingsOf(trial.Scenario, trial.History).Session;
        return recheck.At - applied.Min(node => node.Effect) < session / 3
            ? $"the role moved before the fault took effect: at {FindingText.Seconds(recheck.At)}, {recheck.Seen}"
            : null;
    }

    private static string? Misdirected(Trial trial, int index, FaultRequested request, List<FaultApplied> applied)
    {
        var target = trial.Scenario.Steps[index].Target;
        var effect = applied.Count > 0 ? applied.Min(one => one.Sent) : request.At;
        var before = new Targets(trial, index, request.At).Of(target);
        var then = new Targets(trial, index, effect).Of(target);
        var went = request.Nodes.ToHashSet();

        // A look-up at the moment of the fault may know of a change before the observer's next look does.
        return then is not null && then.SetEquals(went) ? null
            : before is null ? $"nobody recorded what its target was at {FindingText.Seconds(request.At)}"
            : before.SetEquals(went) ? $"the role moved before the fault took effect: it hit {FindingText.List(went)}, but the target was {(then is null ? "nowhere" : FindingText.List(then))} by then"
            : $"it hit {FindingText.List(went)} instead of {FindingText.List(before)}";
    }
}
