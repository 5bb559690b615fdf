using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>An observation that can't be of the scenario's cluster, or of any.</summary>
internal closed record ImpossibleObservation
{
    public sealed record OfUnknownNode(TimeSpan At, string Node) : ImpossibleObservation;

    public sealed record OfUnknownBroker(TimeSpan At, int Broker) : ImpossibleObservation;

    /// <summary>A step was taken, although the scenario has fewer.</summary>
    public sealed record OfUnknownStep(FaultRequested Request, int Steps) : ImpossibleObservation;

    /// <summary>A partition was seen, although the scenario gives its topic fewer.</summary>
    public sealed record OfUnknownPartition(PartitionState State, int Partitions) : ImpossibleObservation;

    public sealed record OfLeaderOutsideIsr(PartitionState State) : ImpossibleObservation;
}

/// <summary>Finds impossible observations. Whatever was judged by them would rest on an error of the recording.</summary>
internal static class Contradictions
{
    public static IReadOnlyList<ImpossibleObservation> Of(History history, Scenario scenario) =>
    [
        .. UnknownNodes(history, scenario.Topology),
        .. UnknownBrokers(history, scenario.Topology),
        .. UnknownSteps(history, scenario.Steps.Count),
        .. UnknownPartitions(history, scenario.Topology),
        .. LeadersOutsideIsr(history),
    ];

    private static IEnumerable<ImpossibleObservation> UnknownNodes(History history, Topology topology)
    {
        var names = topology.Nodes.Select(node => node.Name).ToHashSet();
        return history.Of<MemberRole>().Select(role => (role.At, role.Node))
            .Concat(history.Of<NodeProcess>().Select(process => (process.At, process.Node)))
            .Where(seen => !names.Contains(seen.Node))
            .DistinctBy(seen => seen.Node)
            .Select(seen => new ImpossibleObservation.OfUnknownNode(seen.At, seen.Node));
    }

    private static IEnumerable<ImpossibleObservation> UnknownBrokers(History history, Topology topology)
    {
        // Brokers may join a cluster that somebody else runs.
        if (history.IsWatched)
        {
            return [];
        }

        var ids = topology.Nodes.Where(node => node.Kind == NodeKind.Kafka).Select(node => node.Id).ToHashSet();
        var controllers = history.Of<ControllerSeen>().Where(controller => controller.Broker is not null);
        (TimeSpan At, int Broker)[] brokers =
        [
            .. history.Of<BrokerRegistration>().Select(registration => (registration.At, registration.Broker)),
            .. controllers.Select(controller => (controller.At, controller.Broker!.Value)),
            .. history.Of<PartitionState>().Where(state => state.Leader >= 0).Select(state => (state.At, state.Leader)),
        ];
        return brokers.Where(seen => !ids.Contains(seen.Broker))
            .DistinctBy(seen => seen.Broker)
            .Select(seen => new ImpossibleObservation.OfUnknownBroker(seen.At, seen.Broker));
    }

    // A run always takes the steps of its scenario. With other steps, it was made by another scenario.
    private static IEnumerable<ImpossibleObservation> UnknownSteps(History history, int steps) => history.Faults.Steps
        .Where(action => action.Step >= steps && !(history.IsWatched && steps == 0))
        .Select(action => new ImpossibleObservation.OfUnknownStep(action.Request, steps));

    private static IEnumerable<ImpossibleObservation> UnknownPartitions(History history, Topology topology)
    {
        var counts = topology.Topics.GroupBy(topic => topic.Name)
            .ToDictionary(layouts => layouts.Key, layouts => layouts.Max(topic => topic.Partitions));
        return history.Of<PartitionState>()
            .Where(state => counts.TryGetValue(state.Topic, out var partitions) && state.Partition >= partitions)
            .DistinctBy(state => state.Topic)
            .Select(state => new ImpossibleObservation.OfUnknownPartition(state, counts[state.Topic]));
    }

    // A leader is in the ISR, even after an unclean election.
    private static IEnumerable<ImpossibleObservation> LeadersOutsideIsr(History history) => history.Of<PartitionState>()
        .Where(state => state.Leader >= 0 && !state.InSync.Contains(state.Leader))
        .DistinctBy(state => (state.Topic, state.Partition))
        .Select(state => new ImpossibleObservation.OfLeaderOutsideIsr(state));
}
