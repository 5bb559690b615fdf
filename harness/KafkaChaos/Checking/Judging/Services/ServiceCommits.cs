using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Whether a service went on committing its offsets.</summary>
internal sealed record ServiceCommitsFact(Verdict Verdict) : Fact(ServiceCommits.Property, Verdict)
{
    /// <summary>The latest commit among the partitions in which it stopped committing; null if it didn't stop.</summary>
    public OffsetCommitted? Last { get; init; }

    /// <summary>How many inputs a restart would repeat.</summary>
    public int Uncommitted { get; init; }

    /// <summary>What was still in the service's way when the run ended; null if nothing was.</summary>
    public Blocker? Outage { get; init; }

    /// <summary>A group that went on committing, and may as well be the service's; null without one.</summary>
    public string? Alternative { get; init; }
}

/// <summary>Checks that a service that works again also commits again. Otherwise, its next restart repeats that work.</summary>
internal static class ServiceCommits
{
    public const string Property = "service-commits";

    public static IEnumerable<ServiceCommitsFact> Check(Trial trial)
    {
        if (InputFates.Of(trial) is not { WorksAgain: true, IsProven: true, Stuck.Count: 0 } fates)
        {
            return [];
        }

        var states = ServiceStates.Of(trial);
        if (states.Group is not { } chosen || states.CommitsOf(chosen).Count == 0)
        {
            return [];
        }

        var groups = ServiceGroup.Alternatives(states.Service, trial.History).Prepend(chosen)
            .Select(group => (Name: group, Fact: Decide(trial, fates, group)))
            .ToList();
        var stopped = groups.Select(group => group.Fact).FirstOrDefault(fact => fact.Last is not null);
        var moving = groups.Where(group => group.Fact.Last is null).Select(group => group.Name).FirstOrDefault();
        return stopped is not null && moving is not null
            ? [stopped with { Verdict = Verdict.Inconclusive, Alternative = moving }]
            : [groups[0].Fact];
    }

    private static ServiceCommitsFact Decide(Trial trial, InputFates fates, string group)
    {
        var lastCommits = ServiceStates.Of(trial).CommitsOf(group).Select(commits => commits.Last()).ToList();
        var undone = Timeline.Of(trial).Recovering;
        var inputs = fates.Inputs.Where(input => input.Offset is not null).ToLookup(input => input.Partition);
        var behind = lastCommits.FindAll(commit =>
            commit.Offset < inputs[commit.Partition].LastOrDefault(input => input.At < undone)?.Offset);
        if (behind.MaxBy(commit => commit.At) is not { } last)
        {
            return new(Verdict.Passed);
        }

        var outage = ServicePauses.Of(trial).AtEnd;
        var isCertain = outage is null && !ServiceStates.Of(trial).IsGroupAssumed;
        return new(isCertain ? Verdict.Failed : Verdict.Inconclusive)
        {
            Last = last,
            Uncommitted = behind.Sum(commit => inputs[commit.Partition].Count(input => input.Offset >= commit.Offset)),
            Outage = outage,
            When = new Span(last.At, fates.End),
        };
    }
}
