using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>The load begins when the brokers have all their logs, and no records queue up.</summary>
internal sealed class SettlingTests
{
    [TestCase(InternalTopics.Offsets)]
    [TestCase(InternalTopics.Transactions)]
    public async Task Cluster_WhileAFollowerLacksALog_HasNotSettled(string topic)
    {
        var state = new ClusterState();
        state.Add(new ReplicaAssignment(topic, 49, [1, 2]) { At = TimeSpan.Zero });
        Dictionary<int, HashSet<(string, int)>?> logs = new() { [1] = [(topic, 49)], [2] = [(topic, 48)] };
        var settling = new Settling(With("rate: 60/s"), state, (broker, _) => Task.FromResult(logs[broker]));

        Assert.That(await HoldsAfterAsync(settling, 20, 20, 20), Is.False);
        logs[2]!.Add((topic, 49));
        Assert.That(await HoldsAfterAsync(settling), Is.False, "the records from before don't count");
        Assert.That(await HoldsAfterAsync(settling, 20, 20, 20), Is.True);
    }

    [TestCase("rate: 60/s", false, 840, 590, 360, 60)]
    [TestCase("rate: 60/s", true, 840, 60, 40, 30)]
    [TestCase("rate: 60/s", false, 30, 30, 840, 30, 30)]
    [TestCase("rate: 60/s", false)]
    [TestCase("rate: 60/s, settings: { linger.ms: 800 }", true, 840, 840, 840)]
    [TestCase("rate: as-fast-as-possible", true, 840, 840, 840)]
    [TestCase("rate: 60/s, acks: 0, idempotence: false", true)]
    public async Task Cluster_WithAllLogs_SettlesWhenNoRecordsQueueUp(string load, bool holds, params int[] latencies)
    {
        var settling = new Settling(With(load), new(), (_, _) => Task.FromResult<HashSet<(string, int)>?>(null));

        Assert.That(await HoldsAfterAsync(settling, latencies), Is.EqualTo(holds));
    }

    [Test]
    public void Logs_InABrokersAnswer_AreRead()
    {
        var answer = new KafkaWriter().Int32(0).Count(1).Int16(0).Text("/data").Count(1).Text("orders").Count(2)
            .Int32(3).Int64(512).Int64(0).Int8(0).Untagged()
            .Int32(7).Int64(64).Int64(0).Int8(0).Untagged()
            .Untagged().Untagged().Untagged();

        var logs = BrokerLogs.Parse(new(answer.Written.ToArray(), "answer"));

        Assert.That(logs, Is.EquivalentTo(new Dictionary<(string, int), long> { [("orders", 3)] = 512, [("orders", 7)] = 64 }));
    }

    // The latencies are milliseconds, of records that are acknowledged half a second apart.
    private static async Task<bool> HoldsAfterAsync(Settling settling, params int[] latencies)
    {
        foreach (var (index, latency) in latencies.Index())
        {
            var at = TimeSpan.FromSeconds(index / 2.0);
            settling.Add(new("producer", "orders", 0, null, at) { Latency = TimeSpan.FromMilliseconds(latency) });
        }

        return (await settling.PollAsync(CancellationToken.None)).Holds;
    }

    private static Scenario With(string load) => ScenarioReader.ReadText(
        $$"""
        question: Has the cluster settled?
        {{Scenarios.FaultPairTable.Topology}}
        load: { {{load}} }
        steps: [ { after: 1s, kill: { zone: a } } ]
        """,
        "settling.yaml").Required;
}
