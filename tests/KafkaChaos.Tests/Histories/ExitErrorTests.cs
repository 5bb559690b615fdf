using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Histories;

internal sealed class ExitErrorTests
{
    private const string Error = "[2026-01-01 10:00:00,000] ERROR [main] ";

    private static Topology Topology { get; } = new Story().Scenario.Topology;

    [TestCase(
        "NodeExistsException: KeeperErrorCode = NodeExists",
        Error + "[KafkaServer id=1] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)",
        "org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists",
        "\tat org.apache.zookeeper.KeeperException.create(KeeperException.java:126)",
        Error + "Cannot invoke close() (kafka.network.DataPlaneAcceptor)",
        "java.lang.NullPointerException: Cannot invoke close()")]
    [TestCase(
        "KafkaStorageException: Error while writing, caused by IOException: No space left on device",
        Error + "Error while appending records (kafka.server.LogDirFailureChannel)",
        "org.apache.kafka.common.errors.KafkaStorageException: Error while writing.",
        "Caused by: java.io.IOException: No space left on device",
        Error + "Shutdown broker because all log dirs have failed (kafka.log.LogManager)")]
    [TestCase("Unable to bind", Error + "Unable to bind. (org.apache.zookeeper.server.quorum.QuorumCnxManager)")]
    [TestCase("OutOfMemoryError: Java heap space", "Terminating due to java.lang.OutOfMemoryError: Java heap space")]
    [TestCase(null, "[2026-01-01 10:00:00,000] WARN [main] Session closed", "java.io.IOException: Connection reset")]
    public void Error_InTheLastLines_IsTheOneThatEndedTheProcess(string? error, params string[] log) =>
        Assert.That(ExitError.In(log, Topology), Is.EqualTo(error));

    [Test]
    public void Error_ThatQuotesSecrets_HidesThem()
    {
        var settings = new Dictionary<string, string> { ["ssl.keystore.password"] = "tulip-7" };
        var topology = Topology with { Kafka = Topology.Kafka! with { Settings = settings } };
        string[] log = [Error + "Fatal error", "org.apache.kafka.ConfigException: Invalid value tulip-7 in password=\"rose-8\";"];

        Assert.That(ExitError.In(log, topology), Is.EqualTo("ConfigException: Invalid value *** in password=\"***\";"));
    }

    [Test]
    public void LastErrors_OfSeveralProcesses_GiveEachOwnExitItsOwn()
    {
        History history = new([Exit(10, 1), Exit(15, 137), Exit(20, 1), Exit(25, 1)]);
        var errors = new LastErrors("kafka-a-1", history, Topology, stamp => stamp - DateTimeOffset.UnixEpoch);

        foreach (var second in new[] { 9, 14, 24 })
        {
            errors.Add($"1970-01-01T00:00:{second:00}.000000000Z {Error}At {second}");
        }

        Assert.That(errors.Lines.Select(line => (line.At, line.Text)), Is.EqualTo([(S(10), "At 9"), (S(25), "At 24")]));

        static NodeProcess Exit(double at, long code) => new("kafka-a-1", ProcessChange.Exited, "") { At = S(at), ExitCode = code };
    }
}
