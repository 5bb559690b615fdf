using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamRepository;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>A list of voters counts only those that something runs.</summary>
internal sealed class ListedVoterTests
{
    private const string ZooCfg = "dataDir=/data\nclientPort=2181\nserver.1=k1:2888:3888\nserver.2=k2:2888:3888\nserver.3=k3:2888:3888";

    [TestCase(1, 2)]
    [TestCase(1)]
    public void Member_WhoseServiceIsGone_IsNamed(params int[] ids)
    {
        var found = OfFolder(OnlySites, ("compose.yml", Ensemble(ids)));

        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Conditional));
        Assert.That(found.Unconfirmed, Has.One.Contains("keeper3"));
    }

    [Test]
    public void Member_WithoutAFileBesideThoseOfTheOthers_IsNotCounted() => Assert.That(
        OfFolder(OnlySites, ("k1/zoo.cfg", ZooCfg), ("k1/myid", "1"), ("k2/zoo.cfg", ZooCfg), ("k2/myid", "2")).Survival.Answer,
        Is.EqualTo(Answer.Conditional));

    [TestCase("3", Answer.Yes)]
    [TestCase("2", Answer.Conditional)]
    public void Member_CountsOnlyIfSomeMyIdHasItsNumber(string third, Answer expected)
    {
        var files = ((string[])["1", "2", third]).Index()
            .SelectMany(node => ((string, string)[])[($"k{node.Index + 1}/zoo.cfg", ZooCfg), ($"k{node.Index + 1}/myid", node.Item)]);

        Assert.That(OfFolder(OnlySites, [.. files]).Survival.Answer, Is.EqualTo(expected));
    }

    [TestCase(0, 0, true)]
    [TestCase(1, 1, true)]
    [TestCase(1, 0, false)]
    public void Pod_CountsOnlyIfItsOrdinalExists(int start, int firstListed, bool isSurvived)
    {
        var voters = string.Join(',', Enumerable.Range(firstListed, 3).Select(id => $"{id}@hub-{id}.hub:9093"));
        var set = $$"""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: hub }
            spec:
              replicas: 3
              ordinals: { start: {{start}} }
              volumeClaimTemplates: [{ metadata: { name: data } }]
              template:
                spec:
                  containers:
                    - name: kafka
                      image: apache/kafka:3.9.2
                      volumeMounts: [{ name: data, mountPath: /tmp }]
                      env:
                        - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
                        - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "{{voters}}" }
            """;

        Assert.That(OfFolder(ThreeSites, ("hub.yaml", set)).Survival.Answer == Answer.Yes, Is.EqualTo(isSurvived));
    }

    [Test]
    public void OneFile_ThatAllMachinesShare_CountsForEveryMember()
    {
        var shared = Ensemble(1).Replace("ZOO_MY_ID: 1", "ZOO_MY_ID: ${ID}", StringComparison.Ordinal);

        Assert.That(OfFolder(OnlySites, ("zoo.cfg", ZooCfg)).Survival.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(OfFolder(OnlySites, ("compose.yml", shared)).Unconfirmed, Has.None.Contains("keeper3"));
    }

    [Test]
    public void Controller_WhoseServiceIsGone_IsNotCounted()
    {
        const string Voters = "KAFKA_CONTROLLER_QUORUM_VOTERS: '7@c7:9093,8@c8:9093,9@c9:9093'";
        var services = ((int[])[1, 2, 3, 7, 8, 9]).Select(id => $"  c{id}: {{ image: 'apache/kafka:3.9.2', environment: {{ "
            + $"KAFKA_NODE_ID: {id}, KAFKA_PROCESS_ROLES: {(id < 7 ? "broker" : "controller")}, {Voters} }} }}").Prepend("services:");

        Assert.That(OfFolder(ThreeSites, ("compose.yml", string.Join('\n', services))).Survival.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(
            OfFolder(ThreeSites, ("compose.yml", string.Join('\n', services.SkipLast(1)))).Survival.Answer,
            Is.EqualTo(Answer.Conditional));
    }

    [TestCase("compose.prod.yml", "")]
    [TestCase("compose.override.yml", "image: 'zookeeper:3.9.4', ")]
    public void Overlay_ThatSetsTheIds_GivesTheMergedServices(string name, string image)
    {
        var sameIds = System.Text.RegularExpressions.Regex.Replace(Ensemble(1, 2, 3), @"ZOO_MY_ID: \d", "ZOO_MY_ID: 1");
        var ids = Enumerable.Range(1, 3).Select(id => $"\n  keeper{id}: {{ {image}environment: {{ ZOO_MY_ID: {id} }} }}");

        var found = OfFolder(OnlySites, ("compose.yml", sameIds), (name, $"services:{string.Concat(ids)}"));

        Assert.That((found.Survival.Answer, found.Topology.Nodes.Count), Is.EqualTo((Answer.Yes, 3)));
    }
}
