using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The settings of a topology that is written by hand, held against the tables from the jars.</summary>
public sealed class UpgradeSettingTests
{
    [TestCase("3.9.2", true)]
    [TestCase("4.3.1", false)]
    public void SmallSegments_InATopic_AreValidOnlyForTheReleaseThatTakesThem(string version, bool isValid) =>
        Assert.That(Read(version, "segment.bytes: 524288") is not null, Is.EqualTo(isValid));

    [TestCase("segment.bytes: 524288", "Not ready")]
    [TestCase("message.timestamp.difference.max.ms: 60000", "Not ready")]
    [TestCase("segment.bytes: 1048576", "Can't tell")]
    public void TopologyWithoutOriginalSettings_IsJudged_AndMayBeIncomplete(string setting, string answer)
    {
        var plan = UpgradePlan.Of("old", Read("3.9.2", setting)!, "4.3.1", UpgradePlatform.Kafka);

        Assert.That(plan.Answer[0], Does.StartWith(answer));
        Assert.That(plan.Obstacles.Select(obstacle => obstacle.What), Has.Some.Contains("may be incomplete"));
    }

    [TestCase("", true)]
    [TestCase("log.message.timestamp.after.max.ms: 5", false)]
    public void ANewDefaultMattersToThoseWhoLeaveTheSettingOut(string settings, bool matters) =>
        Assert.That(UpgradePlanTests.Of("kraft", "3.9.2", settings, "4.3.1").Obstacles.Any(one => one.What.Contains("more than 1 h in the future", StringComparison.Ordinal)), Is.EqualTo(matters));

    private static Topology? Read(string version, string setting) => ScenarioReader.ReadTopologyText(
        $$"""
        zones: { a: { combined: 3 } }
        kafka: { version: {{version}}, metadata: kraft }
        topics: { flags: { partitions: 1, replication: 3, min.insync.replicas: 2, settings: { {{setting}} } } }
        """,
        "old.yaml").Topology;
}
