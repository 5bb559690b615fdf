using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Something that a team can do differently. The planner predicts its effect, and <c>explain</c> tries it.</summary>
/// <param name="Remedy">As advice, in the words of <see cref="Remedies"/>.</param>
/// <param name="Label">As a noun, such as <c>replication 3</c>.</param>
internal abstract record Change(string Remedy, string Label)
{
    /// <summary>What it costs beyond what a plan shows, in a sentence; null if nothing.</summary>
    public string? Cost { get; init; }

    public virtual Topology Apply(Topology topology) => topology;

    public virtual ProducerLoad Apply(ProducerLoad producer) => producer;

    protected static Dictionary<string, string> With(IReadOnlyDictionary<string, string> settings, string name, string value) =>
        new(settings) { [name] = value };
}

/// <summary>Changes that are needed together.</summary>
internal sealed record Fix(params IReadOnlyList<Change> Changes)
{
    public string Remedy => Remedies.Together(Changes.Select(RemedyOf))!;

    public string Label => Names.And(Changes.Select(change => change.Label));

    public Topology Apply(Topology topology) => Changes.Aggregate(topology, (changed, change) => change.Apply(changed));

    public ProducerLoad Apply(ProducerLoad producer) => Changes.Aggregate(producer, (changed, change) => change.Apply(changed));

    /// <summary>Whether nodes or replicas stand elsewhere, so that a fault in another site may now do the harm.</summary>
    public bool IsPlacement => Changes.Any(change => change is NodeSpread or ReplicaSpread or RackAwareness);

    /// <summary>One fix for all of these, with the higher of two numbers, and the first of two placements.</summary>
    public static Fix Merged(params IReadOnlyList<Fix> fixes)
    {
        var placement = fixes.FirstOrDefault(fix => fix.IsPlacement);
        var changes = fixes.Where(fix => !fix.IsPlacement || fix == placement).SelectMany(fix => fix.Changes).ToList();
        if (changes.OfType<ReplicaCount>().ToList() is [_, _, ..] counts)
        {
            var highest = new ReplicaCount(counts.Max(count => count.Replication), counts.Max(count => count.MinInSync));
            changes = changes.ConvertAll(change => change is ReplicaCount ? highest : change);
        }

        return new([.. changes.DistinctBy(change => change.Remedy)]);
    }

    // The routes of both voters and brokers would make the sentence too long.
    private string RemedyOf(Change change) =>
        change is NodeSpread spread && Changes.OfType<NodeSpread>().Count() > 1 ? spread.BriefRemedy : change.Remedy;
}

/// <summary>A line of every broker's <c>server.properties</c>.</summary>
internal sealed record BrokerSetting(string Name, string Value, string Remedy) : Change(Remedy, $"{Name}={Value}")
{
    public static BrokerSetting Flush { get; } = new("log.flush.interval.messages", "1", Remedies.Flush)
    {
        Cost = "Each record then waits for a disk sync.",
    };

    public static BrokerSetting OffsetReplicas(int replicas) =>
        new("offsets.topic.replication.factor", $"{replicas}", Remedies.ReplicateOffsets(replicas));

    public static BrokerSetting Of(string name, long value) => new(name, $"{value}", Remedies.SetOnBrokers(name, value));

    // The advice is also to reassign internal topics that exist, which makes them follow the settings.
    public override Topology Apply(Topology topology) => topology with
    {
        Kafka = topology.Kafka! with { Settings = With(topology.Kafka.Settings, Name, Value) },
        OwnTopics = [],
    };
}

/// <summary>Only replicas in sync may lead, whatever the brokers and each topic say today.</summary>
internal sealed record CleanElections() : Change(Remedies.DisableUncleanElections, "clean elections")
{
    public const string Setting = "unclean.leader.election.enable";

    public override Topology Apply(Topology topology) => topology with
    {
        Kafka = topology.Kafka! with { Settings = TurnOff(topology.Kafka.Settings) },
        Topics = [.. topology.Topics.Select(topic => topic with { Settings = TurnOff(topic.Settings) })],
    };

    private static IReadOnlyDictionary<string, string> TurnOff(IReadOnlyDictionary<string, string> settings) =>
        settings.ContainsKey(Setting) ? With(settings, Setting, "false") : settings;
}

/// <summary>Brokers get their zone as <c>broker.rack</c>.</summary>
internal sealed record RackAwareness() : Change(Remedies.TurnOnRacks, "rack awareness")
{
    public override Topology Apply(Topology topology) => topology with { Kafka = topology.Kafka! with { Racks = true } };
}

/// <summary>Every producer waits for all in-sync replicas.</summary>
internal sealed record AcksAll() : Change(Remedies.UseAcksAll, "acks=all")
{
    /// <summary>Names the producers that have to change, unless all do.</summary>
    public static AcksAll For(Load? load) =>
        load is { Acks: not Acks.All, StrictestAcks: Acks.All }
            ? new() { Remedy = Remedies.UseAcksAllIn([.. load.Producers.Where(HasWeakAcks).Select(producer => producer.Name)]) }
            : new();

    public override ProducerLoad Apply(ProducerLoad producer) => producer with { Acks = Acks.All };

    private static bool HasWeakAcks(ProducerLoad producer) => producer.Acks != Acks.All;
}
