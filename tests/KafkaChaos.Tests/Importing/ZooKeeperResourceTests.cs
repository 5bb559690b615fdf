using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

public sealed class ZooKeeperResourceTests
{
    private const long GiB = 1 << 30;
    private const string Limit = "resources: { limits: { memory: 4Gi } }";
    private const string Claim = "{ spec: { resources: { requests: { storage: 10Gi } } } }";

    private const string Strimzi = $$"""
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: { name: shop }
        spec:
          kafka: { version: 3.9.0, replicas: 3, jvmOptions: { -Xmx: 6g } }
          zookeeper: { replicas: 3, jvmOptions: { -Xmx: 3g }, {{Limit}}, storage: { size: 10Gi } }
        """;

    [TestCase(Strimzi)]
    [TestCase($$"""zookeeper: { enabled: true, replicaCount: 3, heapSize: 3072, {{Limit}}, persistence: { size: 10Gi } }""")]
    [TestCase($$"""cp-zookeeper: { servers: 3, heapOptions: -Xms1G -Xmx3G, {{Limit}}, persistence: { dataDirSize: 10Gi } }""")]
    [TestCase($$"""
        { apiVersion: platform.confluent.io/v1beta1, kind: Kafka, metadata: { name: kafka }, spec: { replicas: 3 } }
        ---
        apiVersion: platform.confluent.io/v1beta1
        kind: Zookeeper
        metadata: { name: zookeeper }
        spec: { replicas: 3, dataVolumeCapacity: 10Gi, podTemplate: { {{Limit}} }, configOverrides: { jvm: [-Xmx3g, ---Xmx1g] } }
        """)]
    [TestCase($$"""
        apiVersion: zookeeper.pravega.io/v1beta1
        kind: ZookeeperCluster
        metadata: { name: zk }
        spec: { replicas: 3, persistence: {{Claim}}, pod: { {{Limit}}, env: [{ name: ZK_SERVER_HEAP, value: "3072" }] } }
        """)]
    [TestCase($$"""
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: zk }
        spec:
          replicas: 3
          volumeClaimTemplates: [{{Claim}}]
          template:
            spec:
              containers: [{ name: zk, image: "zookeeper:3.9.4", {{Limit}}, command: [start-zookeeper --servers=3 --heap=3G] }]
        """)]
    public void Advice_ForAnImportedZooKeeper_IsThatOfAWrittenOne(string text)
    {
        const string Written = """
            zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
            zookeeper: { version: 3.9.4, heap: 3GiB, memory: 4GiB, disk: { size: 10GiB } }
            """;

        var topology = Imported.Of(Imported.OnlySites, ("values.yaml", text)).Topology;

        var expected = HardwareAdvice.Of(ScenarioReader.ReadOwnTopology(Written, "written.yaml").Topology!)
            .Select(advice => PlaceNames.Translate(advice, topology.Nodes));
        Assert.That(HardwareAdvice.Of(topology).ToList(), Has.Count.EqualTo(2).And.EqualTo(expected));
        Assert.That(topology.Ensemble.Select(node => node.Resources.Memory), Has.All.EqualTo(4 * GiB));
        Assert.That(topology.StatesLimits, Is.False, "a run stays small");
    }

    [TestCase("zookeeper:3.9.4", "ZK_SERVER_HEAP: 512, JVMFLAGS: -Xmx8g, KAFKA_HEAP_OPTS: -Xmx1g, ZOO_LOG4J_PROP: 'TRACE,CONSOLE'")]
    [TestCase("bitnami/zookeeper:3.9", "ZOO_HEAP_SIZE: 8192, ZOO_LOG_LEVEL: trace")]
    [TestCase("confluentinc/cp-zookeeper:7.6.0", "KAFKA_HEAP_OPTS: -Xmx1G -Xmx8G, ZOOKEEPER_LOG4J_ROOT_LOGLEVEL: TRACE")]
    public void Plan_OfAHeapAboveTheLimitAtTrace_WarnsOfBoth(string image, string variables)
    {
        var compose = $$"""services: { zk: { image: "{{image}}", mem_limit: 1g, environment: { {{variables}} } } }""";

        var warnings = string.Join(' ', Imported.Of(("compose.yaml", compose)).Plan.Warnings);

        Assert.That(warnings, Does.Contain("the heap of 8 GiB is larger than the memory of 1 GiB").And.Contain("log level is TRACE"));
    }

    [TestCase("", "export JVMFLAGS=\"-Xms1g -Xmx8g $JVMFLAGS\"\r\n# JVMFLAGS=-Xmx2g")]
    [TestCase("ZK_SERVER_HEAP=8192", "")]
    [TestCase("SIZE=8g\nexport SERVER_JVMFLAGS=-Xmx2g", "SERVER_JVMFLAGS=\"$SERVER_JVMFLAGS -Xmx${SIZE}\"")]
    public void Heap_InTheFilesBesideAZooCfg_IsThatOfAllItsMembers(string ofScript, string ofJava)
    {
        const string Configuration = """
            dataDir=/var/lib/zookeeper
            server.1=zk1:2888:3888
            server.2=zk2:2888:3888
            server.3=zk3:2888:3888
            """;
        (string, string)[] files = [("zoo.cfg", Configuration), ("zookeeper-env.sh", ofScript), ("java.env", ofJava)];

        var ensemble = Imported.OfPaths(Imported.OnlySites, ["zoo.cfg"], files).Topology.Ensemble;

        Assert.That(ensemble.Select(node => node.Resources.Heap), Is.EqualTo(Enumerable.Repeat(8 * GiB, 3)));
    }

    [Test]
    public void Heap_OfOneHostOfAnInventory_IsOnlyThatHosts()
    {
        const string Inventory = """
            zookeeper:
              hosts:
                zk1: { size: 8g, zookeeper_service_environment_overrides: { KAFKA_HEAP_OPTS: "-Xmx{{ size }}" } }
                zk2: { zookeeper_heap_size: "{{ unknown }}" }
                zk3:
            kafka_broker: { hosts: { k1: {} } }
            """;

        var ensemble = Imported.Of(("hosts.yml", Inventory)).Topology.Ensemble;

        Assert.That(ensemble.Select(node => node.Resources), Is.EquivalentTo(new DeployedResources[] { new(8 * GiB), new(), new() }));
    }

    [TestCase("1.5Gi", 3 * GiB / 2)]
    [TestCase("2G", 2_000_000_000)]
    [TestCase("129e6", 129_000_000)]
    [TestCase("512m", null)]
    [TestCase("0", null)]
    [TestCase("9e999", null)]
    [TestCase("${MEMORY}", null)]
    public void Quantity_OfKubernetes_IsInBytesOrUnknown(string text, long? bytes) => Assert.That(Sizes.Quantity(text), Is.EqualTo(bytes));
}
