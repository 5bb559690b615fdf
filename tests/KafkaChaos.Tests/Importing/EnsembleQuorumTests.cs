using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>An imported ensemble has a quorum exactly when ZooKeeper says so.</summary>
internal sealed class EnsembleQuorumTests
{
    private const string Release = "3.9.4";
    private const string Oracle = "oraclePath=/nonexistent/oracle";

    [Test]
    public void Observer_InAGroup_CountsInItsTotal()
    {
        var topology = TopologyOf(FileOf(voters: 3, observers: 1, "group.1=1:2:3:4", "weight.4=1"));

        Assert.That(QuorumsOf(topology), Is.EqualTo("0000000100000001"), "all three voters are needed");
    }

    [Test]
    public void Oracle_BesideGroups_LeavesAPlainMajority()
    {
        var topology = TopologyOf(FileOf(voters: 4, observers: 0, "group.1=1:2:3:4", "weight.1=2", Oracle));

        Assert.That(QuorumsOf(topology), Is.EqualTo("0000000100010111"));
        Assert.That(QuorumRules.HasOracle(TopologyOf(FileOf(voters: 2, observers: 0, Oracle))), Is.True);
    }

    [Test]
    public void PeerType_WithoutAnObserversServerLine_LeavesAVoter()
    {
        const string Inventory = """
            zookeeper:
              hosts: { zk1: {}, zk2: {}, zk3: {}, zk4: { zookeeper_custom_properties: { peerType: observer } } }
            kafka_broker:
              hosts: { kafka1: {}, kafka2: {}, kafka3: {} }
            """;

        var imported = Imported.Of(("hosts.yml", Inventory));

        Assert.That(imported.Topology.Voters.Count(), Is.EqualTo(4));
        Assert.That(imported.Remarks, Has.One.StartsWith("zk4 votes despite peerType=observer"));
    }

    [Test]
    [SecondTier]
    public async Task Quorum_OfGeneratedFiles_IsThatOfZooKeepersVerifier()
    {
        var random = new Random(20270101);
        var files = Enumerable.Range(0, 200).Select(_ => Generate(random)).ToList();

        var output = await ZooKeeperProgram.RunAsync("Importing/QuorumOracle.java", Release, files);

        var theirs = output.Where(line => line.StartsWith("quorums ", StringComparison.Ordinal)).ToList();
        Assert.That(theirs, Has.Count.EqualTo(files.Count));
        foreach (var (file, answer) in files.Zip(theirs))
        {
            Assert.That($"quorums {QuorumsOf(TopologyOf(file))}", Is.EqualTo(answer), file);
        }
    }

    private static string Generate(Random random)
    {
        var (voters, observers, groups) = (random.Next(2, 8), random.Next(3), random.Next(4));
        var grouped = Enumerable.Range(1, groups == 0 ? 0 : voters + random.Next(observers + 1)).ToList();
        string[] lines =
        [
            .. grouped.GroupBy(_ => random.Next(groups)).Select(ids => $"group.{ids.Key + 1}={string.Join(':', ids)}"),

            // The first server keeps its vote, so that some group counts.
            .. grouped.Skip(1).Where(id => id > voters || random.Next(2) == 0).Select(id => $"weight.{id}={random.Next(4)}"),
            random.Next(5) == 0 ? Oracle : "",
            random.Next(5) == 0 ? "peerType=observer" : "",
        ];
        return FileOf(voters, observers, lines);
    }

    private static string FileOf(int voters, int observers, params string[] lines)
    {
        var servers = Enumerable.Range(1, voters + observers)
            .Select(id => $"server.{id}=192.0.2.{id}:2888:3888{(id > voters ? ":observer" : "")}");
        return string.Join('\n', ["tickTime=2000", "initLimit=10", "syncLimit=5", "clientPort=2181", .. servers, .. lines]);
    }

    private static Topology TopologyOf(string file) =>
        Imported.Of(new ImportAnswers { ZooKeeperVersion = Release }, ("zoo.cfg", file)).Topology;

    /// <summary>A digit for each set of running servers, in the order of their bit masks.</summary>
    private static string QuorumsOf(Topology topology)
    {
        var servers = topology.Ensemble.OrderBy(server => server.ExistingId ?? server.Id).Select(server => server.Name).ToList();
        var losses = Enumerable.Range(0, 1 << servers.Count).Select(mask => servers.Where((_, bit) => ((mask >> bit) & 1) == 0));
        return string.Concat(losses.Select(lost => Quorum.Survives(topology, [.. lost]) ? '1' : '0'));
    }
}
