using System.Runtime.CompilerServices;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Promises;

/// <summary>Classes that implement <see cref="IMetadata"/> as any release declared it compile and are called.</summary>
internal sealed class MetadataInterfaceTests
{
    // A real one needs a container, and the implementations here only pass it on.
    private static readonly ClusterNode Node = (ClusterNode)RuntimeHelpers.GetUninitializedObject(typeof(ClusterNode));

    private static readonly Task<MemberStatus> Status = new TaskCompletionSource<MemberStatus>().Task;

    [Test]
    public async Task EitherOverload_OnEitherImplementation_ReachesIt([Values] bool isFormer)
    {
        await using IMetadata metadata = isFormer ? new WithClusterNode() : new WithINode();

        Assert.That(await metadata.SyncedFollowersAsync(Node, default), Is.EqualTo(2));
        Assert.That(await metadata.SyncedFollowersAsync((INode)Node, default), Is.EqualTo(2));
        Assert.That(metadata.MemberAsync(Node, default).Id, Is.EqualTo(Status.Id));
        Assert.That(metadata.MemberAsync((INode)Node, default).Id, Is.EqualTo(Status.Id));
    }

    [Test]
    public async Task Class_WithNeitherOverload_IsToldWhichToImplement()
    {
        await using IMetadata metadata = new WithNeither();

        Assert.That(
            () => metadata.MemberAsync(Node, default),
            Throws.TypeOf<NotSupportedException>().With.Message.Contains("must implement MemberAsync(INode"));
    }

    private sealed class WithClusterNode : WithNeither, IMetadata
    {
        public Task<MemberStatus> MemberAsync(ClusterNode member, CancellationToken token) => Status;

        public Task<int?> SyncedFollowersAsync(ClusterNode leader, CancellationToken token) => Task.FromResult<int?>(2);
    }

    private sealed class WithINode : WithNeither, IMetadata
    {
        public Task<MemberStatus> MemberAsync(INode member, CancellationToken token) => Status;

        public Task<int?> SyncedFollowersAsync(INode leader, CancellationToken token) => Task.FromResult<int?>(2);
    }

    private class WithNeither : IMetadata
    {
        public string Observer => "test";

        public string Means => "test";

        public Task<int?> ControllerAsync(CancellationToken token) => throw new InvalidOperationException();

        public Task<PartitionStand?> PartitionAsync(string topic, int partition, CancellationToken token) =>
            throw new InvalidOperationException();

        public Task<IReadOnlyDictionary<int, IReadOnlyList<int>>> AssignmentAsync(
            string topic, CancellationToken token) => throw new InvalidOperationException();

        public Task<BrokerStand> BrokerAsync(int broker, CancellationToken token) =>
            throw new InvalidOperationException();

        public Task<bool> LookAsync(Changes changes, CancellationToken token) => throw new InvalidOperationException();

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
