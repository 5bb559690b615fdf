using KafkaChaos.Checking;
using KafkaChaos.Histories;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool.Explain;

/// <summary>Reads the steps of a run as they were taken, and writes them again after an edit.</summary>
internal sealed class RunScript(ExplainedRun run)
{
    private readonly IReadOnlyList<YamlNode> _written =
        (ValueOf(YamlDocument.Parse(run.Read.Text, "", new Problems()), RootReader.StepsKey) as YamlList)?.Items ?? [];

    /// <summary>All steps of a run in their order, with repetitions unrolled.</summary>
    public List<ScriptStep> Steps()
    {
        var (scenario, steps) = (run.Scenario, new List<ScriptStep>());
        var ofService = scenario.Service?.Steps ?? [];
        for (var index = 0; index <= scenario.Steps.Count; index++)
        {
            steps.AddRange(ofService.Where(step => step.Before == index).Select(Of));
            if (index < scenario.Steps.Count)
            {
                steps.Add(Of(run.Trial, index));
            }
        }

        // A run that broke off didn't get to all undos, but the topology may tell whom they are for.
        var targets = new StepTargets(scenario.Topology);
        steps = WithoutSkipped(steps).ConvertAll(step =>
            step.Index is not null && targets.Take(step.Step) is [var only] && step is { Kind.IsUndo: true, Nodes: [] }
                ? step with { Nodes = [.. only.Select(node => node.Name)] }
                : step);

        return _written.Any(item => ValueOf(item, RootReader.StepsKey) is not null)
            ? steps
            : [.. steps.Take(_written.Count).Select((step, place) => step with { Source = (step.Step, place) })];
    }

    /// <summary>A step that hasn't changed is written as the user wrote it.</summary>
    public YamlNode ToYaml(ScriptStep edited)
    {
        var (step, key) = (edited.Step, edited.Kind.Key);
        if (edited.Source is { } source && source.Step == step)
        {
            return _written[source.Place];
        }

        var map = Map(YamlDocument.Parse(StepText.Of(step), "", new Problems()));
        if (edited.OfService is not null)
        {
            map = Set(map, key, _ => ServiceTarget(run.Scenario.Service!, edited.OfService));
        }
        else if (edited.Source is { } old && ReferenceEquals(old.Step.Options, step.Options))
        {
            map = Set(map, key, fault => WithOptionsOf(Map(fault), Map(ValueOf(_written[old.Place], key))));
        }

        var (wait, time) = step.When is null ? ("after", step.After) : ("within", step.When.Within);
        return time.Milliseconds == 0 ? Set(map, wait, _ => StepWaits.Text(time)) : map;
    }

    // A round that missed its moment was cut short. The undos that the run then made stand for the rest of it.
    private List<ScriptStep> WithoutSkipped(List<ScriptStep> steps)
    {
        var skipped = run.Trial.Faults.Skipped;
        if (skipped.Count == 0)
        {
            return steps;
        }

        var editor = new StepEditor();
        foreach (var step in steps)
        {
            if (step.Index is { } index && skipped.Contains(index))
            {
                editor.Undo(editor.Broken, TimeSpan.Zero);
            }
            else
            {
                editor.Follow(step);
            }
        }

        return editor.Steps;
    }

    private static YamlMap WithOptionsOf(YamlMap fault, YamlMap written)
    {
        var ofTarget = new TargetReader().Fields.SelectMany(field => new[] { field.Name, field.Alias }).OfType<string>().ToArray();
        var target = Without(fault, [.. fault.Entries.Select(entry => entry.Key.Value).Except(ofTarget)]);
        return Without(written, ofTarget).Entries.Aggregate(target, (map, option) => Set(map, option.Key.Value, _ => option.Value));
    }

    private static YamlNode ServiceTarget(TeamService service, ServiceStep step)
    {
        var instance = step.Instances is [var only] && service.Instances > 1
            ? service.InstanceNames.ToList().IndexOf(only) + 1
            : 0;
        (string Key, string? Value)[] entries =
        [
            (ServiceReader.Key, YamlText.Word(service.Name)),
            ("instance", instance > 0 && step.Fault is not (Fault.Isolate or Fault.Heal) ? $"{instance}" : null),
            ("after", step.IsAfterCommit ? "commit" : null),
            ("wait", step.Wait?.ToString().ToLowerInvariant()),
            ("from", step.Fault == Fault.Isolate ? "database" : null),
        ];
        var given = entries.Where(entry => entry.Value is not null).Select(entry => (entry.Key, entry.Value!));
        return YamlDocument.Parse(YamlText.Map(given), "", new Problems())!;
    }

    private static ScriptStep Of(ServiceStep step) =>
        new(new(null, step.After, step.Fault, new Target.Nodes(step.Instances)) { When = step.When }, step.Instances)
        {
            OfService = step,
            Took = step.After,
        };

    private static ScriptStep Of(Trial trial, int index)
    {
        var (steps, history) = (trial.Scenario.Steps, trial.History);
        var step = steps[index];
        var after = step.When is null ? step.After - ServiceStep.WaitBefore(trial.Scenario.Service?.Steps ?? [], index) : default;
        var requested = trial.Faults.Step(index)?.Requested;
        var began = step.When is null ? requested - after : EndOf(index - 1) ?? history.Began(Phase.Load);
        var lastMove = steps.Take(index).LastOrDefault(earlier => earlier.Fault == Fault.Reassign);
        var own = step with { After = after, Name = step.Name is null ? null : PlainName(step.Name) };
        return new(own.WithReferences(same => same with { Step = PlainName(same.Step) }), ExplainedRun.NodesOf(trial, index))
        {
            Index = index,
            Took = EndOf(index) - began is { } took ? TimeSpan.FromSeconds(Math.Max(0, Math.Round(took.TotalSeconds))) : after,
            EndsReassignment = step.Fault == Fault.Reassign && lastMove?.Options is FaultOptions.Reassignment { Waits: false },
        };

        TimeSpan? EndOf(int other) => other < 0 ? null : trial.Faults.EffectsOf(other).LastOrDefault()?.At;

        // Within a repetition, a name has its round after a dot, which no file may write.
        string PlainName(string name) =>
            name.Contains('.', StringComparison.Ordinal) ? $"step-{steps.TakeWhile(other => other.Name != name).Count() + 1}" : name;
    }
}
