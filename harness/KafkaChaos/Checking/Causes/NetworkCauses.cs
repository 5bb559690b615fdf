using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The network faults that can stall a partition, between its clients, its leader and its followers.</summary>
/// <remarks>A short delay, a small loss or a rate limit that the load stays under is no cause.</remarks>
internal sealed class NetworkCauses(Trial trial, Timeline timeline)
{
    // From here on, TCP's retransmissions back off to seconds.
    private const double HeavyLoss = 0.1;

    // Headers take the rest of a link.
    private const double UsableShare = 0.9;

    // Also enough to work off a backlog.
    private const int Headroom = 2;

    // A client needs several round trips to connect and write, so this adds up to seconds.
    private static readonly TimeSpan LongDelay = TimeSpan.FromMilliseconds(500);

    private readonly NetworkFaultSpans _faults = new(trial);

    /// <param name="partition">Which stalled.</param>
    /// <param name="acks">With acks=all, a client also waits for the followers.</param>
    /// <param name="at">A moment within the stall.</param>
    /// <returns>Null if there was none.</returns>
    public Reason? Of(PartitionName partition, Acks acks, TimeSpan at)
    {
        if (timeline.StateAt(partition, at) is not { } state || !timeline.IsUp(state.Leader, at))
        {
            return null;
        }

        // Followers outside the ISR matter only while it is too small.
        var topic = trial.Scenario.Topology.Topics.First(topic => topic.Name == partition.Topic);
        var awaited = acks != Acks.All ? []
            : state.InSync.Count < Planner.Needed(topic, acks) ? timeline.ReplicasAt(partition, at) ?? state.InSync
            : state.InSync;
        return Between(partition, state.Leader, awaited, at, withClients: true);
    }

    /// <summary>What kept followers from catching up with their leader; null if nothing did.</summary>
    public Reason? OfReplication(PartitionName partition, int leader, IEnumerable<int> followers, TimeSpan at) =>
        Between(partition, leader, followers, at, withClients: false);

    private Reason? Between(PartitionName partition, int leaderId, IEnumerable<int> replicas, TimeSpan at, bool withClients)
    {
        var leader = timeline.NameOf(leaderId);
        var followers = replicas.Where(id => id != leaderId && timeline.IsUp(id, at)).Order().Select(timeline.NameOf).ToList();
        var onLeader = _faults.On(leader, at)
            .Where(fault => (withClients && fault.AffectsClients) || followers.Exists(fault.Affects));
        var onFollowers = followers.SelectMany(follower => _faults.On(follower, at)).Where(fault => fault.Affects(leader));
        var hindrances = onLeader.Concat(onFollowers).SelectMany(fault => Hindrances(fault, at)).ToList();
        if (hindrances.Count == 0)
        {
            return null;
        }

        // Brokers that fared alike share a sentence.
        var sentences =
            from node in hindrances.GroupBy(hindrance => hindrance.Node, hindrance => hindrance.Words)
            group node.Key by (Leads: node.Key == leader, Words: string.Join(", and ", node)) into alike
            select $"{Names.And(alike)} {(alike.Key.Leads ? "led" : "followed")} {partition} and {alike.Key.Words}.";
        return new(string.Join(' ', sentences), MoreBandwidth(hindrances, at));
    }

    // All saturated brokers are named, because the next one would stall its own partitions.
    private string? MoreBandwidth(List<Hindrance> hindrances, TimeSpan at)
    {
        if (!hindrances.Exists(hindrance => hindrance.NeededRate is not null))
        {
            return null;
        }

        var saturated = trial.Scenario.Topology.Brokers
            .SelectMany(broker => _faults.On(broker.Name, at))
            .SelectMany(fault => Hindrances(fault, at))
            .Where(hindrance => hindrance.NeededRate is not null)
            .ToList();
        var needed = Kilobits(Headroom * saturated.Max(hindrance => hindrance.NeededRate!.Value));
        return Remedies.RaiseBandwidth(saturated.Select(hindrance => hindrance.Node).Distinct(), needed);
    }

    private IEnumerable<Hindrance> Hindrances(NetworkFault fault, TimeSpan at)
    {
        if (fault.Options is FaultOptions.Isolation)
        {
            var whom = !fault.AffectsClients ? "other brokers" : fault.MayHinderBrokers ? "clients and other brokers" : "clients";
            yield return new(fault.Node, $"was cut off from {whom} (step {fault.Step + 1}, isolate)");
        }

        if (fault.Options is not FaultOptions.Slowness slowness)
        {
            yield break;
        }

        var step = $"(step {fault.Step + 1}, slow)";
        if (slowness.Delay is { } delay && delay >= LongDelay)
        {
            yield return new(fault.Node, $"got packets {FindingText.Seconds(delay)} late {step}");
        }

        if (slowness.Loss is { } loss and >= HeavyLoss)
        {
            var share = (100 * loss).ToString("0.#", CultureInfo.InvariantCulture);
            yield return new(fault.Node, $"lost {share}% of incoming packets {step}");
        }

        if (slowness.BytesPerSecond is { } limit && RateThrough(fault, at) is var rate && rate > UsableShare * limit)
        {
            var words = $"had {Kilobits(rate)} kbit/s of uncompressed records to send "
                + $"over a link limited to {Kilobits(limit)} kbit/s {step}";
            yield return new(fault.Node, words, rate);
        }
    }

    /// <summary>The bytes per second that a leader must send through a fault, to its followers and to consumers.</summary>
    private double RateThrough(NetworkFault fault, TimeSpan at)
    {
        if (trial.Scenario.Load is not { } load)
        {
            return 0;
        }

        var rates =
            from partition in timeline.Partitions
            let state = timeline.StateAt(partition, at)
            where state is not null && timeline.NameOf(state.Leader) == fault.Node
            let followers = (timeline.Replicas.During(state) ?? state.InSync)
                .Count(id => timeline.IsUp(id, at) && fault.Affects(timeline.NameOf(id)))
            let readers = load.Consumers.Where(consumer => fault.AffectsClients && consumer.Reads(partition.Topic))
                .Sum(consumer => consumer.Group is null ? consumer.Members : 1)
            from producer in load.Producers
            where producer.Writes(partition.Topic)
            let partitions = trial.Scenario.Topology.Topics.Where(topic => producer.Writes(topic.Name))
                .Sum(topic => topic.Partitions)
            select producer.Rate * producer.RecordBytes / partitions * (followers + readers);
        return rates.Sum();
    }

    private static long Kilobits(double bytes) => (long)Math.Round(bytes / 125);

    /// <param name="NeededRate">Of a rate limit: the bytes per second that had to pass it.</param>
    private sealed record Hindrance(string Node, string Words, double? NeededRate = null);
}
