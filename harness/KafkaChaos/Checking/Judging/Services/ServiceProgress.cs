using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Whether a service went on after the faults, and how soon.</summary>
internal sealed record ServiceProgressFact(Verdict Verdict, InputFates Fates, ServicePauses Pauses)
    : Fact(ServiceProgress.Property, Verdict)
{
    /// <summary>Whether inputs were stuck at the end, or no new one arrived after the faults.</summary>
    public bool IsUnfinished { get; init; }
}

/// <summary>Checks that a service goes on soon after the cluster does, and finishes every input.</summary>
internal static class ServiceProgress
{
    public const string Property = "service-progress";

    public static IEnumerable<ServiceProgressFact> Check(Trial trial) =>
        InputFates.Of(trial) is { } fates ? [Decide(trial, fates, ServicePauses.Of(trial))] : [];

    private static ServiceProgressFact Decide(Trial trial, InputFates fates, ServicePauses pauses)
    {
        if (fates.Stuck.Count > 0 || !fates.WorksAgain)
        {
            // An input that a filter dropped breaks a row, and looks stuck if none follows it.
            var isFiltered = LossControl.Of(trial) is { ShowsFilter: true, Stuck: 0 };
            var hadItsChance = RunCauses.Of(trial.History) is null && pauses.AtEnd is null && !isFiltered;
            var since = fates.Stuck is [var first, ..] ? first.Invoked : Timeline.Of(trial).Recovering;
            return new(Verdict.Inconclusive, fates, pauses)
            {
                IsUnfinished = true,
                Objections = hadItsChance ? [new(HarmKind.Outage, new(since, fates.End))] : [],
            };
        }

        // The limit is only for the service's own part of the wait.
        var limit = trial.Scenario.Service!.PauseLimit;
        var delays = pauses.TooLong.Select(late =>
            new Objection(HarmKind.Delay, late.Wait.Span, late.Wait.Span.Length - late.Own + limit));
        var isStated = limit != TeamService.DefaultPauseLimit;
        return new(Verdict.Passed, fates, pauses) { Objections = [.. delays], IsLimitStated = isStated };
    }
}
