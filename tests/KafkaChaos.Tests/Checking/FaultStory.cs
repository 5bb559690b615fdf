using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Builds histories with any faults. In each, kafka-a-1 leads orders/0, and writes pause from 19.5 s to 27.1 s.</summary>
internal static class FaultStory
{
    internal const string A = "kafka-a-1";
    internal const string B = "kafka-b-1";
    internal const string C = "kafka-c-1";

    /// <summary>A <see cref="Story"/> without its faults.</summary>
    internal static Story Quiet(Acks acks = Acks.All)
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Steps = [], Load = new Load(new ProducerLoad(6, acks, acks == Acks.All, 100)) };
        story.Remove<FaultRequested>();
        story.Remove<FaultApplied>();
        story.Remove<NodeProcess>();
        story.Remove<PartitionState>(state => state.At > S(20));
        story.Remove<MemberRole>(role => role.At > S(20));
        story.Remove<BrokerRegistration>(registration => registration.At > S(20));
        story.Remove<ControllerSeen>(controller => controller.At > S(20));
        return story;
    }

    internal static Story Do(this Story story, double at, Fault fault, params string[] nodes) => story.Do(at, fault, null, nodes);

    internal static Story Isolate(this Story story, double at, Peers from, params string[] nodes) =>
        story.Do(at, Fault.Isolate, new FaultOptions.Isolation(from, Direction.Both), nodes);

    internal static Story Slow(
        this Story story, string node, double? delay = null, double? loss = null, long? kilobits = null, string? toward = null)
    {
        var options = new FaultOptions.Slowness(
            toward is null ? null : Target.Node(toward), delay is { } seconds ? S(seconds) : null, null, loss, kilobits * 125);
        return story.Do(19, Fault.Slow, options, [node]);
    }

    /// <summary>Changes the leader or the ISR of a partition.</summary>
    internal static Story Lead(this Story story, double at, int leader, int[] inSync, int partition = 0)
    {
        story.Add(new PartitionState(Story.Topic, partition, S(at - 0.1), leader, (int)at, inSync, 1) { At = S(at) });
        return story;
    }

    /// <summary>The final read misses a record, which was acknowledged at 10 s plus half its number.</summary>
    internal static Story Lose(this Story story, long sequence, int partition = 0)
    {
        story.Remove<ReadRecord>(read => read.Partition == partition && read.Sequence == sequence);
        return story;
    }

    internal static Story SetOnBrokers(this Story story, string name, string value)
    {
        var (topology, kafka) = (story.Scenario.Topology, story.Scenario.Topology.Kafka!);
        var settings = new Dictionary<string, string>(kafka.Settings) { [name] = value };
        story.Scenario = story.Scenario with { Topology = topology with { Kafka = kafka with { Settings = settings } } };
        return story;
    }

    private static Story Do(this Story story, double at, Fault fault, FaultOptions? options, string[] nodes)
    {
        var (index, step) = (story.Scenario.Steps.Count, new Step(null, S(1), fault, Target.Node(nodes)) { Options = options });
        story.Scenario = story.Scenario with { Steps = [.. story.Scenario.Steps, step] };
        story.Add(new FaultRequested(index, fault, nodes, "", "") { At = S(at), From = (options as FaultOptions.Isolation)?.Each });
        story.Events.AddRange(nodes.Select(node => new FaultApplied(index, fault, node, S(at), S(at), S(at), "") { At = S(at) }));
        return story;
    }
}
