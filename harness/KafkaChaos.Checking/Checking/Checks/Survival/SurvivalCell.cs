using KafkaChaos.Histories;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>One thing that the planner predicts for a fault, and what the run showed of it.</summary>
/// <param name="Predicted">Whether it must survive.</param>
/// <param name="Survived">Null if the run did not try it, or did not show it.</param>
internal closed record SurvivalCell(bool Predicted, bool? Survived)
{
    /// <summary>Whether the scenario itself states the contrary of the prediction.</summary>
    public required bool IsContraryExpected { get; init; }

    /// <summary>From when it had to come back if it must survive, and within what time.</summary>
    public required (TimeSpan From, TimeSpan Limit) Due { get; init; }

    /// <summary>Whether it was seen too seldom to be sure of.</summary>
    public bool IsThin { get; init; }

    /// <summary>The longest wait of its subject during the fault; null if there was none, or if it has no subject.</summary>
    public Stall? Stall { get; init; }

    public bool IsRefuted => Survived is { } survived && survived != Predicted && !IsContraryExpected;
}

/// <summary>Whether the quorum accepts writes.</summary>
internal sealed record QuorumCell(bool Predicted, bool? Survived) : SurvivalCell(Predicted, Survived)
{
    /// <summary>The first write that succeeded; null unless the quorum survived.</summary>
    public required QuorumWrite? Accepted { get; init; }

    /// <summary>From when no write succeeded, if it did not survive.</summary>
    public required TimeSpan FailingSince { get; init; }

    public required QuorumWrite? FirstFailed { get; init; }
}

/// <summary>Whether a partition has a live leader.</summary>
internal sealed record LeaderCell(bool Predicted, bool? Survived, PartitionName Partition) : SurvivalCell(Predicted, Survived)
{
    public required int LiveReplicas { get; init; }

    public required int AllReplicas { get; init; }

    /// <summary>The partition's last state during the fault; null if none was seen.</summary>
    public required PartitionState? LastState { get; init; }
}

/// <summary>Whether a producer can write to a partition.</summary>
internal sealed record WriterCell(bool Predicted, bool? Survived, PartitionWriter Writer) : SurvivalCell(Predicted, Survived)
{
    public required int NeededReplicas { get; init; }

    public required int LiveReplicas { get; init; }

    /// <summary>From when acknowledgements count.</summary>
    public required TimeSpan Since { get; init; }

    public required IReadOnlyList<TimeSpan> Acknowledged { get; init; }
}

/// <summary>Whether a group can commit its offsets, or a producer its transactions. Each needs its coordinator.</summary>
/// <param name="Predicted">Whether it must survive.</param>
/// <param name="Survived">Null if the run did not show it.</param>
/// <param name="Client">The group or the producer.</param>
/// <param name="Partition">That of the internal topic whose leader is the coordinator.</param>
internal sealed record CoordinatorCell(bool Predicted, bool? Survived, string Client, PartitionName Partition)
    : SurvivalCell(Predicted, Survived)
{
    public bool IsOfGroup => Partition.Topic == TopicClass.OffsetsName;
}
