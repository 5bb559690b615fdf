using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads a scenario file from its first key to its last: the root of the language.</summary>
/// <param name="name">The scenario's name.</param>
internal sealed class RootReader(string name) : SectionReader<Scenario>
{
    public const string NotCheckedKey = "not-checked";
    public const string RehearsesKey = "rehearses";
    public const string StepsKey = "steps";
    public const string ClusterKey = "cluster";
    public const string TopicKey = "topic";

    private const int UsualSeed = 1;

    private static readonly Field<string> Question = new("question", Words.Text("the question that a run answers"),
        "What the run answers, in one sentence.", Required: true);
    private static readonly Field<IReadOnlyList<Placed<string>>> Tags = new("tags", new NamesReader("a tag or a list of tags", Words.Name),
        "Words for run --only and --skip.");
    private static readonly Field<Topology> TopologyField = new("topology", new TopologyOrFileReader(),
        "The cluster to launch, its file, or a built-in name such as three-zones. Your own topologies/NAME.yaml "
        + "overrides a built-in one.");
    private static readonly Field<Topology> RunningCluster = new(ClusterKey, new RunningClusterReader(),
        "A cluster that runs already, in place of a topology.");
    private static readonly Field<Load> LoadField = new("load", new LoadReader(),
        "What the clients do. It is required if there are brokers, but no service.");
    private static readonly Field<TeamService> Service = new(
        ServiceReader.Key, new ServiceReader(), "Your own service, which is fed and judged while faults happen.");

    private static readonly Field<LockLoad> Locks = new("locks", new LockLoadReader(),
        "ZooKeeper clients that compete for a lock. This needs a cluster that KafkaChaos launches, and that stays "
        + "on ZooKeeper.");
    private static readonly Field<IReadOnlyList<Placed<IReadOnlyList<Step>>>> Steps = new(StepsKey, new ListReader<IReadOnlyList<Step>>("steps", new StepItemReader()) { MayBeEmpty = true },
        "What breaks, in order. A scenario without steps only judges recordings.");
    private static readonly Field<Expectations> Expect = new("expect", new ExpectationReader(),
        "What must hold. The planner predicts what you leave out.");

    private static readonly Field<IReadOnlyList<Placed<string>>> NotChecked = new(NotCheckedKey, new NamesReader("a sentence or a list of sentences", Words.Text("a sentence")),
        "Sentences about what this scenario can't show. Every result repeats them.");

    private static readonly Field<int> Seed = new("seed", Units.Count(0, int.MaxValue),
        "The number that decides every random choice. Default: 1.");
    private static readonly Field<TimeSpan> Deadline = new("deadline", Units.Duration,
        "The longest time for all steps. After it, the run is aborted. Default: no limit.");

    private static readonly Field<bool> Rehearses = new(
        RehearsesKey,
        Words.Choice(("upgrade", true)),
        "run upgrade writes this key. The nodes get all imported settings that a container can have, and the "
        + "cluster is compared after each stage.");

    private static readonly Field<bool> TestsRelease = new(
        "tests",
        Words.Choice(("release", true)),
        "The scenario tests the software, and keeps its own topology. It has more load, and its outages are no "
        + "damage. Not with a running cluster, a service or a migration.");

    private static readonly Field<bool> NoSupervisor = new(
        "supervisor", Words.Choice(("none", true)), "With none, a node that exits stays down until a step starts it.");

    internal override IReadOnlyList<Field> Fields { get; } =
    [
        Question, Tags, Seed, Deadline, TopologyField, RunningCluster, WatchFileReader.Topic, LoadField,
        Service, Locks, Steps, Expect, NotChecked, Rehearses, TestsRelease, NoSupervisor,
    ];

    internal override IReadOnlyList<Field> ExactlyOneOf { get; } = [TopologyField, RunningCluster];

    protected override Scenario? Build(Section section)
    {
        var question = section.Get(Question);
        var tags = section.Get(Tags);
        var seed = section.Reading.Seed = section.Get(Seed)?.Value ?? UsualSeed;
        var testsRelease = section.Reading.TestsRelease = section.Get(TestsRelease) is not null;
        var deadline = section.Get(Deadline);
        var isUnsupervised = section.Reading.Steps.Order.IsUnsupervised = section.Get(NoSupervisor) is not null;

        section.Reading.Migrates = section.HasBelow(Steps, FaultKind.Of(Fault.Migrate).Key);
        section.Reading.FollowsRunbook = section.HasBelow(Steps, RunbookPartReader.Key);

        // First of the rest: targets and expectations are checked against what it declares.
        var topology = TopologyOf(section);
        section.Reading.RunningTopic = section.Get(WatchFileReader.Topic)?.Value;
        if (section.Has(WatchFileReader.Topic) && !section.Has(RunningCluster))
        {
            section.Error(WatchFileReader.Topic, $"only with {RunningCluster.Name}; {TopologyField.Name} has its own topics");
        }

        foreach (var error in topology is null ? [] : PrefillRules.Errors(topology.AtLaunch))
        {
            section.Error(TopologyField, error);
        }

        foreach (var warning in topology is null ? [] : PrefillRules.Warnings(topology))
        {
            section.Warn(TopologyField, warning);
        }

        Declare(section, topology);
        var service = section.Reading.Service = section.Get(Service)?.Value;
        topology = WithIdleTopics(topology, service);
        var written = section.Get(LoadField);
        var load = WithoutIdleTopics(section, written?.Value, topology);
        section.Reading.Load = section.Reading.Problems.HasErrorsBelow(LoadField.Name) ? null : load;
        var steps = section.Has(Steps) ? section.Get(Steps)?.Value.SelectMany(item => item.Value).ToList() : [];
        if (section.Reading.Steps is { Count: > StepsSoFar.Most, Refused: false })
        {
            section.Error(Steps, StepsSoFar.TooMany);
        }

        if (section.Reading.Steps.Members is { Reassigning: not null })
        {
            section.Error(Steps, MemberOrder.Unfinished);
        }

        if (topology is not null && section.Reading.Steps.Hosts.Names is { Count: > 0 } lost)
        {
            topology = topology with { Hosts = [.. topology.Hosts.Select(host => host with { LosesPower = lost.Contains(host.Name) })] };
        }

        if (load is not null && !section.Reading.Problems.HasErrorsBelow(LoadField.Name))
        {
            ContainerClientRules.Check(written! with { Value = load }, steps, section.Reading.Problems);
        }

        topology = topology is null ? null : RehearsedEnsemble.WithGaps(topology, steps ?? []);
        topology = topology is null ? null : RehearsalSetup.WithSteps(topology, steps ?? []);
        load = load is null ? null : SetRateReader.WithRatesOf(steps ?? [], load);
        var locks = section.Get(Locks);
        var expect = section.Get(Expect);
        var notChecked = section.Get(NotChecked);
        CheckLoad(section, load);
        CheckSupervisor(section, steps ?? []);
        if (testsRelease && (section.Has(RunningCluster) || section.Has(Service) || section.Reading.Migrates))
        {
            section.Error(TestsRelease, "not with a running cluster, a service or a migration; leave it out");
        }

        if (deadline is not null && steps is not null)
        {
            CheckDeadline(section, deadline.Value, steps);
        }

        return question is null || topology is null || steps is null
            ? null
            : new Scenario(section.Reading is { HasBothModes: true, Mode: MetadataMode.KRaft } ? $"{name}-{ModeFiles.Word(MetadataMode.KRaft)}" : name, question.Value, topology, load is null ? null : ProducerTimeouts.For(load, topology), steps, expect?.Value ?? new Expectations())
            {
                Tags = [.. (tags?.Value ?? []).Select(tag => tag.Value).Union(section.Reading.HasBothModes ? [ModeFiles.Word(topology.IsKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper)] : [])],
                Seed = seed,
                HasSeededRounds = section.Reading.Steps.HasParts,
                Deadline = deadline?.Value,
                IsUnsupervised = isUnsupervised,
                TestsRelease = testsRelease,
                Locks = locks?.Value,
                Service = service is null ? null : service with { Steps = section.Reading.Steps.OfService },
                NotChecked = [.. (notChecked?.Value ?? []).Select(sentence => sentence.Value)],
            };
    }

    private static Topology? TopologyOf(Section section)
    {
        var rehearses = section.Get(Rehearses)?.Value ?? false;
        var topology = (section.Get(TopologyField) ?? section.Get(RunningCluster))?.Value;
        if (!rehearses || topology is null)
        {
            return topology;
        }

        if (section.Has(RunningCluster))
        {
            section.Error(Rehearses, $"only for a {TopologyField.Name}; leave it out");
            return topology;
        }

        if (section.Has(Deadline))
        {
            section.Error(Deadline, $"not with {RehearsesKey}, where each stage has its own limit; leave it out");
        }

        return RehearsedEnsemble.Of(topology.Kafka is null ? topology : RehearsedTopology.Of(topology));
    }

    private static void Declare(Section section, Topology? topology)
    {
        var reading = section.Reading;
        reading.Topics = reading.Problems.HasErrorsBelow($"{section.KeyOf(TopologyField)}.topics") ? null : topology?.Topics;
        if (int.TryParse(topology?.Kafka?.Settings.GetValueOrDefault(KafkaReader.MostTransactionTimeout), NumberStyles.None, CultureInfo.InvariantCulture, out var most))
        {
            reading.MostTransactionTimeout = most;
        }

        reading.Launched = topology;
        if (topology is not null)
        {
            reading.Steps.Versions.Launch(topology);
            reading.Steps.Members = new MemberOrder(topology) { IsStored = reading.IsStored };
        }
    }

    // The load would take a service's records for phantoms, and the service would get the load's.
    private static Topology? WithIdleTopics(Topology? topology, TeamService? service) => topology is null || service is null
        ? topology
        : topology with
        {
            Topics = [.. topology.Topics.Select(topic => service.Topics.Contains(topic.Name) ? topic with { IsIdle = true } : topic)],
        };

    // A client that names no topics uses all that are not idle.
    private static Load? WithoutIdleTopics(Section section, Load? load, Topology? topology)
    {
        if (load is null || topology is null || !topology.Topics.Any(topic => topic.IsIdle))
        {
            return load;
        }

        List<string> used = [.. topology.Topics.Where(topic => !topic.IsIdle).Select(topic => topic.Name)];
        var named = load.Producers.Select(producer => producer.Topics).Concat(load.Consumers.Select(consumer => consumer.Topics));
        if (used.Count == 0 && named.Any(topics => topics.Count == 0))
        {
            section.Error(LoadField, $"every topic is idle; name one here, or take {TopicReader.IdleKey} off one");
        }

        return load with
        {
            Producers = [.. load.Producers.Select(producer => producer.Topics.Count > 0 ? producer : producer with { Topics = used })],
            Consumers = [.. load.Consumers.Select(consumer => consumer.Topics.Count > 0 ? consumer : consumer with { Topics = used })],
        };
    }

    private static void CheckLoad(Section section, Load? load)
    {
        var prefilled = (section.Reading.Topics ?? []).Where(topic => topic.PrefillBytes > 0).Select(topic => topic.Name);
        if (section.Reading.Service is { } service && prefilled.Any(topic => load is null || service.Topics.Contains(topic)))
        {
            section.Error(Service, "a service can't read prefilled records; prefill only other topics, and give them a load");
        }

        if (section.Reading.Service?.Topics.FirstOrDefault(topic => load?.Uses(topic) == true) is { } shared)
        {
            section.Error(LoadField, $"{shared} belongs to the service; give the load another topic, or leave the load out");
        }

        if (section.Reading.Places is not { Complete: true } places)
        {
            return;
        }

        var brokers = places.Brokers.Count;
        if (brokers > 0 && !section.Has(LoadField) && !section.Has(Service) && !section.Reading.MayLackLoad)
        {
            section.Error(LoadField, $"missing; without it nothing shows what the {Plurals.Count(brokers, "broker")} lose");
        }
        else if (brokers == 0 && places.Nodes.Count > 0 && section.Has(LoadField))
        {
            section.Error(LoadField, "no zone holds a broker; leave it out");
        }
    }

    private static void CheckSupervisor(Section section, List<Step> steps)
    {
        if (!section.Has(NoSupervisor))
        {
            return;
        }

        var procedure = steps.Find(step => step.Fault == Fault.Migrate || step.Fault.ChangesMembers());
        if (section.Has(RunningCluster))
        {
            section.Error(NoSupervisor, "KafkaChaos can't turn off the supervisor of a running cluster; leave it out");
        }
        else if (procedure is not null || section.Has(Rehearses))
        {
            var key = procedure is null ? RehearsesKey : FaultKind.Of(procedure.Fault).Key;
            section.Error(NoSupervisor, $"not with {key}, which can't go on while a node stays down; leave it out");
        }
    }

    private static void CheckDeadline(Section section, TimeSpan deadline, List<Step> steps)
    {
        var needed = TimeSpan.FromTicks(steps.Sum(step => step.LongestWait.Ticks));
        if (needed > deadline)
        {
            section.Error(Deadline, string.Create(CultureInfo.InvariantCulture, $"the steps' own times are {needed.TotalSeconds:0.###}s together; give more, or let the steps come sooner"));
        }
    }
}
