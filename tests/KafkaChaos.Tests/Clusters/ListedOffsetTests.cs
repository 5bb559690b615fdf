using Confluent.Kafka;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class ListedOffsetTests
{
    [TestCase(0, ErrorCode.NoError, 0L)]
    [TestCase(-1001, ErrorCode.NoError, null)]
    [TestCase(7, ErrorCode.NotLeaderForPartition, null)]
    public void OnlyAnOffsetThatALeaderNamesCounts(long named, ErrorCode error, long? offset) =>
        Assert.That(ListedOffset.Of(new("t", 0, named, new Error(error))), Is.EqualTo(offset));
}
