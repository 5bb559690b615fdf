using System.Diagnostics;
using KafkaChaos.Model;
using KafkaChaos.Tests.Testing;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A test never needs to sleep before its reset: the constraints give the same answers either way.</summary>
internal sealed class SleepTests : ClusterTest
{
    // This is longer than all timeouts of the layout and the client together.
    private static readonly TimeSpan LongSleep = TimeSpan.FromSeconds(25);

    private static readonly Fault[] Faults =
        [Fault.Isolate, Fault.Kill, Fault.Pause, Fault.Restart, Fault.StallDisk, Fault.PowerOff];

    private static readonly Proves[] Claims =
    [
        Proves.ProducersContinued, Proves.NoDamage, Proves.NoRecordLost,
        Proves.QuorumSurvived, Proves.ControllerElected, Proves.PartitionLeadersElected,
    ];

    // A broker without ZooKeeper serves on unless it is replaced. One with a stalled disk stays the leader.
    [TestCase(1, 1, new[] { Fault.Isolate })]
    [TestCase(1, 3, new[] { Fault.Isolate, Fault.Kill, Fault.Pause, Fault.Restart, Fault.PowerOff })]
    [TestCase(2, 3, new[] { Fault.Restart })]
    [OnlyWithAll, NonParallelizable]
    public async Task Answers_WithAndWithoutALongSleep_AreTheSame(int hit, int brokers, Fault[] harmless)
    {
        var options = new TestClusterOptions { Runs = Runs, Faults = [Fault.StallDisk] };
        await using var cluster = await TestCluster.StartAsync(LayoutOf(brokers), options);

        using var all = Assert.EnterMultipleScope();
        foreach (var fault in Faults)
        {
            var prompt = await AnswersAsync(cluster, fault, hit, TimeSpan.Zero);
            var late = await AnswersAsync(cluster, fault, hit, LongSleep);

            Assert.That(prompt, Is.EqualTo(late), $"{fault}");
            Assert.That(prompt[0], Is.EqualTo(harmless.Contains(fault) ? ProofAnswers.Yes : ProofAnswers.No), $"{fault}");
        }
    }

    // With a flush of each record, a power loss takes none, and a stalled disk is felt at once.
    private static TestLayout LayoutOf(int brokers) => new TestLayoutBuilder()
        .WithZone("hall", brokers: brokers)
        .WithZone("annex", voters: 1)
        .WithZooKeeperSetting("tickTime", "500")
        .WithKafkaSetting("zookeeper.session.timeout.ms", "6000")
        .WithKafkaSetting("log.flush.interval.messages", "1")
        .WithTopic("parcels", partitions: 3, replicas: brokers, minInSyncReplicas: Math.Min(brokers, 2))
        .Build();

    private static async Task<List<string>> AnswersAsync(TestCluster cluster, Fault fault, int hit, TimeSpan sleep)
    {
        var state = await cluster.GetStateAsync();
        var brokers = state.Partition("parcels", 0).Replicas.OrderBy(broker => broker != state.Controller);
        var options = fault == Fault.Isolate ? new FaultOptions.Isolation(Peers.ZooKeeper, Direction.Both) : null;
        await cluster.BreakAsync(fault, The.Node([.. brokers.Take(hit)]), options);
        await Task.Delay(sleep);

        var reset = Stopwatch.StartNew();
        var run = await cluster.ResetAsync();

        var answers = Claims.Select(claim => ProofAnswers.Of(claim, run)).Append($"{run.Verdict}").ToList();
        var experiment = $"{fault} of {hit} of {brokers.Count()}, sleep {sleep}, reset {reset.Elapsed}";
        await TestContext.Progress.WriteLineAsync($"{experiment}: {string.Join(' ', answers)}\n{run}");
        return answers;
    }
}
