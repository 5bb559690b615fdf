using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="Moments"/>.</summary>
internal static class MomentsWords
{
    public static Finding Describe(MomentsFact fact, Trial trial)
    {
        var unit = trial.Scenario.TestsRelease ? "round" : "step";
        var count = $"{fact.Hits} of {Count(fact.Rounds.Count, unit)} hit {(fact.Rounds.Count == 1 ? "its" : "their")} moment"
            + (fact.Steps.Count() == 1 ? "" : "s");
        var awaited = fact.Steps.Where(step => step.Awaited is not null).ToList();
        var missed = awaited.Find(step => !step.Awaited!.Inside);
        var evidence = awaited.OrderBy(step => step.Awaited!.Inside).Take(Finding.MostEvidence).Select(EvidenceOf);
        Figure[] figures = [new("hit", fact.Hits, $"{unit}s"), new("aimed", fact.Rounds.Count, $"{unit}s")];
        var finding = fact.Say(FactText.Sentences($"{count}.", missed is null ? null : Told(missed)), figures, evidence);
        return fact.Verdict == Verdict.Passed
            ? finding with { Note = trial.Scenario.TestsRelease ? count : null }
            : finding.For(ReasonOf(missed, trial.History)) with { Brief = $"{count}." };
    }

    private static Reason? ReasonOf(StepAtMoment? missed, History history) => missed switch
    {
        null => RunCauses.Of(history) ?? RunCauses.OfSteps(history),
        { Awaited.Began: null } => new(
            Told(missed),
            $"Make the steps before step {missed.Index + 1} cause that moment, and give an undo before it wait: nothing."),
        _ => new(Told(missed), "Stretch the moment with slow or stall-disk, and give an undo before it wait: nothing."),
    };

    private static Evidence EvidenceOf(StepAtMoment step) => step.Awaited! switch
    {
        { Node: { } node } awaited => new(awaited.Began, node, $"{Told(step)} {awaited.Line}") { On = [awaited] },
        var awaited => new(awaited.At, "nemesis", Told(step)) { On = [awaited] },
    };

    private static string Told(StepAtMoment step)
    {
        var (name, moment) = ($"Step {step.Index + 1}", $"the moment {step.Moment.Name}");
        return step.Awaited! switch
        {
            { Began: null } => $"{name} waited {Seconds(step.Step.When!.Within)} for {moment}, which never came.",
            { Inside: true } hit => $"{name} came {Milliseconds((hit.Effect - hit.Began)!.Value)} into {moment} of {hit.Node}.",
            var late => $"{name} came {Milliseconds((late.Effect - late.Ended)!.Value)} after {moment} of {late.Node}, "
                + $"which lasted {Milliseconds((late.Ended - late.Began)!.Value)}.",
        };
    }
}
