using static KafkaChaos.Tool.Instructions;

namespace KafkaChaos.Tool;

/// <summary>The stages that reassign partitions and change topics, with the files for <c>kafka-reassign-partitions</c>.</summary>
internal sealed class ReplicaStages
{
    // Every partition of a file is copied at the same time, and shares the throttle.
    private const int PartitionsPerFile = 500;

    private readonly MoveFacts _facts;
    private readonly BrokerChecks _checks;
    private readonly MovedReplicas _replicas;
    private readonly List<MoveFile> _files;

    public ReplicaStages(MoveFacts facts, MovedReplicas replicas)
    {
        (_facts, _checks, _replicas) = (facts, new(facts), replicas);
        var own = replicas.Before.OwnTopics.Select(topic => topic.Name).ToHashSet();
        _files =
        [
            .. from topics in replicas.Moves.GroupBy(move => own.Contains(move.Topic) ? move.Topic : null)
               from chunk in topics.Chunk(PartitionsPerFile).Index()
               select new MoveFile($"{topics.Key?.TrimStart('_') ?? "topics"}-{chunk.Index + 1}", topics.Key, chunk.Item),
        ];
    }

    public Dictionary<string, string> Files => field ??= _files
        .Select(file => (file.Forward, ReassignmentFile.Of(file.Moves, back: false)))
        .Concat(_files.Where(file => file.HasUndo).Select(file => (file.Undo, ReassignmentFile.Of(file.Moves, back: true))))
        .ToDictionary();

    private List<Node> Brokers => [.. _facts.Nodes.All.Where(node => node.IsBroker)];

    /// <param name="before">The topics before the stage.</param>
    /// <param name="after">The same after it.</param>
    public MoveStage Reassign(Topology before, Topology after)
    {
        var elect = _checks.Election;
        var (moves, topics) = (_replicas.Moves.Count, _replicas.Moves.Select(move => move.Topic).ToHashSet());
        return new(
            $"Reassign {Plurals.Count(moves, "partition")} of {Plurals.Count(topics.Count, "topic")}",
            [.. FillInIds(), _checks.NoReassignment, .. ForEachFile(Forward), elect],
            [_checks.InSync],
            [new Instruction.Note("Leave out the files that you have not begun."), .. ForEachFile(Back), elect, _checks.InSync])
        {
            Step = StepTo(after, topics),
            RollbackStep = StepTo(before, topics),
        };
    }

    /// <param name="verb">Raise or Lower.</param>
    /// <param name="before">The topics before the stage.</param>
    /// <param name="after">The same with other minimums.</param>
    public MoveStage SetMinInSync(string verb, Topology before, Topology after)
    {
        var changes = before.Topics.Zip(after.Topics)
            .Where(topic => topic.First.MinInsyncReplicas != topic.Second.MinInsyncReplicas)
            .ToList();
        var (old, wanted) = (changes.ConvertAll(topic => topic.First), changes.ConvertAll(topic => topic.Second));
        var names = old.ConvertAll(topic => topic.Name);
        return new(
            $"{verb} min.insync.replicas of {Names.Some(names)}",
            [_checks.InSync, Alter("The wanted topology asks for this.", wanted)],
            [HasMinimums(wanted)],
            [_checks.InSync, Alter("Set the old values.", old), HasMinimums(old)])
        {
            Step = StepTo(after, [.. names]),
            RollbackStep = StepTo(before, [.. names]),
        };
    }

    private StageStep StepTo(Topology layout, HashSet<string> changed) => new(
        Fault.Reassign,
        Brokers,
        new FaultOptions.Reassignment(
            [.. layout.Topics.Where(topic => changed.Contains(topic.Name))], FaultOptions.Reassignment.UsualThrottle, Waits: true));

    private IEnumerable<Instruction> FillInIds()
    {
        var edits = Brokers.Where(broker => broker.ExistingId is null)
            .Select(broker => $"-e {Placeholder.Quoted($"s/{ReassignmentFile.IdOf(broker)}/{MoveFacts.IdOf(broker)}/g")}")
            .ToList();
        const string Text = "Put the brokers' ids into the files. Until then, Kafka's tool refuses them.";
        return edits.Count == 0 ? [] : [Run(NodeKind.Kafka, Text, $"sed -i.template {string.Join(' ', edits.Concat(Files.Keys))}")];
    }

    // Kafka creates its own topics on first use, and its tool refuses a whole file for one that is missing.
    private IEnumerable<Instruction> ForEachFile(Func<MoveFile, Instruction[]> steps) =>
        _files.GroupBy(file => file.InternalTopic).SelectMany(files => files.Key is not { } topic
            ? files.SelectMany(steps)
            : [
                new Instruction.OnlyIf($"Only if this shows that {topic} exists:", NodeKind.Kafka, [.. files.SelectMany(steps)])
                {
                    Lines = [_facts.Ask(KafkaTool.Topics, "--list", "--topic", topic)],
                },
            ]);

    private Instruction[] Forward(MoveFile file) =>
        [Execute(file.Forward, file.HasUndo ? "" : $" | tee -a {file.Log}"), Complete(file.Forward, file.Moves.Length)];

    private Instruction[] Back(MoveFile file)
    {
        var recover = Run(NodeKind.Kafka, "Take the old assignment from the log.", $"grep -m1 '^{{' {file.Log} >{file.Undo}");
        return
        [
            Run(NodeKind.Kafka, "Cancel what is still under way.", Command(file.Forward, "--cancel")),
            .. file.HasUndo ? [] : new[] { recover },
            Execute(file.Undo, ""),
            Complete(file.Undo, file.Moves.Length),
        ];
    }

    private Instruction.Shell Execute(string file, string pipe)
    {
        var line = Command(file, "--execute", "--additional", "--throttle", Placeholder.For(Placeholder.Throttle)) + pipe;
        return Run(NodeKind.Kafka, "Start the copying. To change the throttle, run this again.", line) with { BeginsCopying = true };
    }

    private Instruction.Shell Complete(string file, int partitions) => Run(
        NodeKind.Kafka,
        "All its partitions are complete. Only then does this remove the throttle.",
        $"{Command(file, "--verify")} | grep -c 'is complete'").Until($"{partitions}");

    private Instruction.Shell Alter(string text, List<TopicLayout> topics) => Run(
        NodeKind.Kafka,
        text,
        topics.Select(topic => _facts.Line(ToolCall.SetMinInSync(_facts.Bootstrap, topic.Name, topic.MinInsyncReplicas))));

    private Instruction.Shell HasMinimums(List<TopicLayout> topics)
    {
        var lines = from topic in topics
                    let describe = _facts.Ask(KafkaTool.Configs, "--describe", "--entity-type", "topics", $"--entity-name={topic.Name}")
                    select $@"{describe} | grep -oE '^ *min\.insync\.replicas=[0-9]+'";
        return Run(NodeKind.Kafka, "The brokers have these values.", lines)
            .Until(topics.Select(topic => $"min.insync.replicas={topic.MinInsyncReplicas}"));
    }

    private string Command(string file, params IReadOnlyList<string> action) =>
        _facts.Line(ToolCall.Reassign(_facts.Bootstrap, file, action));

    private sealed record MoveFile(string Name, string? InternalTopic, PartitionMove[] Moves)
    {
        public string Forward => $"{Name}.json";

        public string Undo => $"{Name}-undo.json";

        public string Log => $"{Name}.log";

        /// <summary>Whether today's placement is known. Otherwise, only the tool's own output has it.</summary>
        public bool HasUndo => Array.TrueForAll(Moves, move => move.From.Count > 0);
    }
}
