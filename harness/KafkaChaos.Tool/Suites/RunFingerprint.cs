namespace KafkaChaos.Tool;

/// <summary>A text that is equal for scenarios that do the same to the same nodes, whatever they call it.</summary>
internal static class RunFingerprint
{
    public static string Of(ReadResult read)
    {
        var scenario = read.Required;
        var names = scenario.Steps.Select(step => step.Name).ToList();
        var targets = new StepTargets(scenario.Topology);
        var steps = scenario.Steps.Select(step => $"{step.When?.Condition} {step.SkewBudget} {StepText.Of(Bare(step))}");
        var ofService = (scenario.Service?.Steps ?? []).Select(step => $"{step} {string.Join(',', step.Instances)}");
        return string.Join('\n', steps.Concat(ofService).Prepend(LayoutVariant.TextWithout(read, "question", "tags", RootReader.StepsKey)));

        Step Bare(Step step) => step with { Name = null, When = null, Target = Resolved(step) };

        Target Resolved(Step step) => step.Target switch
        {
            Target.SameAs same => new Target.SameAs($"{names.IndexOf(same.Step)}") { Only = same.Only },
            Target.Machines or Target.Zones or Target.Domains =>
                new Target.Nodes([.. targets.Take(step).SelectMany(nodes => nodes).Select(node => node.Name)]),
            _ => step.Target,
        };
    }
}
