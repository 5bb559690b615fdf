using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Something that a team can do differently. A run and a plan advise it, and <c>explain</c> tries it.</summary>
/// <param name="Remedy">What to do, in sentences.</param>
/// <param name="Label">As a noun, such as <c>replication 3</c>.</param>
internal abstract record Change(string Remedy, string Label)
{
    public static Change None { get; } = Of();

    /// <summary>What it costs beyond what a plan shows, in a sentence; null if nothing.</summary>
    public string? Cost { get; init; }

    /// <summary>The safety or availability that it gives up in this cluster, as a clause; null if none is known.</summary>
    public string? Trade { get; init; }

    /// <summary>Why a plan advises it, in sentences; null in a run, whose cause says that.</summary>
    public string? Why { get; init; }

    public string Advice => Trade is null ? Remedy : $"{Remedy} Then {Trade}.";

    /// <summary>The single edits that it consists of; empty if no scenario can show it.</summary>
    public IReadOnlyList<Change> Parts => this is Combined combined ? combined.Edits : [this];

    /// <summary>Whether nodes or replicas stand elsewhere, so that a fault in another site may now do the harm.</summary>
    public bool IsPlacement => Parts.Any(part => part is NodeSpread or MachineSpread or ReplicaSpread or RackAwareness);

    /// <summary>Whether it changes how many nodes or replicas there are, or where.</summary>
    public bool IsLayout => IsPlacement || Parts.Any(part => part is ReplicaCount);

    /// <summary>Changes that are needed together.</summary>
    public static Change Of(params IEnumerable<Change?> changes)
    {
        var parts = changes.SelectMany(change => change?.Parts ?? []).ToList();

        // The routes of both voters and brokers would make the sentence too long.
        var isBrief = parts.OfType<NodeSpread>().Count() > 1;
        var remedies = parts.Select(part => isBrief && part is NodeSpread spread ? spread.BriefRemedy : part.Remedy);
        return new Combined(Remedies.Together(remedies) ?? "", parts);
    }

    /// <summary>Advice that no edit of a scenario stands for, such as restoring a node's files.</summary>
    public static Change? InWords(string? remedy) => remedy is null ? null : new Combined(remedy, []);

    /// <summary>One change for all of these, with the higher of two numbers, and the first of two placements.</summary>
    public static Change Merged(params IReadOnlyList<Change> changes)
    {
        var placement = changes.FirstOrDefault(change => change.IsPlacement);
        var parts = changes.Where(change => !change.IsPlacement || change == placement).SelectMany(change => change.Parts).ToList();
        if (parts.OfType<ReplicaCount>().ToList() is [_, _, ..] counts)
        {
            var highest = ReplicaCount.Highest(counts);
            parts = parts.ConvertAll(part => part is ReplicaCount ? highest : part);
        }

        return Of(parts.Distinct());
    }

    /// <summary>Whether nothing of another change is left to do in a topology after this one.</summary>
    public bool Includes(Change other, Topology topology) => other.Parts.Count > 0 && other.Parts.All(part =>
        part is ReplicaCount count ? !Apply(topology).Topics.Any(count.Changes) : Parts.Any(own => own.Label == part.Label));

    public virtual Topology Apply(Topology topology) => topology;

    public virtual ProducerLoad Apply(ProducerLoad producer) => producer;

    public virtual List<ScriptStep> Apply(List<ScriptStep> steps, Topology topology) => steps;

    // A record would print its parts, of which it is one.
    public sealed override string ToString() => Advice;

    protected static Dictionary<string, string> With(IReadOnlyDictionary<string, string> settings, string name, string value) =>
        new(settings) { [name] = value };

    private sealed record Combined(string Remedy, IReadOnlyList<Change> Edits)
        : Change(Remedy, Names.And(Edits.Select(edit => edit.Label)))
    {
        public override Topology Apply(Topology topology) => Edits.Aggregate(topology, (changed, edit) => edit.Apply(changed));

        public override ProducerLoad Apply(ProducerLoad producer) =>
            Edits.Aggregate(producer, (changed, edit) => edit.Apply(changed));

        public override List<ScriptStep> Apply(List<ScriptStep> steps, Topology topology) =>
            Edits.Aggregate(steps, (changed, edit) => edit.Apply(changed, topology));
    }
}
