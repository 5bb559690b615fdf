using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Observing;

/// <summary>The lines are those of a sound ZooKeeper 3.9.4 that joined an ensemble under load.</summary>
internal sealed class DigestMismatchTests
{
    private const string Snapshot = "following - synchronization - snap";

    [TestCase(0, Snapshot)]
    [TestCase(0, "observing - synchronization - snap")]
    [TestCase(1, "following - synchronization - diff")]
    [TestCase(1, Snapshot, "following - synchronization")]
    [TestCase(1, Snapshot, "looking", "following - synchronization - trunc")]
    [TestCase(1)]
    public async Task Mismatch_AfterThesePeerStates_CountsUnlessASnapshotIsApplied(int expected, params string[] states)
    {
        string[] messages =
        [
            .. states.Select(state => $"Peer state changed: {state} (org.apache.zookeeper.server.quorum.QuorumPeer)"),
            "DIFF sync got first proposal 0x10000156a (org.apache.zookeeper.server.quorum.Learner)",
            "Message:Digests are not matching. Value is Zxid. Value:4294972778 (org.apache.zookeeper.server.DataTree)",
        ];

        var signs = await SignsOfAsync(messages);

        Assert.That(signs.Count(line => line.Sign == LogSign.DigestMismatch), Is.EqualTo(expected));
    }

    // The server had been killed while it took writes.
    [TestCase(0, "Message:Digests are not matching. Value is Zxid. Value:4294967392 (DataTree)")]
    [TestCase(1, "Message:Digests are not matching. Value is Zxid. Value:4294967393 (DataTree)")]
    [TestCase(1, "First digest mismatch on txn: 72057594037927936,5,4294967393,1798907651000,5")]
    public async Task Mismatch_AfterASnapshotWasRead_CountsOnlyForATransaction(int expected, string mismatch)
    {
        const string Read = "The digest in the snapshot has digest version of 2, with zxid as 0x100000060, and digest";

        var signs = await SignsOfAsync([$"{Read} value as 68557489614 (DataTree)", mismatch]);

        Assert.That(signs.Count(line => line.Sign == LogSign.DigestMismatch), Is.EqualTo(expected));
    }

    private static async Task<IEnumerable<LogLine>> SignsOfAsync(string[] messages)
    {
        var topology = new TestLayoutBuilder().WithZone("a", voters: 1, brokers: 1).Build().Topology;
        var server = topology.Nodes.First(node => node.Kind == NodeKind.ZooKeeper);
        var folder = Directory.CreateTempSubdirectory("kafkachaos-logs-").FullName;
        try
        {
            var lines = messages.Select(message => $"2027-01-02T12:00:24.742355787Z {message}");
            await File.WriteAllLinesAsync(Path.Combine(folder, $"{server.Name}.log"), lines);
            await using var recorder = new Recorder(Path.Combine(folder, "history.jsonl"));
            var logs = new NodeLogs(_ => Task.FromResult<IReadOnlyList<INodeOutput>>([]), topology, recorder);
            return (await logs.PeekAsync(folder, CancellationToken.None)).OfType<LogLine>();
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
