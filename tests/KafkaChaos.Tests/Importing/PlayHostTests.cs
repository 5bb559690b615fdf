using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>A host of a group is a node only if the plays set it up.</summary>
internal sealed class PlayHostTests
{
    private const string Hosts = """
        [zookeeper]
        z1 id=1 zone=a
        z2 id=2 zone=b
        z3 id=3 zone=c
        [kafka]
        k1 id=1 zone=a
        k2 id=2 zone=b
        k3 id=3 zone=c
        [all:vars]
        kafka_version=3.6.0
        zookeeper_version=3.9.4
        """;

    private const string ZooKeeper = """
        dataDir=/data
        {% for host in groups['zookeeper'] %}
        server.{{ hostvars[host].id }}={{ host }}:2888:3888
        {% endfor %}
        """;

    private const string Kafka = """
        broker.id={{ id }}
        broker.rack={{ zone }}
        zookeeper.connect=z1:2181,z2:2181,z3:2181
        log.dirs=/data
        min.insync.replicas=2
        default.replication.factor=3
        offsets.topic.replication.factor=3
        unclean.leader.election.enable=false
        """;

    [TestCase("zookeeper", "zookeeper", "kafka", null)]
    [TestCase("zookeeper[0:2]", "zookeeper", "kafka[0]:kafka[1:]", null)]
    [TestCase("zookeeper[0:1], zookeeper[-1]", "zookeeper", "kafka", null)]
    [TestCase("zookeeper[0]", "zookeeper", "kafka", "zoo.cfg.j2 for z2")]
    [TestCase("zookeeper[0:1]", "zookeeper", "kafka", "zoo.cfg.j2 for z3")]
    [TestCase("zookeeper:!z1", "zookeeper", "kafka", "zoo.cfg.j2 for z1")]
    [TestCase("zookeeper", "{ role: zookeeper, when: zone != 'b' }", "kafka", "zoo.cfg.j2 for z2")]
    [TestCase("zookeeper", "zookeeper", "kafka[1:]", "server.properties.j2 for k1")]
    public void Gate_OfPlaysThatLeaveANodeOut_DoesNotPass(string voters, string role, string brokers, string? leftOut)
    {
        var imported = Imported.OfFolder(
            Imported.ThreeSites with { Zones = [], Topics = ["orders:3:3:2"] },
            ("hosts.ini", Hosts),
            ("site.yml", $"- {{ hosts: '{voters}', roles: [{role}] }}\n- {{ hosts: '{brokers}', roles: [kafka] }}"),
            ("roles/zookeeper/tasks/main.yml", "- template: { src: zoo.cfg.j2, dest: /etc/zoo.cfg }"),
            ("roles/zookeeper/templates/zoo.cfg.j2", ZooKeeper),
            ("roles/kafka/tasks/main.yml", "- template: { src: server.properties.j2, dest: /etc/server.properties }"),
            ("roles/kafka/templates/server.properties.j2", Kafka));

        var told = string.Join(' ', imported.Topology.Unconfirmed);
        Assert.That(imported.Survival.Answer, Is.EqualTo(leftOut is null ? Answer.Yes : Answer.Conditional), told);
        Assert.That(told, leftOut is null ? Is.Empty : Does.Contain($"No play writes {leftOut}"));
    }
}
