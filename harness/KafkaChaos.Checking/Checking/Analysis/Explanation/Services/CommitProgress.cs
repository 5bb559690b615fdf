using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>A time in which a service worked, and one of its committed offsets stood still.</summary>
/// <param name="Last">The commit before it.</param>
/// <param name="Span">From when an input was due for a commit.</param>
/// <param name="Own">Without the time in which the cluster or a step was in the way, or the service itself stalled.</param>
internal sealed record CommitPause(OffsetCommitted Last, Span Span, TimeSpan Own);

/// <summary>Holds the commits of a group against the inputs of a service.</summary>
/// <remarks>A commit that is one short counts for its input, because it has not stopped.</remarks>
internal sealed class CommitProgress(RunAnalysis run, string group)
{
    private readonly InputFates _fates = run.InputFates!;
    private readonly ILookup<int?, OffsetCommitted> _commits = run.ServiceStates.CommitsOf(group);
    private readonly ILookup<int?, ServiceInput> _inputs =
        run.InputFates!.Inputs.Where(input => input.Offset is not null).ToLookup(input => input.Partition);

    public string Group => group;

    public TimeSpan Limit { get; } = LimitOf(run.Scenario.Service!, run.ServiceStates.Learned);

    /// <summary>The longest own pause that is allowed. An unknown interval may be as long as a warm-up looks for one.</summary>
    public static TimeSpan LimitOf(TeamService service, ServiceLearned? learned) =>
        service.PauseLimit + (learned?.CommitInterval ?? service.StartLimit);

    /// <summary>For each group that may be the service's, the likeliest first. Empty if that one never commits.</summary>
    public static IReadOnlyList<CommitProgress> All(RunAnalysis run)
    {
        var states = run.ServiceStates;
        if (states.Group is not { } chosen || states.CommitsOf(chosen).Count == 0)
        {
            return [];
        }

        var groups = ServiceGroup.Alternatives(states.Service, run.History).Prepend(chosen);
        return [.. groups.Select(name => new CommitProgress(run, name))];
    }

    /// <summary>The last commits of the partitions in which an input from before that time has none.</summary>
    public IReadOnlyList<OffsetCommitted> Behind(TimeSpan time) =>
    [
        .. _commits.Select(commits => commits.Last())
            .Where(last => last.Offset < _inputs[last.Partition].LastOrDefault(input => input.At < time)?.Offset),
    ];

    /// <summary>How many inputs a restart from this commit would repeat.</summary>
    public int CountFrom(OffsetCommitted commit) => _inputs[commit.Partition].Count(input => input.Offset >= commit.Offset);

    /// <summary>Those over the <see cref="Limit"/>.</summary>
    public IEnumerable<CommitPause> LongPauses() => _commits.SelectMany(PausesIn).Where(pause => pause.Own > Limit);

    /// <summary>Whether the inputs from before that time are committed, or have waited too long for that.</summary>
    public bool IsDecided(TimeSpan time)
    {
        var behind = Behind(time);
        return behind.Count == 0 || LongPauses().Any(pause => behind.Contains(pause.Last));
    }

    /// <summary>The time between the commits before and after a moment.</summary>
    /// <returns>Null if there was none before, or if the group's coordinator is unknown.</returns>
    public Stall? GapAt(TimeSpan at)
    {
        var byIsLater = _commits.SelectMany(commits => commits).ToLookup(commit => commit.At > at, commit => commit.At);
        if (!byIsLater[false].Any() || Coordinators.OfGroup(run, group) is not { } offsets)
        {
            return null;
        }

        var gap = new Span(byIsLater[false].Max(), byIsLater[true].DefaultIfEmpty(_fates.End).Min());
        return Stall.Of(run.Scenario.Service!, gap) with { Kind = StallKind.Commit, Client = group, Partition = offsets };
    }

    private IEnumerable<CommitPause> PausesIn(IEnumerable<OffsetCommitted> commits)
    {
        // A service that commits after so many inputs owes no commit when they have ended.
        var end = _fates.Inputs[^1].Invoked;
        var nextTimes = commits.Skip(1).Select(next => Span.Earlier(next.At, end)).Append(end);
        foreach (var (last, until) in commits.Zip(nextTimes).Where(gap => gap.Second - gap.First.At > Limit))
        {
            var first = _inputs[last.Partition].FirstOrDefault(input => input.Offset > last.Offset);
            if (first is not null && _fates.ArrivalOf(first) is { } done)
            {
                var span = new Span(Span.Later(done, last.At), until);
                yield return new(last, span, run.ServicePauses.WorkingTimeIn(span));
            }
        }
    }
}
