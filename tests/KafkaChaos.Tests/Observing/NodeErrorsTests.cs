using KafkaChaos.Histories;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Observing;

public sealed class NodeErrorsTests
{
    private const string Heap = "java.lang.OutOfMemoryError: Java heap space";
    private const string Fatal = "[time] ERROR [main] [KafkaServer id=1] Fatal error during KafkaServer startup. Prepare to shutdown";
    private const string FailedDirectory = "[time] WARN [LogDirFailureHandler] Stopping serving logs in dir /data";

    [TestCase("[time] ERROR [ReplicaFetcherThread-0-1] Error in fetch", Heap)]
    [TestCase("[time] ERROR [handler-1] Error while appending records", "java.io.IOException: No space left on device")]
    [TestCase(Fatal, "kafka.common.InconsistentClusterIdException: The Cluster ID doesn't match")]
    [TestCase("[time] INFO [main] started", FailedDirectory)]
    public void Log_HasAGraveError_GivesTheLineThatNamesIt(string before, string error) =>
        Assert.That(Read((0, before), (0, error)).Single().Text, Is.EqualTo(error));

    [TestCase("[time] ERROR [handler-1] Error processing append", "org.apache.kafka.common.errors.NotEnoughReplicasException: 1")]
    [TestCase("[time] ERROR [LearnerHandler] Unexpected exception in LearnerHandler:", "java.io.EOFException: null")]
    [TestCase(Fatal, "org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists")]
    [TestCase("Picked up JAVA_TOOL_OPTIONS:", "-XX:+ExitOnOutOfMemoryError")]
    public void Log_OfAnOrdinaryFailover_GivesNothing(string first, string second) =>
        Assert.That(Read((0, first), (0, second)), Is.Empty);

    [Test]
    public void Errors_SeveralInASecond_AreOne() => Assert.That(
        Read((0, Heap), (0.5, Heap), (1, Heap)).Select(error => error.At.TotalSeconds), Is.EqualTo((double[])[0, 1]));

    [Test]
    public void Errors_ForAnHour_AreBoundedAndKeepALateOne()
    {
        var errors = Read([.. Enumerable.Range(0, 3600).Select(second => ((double)second, Heap)), (4000, FailedDirectory)]);

        Assert.That(errors, Has.Count.InRange(NodeErrors.MaxLines / 2, NodeErrors.MaxLines));
        Assert.That(errors[^1].Text, Is.EqualTo(FailedDirectory));
    }

    private static IReadOnlyList<LogLine> Read(params (double Second, string Text)[] lines)
    {
        var errors = new NodeErrors("kafka-a-1", stamp => stamp - DateTimeOffset.UnixEpoch);
        foreach (var (second, text) in lines)
        {
            errors.Add($"{DateTimeOffset.UnixEpoch.AddSeconds(second):O} {text}");
        }

        return errors.Complete();
    }
}
