using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>A pass of a service means something only if each of its failures could have cost it an input.</summary>
internal sealed class ServiceRisk : IChecker
{
    public const string Property = "service-risk";

    public IEnumerable<Finding> Check(Trial trial)
    {
        // The run's end explains a failure that never came.
        if (InputFates.Of(trial) is not { } fates || RunCauses.Of(trial.History) is not null)
        {
            return [];
        }

        List<ServiceDanger> dangers =
            [.. OfKills(trial), .. OfStarts(trial), .. OfOutages(trial, fates), .. OfDowntimes(trial, fates)];
        return dangers.Count == 0 ? [] : [Judge(dangers, isProvable: ServiceStates.Of(trial).Learned is not null)];
    }

    private static Finding Judge(List<ServiceDanger> dangers, bool isProvable)
    {
        Evidence[] evidence = [.. dangers.OrderBy(danger => danger.At).Take(Finding.MostEvidence).Select(AsEvidence)];
        if (dangers.Find(danger => danger.Remedy is not null) is { } missed)
        {
            // Older histories lack what the warm-up has learned, and keep their verdicts.
            var untested = FindingText.NotTested(Property, $"{missed.Text}.", isRequired: isProvable) with { Evidence = evidence };
            return isProvable ? untested with { Cause = missed.Cause, Remedy = missed.Remedy } : untested with { Note = missed.Text };
        }

        return FindingText.Passed(Property, $"{dangers[0].Text}.", dangers[0].Figures, evidence) with { Note = dangers[0].Text };

        static Evidence AsEvidence(ServiceDanger danger) => new(danger.At, "service", danger.Text);
    }

    private static IEnumerable<ServiceDanger> OfKills(Trial trial)
    {
        var service = trial.Scenario.Service!;
        var kills = trial.History.Of<ServiceFault>()
            .Where(fault => fault.Fault == Fault.Kill && ServiceStates.Of(trial).IsByStep(fault))
            .DistinctBy(fault => fault.ServiceStep);
        foreach (var kill in kills)
        {
            var isAfterCommit = kill.ServiceStep is { } index && service.Steps.ElementAtOrDefault(index)?.IsAfterCommit == true;
            var atRisk = InputsAtRisk.At(trial, kill.At);
            if (atRisk is not null && (isAfterCommit || atRisk.Outage.BlocksWrites || atRisk.Risk == KillRisk.Real))
            {
                yield return ServiceDanger.OfKill(ServiceStates.Of(trial), kill, atRisk);
            }
            else if (isAfterCommit)
            {
                yield return ServiceDanger.OfKillWithoutOutage(service, kill);
            }
        }
    }

    private static IEnumerable<ServiceDanger> OfStarts(Trial trial)
    {
        var states = ServiceStates.Of(trial);
        return
            from start in trial.History.Of<ServiceFault>()
            where start.Fault == Fault.Start && states.IsByStep(start)
            from outage in ServiceOutage.All(trial)
            where outage.Span.Contains(start.At) && outage.Step?.Fault.TakesDown() == true
            where outage.HitsAllBrokers(trial.Scenario.Topology)
            let undo = trial.History.Of<FaultRequested>().FirstOrDefault(request => request.Fault.IsUndo() && request.At > start.At)
            select ServiceDanger.OfStart(start, (undo?.At ?? trial.History.Latest) - start.At, states.Learned?.Startup);
    }

    private static IEnumerable<ServiceDanger> OfOutages(Trial trial, InputFates fates) =>
        ServiceOutage.All(trial).Select(outage => ServiceDanger.OfOutage(trial.Scenario.Service!, OutageReach.Of(trial, fates, outage)));

    private static IEnumerable<ServiceDanger> OfDowntimes(Trial trial, InputFates fates)
    {
        var faults = trial.History.Of<ServiceFault>().ToList();
        return
            from fault in faults
            where fault.Fault is Fault.Kill or Fault.Stop or Fault.Pause
            let back = faults.Find(undo => undo.Instance == fault.Instance && undo.Fault.IsUndo() && undo.At >= fault.At)
            let down = new Span(fault.At, back?.At ?? fates.End)
            select ServiceDanger.OfDowntime(fault, fates.Inputs.Count(input => down.Contains(input.Invoked)));
    }
}
