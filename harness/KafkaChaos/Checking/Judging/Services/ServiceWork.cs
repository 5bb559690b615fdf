using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Checking.FindingText;

namespace KafkaChaos.Checking;

/// <summary>A verdict on a service means something only if it worked with this cluster, and met all of its faults.</summary>
internal sealed class ServiceWork : IChecker
{
    public const string Property = "service";

    public IEnumerable<Finding> Check(Trial trial) => trial.Scenario.Service is { } service ? [Judge(trial, service)] : [];

    private static Finding Judge(Trial trial, TeamService service)
    {
        if (InputFates.Of(trial) is not { } fates)
        {
            return Inconclusive(Property, $"{service.Name} was not seen to work before the first fault.");
        }

        if (fates.Inputs.All(input => fates.Outputs.FirstSeen(service.MainOutput, input.Number) is null))
        {
            return Inconclusive(Property, $"No input of {service.Name} reached {service.MainOutput}.").For(new(
                "It may have rejected all of them.", "Use a template that it accepts, and name its main output first."));
        }

        var states = ServiceStates.Of(trial);
        var groups = trial.History.Of<OffsetCommitted>().Select(commit => commit.Group)
            .Union(trial.History.Of<GroupChanged>().Select(change => change.Group))
            .ToList();
        if (!groups.Contains(states.Group!) && WhyGroupIsNeeded(trial.Scenario, service) is { } need)
        {
            var seen = groups.Count == 0 ? "No consumer group was seen" : $"The groups were {List(groups)}";
            var group = service.Group is null ? "a group" : $"group {service.Group}";
            return Inconclusive(Property, $"{service.Name} was not seen in {group}.")
                .For(need with { Cause = $"{seen}, {need.Cause}" });
        }

        var outputs = service.Outputs.Select(output =>
            $"{Count(fates.Inputs.Count(input => fates.Outputs.Arrival(output, input.Number) is not null))} in {output}");
        var statement = $"Of {Count(fates.Inputs.Count, "input")} for {service.Name}, {Count(fates.Accepted)} were accepted. "
            + $"KafkaChaos found {Planning.Names.And(outputs)}.";
        return Passed(Property, statement) with { Note = IdleKill(trial, fates) };
    }

    // A service whose outputs the outage missed had nothing in its memory to lose.
    private static string? IdleKill(Trial trial, InputFates fates)
    {
        var kills = trial.History.Of<ServiceFault>().Where(fault => fault.Fault == Model.Fault.Kill).ToList();
        var held = fates.Waits.Select(wait => wait.WithService with { From = wait.WithService.From + LongWaits.Notable });
        return kills is [var first, ..] && fates.Lost.Count == 0
            && !held.Any(wait => kills.Exists(kill => wait.Contains(kill.At)))
            ? $"No input was waiting when {first.Instance} was killed, so an early commit or answer may not have shown"
            : null;
    }

    private static Reason? WhyGroupIsNeeded(Scenario scenario, TeamService service) =>
        service.Group is not null ? new("so its commits are unknown.", "Correct the group, or leave it out.")
        : service.Topics.Count == 0
            ? new("so it may not have used the run's cluster at all.", "Name a topic that it writes as an output.")
        : scenario.Steps.Any(step =>
            step.Target.Innermost is Target.CoordinatorOf { IsSpared: false } aim && aim.Id == service.Name)
            ? new("so the step had no coordinator to hit.", "Leave this scenario out for a service without a group.")
        : null;
}
