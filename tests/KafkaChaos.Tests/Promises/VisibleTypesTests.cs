using System.ComponentModel;
using System.Reflection;
using NUnit.Framework;

namespace KafkaChaos.Tests.Promises;

/// <summary>An editor offers those who write tests the types that tests need, and not the two hundred that programs of the first version may use.</summary>
public sealed class VisibleTypesTests
{
    private static readonly string[] Visible =
    [
        "TestCluster", "TestClusterOptions", "TestScenario", "TestLayout", "TestLayoutBuilder", "LossForecast", "The", "Until",
        "ActiveFault", "TestConnection", "ClusterSnapshot", "NodeSnapshot", "PartitionSnapshot", "FaultSnapshot",
        "Topology", "Zone", "Node", "NodeKind", "NodeRole", "ZooKeeperSoftware", "KafkaSoftware", "MetadataMode", "TopicLayout", "Load", "ProducerLoad", "ConsumerLoad", "Acks", "Keys",
        "Fault", "FaultOptions", "Peers", "Direction", "Rolling", "DataFile", "FileChoice", "DamageKind", "StartOutcome", "Release", "Target", "Role", "Unit", "Condition", "Await", "Step", "Scenario", "Expectations", "Limit", "Limit`1", "Comparison",
        "Judgement", "Verdict", "Finding", "Evidence", "Figure", "Measure", "RecordedRun",
        "Measurements", "QuorumResult", "ControllerResult", "PartitionsResult", "ClientResult", "RecordsResult",
        "LeadershipChange", "HealthResult", "RunImpact", "StallResult", "StallCause", "StallKind", "FaultResult",
        "Intervention", "InterventionKind", "NodeExit",
        "ServiceResult", "PartitionGap",
        "Problem", "ScenarioException", "EnvironmentException",
    ];

    [Test]
    public void Names_ThatOneUsingBrings_ClashWithNoOther()
    {
        Type[] ofPackages =
        [
            typeof(TestCluster), typeof(ClusterFixture), typeof(Confluent.Kafka.Acks), typeof(TestAttribute),
            typeof(DotNet.Testcontainers.Builders.ContainerBuilder), typeof(org.apache.zookeeper.ZooKeeper),
            typeof(Polly.ResiliencePipeline), typeof(object),
        ];
        var names = ofPackages.SelectMany(type => type.Assembly.GetExportedTypes())
            .Where(type => !type.IsNested)
            .ToLookup(type => type.Namespace == nameof(KafkaChaos), type => type.Name);

        Assert.That(names[true], Has.Member(nameof(The)));
        Assert.That(names[true].Intersect(names[false]), Is.Empty);
    }

    [Test]
    public void OnlyTheseAreOffered()
    {
        var offered = new[] { typeof(TestCluster), typeof(KafkaChaos.Agents.AgentRequest) }
            .SelectMany(type => type.Assembly.GetExportedTypes())
            .Where(type => !type.IsNested && type.GetCustomAttribute<EditorBrowsableAttribute>()?.State != EditorBrowsableState.Never)
            .Select(type => type.Name);
        Assert.That(offered, Is.EquivalentTo(Visible), "of any other type: [EditorBrowsable(EditorBrowsableState.Never)]");
    }
}
