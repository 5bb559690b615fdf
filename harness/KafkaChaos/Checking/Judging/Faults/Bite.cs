using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>What a step did, and why it may not have worked as asked.</summary>
internal sealed record StepFact(StepEffect Effect, IReadOnlyList<StepDoubt> Doubts)
    : Fact(Bite.Property, Doubts.Count == 0 ? Verdict.Passed : Verdict.Inconclusive);

/// <summary>A step that the run never reached, by its index.</summary>
internal sealed record UnreachedStepFact(int Index) : Fact(Bite.Property, Verdict.Inconclusive);

/// <summary>
/// Every step was taken, went to the right nodes, took effect, and hit a cluster under load. Each step gets a finding.
/// A step that is in doubt says nothing about the cluster, so it is inconclusive and never failed.
/// </summary>
internal static class Bite
{
    public const string Property = "bite";

    public static IEnumerable<Fact> Check(Trial trial) => trial.Scenario.Steps.Select((_, index) => Check(trial, index));

    private static Fact Check(Trial trial, int index)
    {
        if (StepEffect.Measure(trial, index) is { } effect)
        {
            var doubts = DoubtsOf(effect).ToList();
            return new StepFact(effect, doubts) { NotTested = doubts.Contains(StepDoubt.NotHeld) };
        }

        return RateProof.Of(trial, index) ?? ElectionProof.Of(trial, index) ?? (Fact)new UnreachedStepFact(index);
    }

    private static IEnumerable<StepDoubt> DoubtsOf(StepEffect effect)
    {
        if (effect.Request.Nodes.Count == 0)
        {
            return [StepDoubt.NoTarget];
        }

        StepDoubt?[] doubts =
        [
            effect.Request.Fault != effect.Step.Fault ? StepDoubt.OtherFault : null,
            effect.Failures.Count > 0 ? StepDoubt.InjectionFailed : null,
            effect.Unaffected.Any() ? StepDoubt.NoEffect : null,
            effect.NodeSkew > effect.Step.SkewBudget ? StepDoubt.SkewOverBudget : null,
            effect.Misdated.Any() ? StepDoubt.Misdated : null,
            DoubtOfTarget(effect),
            HasRoleMovedTooSoon(effect) ? StepDoubt.RoleMovedTooSoon : null,
            effect.MissingProofs.Count > 0 ? StepDoubt.Unproven : null,
            effect.HoldGaps.Count > 0 ? StepDoubt.NotHeld : null,
        ];
        return doubts.OfType<StepDoubt>();
    }

    // The step looks its target up by itself, and may learn of a change before the pollers do. So the later view counts.
    private static StepDoubt? DoubtOfTarget(StepEffect effect)
    {
        var hit = effect.Request.Nodes;
        if (effect.TargetAtInjection?.SetEquals(hit) == true)
        {
            return null;
        }

        return effect.TargetAtRequest switch
        {
            null => StepDoubt.TargetUnknown,
            var target when target.SetEquals(hit) => StepDoubt.RoleMoved,
            _ => StepDoubt.WrongNodes,
        };
    }

    // No session expires within the first third of its timeout, so the role must have moved before the fault.
    private static bool HasRoleMovedTooSoon(StepEffect effect) =>
        effect.RoleChecks is [RoleChecked { Held: false } check, ..]
        && check.At - effect.FirstEffect < effect.RoleOutlivesNodeFor / 3;
}
