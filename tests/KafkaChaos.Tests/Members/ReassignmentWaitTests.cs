using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Planning;
using KafkaChaos.Probing;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Members;

[NonParallelizable]
public sealed class ReassignmentWaitTests
{
    [TestCase(-1, "kafka-c-1", "__consumer_offsets/1 has no leader, and is only on kafka-c-1")]
    [TestCase(3, "kafka-a-1", "__consumer_offsets/1 is to move to kafka-a-1, which is down")]
    [Slow]
    public async Task Reassignment_NobodyCanCopyAPartition_FailsWithARemedy(int leader, string stopped, string why)
    {
        using var znodes = new PaperZnodes();
        znodes.Content[KafkaZnodes.TopicPath(InternalTopics.Offsets)] = """{"partitions":{"1":[1,3]}}""";
        znodes.Content[KafkaZnodes.StatePath(InternalTopics.Offsets, 1)] =
            $$"""{"leader":{{leader}},"leader_epoch":1,"isr":[3],"controller_epoch":1}""";
        _ = znodes.ServeAsync();
        await using var cluster = new PaperCluster(znodes.Connect);
        var move = new PartitionMove(InternalTopics.Offsets, 1, [PaperCluster.Topology.Broker(3)], [PaperCluster.Topology.Broker(1)]);
        var wait = new ReassignmentWait(cluster.Metadata, broker => broker == stopped, TimeSpan.FromMilliseconds(200));
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));

        var failure = await Assert.ThrowsAsync<FaultException>(() => wait.UntilCompleteAsync([move], limit.Token));

        Assert.That(failure!.Message, Does.EndWith(why));
        Assert.That(failure.Remedy, Does.Contain(stopped));
    }
}
