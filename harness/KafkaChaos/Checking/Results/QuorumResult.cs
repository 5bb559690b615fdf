using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>What the quorum did while nodes were down.</summary>
public sealed class QuorumResult
{
    private const string Subject = "the quorum";

    private readonly ResultScope _scope;
    private readonly List<QuorumOutcome> _outcomes;

    internal QuorumResult(ResultScope scope)
    {
        _scope = scope;
        _outcomes = [.. QuorumOutcome.All(scope.Trial).Where(outcome => scope.Includes(outcome.Loss))];
        if (_outcomes.Count == 0)
        {
            var hasVoters = scope.Trial.Scenario.Topology.Members.Any();
            throw scope.NotMeasured(Subject, hasVoters ? "No fault took a node away." : "The voters are not known.");
        }
    }

    /// <summary>Whether it accepted writes after every loss of nodes, before that was undone.</summary>
    public bool Survived
    {
        get
        {
            if (_outcomes.Exists(outcome => outcome.Survived == false))
            {
                return false;
            }

            if (_outcomes.Find(outcome => outcome.Survived is null && !outcome.SurvivedWithLaterLoss(_outcomes)) is { } unknown)
            {
                throw _scope.NotMeasured(Subject, QuorumReasons.WhyUnknown(unknown));
            }

            // A quorum can also stop after its first write.
            _scope.RequirePassed(Subject, QuorumWindows.Property);
            return true;
        }
    }

    /// <summary>How many of KafkaChaos's test writes it accepted between the faults and their undos.</summary>
    public int WritesDuringFault => _outcomes.Sum(outcome => outcome.Writes.Tried.Count > 0
        ? outcome.Writes.CountAcceptedBeforeUndo()
        : throw _scope.NotMeasured(Subject, QuorumReasons.WhyUnknown(outcome)));

    /// <summary>The node that led before the first fault.</summary>
    public string LeaderBefore => _outcomes[0].LeaderBefore?.Node
        ?? throw _scope.NotMeasured("the quorum's leader", $"No poll saw one before the {_outcomes[0].Loss.Name}.");

    /// <summary>The node that led after the last fault. If the quorum was lost, that was after the undo.</summary>
    public string LeaderAfter => _outcomes[^1].LeaderAfter?.Node
        ?? throw _scope.NotMeasured("the quorum's leader", $"No poll saw one after the {_outcomes[^1].Loss.Name}.");

    /// <summary>Every election that a poll saw, in order.</summary>
    public IReadOnlyList<LeadershipChange> Elections
    {
        get
        {
            _scope.RequireConclusive("the quorum's elections", QuorumLeadership.Property);
            return [.. AllElections(_scope.Timeline).Where(election => _scope.Includes(election.At))];
        }
    }

    /// <summary>The main values, with their names.</summary>
    public override string ToString() => ResultScope.Print(
        (nameof(Survived), () => Survived),
        (nameof(LeaderBefore), () => LeaderBefore),
        (nameof(LeaderAfter), () => LeaderAfter),
        (nameof(Elections), () => Elections.Count));

    private static IEnumerable<LeadershipChange> AllElections(Timeline timeline)
    {
        MemberRole? leader = null;
        var hasSteppedDown = false;
        foreach (var role in timeline.Roles)
        {
            // A deposed leader may still claim its role, so only the one with the highest epoch counts.
            if (timeline.LeaderAt(role.At) != role)
            {
                hasSteppedDown |= role.Node == leader?.Node;
                continue;
            }

            if (leader is not null && (role.Node != leader.Node || (hasSteppedDown && role.Epoch != leader.Epoch)))
            {
                yield return new("quorum", leader.Node, role.Node, role.At);
            }

            (leader, hasSteppedDown) = (role, false);
        }
    }
}
