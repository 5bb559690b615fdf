using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads a step whose target is the scenario's service. The cluster's own steps don't count it.</summary>
internal sealed class ServiceStepReader : SectionReader<ServiceStep>
{
    private static readonly InstancesReader Instances = new();

    private static readonly IReadOnlyList<(Fault Fault, Field<IReadOnlyList<string>> Field)> Faults =
    [
        Of(Fault.Kill, "Ends the service with SIGKILL."),
        Of(Fault.Stop, "Shuts the service down."),
        Of(Fault.Start, "Starts the service again."),
        Of(Fault.Pause, "Freezes the service."),
        Of(Fault.Resume, "Thaws the service."),
    ];

    internal override IReadOnlyList<Field> ExactlyOneOf { get; } = [.. Faults.Select(fault => fault.Field)];

    internal override IReadOnlyList<IReadOnlyList<Field>> Choices => [[StepReader.After, StepReader.When], ExactlyOneOf];

    internal override IReadOnlyList<Field> Fields =>
        [StepReader.After, StepReader.When, StepReader.Within, .. ExactlyOneOf];

    internal static bool IsMeant(YamlNode step) =>
        YamlEdit.Map(step).Entries.Any(entry => YamlEdit.ValueOf(entry.Value, ServiceReader.Key) is not null);

    protected override ServiceStep? Build(Section section)
    {
        var (after, when) = (section.Get(StepReader.After)?.Value ?? TimeSpan.Zero, StepReader.AwaitOf(section));
        var (fault, field) = Faults.FirstOrDefault(candidate => section.Has(candidate.Field));
        if (field is null || section.Get(field)?.Value is not { } instances)
        {
            return null;
        }

        var steps = section.Reading.Steps;
        foreach (var objection in instances.Select(instance => Objection(steps, fault, instance)).OfType<string>())
        {
            section.Error(field, objection + steps.InRound);
        }

        steps.OfService.Add(new(steps.Count, after, fault, instances) { When = when });
        return steps.OfService[^1];
    }

    private static (Fault, Field<IReadOnlyList<string>>) Of(Fault fault, string meaning) =>
        (fault, new(FaultKind.Of(fault).Key, Instances, meaning));

    private static string? Objection(StepsSoFar steps, Fault fault, string instance)
    {
        var last = steps.OfService.FindLast(step => step.Instances.Contains(instance));
        var due = last is null ? null : FaultKind.Of(last.Fault).Undo;
        return steps.OfService.Count >= StepsSoFar.Most ? StepsSoFar.TooMany
            : due is { } undo && fault != undo
                ? $"{instance} is down since an earlier step; {FaultKind.Of(undo).Key} it first"
            : due is null && fault.IsUndo() ? $"{instance} runs at that time, so there is nothing to undo"
            : null;
    }

    private sealed class InstancesReader : SectionReader<IReadOnlyList<string>>
    {
        private static readonly Field<string> Service = new(
            ServiceReader.Key, Words.Text("the service's name"), "The scenario's service.", Required: true);

        private static readonly Field<int> Instance =
            new("instance", Units.Count(1, 99), "One of its instances; all by default.");

        internal override IReadOnlyList<Field> Fields { get; } = [Service, Instance];

        protected override IReadOnlyList<string>? Build(Section section)
        {
            var (name, number) = (section.Get(Service)?.Value, section.Get(Instance)?.Value);
            var service = section.Reading.Service;
            if (name is null || section.Reading.Problems.HasErrorsBelow(ServiceReader.Key))
            {
                return null;
            }

            if (service is null || name != service.Name)
            {
                section.Error(Service, "the scenario has no such service", service is null ? null : [service.Name]);
                return null;
            }

            if (number > service.Instances)
            {
                section.Error(Instance, $"the service has only {service.Instances}");
                return null;
            }

            return number is { } only ? [service.InstanceNames[only - 1]] : service.InstanceNames;
        }
    }
}
