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

        // The hardest kind of failure comes first, because a pass names that one.
        List<ServiceDanger> dangers =
            [.. OfKills(trial), .. OfStarts(trial), .. OfOutages(trial, fates), .. OfDowntimes(trial, fates)];
        return dangers.Count == 0 ? [] : [Judge(dangers, isProvable: ServiceStates.Of(trial).Learned is not null)];
    }

    private static Finding Judge(List<ServiceDanger> dangers, bool isProvable)
    {
        Evidence[] evidence = [.. dangers.OrderBy(danger => danger.At).Take(Finding.MostEvidence).Select(AsEvidence)];
        if (dangers.Find(danger => danger.Remedy is not null) is not { } missed)
        {
            var worst = dangers[0];
            return FindingText.Passed(Property, $"{worst.Text}.", worst.Figures, evidence) with { Note = worst.Text };
        }

        // Older histories lack what the warm-up has learned, and keep their verdicts.
        var untested = FindingText.NotTested(Property, $"{missed.Text}.", isRequired: isProvable);
        return isProvable
            ? untested with { Evidence = evidence, Cause = missed.Cause, Remedy = missed.Remedy }
            : untested with { Evidence = evidence, Note = missed.Text };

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
            var isAfterCommit = service.Steps.ElementAtOrDefault(kill.ServiceStep ?? -1)?.IsAfterCommit == true;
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
            let undo = trial.History.Of<FaultRequested>()
                .FirstOrDefault(request => request.Fault.IsUndo() && request.At > start.At)
            select ServiceDanger.OfStart(start, (undo?.At ?? trial.History.Latest) - start.At, states.Learned?.Startup);
    }

    private static IEnumerable<ServiceDanger> OfOutages(Trial trial, InputFates fates) =>
        from outage in ServiceOutage.All(trial)
        select ServiceDanger.OfOutage(trial.Scenario.Service!, OutageReach.Of(trial, fates, outage));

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
