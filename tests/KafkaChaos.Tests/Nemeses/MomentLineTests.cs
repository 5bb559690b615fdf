using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>The lines of each moment, as the sources of old and new releases have them.</summary>
internal sealed class MomentLineTests
{
    private const string OldPartition = "INFO [Partition orders-0 broker=1] orders-0";

    [TestCase("log-loading", "INFO Loading logs. (kafka.log.LogManager)", ExpectedResult = "")]
    [TestCase("log-loading", "INFO Loading logs from log dirs ArraySeq(/data)", ExpectedResult = "")]
    [TestCase("first-write", $"{OldPartition} starts at Leader Epoch 2 from offset 9.", ExpectedResult = "orders-0")]
    [TestCase("first-write", $"{OldPartition} starts at leader epoch 2 from offset 9", ExpectedResult = "orders-0")]
    [TestCase("first-write", "INFO [Broker id=1] Leader orders-0 starts at leader epoch 2", ExpectedResult = "orders-0")]
    [TestCase("first-write", "INFO [Broker id=1] Follower orders-0 starts at leader epoch 2", ExpectedResult = null)]
    [TestCase("coordinator-loading", "Loading transaction metadata from state-3 at epoch 1", ExpectedResult = "state-3")]
    [TestCase("coordinator-loading", "Loading transaction metadata from state-3 (kafka.coordinator)", ExpectedResult = null)]
    [TestCase("coordinator-loading", "Scheduling loading of offsets and group metadata from own-3", ExpectedResult = "own-3")]
    public string? Moment_AtALine_BeginsForItsLog(string moment, string line) =>
        SignOf(moment).Begins.Match(line) is { Success: true } found ? found.Groups["log"].Value : null;

    [TestCase("log-loading", "INFO Logs loading complete in 12 ms.", ExpectedResult = true)]
    [TestCase("log-loading", "INFO Loaded 7 logs in 12ms.", ExpectedResult = true)]
    [TestCase("catch-up", "WARN Exception when following the leader", ExpectedResult = true)]
    [TestCase("catch-up", "WARN Exception when observing the leader", ExpectedResult = true)]
    [TestCase("catch-up", "WARN Exception when using channel: for id 2 my id = 1", ExpectedResult = false)]
    public bool Moment_AtALine_Ends(string moment, string line) => SignOf(moment).IsEndOf("", line);

    private static MomentSign SignOf(string moment) => ProtocolMoment.Named(moment).Signs[0];
}
