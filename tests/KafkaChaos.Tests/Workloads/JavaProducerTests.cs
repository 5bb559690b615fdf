using System.Text;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

public sealed class JavaProducerTests
{
    private static readonly ProducerLoad Load = new(10, Acks.All, true, 100) { Name = "old", Java = "3.6.0" };

    private static readonly Topology Topology = new Story(partitions: 3).Scenario.Topology;

    private string _folder = "";

    [SetUp]
    public void Make() => _folder = Directory.CreateTempSubdirectory("kafkachaos-java-").FullName;

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task EachRecordHasTheOutcomeThatTheClientPrints()
    {
        var (history, tool) = await PlayAsync(["log4j:WARN nothing", Line("startup_complete"), Sent(0, 2, 7), Line("producer_send_error", "\"value\":\"0.1\",\"exception\":\"class org.apache.kafka.common.errors.TimeoutException\"")], [Sent(3, 1, 4), Line("tool_data", "\"sent\":4,\"acked\":2")]);
        Assert.That(Outcomes(history), Is.EqualTo((string[])["0 Ok 2@7", "1 Unknown TimeoutException", "2 Unknown no delivery report by the end of the run", "3 Ok 1@4"]));
        Assert.That(history.Of<ProducerFailed>(), Is.Empty);
        Assert.That(string.Join(' ', tool.Arguments), Does.Contain("--throughput 10 --acks -1").And.Contain("--value-prefix 0"));
        Assert.That(tool.Files.Values.Single(), Does.Contain("enable.idempotence=true\n").And.Contain("retries=2147483647\n"));
    }

    [Test]
    public async Task WhatAClientThatDiedDidNotReportWasPerhapsSent()
    {
        var (history, _) = await PlayAsync([Line("startup_complete"), Sent(0, 2, 7), Sent(5, 1, 4)], null);
        Assert.That(Outcomes(history), Has.Count.GreaterThanOrEqualTo(6).And.Some.EqualTo("4 Unknown its client's output was cut off"));
        Assert.That(history.Of<ProducerFailed>().Select(failed => failed.Producer), Is.EqualTo((string[])["old"]));
    }

    [Test]
    public async Task Client_ThatDies_IsRecordedWithItsErrorMessages()
    {
        var (history, _) = await PlayAsync([], null, """
            log4j:WARN No appenders could be found for logger.
            KafkaException: Failed to construct kafka producer
                at KafkaProducer.<init>(KafkaProducer.java:459)
            Caused by: ConfigException: Invalid value x
                ... 4 more
            """);

        Assert.That(history.Of<ProducerFailed>().Single().Reason, Is.EqualTo(
            "the client's process ended: KafkaException: Failed to construct kafka producer"
            + " | Caused by: ConfigException: Invalid value x"));
    }

    [TestCase("0.57", "old", 57)]
    [TestCase("1.57", null, null)]
    [TestCase("57", null, null)]
    [TestCase("shop 3 ....", "shop", 3)]
    [TestCase("a.b", null, null)]
    public void ItsRecordsAreKnownByANumber(string value, string? producer, long? sequence)
    {
        var read = RecordValue.Read(Encoding.ASCII.GetBytes(value), ["old"]);
        Assert.That((read?.Producer, read?.Sequence), Is.EqualTo((producer, sequence)));
    }

    [TestCase(1)]
    [TestCase(6)]
    [TestCase(50)]
    public void ItsKeysReachEveryPartition(int partitions)
    {
        var keys = JavaKeys.Count(partitions);
        Assert.That(Enumerable.Range(0, keys).Select(key => JavaKeys.PartitionOf(key, partitions)).Distinct().Count(), Is.EqualTo(partitions));
        Assert.That(Enumerable.Range(0, keys - 1).Select(key => JavaKeys.PartitionOf(key, partitions)).Distinct().Count(), Is.EqualTo(partitions - 1), "and no key too many");
    }

    private static List<string> Outcomes(History history) =>
        [.. history.Of<SendOperation>().OrderBy(send => send.Sequence).Select(send => $"{send.Sequence} {send.Outcome} {(send.Offset is { } offset ? $"{send.Partition}@{offset}" : send.Error)}")];

    private static string Sent(long number, int partition, long offset) => Line("producer_send_success", $"\"value\":\"0.{number}\",\"partition\":{partition},\"offset\":{offset}");

    private static string Line(string name, string? more = null) => $"{{\"timestamp\":{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()},\"name\":\"{name}\"{(more is null ? "" : $",{more}")}}}";

    private async Task<(History History, PlayedTool Tool)> PlayAsync(IEnumerable<string> lines, IEnumerable<string>? last, string errors = "")
    {
        var tool = new PlayedTool(lines, last) { ErrorOutput = errors };
        await using var recorder = new Recorder(Path.Combine(_folder, "history.jsonl"));
        using var producer = new JavaProducer(tool, "127.0.0.1:1", Topology, Load, 0, recorder);
        using var stop = new CancellationTokenSource();
        var running = producer.RunAsync(stop.Token);
        if (last is null)
        {
            await running;
        }

        await stop.CancelAsync();
        await running;
        await producer.FlushAsync(CancellationToken.None);
        return (recorder.Snapshot(), tool);
    }
}
