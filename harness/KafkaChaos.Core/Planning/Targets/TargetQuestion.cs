using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What a target must survive, and the numbers that it must have. Where one is null, it starts from today's.</summary>
/// <param name="Acks">Of the producers.</param>
internal sealed record TargetQuestion(TopicAcks Acks)
{
    /// <summary>What may be lost.</summary>
    public Unit Unit { get; init; } = Unit.Domain;

    /// <summary>The harms that may stay.</summary>
    public IReadOnlyList<AcceptedHarm> Accepted { get; init; } = [];

    public int? Voters { get; init; }

    public int? Brokers { get; init; }

    /// <summary>For all topics.</summary>
    public ReplicaCount? Replicas { get; init; }

    /// <summary>Those of the producers after a change.</summary>
    public TopicAcks AcksAfter(Change change) => change.Parts.Any(part => part is AcksAll) ? Model.Acks.All : Acks;

    /// <summary>Who suffers how after a change. No layout makes up for the storage, so that doesn't count.</summary>
    public HashSet<(HarmSubject Subject, PlaceHarm Harm)> HarmsAfter(Change change, Topology today)
    {
        var harms = new PlaceHarms(change.Apply(today), AcksAfter(change), Accepted);

        // A harmless site has only harmless zones and nodes, but an accepted one would hide theirs.
        var open = Accepted.Any(line => line != AcceptedHarm.NoTransactions)
            ? harms.Open(Unit)
            : harms.OfEach(Unit).Where(harm => !harms.IsAccepted(harm));
        return [.. open.Where(harm => harm.Cause != HarmCause.NoDisk).Select(harm => (harm.Subject!, harm.Harm))];
    }
}
