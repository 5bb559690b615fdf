using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Importing;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>Writes the failures that <c>run service</c> tries, as ordinary scenarios.</summary>
internal sealed class ServiceScenarios
{
    public const string Name = "service";

    private const string WithoutSecurity = "The cluster ran without TLS, authentication and ACLs.";
    private const string WithMoreReplicas = "Topics with few replicas: if a job or the set-up creates any, the run adds more.";
    private const int MaxPartitions = 12;
    private const int MaxReplicas = 3;

    // No layout can spare the service an outage that was made for it.
    private static readonly MayStop ServiceWaits = new() { Service = true, Layouts = [MayStop.AnyName] };

    private readonly YamlMap _section;
    private readonly TeamService _service;
    private readonly Layout _layout;
    private readonly Topology _topology;
    private readonly ServiceProject? _project;
    private ProjectTopics _created;

    /// <param name="layout">The cluster.</param>
    /// <param name="section">What stands below <c>service:</c>. Its paths start at the scenarios' folder.</param>
    /// <param name="project">What its Compose files have; null if they haven't been read.</param>
    /// <exception cref="ScenarioException">The section is wrong, or the layout has no brokers.</exception>
    public ServiceScenarios(Layout layout, YamlMap section, ServiceProject? project = null)
    {
        (_project, _created) = (project, project is null ? new([], [], HasUnread: false) : ProjectTopics.Of(project));
        var reading = new Reading($"run {Name}");
        reading.Problems.Withhold(SecretKeys.PrivateTextsIn(Put(Map(null), section, ServiceReader.Key)));
        var service = new ServiceReader().Read(section, "", reading)?.Value;
        (_layout, _section, _topology) = (layout, section, layout.Read() with { Exists = false });
        _service = reading.Problems.HasErrors
            ? throw new ScenarioException(
                [.. reading.Problems.InOrder().Select(problem => problem with { File = reading.File })])
            : service!;
        if (!_topology.Brokers.Any())
        {
            throw new ScenarioException([Problem.Of(layout.Name, "has no brokers, so no service can use it")]);
        }
    }

    /// <summary>How long the outage lasts that the service must outlive.</summary>
    public LongOutage LongOutage { get; init; } = LongOutage.Default;

    /// <summary>Whether no output can be blocked, so that the third scenario only kills the service, and no fifth follows.</summary>
    public bool IsKillPlain => !WritesTopic && !WritesDatabase && _service.Input.Url is null;

    private bool WritesTopic => _service.OutputTopics.Contains(_service.MainOutput);

    private bool WritesDatabase
    {
        get
        {
            var hasDatabase = _project is not { Databases.Count: 0 };
            return _service.OutputCommand is null
                ? !WritesTopic && hasDatabase
                : !WritesTopic || (_service.OutputPlace != _service.Name && hasDatabase);
        }
    }

    private string Outcome
    {
        get
        {
            var limit = LayoutWaits.Failover(_topology, isSilent: true, hasBrokers: true) + LayoutWaits.SlowFailover;
            return $"when: writes-as-predicted, within: {StepWaits.Text(limit).Value}";
        }
    }

    private List<string> NotChecked =>
    [
        .. _topology.Security is null ? [] : new[] { WithoutSecurity },
        .. _project is { TopicJobs.Count: > 0 } || _service.SetUp is not null ? new[] { WithMoreReplicas } : [],
    ];

    /// <summary>The section of a service that reads one topic.</summary>
    public static YamlMap Section(string composeFile, string service, string input, IEnumerable<string> outputs) =>
        Parse(YamlText.Map(
    [
        ("name", YamlText.Word(service)),
        (ServiceReader.ComposeKey, YamlText.Word(composeFile)),
        ("input", YamlText.Map([("topic", YamlText.Word(input))])),
        ("output", YamlText.List(outputs.Select(YamlText.Word))),
    ]));

    /// <summary>Moves a scenario of a service to another layout, which must have brokers.</summary>
    /// <returns>Without a scenario if it doesn't fit there.</returns>
    public static ReadResult On(ReadResult read, Layout layout) => ScenarioVariant.Read(
        read,
        $"on {layout.Name}",
        root => new ServiceScenarios(layout, Map(ValueOf(root, ServiceReader.Key))).Move(Map(root), read.Required));

    /// <summary>Each scenario's file name and text.</summary>
    public IReadOnlyList<(string File, string Text)> Write()
    {
        var name = YamlText.Word(_service.Name);
        var leader = $"output-leader: {name}";
        var hasGroup = _service.Input.Topic is not null || _service.Topics.Count == 0;
        var (whose, role, dying) = hasGroup
            ? ("its group's", "coordinator", $"group-coordinator: {name}")
            : ("a partition's", "leader", leader);
        var brokers = YamlText.List(_topology.Brokers.Select(broker => broker.Name));
        return
        [
            Scenario("zone-loses-power", "a zone loses power", $$"""
                - { after: 1s, as: outage, power-off: { zone-of: { {{leader}} } } }
                - { {{Outcome}}, power-on: { same-as: outage } }
                """),
            Scenario($"{role}-dies", $"{whose} {role} dies", $$"""
                - { after: 1s, as: outage, kill: { {{dying}} } }
                - { {{Outcome}}, start: { same-as: outage } }
                """),
            IsKillPlain
                ? KillAtWork(name)
                : Scenario(
                    "killed-in-outage",
                    "it is killed while it can't write",
                    KillsInOutages(name, Cuts(name, brokers, isLong: false)),
                    ServiceWaits),
            Scenario("starts-in-outage", "it starts while Kafka is down", $$"""
                - { after: 1s, stop: { service: {{name}} } }
                - { after: 0s, as: outage, kill: { node: {{brokers}} } }
                - { after: 0s, start: { service: {{name}}, wait: startup } }
                # Time is the subject: the service has had its usual time to start, and must bear this much more.
                - { after: 15s, start: { same-as: outage } }
                """, ServiceWaits with { Quorum = true }),
            .. IsKillPlain ? [] : new[] { Outlive(name, Cuts(name, brokers, isLong: true)) },
        ];
    }

    private (string File, string Text) KillAtWork(string name) => Scenario("killed", "it is killed", $$"""
        # Nothing can block a log, so this kill comes without an outage.
        - { after: 5s, kill: { service: {{name}} } }
        - { after: 5s, start: { service: {{name}} } }
        """, ServiceWaits);

    // A service that waits for one write never gets to the next, so each thing that it writes to has its own outage.
    private List<Cut> Cuts(string name, string brokers, bool isLong)
    {
        var afterCommit = $"service: {name}, after: commit";
        var rounds = new List<Cut>();
        if (WritesTopic)
        {
            rounds.Add(new(
                "No failover ends this outage. The service still gets inputs, and can commit them, but its writes wait.",
                $"as: outage, isolate: {{ output-leader: {name}, from: clients }}", afterCommit, "same-as: outage"));
        }

        if (WritesDatabase)
        {
            // Most drivers wait forever for a silent database, so only an error shows what a service does when a write fails.
            var (fate, option) = isLong ? ("fail", ", connections: reset") : ("wait", "");
            rounds.Add(new(
                $"The service still gets inputs, and can commit them, but its writes to the database {fate}.",
                $"isolate: {{ service: {name}, from: database{option} }}", afterCommit, $"service: {name}"));
        }

        if (_service.Input.Url is not null)
        {
            rounds.Add(new(
                "A request may first go to another topic than the output, so here no broker can be reached.",
                $"as: all, isolate: {{ node: {brokers}, from: clients }}", $"service: {name}", "same-as: all"));
        }

        return rounds;
    }

    private static string KillsInOutages(string name, List<Cut> rounds) =>
        string.Join('\n', rounds.Select((round, index) => $$"""
            # {{round.Reason}}
            - { after: 1s, {{round.Outage}} }
            # Time is the subject: inputs must pile up, and may be committed meanwhile.
            - { after: 12s, kill: { {{round.Kill}} } }
            - { after: 0s, heal: { {{round.Heal}} } }
            - { after: 0s, start: { service: {{name}}{{(index < rounds.Count - 1 ? ", wait: outputs" : "")}} } }
            """));

    private (string File, string Text) Outlive(string name, List<Cut> cuts)
    {
        // Each takes minutes, and one outage of Kafka shows when a producer gives up.
        var needed = WritesTopic && _service.Input.Url is not null ? cuts[..^1] : cuts;
        var steps = needed.Select(cut => $$"""
            # {{cut.Reason}}
            - { after: 1s, {{cut.Outage}} }
            # Time is the subject: the outage must last longer than the service's retries.
            - { after: {{LongOutage.Time}}, heal: { {{cut.Heal}} } }
            # If it has exited meanwhile, it is started again.
            - { after: 0s, start: { service: {{name}}, wait: outputs } }
            """);
        var section = Set(_section, ServiceReader.MayExitKey, _ => YamlScalar.Of("true"));
        return Scenario("long-outage", "it can't write for a long time", string.Join('\n', steps), ServiceWaits, section);
    }

    // A service may write to the partition that it has read from, so topics without a number of the team's get the same.
    // Without any, every broker leads a part of each.
    private List<TopicLayout> Topics
    {
        get
        {
            var brokers = _topology.Brokers.Count();
            var replicas = Math.Min(brokers, MaxReplicas);
            var usual = _topology.Topics.MaxBy(topic => topic.Replication)
                ?? new("", 1, replicas, Math.Max(1, replicas - 1));
            var names = _service.Topics.Union(_created.OfBrokers.Select(topic => topic.Name)).DefaultIfEmpty("kafkachaos");
            var partitions = _service.Topics.Max(OwnPartitions) ?? Math.Min(brokers, MaxPartitions);
            return
            [
                .. from name in names
                   let model = _topology.Topics.FirstOrDefault(topic => topic.Name == name) ?? usual
                   select model with { Name = name, Partitions = OwnPartitions(name) ?? partitions },
            ];
        }
    }

    private static YamlMap Parse(string text) => (YamlMap)YamlDocument.Parse(text, $"{Name}.yaml", new Problems())!;

    // A layout that has all topics of the service describes its production. Another may share a name by chance.
    private int? OwnPartitions(string topic)
    {
        var laidOut = _topology.Topics.FirstOrDefault(own => own.Name == topic);
        var isOfService = !_service.Topics.Except(_topology.Topics.Select(own => own.Name)).Any();
        var filesHaveNumber = _service.Topics.Any(name => _created.PartitionsOf(name) is not null);
        var followsLayout = laidOut?.Placement is not null || isOfService || !filesHaveNumber;
        return (followsLayout ? laidOut?.Partitions : null) ?? _created.PartitionsOf(topic);
    }

    private YamlMap Move(YamlMap root, Scenario own)
    {
        // The service may need all topics of its scenario, and as many partitions.
        var topics = own.Topology.Topics.Select(topic => new FoundTopic(topic.Name, topic.Partitions, null));
        _created = _created with { OfBrokers = [.. topics] };
        var waits = new LayoutWaits(own, _topology);
        var brokers = own.Topology.Brokers.Select(broker => broker.Name).ToHashSet();
        var moved = Set(root, "topology", _ => WrittenTopology());
        moved = Set(moved, RootReader.StepsKey, steps => StepWaits.Change(Aim(steps!, brokers), waits.Outage, waits.Limit));
        moved = MayStopReader.Put(moved, own.Expect.MayStop.On(_layout.Name));
        return _topology.Security is null
            ? moved
            : Set(moved, RootReader.NotCheckedKey, _ =>
                List(own.NotChecked.Union([WithoutSecurity]).Select(YamlEdit.Name)));
    }

    // A step that lists all brokers takes Kafka down, which it must also do where there are more.
    private YamlNode Aim(YamlNode node, HashSet<string> brokers) => node switch
    {
        YamlList list when brokers.SetEquals(list.Items.Select(item => (item as YamlScalar)?.Value ?? "")) =>
            List(_topology.Brokers.Select(broker => YamlScalar.Of(broker.Name))),
        YamlList list => List(list.Items.Select(item => Aim(item, brokers))),
        YamlMap map =>
            map with { Entries = [.. map.Entries.Select(entry => entry with { Value = Aim(entry.Value, brokers) })] },
        _ => node,
    };

    private (string File, string Text) Scenario(
        string name, string failure, string steps, MayStop? mayStop = null, YamlMap? section = null)
    {
        string?[] lines =
        [
            $"question: {YamlText.Word($"Does {_service.Name} pass on every input when {failure}?")}",
            $"tags: [{Name}]",
            $"{ServiceReader.Key}:\n{YamlText.Indented(section ?? _section).TrimEnd()}",
            $"{RootReader.StepsKey}:\n  {steps.ReplaceLineEndings("\n  ")}",
            mayStop is null ? null : MayStopReader.Line(mayStop),
            $"topology:\n{YamlText.Indented(WrittenTopology()).TrimEnd()}",
            NotChecked.Count == 0 ? null : $"{RootReader.NotCheckedKey}: {YamlText.List(NotChecked.Select(YamlText.Word))}",
        ];
        return ($"{_service.Name}-{name}.yaml", string.Concat(lines.OfType<string>().Select(line => $"{line}\n")));
    }

    // The service may use more topics than its inputs and outputs, as it does with the broker of its Compose file.
    private YamlMap WrittenTopology()
    {
        var topics = Topics.Aggregate(Map(null), (all, topic) => Set(all, topic.Name, _ => Without(Written(topic), "prefill")));
        var kafka = Set(Map(ValueOf(_layout.Topology, "kafka")), "settings", settings =>
        {
            var creating = Set(Map(settings), "auto.create.topics.enable", _ => YamlScalar.Of("true"));
            return Set(creating, "default.replication.factor", own =>
                own ?? YamlScalar.Of($"{Topics.Max(topic => topic.Replication)}"));
        });
        return Set(Set(Without(_layout.Topology, "security", "hosts"), "kafka", _ => kafka), "topics", _ => topics);
    }

    // Where the layout has the topic, its placement and settings decide what it survives.
    private YamlMap Written(TopicLayout topic) => ValueOf(ValueOf(_layout.Topology, "topics"), topic.Name) switch
    {
        YamlMap own when topic.Placement is not null => own,
        YamlMap own => Set(own, "partitions", _ => YamlScalar.Of($"{topic.Partitions}")),
        _ => Parse($"{{ partitions: {topic.Partitions}, replication: {topic.Replication}, "
            + $"min.insync.replicas: {topic.MinInsyncReplicas} }}"),
    };

    /// <summary>The parts of the steps that block one output, kill the service meanwhile, and end the outage.</summary>
    private sealed record Cut(string Reason, string Outage, string Kill, string Heal);
}
