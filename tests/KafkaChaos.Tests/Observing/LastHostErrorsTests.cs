using KafkaChaos.Histories;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Observing;

public sealed class LastHostErrorsTests
{
    [Test]
    public void Lines_OfALogWithManyErrors_AreTheLastOneShortlyBeforeEachExit()
    {
        var history = new History([Exit("kafka-a-1", 20), Exit("kafka-b-1", 31), Exit("kafka-a-1", 50)]);
        var errors = new LastHostErrors("kafka-a-1", history, stamp => stamp - DateTimeOffset.UnixEpoch);

        errors.Add("1970-01-01T00:00:18Z java.io.IOException: No space left on device (first)");
        errors.Add("1970-01-01T00:00:19Z java.io.IOException: No space left on device");
        errors.Add("1970-01-01T00:00:19.5Z ERROR Shutdown broker because all log dirs have failed");
        errors.Add("1970-01-01T00:00:30Z java.net.UnknownHostException: zookeeper-a-1");

        var expected = new LogLine("kafka-a-1", LogSign.HostError, "java.io.IOException: No space left on device")
        {
            At = TimeSpan.FromSeconds(19),
        };
        Assert.That(errors.Lines, Is.EqualTo([expected]));
    }

    private static NodeProcess Exit(string node, int second) =>
        new(node, ProcessChange.Exited, "exit code 1") { At = TimeSpan.FromSeconds(second), ExitCode = 1, OomKilled = false };
}
