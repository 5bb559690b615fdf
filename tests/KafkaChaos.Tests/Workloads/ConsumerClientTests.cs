using Confluent.Kafka;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

public sealed class ConsumerClientTests
{
    [Test]
    public async Task TheEndOfAnEmptyPartitionIsNoRecord()
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-consumer-");
        await using var recorder = new Recorder(Path.Combine(folder.FullName, "history.jsonl"));
        using var brokers = new PlayedBrokers();
        await brokers.WriteAsync("t", 0, 0);
        using var ended = new ManualResetEventSlim();
        using var stop = new CancellationTokenSource();
        using var client = new ConsumerClient(brokers.Bootstrap, new ConsumerLoad("c", [], null, 1, Committed: true), "c.1", recorder, (_, _) => ended.Set());
        client.Assign([new TopicPartitionOffset("t", 1, Offset.Beginning)]);
        var reading = client.RunAsync(stop.Token);
        Assert.That(ended.Wait(TimeSpan.FromMinutes(1)), Is.True);
        Assert.That(client.Reads, Is.False);
        await brokers.WriteAsync("t", 1, 0);
        Assert.That(SpinWait.SpinUntil(() => client.Reads, TimeSpan.FromMinutes(1)), Is.True);
        await stop.CancelAsync();
        await reading;
        folder.Delete(recursive: true);
    }

    [Test, Slow]
    public async Task Consumer_InAGroup_RecordsItsAutomaticCommitAndThatAtTheRevoke()
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-consumer-");
        await using var recorder = new Recorder(Path.Combine(folder.FullName, "history.jsonl"));
        using var brokers = new PlayedBrokers();
        await brokers.WriteAsync("t", 0, 0);
        using var stop = new CancellationTokenSource();
        var load = new ConsumerLoad("c", [], "billing", 1, Committed: true);
        using var client = new ConsumerClient(brokers.Bootstrap, load, "c.1", recorder, (_, _) => { });
        client.Subscribe(["t"]);
        var reading = client.RunAsync(stop.Token);

        var hasCommitted = SpinWait.SpinUntil(() => recorder.Snapshot().Of<GroupCommit>().Any(), TimeSpan.FromMinutes(1));
        await stop.CancelAsync();
        await reading;

        var history = recorder.Snapshot();
        var commits = history.Of<GroupCommit>().Select(commit => (commit.Consumer, commit.Group, commit.Outcome, commit.Error));
        Assert.That(hasCommitted, Is.True);
        Assert.That(commits, Is.EqualTo(Enumerable.Repeat(("c.1", "billing", Outcome.Ok, (string?)null), 2)));
        Assert.That(history.Of<ClientStarted>().Single().CommitInterval, Is.EqualTo(TimeSpan.FromSeconds(1)));
        folder.Delete(recursive: true);
    }

    [TestCase("billing", "250", 250)]
    [TestCase("billing", "0", null)]
    [TestCase(null, "250", null)]
    public void CommitInterval_OfTheScenario_CountsOnlyIfTheConsumerCommits(string? group, string setting, int? expected)
    {
        var load = new ConsumerLoad("c", [], group, 1, Committed: true)
        {
            Settings = new Dictionary<string, string> { ["auto.commit.interval.ms"] = setting },
        };

        Assert.That(ClientDefaults.CommitInterval(load)?.TotalMilliseconds, Is.EqualTo(expected));
    }
}
