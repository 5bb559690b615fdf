using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>How the cluster and its clients responded, for a timeline: leaders, the ISR, the quorum, and the stall's end.</summary>
internal sealed class ClusterHappenings(Trial trial, Focus focus)
{
    // Partitions that change this close together do so for one reason.
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(3);

    private readonly Timeline _timeline = Timeline.Of(trial);

    private enum Turn
    {
        NewLeader,
        LeaderAgain,
        NoLeader,
        LeftIsr,
        JoinedIsr,
    }

    /// <summary>From the first fault until a poll can have seen what ended the damage.</summary>
    private Span Window => new(_timeline.FirstFault ?? focus.Span.From, Span.Earlier(focus.Span.To + Together, _timeline.Ended));

    private IEnumerable<PartitionName> Partitions => _timeline.Partitions.Concat(_timeline.InternalPartitions.Where(IsInFocus));

    public IEnumerable<Happening> All() => [.. Changes(), .. OfQuorumLoss(), .. OfStall()];

    /// <summary>Only the changes of leaders and of the ISR, which can be told before a run is over.</summary>
    public IEnumerable<Happening> Changes() => [.. OfPartitions(), .. OfReturns(), .. OfQuorum()];

    private IEnumerable<Happening> OfPartitions()
    {
        foreach (var alike in Partitions.SelectMany(ChangesOf).GroupBy(change => change.Turn))
        {
            var changes = alike.OrderBy(change => change.At).ToList();
            while (changes is [var first, ..])
            {
                var together = changes.TakeWhile(change => change.At - first.At <= Together).ToList();
                changes.RemoveRange(0, together.Count);
                yield return Describe(together);
            }
        }
    }

    private IEnumerable<Happening> OfReturns() => LeaderReturns.Of(trial).Rounds(Partitions)
        .Select(round => new Happening(round[0].Began, ReturnWords.Clause(round, trial), RelevanceOf(round)));

    private Relevance RelevanceOf(IReadOnlyList<LeaderReturn> round)
    {
        var isAtOnset = (round[0].State.At - focus.Span.From).Duration() <= Together;
        if (isAtOnset || (round[0].Election is { } election && focus.Trail.Steps.Contains(election.Step)))
        {
            return Relevance.Cause;
        }

        return focus.IsPass || focus.Span.Contains(round[0].State.At) ? Relevance.Context : Relevance.Background;
    }

    private bool IsInFocus(PartitionName partition) => $"{partition}" == focus.Trail.Partition;

    private IEnumerable<Change> ChangesOf(PartitionName partition)
    {
        var before = _timeline.StateAt(partition, Window.From);
        var lastLeader = before?.Leader;
        foreach (var state in _timeline.StatesAfter(partition, Window.From).TakeWhile(state => state.At <= Window.To))
        {
            var isReturn = LeaderReturns.Of(trial).Find(state) is not null;
            foreach (var (turn, broker) in before is null || isReturn ? [] : TurnsBetween(before, state, lastLeader))
            {
                yield return new(state.At, turn, _timeline.NameOf(broker), partition);
            }

            (before, lastLeader) = (state, state.Leader >= 0 ? state.Leader : lastLeader);
        }
    }

    private static IEnumerable<(Turn Turn, int Broker)> TurnsBetween(PartitionState before, PartitionState after, int? lastLeader)
    {
        if (after.Leader == before.Leader)
        {
            return before.InSync.Except(after.InSync).Select(broker => (Turn.LeftIsr, broker))
                .Concat(after.InSync.Except(before.InSync).Select(broker => (Turn.JoinedIsr, broker)));
        }

        return after.Leader < 0
            ? [(Turn.NoLeader, before.Leader)]
            : [(after.Leader == lastLeader ? Turn.LeaderAgain : Turn.NewLeader, after.Leader)];
    }

    private Happening Describe(List<Change> changes)
    {
        var brokers = LimitText.NamedOrCounted(changes.Select(change => change.Broker), "broker");
        var count = changes.DistinctBy(change => change.Partition).Count();
        var partitions = count == 1 ? $"{changes[0].Partition}" : Plurals.Count(count, "partition");
        var text = changes[0].Turn switch
        {
            Turn.NewLeader when changes.Count == 1 => $"{brokers} became the leader of {partitions}",
            Turn.NewLeader => $"{brokers} took over {partitions}",
            Turn.LeaderAgain => $"{brokers} led {partitions} again",
            Turn.NoLeader => $"{partitions} had no leader",
            Turn.LeftIsr => $"{brokers} left the ISR of {partitions}",
            _ => $"{brokers} joined the ISR of {partitions}",
        };
        return new(changes[0].At, text, RelevanceOf(changes));
    }

    private Relevance RelevanceOf(List<Change> changes)
    {
        var isOnTheWay = changes.Exists(change => focus.Trail.Nodes.Contains(change.Broker));
        var isInFocus = changes.Exists(change => IsInFocus(change.Partition));
        return changes[0].Turn switch
        {
            // The leader is why a fault on this broker mattered, unless another partition is the one that is told.
            Turn.NewLeader when !isInFocus && focus.Trail.Partition is not null && !focus.IsPass => Relevance.Detail,
            Turn.NewLeader when isOnTheWay && changes[0].At < focus.Span.Middle && !focus.IsPass => Relevance.Context,
            Turn.LeftIsr when isInFocus && !isOnTheWay && changes[0].At < focus.Trail.LostAt?.From => Relevance.Context,
            Turn.LeaderAgain when isOnTheWay && focus.Trail.LostAt is not null => Relevance.Effect,
            Turn.NewLeader when isInFocus || isOnTheWay || focus.IsPass => Relevance.Effect,
            Turn.LeftIsr when isInFocus && isOnTheWay && !focus.IsPass => Relevance.Effect,
            _ => isInFocus && !focus.IsPass ? Relevance.Detail : Relevance.Background,
        };
    }

    private IEnumerable<Happening> OfQuorum()
    {
        var relevance = focus.IsPass || focus.Stall?.Kind == StallKind.Quorum ? Relevance.Effect : Relevance.Detail;
        var known = _timeline.LeaderAt(Window.From)
            ?? _timeline.Roles.LastOrDefault(role => role.Mode == MemberMode.Leader && role.At <= Window.From);
        foreach (var role in _timeline.Roles.Where(role => role.Mode == MemberMode.Leader && Window.Contains(role.At)))
        {
            if (role.Node != known?.Node && role.Epoch > known?.Epoch)
            {
                yield return new(role.At, $"{role.Node} became the quorum's leader", relevance);
            }

            known = role.Epoch >= known?.Epoch ? role : known;
        }
    }

    private IEnumerable<Happening> OfQuorumLoss()
    {
        if (new DamageText(trial).QuorumLostAt is { } lost && lost <= Window.To)
        {
            yield return new(lost, "the quorum was lost", Relevance.Detail);
        }
    }

    private IEnumerable<Happening> OfStall()
    {
        if (focus.Stall is not { } stall)
        {
            return [];
        }

        var text = (stall.Kind, stall.IsOpen) switch
        {
            (StallKind.Write, false) => $"{stall.Partition} took writes again",
            (StallKind.Write, true) => $"{stall.Partition} still took no write when the load ended",
            (StallKind.SlowWrite, _) => $"the slowest write to {stall.Partition} was answered",
            (StallKind.Read, false) => $"{stall.Client} got the delayed records of {stall.Partition}",
            (StallKind.Read, true) => $"{stall.Client} still waited for {stall.Partition} when the load ended",
            (StallKind.Service, false) => $"{stall.Client} passed on the delayed input",
            (StallKind.Service, true) => $"inputs still waited for {stall.Client} when the run ended",
            (_, false) => "the quorum took writes again",
            _ => "the quorum still took no write when the load ended",
        };
        return [new(stall.Span.To, text, Relevance.Ending)];
    }

    private sealed record Change(TimeSpan At, Turn Turn, string Broker, PartitionName Partition);
}
