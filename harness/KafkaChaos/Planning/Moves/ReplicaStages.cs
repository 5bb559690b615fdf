using KafkaChaos.Model;
using static KafkaChaos.Planning.MoveCommands;

namespace KafkaChaos.Planning;

/// <summary>The stages that reassign partitions and change topics, with the files for <c>kafka-reassign-partitions</c>.</summary>
internal sealed class ReplicaStages
{
    // Every partition of a file is copied at the same time, and shares the throttle.
    private const int PartitionsPerFile = 500;

    private readonly MoveRequest _request;
    private readonly MovedNodes _nodes;
    private readonly MovedReplicas _replicas;
    private readonly List<(string Name, PartitionMove[] Moves)> _batches;

    public ReplicaStages(MoveRequest request, MovedNodes nodes, MovedReplicas replicas)
    {
        (_request, _nodes, _replicas) = (request, nodes, replicas);

        // Kafka creates its own topics on first use, and its tool refuses a whole file for one that is missing.
        var own = replicas.Before.OwnTopics.Select(topic => topic.Name).ToHashSet();
        _batches =
        [
            .. from topics in replicas.Moves.GroupBy(move => own.Contains(move.Topic) ? move.Topic.TrimStart('_') : "topics")
               from chunk in topics.Chunk(PartitionsPerFile).Index()
               select ($"{topics.Key}-{chunk.Index + 1}", chunk.Item),
        ];
    }

    public Dictionary<string, string> Files =>
        _batches.Select(batch => ($"{batch.Name}.json", ReassignmentFile.Of(batch.Moves, back: false)))
        .Concat(Undoable.Select(batch => ($"{batch.Name}-undo.json", ReassignmentFile.Of(batch.Moves, back: true))))
        .ToDictionary();

    private IEnumerable<(string Name, PartitionMove[] Moves)> Undoable =>
        _batches.Where(batch => Array.TrueForAll(batch.Moves, move => move.From.Count > 0));

    public MoveStage Reassign()
    {
        var (moves, files) = (_replicas.Moves, _batches.Select(batch => $"{batch.Name}.json").ToList());
        var mayBeMissing = _request.Today.OwnTopics.Count == 0
            ? " Skip the file of an internal topic that doesn't exist yet."
            : "";
        Instruction[] steps =
        [
            new($"Take these files one at a time, each as FILE: {string.Join(", ", files)}.{mayBeMissing}"),
            new(
                "Start the copying. The throttle, in bytes per second, must be above what producers write:",
                Command("--execute", "--throttle", $"{FaultOptions.Reassignment.UsualThrottle}")),
            new("Repeat this until every partition is complete. Only then does it remove the throttle:", Command("--verify")),
            new(
                "After the last file, let the preferred replicas lead:",
                $"{ToolCall.Elect(Broker(_nodes), "preferred")}"),
        ];
        var undo = Undoable.Count() == _batches.Count
            ? "For a file that is complete, do the same with the one that ends in -undo.json."
            : "For a file that is complete, do the same with the current assignment, which --execute prints. Save it.";
        Instruction[] rollback = [new("While a file is under way:", Command("--cancel")), new(undo)];
        var topics = moves.Select(move => move.Topic).Distinct().Count();
        var title =
            $"Reassign {moves.Count} partition{(moves.Count == 1 ? "" : "s")} of {topics} topic{(topics == 1 ? "" : "s")}";
        return new(title, steps, [AllInSync(_nodes, "Afterward")], rollback);
    }

    /// <param name="verb">Raise or Lower.</param>
    /// <param name="changes">At least one.</param>
    public MoveStage SetMinInSync(string verb, List<(string Topic, int From, int To)> changes)
    {
        var topics = Planning.Names.Some([.. changes.Select(change => change.Topic)]);
        return new(
            $"{verb} min.insync.replicas of {topics}",
            [new("The wanted layout asks for this:", [.. changes.Select(change => Alter(change.Topic, change.To))])],
            [new("This must print nothing:", $"kafka-topics.sh {Bootstrap(_nodes)} --describe --under-min-isr-partitions")],
            [new("Set the old values:", [.. changes.Select(change => Alter(change.Topic, change.From))])]);
    }

    private string Alter(string topic, int value) => $"{ToolCall.SetMinInSync(Broker(_nodes), topic, value)}";

    private string Command(params IReadOnlyList<string> action) => $"{ToolCall.Reassign(Broker(_nodes), "$FILE", action)}";
}
