using KafkaChaos.Clusters;
using KafkaChaos.Nemeses;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>Which failure of one of Kafka's tools ends a step.</summary>
internal sealed class ApacheToolsTests
{
    // Kafka 3.9.2 printed this after the active controller had lost power.
    private const string TimedOut = "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.TimeoutException: "
        + "Call(callName=incrementalAlterConfigs, tries=1) timed out after 1 attempt(s)";

    private const string Refused = "org.apache.kafka.common.errors.TopicAuthorizationException: Authorization failed.";

    private static readonly ToolCall SetMinInSync = ToolCall.SetMinInSync("127.0.0.1:9092", "orders", 1);

    [Test]
    public Task Configs_TimesOutOnce_SucceedsWithTheSecondCall() => RunAsync(SetMinInSync, TimedOut);

    [TestCase(TimedOut, TimedOut), TestCase(Refused)]
    public void Configs_TimesOutTwiceOrIsRefused_Fails(params string[] errors) =>
        Assert.That(() => RunAsync(SetMinInSync, errors), Throws.TypeOf<FaultException>().With.Message.Contain(errors[^1]));

    [Test]
    public void Tool_ThatLacksAnOption_FailsWithThatAndNotWithTheEndOfItsUsage() => Assert.That(
        () => RunAsync(SetMinInSync, "alter is not a recognized option\nOption\n------\n--all\n--help\n--version"),
        Throws.TypeOf<FaultException>().With.Message.EndWith(": alter is not a recognized option"));

    [Test]
    public void OtherTool_TimesOutOnce_Fails() =>
        Assert.That(() => RunAsync(ToolCall.Unregister("127.0.0.1:9092", "1"), TimedOut), Throws.TypeOf<FaultException>());

    private static async Task RunAsync(ToolCall call, params string[] errors)
    {
        await using var cluster = new PaperCluster();
        var broker = (PaperNode)cluster.Named("kafka-c-1");
        Array.ForEach(errors, error => broker.CommandEnds.Enqueue(new(1, error, "")));

        await new ApacheTools(cluster).RunAsync(broker, call, CancellationToken.None);

        Assert.That(broker.CommandEnds, Is.Empty);
    }
}
