using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Whether a service went on committing its offsets.</summary>
internal sealed record ServiceCommitsFact(Verdict Verdict) : Fact(ServiceCommits.Property, Verdict)
{
    /// <summary>The latest commit among the partitions in which it stopped committing; null if it didn't stop.</summary>
    public OffsetCommitted? Last { get; init; }

    /// <summary>Whether its group had members, and not one commit.</summary>
    public bool HasNeverCommitted { get; init; }

    /// <summary>For how long it worked without a commit, and may have; null unless it committed again later.</summary>
    public (TimeSpan Own, TimeSpan Limit)? Pause { get; init; }

    /// <summary>How many inputs a restart would repeat.</summary>
    public int Uncommitted { get; init; }

    /// <summary>What was still in the service's way when the run ended; null if nothing was.</summary>
    public Blocker? Outage { get; init; }

    /// <summary>A group that went on committing, and may as well be the service's; null without one.</summary>
    public string? Alternative { get; init; }
}

/// <summary>
/// Fails if the service works again, but a committed offset stays behind the inputs from before the recovery. Its next
/// restart would repeat them. The run waits <c>pause-at-most</c> and a commit interval for that. It also fails if the
/// service worked for longer than that without a commit, while the cluster could serve. If the warm-up didn't see the
/// interval, it counts as 90 s, or as <c>pause-at-most</c> if that is longer. A group that has members and
/// never commits fails, too, unless the service has <c>never-commits</c>.
/// <para>Unless <c>group</c> names it, the service's group is found by the addresses of its members:</para>
/// <list type="table">
/// <listheader><term>A group's members</term><description>The group is</description></listheader>
/// <item><term>include a process of the service</term><description>the service's</description></item>
/// <item>
/// <term>all run in other containers</term>
/// <description>a neighbor's, and its commits are not judged</description>
/// </item>
/// <item>
/// <term>don't exist, as with <c>assign</c>, or use a network that the service shares</term>
/// <description>the service's, if it has no other group for the input</description>
/// </item>
/// </list>
/// <para>The check is inconclusive if several groups of the last kind read the input, and only some of them stop. So it
/// is if a group without members stops while other containers run, because Kafka doesn't record who commits. No cause
/// of a loss or a duplicate then rests on those commits. It doesn't apply to a later service of a chain.</para>
/// </summary>
/// <group>Your service</group>
/// <pass>A service that worked, and <see href="checks.md#service-risk">a failure that put inputs at risk</see>.</pass>
/// <events>Every <c>service-</c> event; for the commits, <c>offset-committed</c> and <c>group-changed</c>.</events>
internal static class ServiceCommits
{
    public const string Property = "service-commits";

    public static IEnumerable<ServiceCommitsFact> Check(Trial trial)
    {
        if (trial.InputFates is not { WorksAgain: true, IsProven: true, Stuck.Count: 0 } fates)
        {
            return [];
        }

        if (HasNeverCommitted(trial))
        {
            return [new(Verdict.Failed) { HasNeverCommitted = true }];
        }

        var groups = CommitProgress.All(trial).Select(commits => (commits.Group, Fact: Decide(trial, fates, commits))).ToList();
        var stopped = groups.Select(group => group.Fact).FirstOrDefault(fact => fact.Last is not null);
        var moving = groups.Where(group => group.Fact.Last is null).Select(group => group.Group).FirstOrDefault();
        return stopped is not null && moving is not null
            ? [stopped with { Verdict = Verdict.Inconclusive, Alternative = moving }]
            : groups.Take(1).Select(group => group.Fact);
    }

    private static bool HasNeverCommitted(Trial trial) =>
        trial.ServiceStates is { Service: { Input.Topic: not null, NeedsNoCommits: false }, HasJoined: true } states
        && !trial.History.Of<OffsetCommitted>().Any(commit => commit.Group == states.Group);

    private static ServiceCommitsFact Decide(Trial trial, InputFates fates, CommitProgress commits)
    {
        var stopped = trial.ServiceStates.IsGroupAssumed ? Verdict.Inconclusive : Verdict.Failed;
        var behind = commits.Behind(trial.Timeline.Recovering);
        if (behind.MaxBy(commit => commit.At) is not { } last)
        {
            return commits.LongPauses().MaxBy(found => found.Own) is { } pause
                ? new(stopped) { Last = pause.Last, Pause = (pause.Own, commits.Limit), When = pause.Span }
                : new(Verdict.Passed);
        }

        var outage = trial.ServicePauses.AtEnd;
        return new(outage is null ? stopped : Verdict.Inconclusive)
        {
            Last = last,
            Uncommitted = behind.Sum(commits.CountFrom),
            Outage = outage,
            When = new Span(last.At, fates.End),
        };
    }
}
