using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>Plain StatefulSets, rendered charts, and the resources of other operators.</summary>
public sealed class WorkloadTests
{
    private const string Voters = "0@log-0.log.shop.svc.cluster.local:9093,1@log-1.log.shop.svc.cluster.local:9093,2@log-2.log.shop.svc.cluster.local:9093";

    private const string Combined = $$"""
        image: "apache/kafka:3.8.1", env: [{ name: KAFKA_PROCESS_ROLES, value: "broker,controller" }, { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "{{Voters}}" },
        """;

    private const string Brokers = """
        image: "confluentinc/cp-kafka:7.6.0", env: [{ name: KAFKA_ZOOKEEPER_CONNECT, value: "keeper-client.shop.svc:2181/kafka" }]
        """;

    [Test]
    public void Import_StatefulSetWithVariables_IsItsPods()
    {
        var found = Of(OnlySites, File(
            Set("log", 3, $$"""
                {{Combined}} { name: REPLICAS, value: "3" }, { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: $(REPLICAS) },
                { name: KAFKA_NUM_PARTITIONS, valueFrom: { configMapKeyRef: { name: more, key: partitions } } }], envFrom: [{ configMapRef: { name: more } }]
                """),
            Resource("ConfigMap", "more", "data: { KAFKA_MIN_INSYNC_REPLICAS: '2', partitions: '9' }")));

        Assert.That(found.Zones, Is.EqualTo(OneCombinedInEachZone));
        Assert.That(found.Topology.Kafka!.Version, Is.EqualTo("3.8.1"));
        Assert.That(found.Topology.Topics.Select(topic => (topic.Partitions, topic.Replication, topic.MinInsyncReplicas)), Is.EqualTo(new[] { (9, 3, 2) }));
        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(found.FirstRun.Skipped, Is.Null);
    }

    [Test]
    public void Import_RenderedChart_HasTheSettingsOfItsConfigMapsAndTheTopicsOfItsJob()
    {
        const string Image = "image: docker.io/bitnami/kafka:3.9.0-debian-12-r1";
        var found = Of(OnlySites, File(
            Configuration("log", $"process.roles=controller\ncontroller.quorum.voters={Voters}\n{Unclean}=true"),
            Configuration("data", $"process.roles=broker\ncontroller.quorum.voters={Voters}\nmin.insync.replicas=2"),
            Resource("ConfigMap", "scripts", "data: { init.sh: \"cp /configmaps/server.properties /config\\nconf_set $FILE node.id $ID\" }"),
            Set("log", 3, Image, Prepared("log")),
            Set("data", 6, Image, Prepared("data")),
            Resource("Job", "provisioning", $$"""
                spec: { template: { spec: { containers: [{ {{Image}}, args: [-ec, "kafka-topics.sh --create --replication-factor 3 --partitions 8 --topic carts"] }] } } }
                """)));

        Assert.That(found.Zones, Is.EqualTo("abc".Select(zone => $"{zone}: kafka 2, controller 1")));
        Assert.That(found.Topology.Kafka!.Settings, Is.EquivalentTo(new Dictionary<string, string> { ["min.insync.replicas"] = "2", [Unclean] = "true" }));
        Assert.That(found.Topology.Topics.Select(topic => (topic.Name, topic.Partitions, topic.Replication)), Is.EqualTo(new[] { ("carts", 8, 3) }));
        Assert.That(found.Unconfirmed, Is.Empty);

        static string Configuration(string name, string lines) =>
            Resource("ConfigMap", name, $"data: {{ server.properties: \"{lines.Replace("\n", "\\n", StringComparison.Ordinal)}\" }}");

        static string Prepared(string name) => $$"""
            , initContainers: [{ args: [/scripts/init.sh], volumeMounts: [{ name: own, mountPath: /configmaps }, { name: scripts, mountPath: /scripts }] }],
            volumes: [{ name: own, configMap: { name: {{name}} } }, { name: scripts, configMap: { name: scripts } }]
            """;
    }

    [TestCase("export KAFKA_MIN_INSYNC_REPLICAS=2; exec /etc/kafka/docker/run", "2")]
    [TestCase("echo min.insync.replicas=${LEAST} >> /tmp/server.properties; /etc/kafka/docker/run", "3")]
    [TestCase("sed -i s/min.insync.replicas=.*/min.insync.replicas=2/ /tmp/server.properties; /etc/kafka/docker/run", "2")]
    [TestCase("export KAFKA_MIN_INSYNC_REPLICAS=$((N-1)); /etc/kafka/docker/run", null)]
    [TestCase("if test $N = 1; then KAFKA_MIN_INSYNC_REPLICAS=1; else KAFKA_MIN_INSYNC_REPLICAS=2; fi; /etc/kafka/docker/run", null)]
    [TestCase("if test $STAGE = prod; then export KAFKA_MIN_INSYNC_REPLICAS=2; fi; /etc/kafka/docker/run", null)]
    [TestCase("if test -d /data; then ls; fi; export KAFKA_MIN_INSYNC_REPLICAS=2; /etc/kafka/docker/run", "2")]
    public void Import_StartScript_IsReadOrUnconfirmed(string script, string? minimum)
    {
        var found = Of(ThreeSites, File(Set("log", 3, $"{Combined} {{ name: LEAST, value: '3' }}], command: [sh, -c, '{script}']")));

        Assert.That(found.Setting("min.insync.replicas"), Is.EqualTo(minimum));
        Assert.That(found.Unconfirmed, Has.Count.EqualTo(minimum is null ? 1 : 0));
    }

    [Test]
    public void Import_ConfigMapWithAFileForEachPod_GivesEachItsRack()
    {
        var files = ForEachNode((id, zone) => $"server-{id - 1}.properties: \"process.roles=broker,controller\\ncontroller.quorum.voters={Voters}\\nbroker.rack={zone}\", ");
        const string Container = "image: 'apache/kafka:3.8.1', args: [kafka-server-start.sh /conf/server-$ID.properties], volumeMounts: [{ name: own, mountPath: /conf }]";

        var found = Of(ThreeSites with { Zones = [] }, File(
            Resource("ConfigMap", "own", $"data: {{ {files} }}"),
            Set("log", 3, Container, ", volumes: [{ name: own, configMap: { name: own } }]")));

        Assert.That(found.Zones, Is.EqualTo(OneCombinedInEachZone));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Yes));
    }

    [TestCase($"{{ name: KAFKA_MIN_INSYNC_REPLICAS, value: '2' }}], args: [kafka-server-start.sh own.properties --override {Offsets}=3 --override {Unclean}=false]",
        "may have no effect")]
    [TestCase("{ name: X, value: x }], envFrom: [{ configMapRef: { name: gone } }]", "the ConfigMap gone")]
    [TestCase("{ name: KAFKA_BROKER_RACK, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]", "which value broker.rack gets")]
    [TestCase("{ name: KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE, valueFrom: { secretKeyRef: { name: s, key: k } } }]", Unclean)]
    public void Import_ValueThatOnlyKubernetesKnows_IsUnconfirmed(string variables, string named)
    {
        var found = Of(ThreeSites, File(Set("log", 3, $"{Combined} {variables}")));

        Assert.That(found.Unconfirmed.Single(), Does.Contain(named));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Conditional));
    }

    [TestCase("image: 'team/zookeeper:3.8.4', command: [sh, -c, 'start-zookeeper --servers=5 --tick_time=1500']", 0)]
    [TestCase("image: 'zookeeper:3.8.4', env: [{ name: ZOO_TICK_TIME, value: '1500' }]", 1)]
    public void Import_ZooKeeperAsItsOwnStatefulSet_IsFoundThroughItsService(string container, int unconfirmed)
    {
        var found = Of(ThreeSites, File(
            Set("data", 3, Brokers),
            Set("search", 1, "image: 'zookeeper:3.9.4'"),
            Set("keeper", 5, container),
            Resource("Service", "keeper-client", "spec: { selector: { app: keeper } }")));

        Assert.That((found.Topology.Voters.Count(), found.Topology.Brokers.Count()), Is.EqualTo((5, 3)));
        Assert.That((found.Topology.ZooKeeper!.Version, found.Topology.ZooKeeper.Settings["tickTime"]), Is.EqualTo(("3.8.4", "1500")));
        Assert.That(found.Unconfirmed, Has.Count.EqualTo(unconfirmed));
    }

    [TestCase("zookeeper.pravega.io/v1beta1", "replicas: 5, config: { syncLimit: 4 }")]
    [TestCase("zookeeper.stackable.tech/v1alpha1", "servers: { config: { syncLimit: 4 }, roleGroups: { one: { replicas: 2 }, two: { replicas: 3 } } }")]
    public void Import_ZooKeeperOperator_HasItsMembersAloneAndWithBrokers(string apiVersion, string spec)
    {
        var ensemble = Resource("ZookeeperCluster", "keeper", $"spec: {{ {spec} }}", apiVersion);

        var alone = Of(OnlySites, File(ensemble));
        var withBrokers = Of(ThreeSites, File(ensemble, Set("data", 3, Brokers)));

        Assert.That((alone.Topology.Voters.Count(), alone.Topology.ZooKeeper!.Settings["syncLimit"]), Is.EqualTo((5, "4")));
        Assert.That(alone.Survival.Answer, Is.EqualTo(Answer.Yes));
        Assert.That((withBrokers.Topology.Voters.Count(), withBrokers.Unconfirmed.Count), Is.EqualTo((5, 0)));
    }

    [Test]
    public void Import_OnlyAnUnknownOperator_IsRefusedByItsKind() => Assert.That(
        () => Of(File(Resource("KafkaCluster", "log", "spec: { brokers: [] }", "kafka.example.com/v1"))),
        Throws.Exception.Message.Contains("Resources of kind KafkaCluster (kafka.example.com) were not read (log)"));

    [Test]
    public void Import_PodsOfAStatefulSet_AreNotCountedAgain()
    {
        const string Container = $"{Combined} {{ name: X, value: x }}]";
        var pod = $"{{ apiVersion: v1, kind: Pod, metadata: {{ name: log-0, ownerReferences: [{{ kind: StatefulSet, name: log }}] }}, spec: {{ containers: [{{ {Container} }}] }} }}";

        Assert.That(Of(ThreeSites, File(Set("log", 3, Container), pod)).Zones, Is.EqualTo(OneCombinedInEachZone));
    }

    private static (string, string) File(params string[] resources) => ("manifests.yaml", string.Join("\n---\n", resources));

    private static string Resource(string kind, string name, string body, string apiVersion = "v1") =>
        $"{{ apiVersion: {apiVersion}, kind: {kind}, metadata: {{ name: {name}, namespace: shop }}, {body} }}";

    private static string WithVolume(string container)
    {
        const string Mounts = "volumeMounts: [";
        const string WithData = Mounts + "{ name: data, mountPath: /tmp }";
        return container.Contains(Mounts, StringComparison.Ordinal)
            ? container.Replace(Mounts, $"{WithData}, ", StringComparison.Ordinal)
            : $"{WithData}], {container}";
    }

    private static string Set(string name, int replicas, string container, string pod = "") => Resource("StatefulSet", name, $$"""
        spec: { replicas: {{replicas}}, volumeClaimTemplates: [{ metadata: { name: data } }],
          template: { metadata: { labels: { app: {{name}} } }, spec: { containers: [{ {{WithVolume(container)}} }] {{pod}} } } }
        """, "apps/v1");
}
