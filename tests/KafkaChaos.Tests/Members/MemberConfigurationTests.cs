using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Members;

/// <summary>What nodes are told of the voters, and what they answer.</summary>
internal sealed class MemberConfigurationTests
{
    private static readonly Topology ZooKeeper = BuiltInScenarios.Read("replace-a-dead-voter")!.Required.Topology;
    private static readonly Topology KRaft = BuiltInScenarios.Read("replace-a-dead-voter-kraft")!.Required.Topology;

    [TestCase("zookeeper-a-1", "server.")]
    [TestCase("kafka-a-1", "zookeeper.connect=")]
    [TestCase("controller-a-1", "controller.quorum.voters=")]
    public void Node_AtLaunch_KnowsNoSpareVoter(string node, string key)
    {
        var voters = string.Concat(Lines(node, null).Where(line => line.StartsWith(key, StringComparison.Ordinal)));

        Assert.That(voters, Does.Contain("-c-1:").And.Not.Contain("-d-1:"));
    }

    [Test]
    public void Broker_ToldOfOtherVoters_ConnectsToThose() => Assert.That(
        Lines("kafka-a-1", new(["zookeeper-a-1", "zookeeper-d-1"], false)),
        Does.Contain("zookeeper.connect=zookeeper-a-1:2181,zookeeper-d-1:2181"));

    [TestCase(true)]
    [TestCase(false)]
    public void ZooKeeper_OnlyIfDynamic_AllowsReconfig(bool isDynamic)
    {
        var lines = Lines("zookeeper-a-1", new(["zookeeper-a-1", "zookeeper-b-1"], isDynamic));

        Assert.That(lines.Contains("reconfigEnabled=true"), Is.EqualTo(isDynamic));
    }

    [Test]
    public void ZooKeeper_LeftAloneByARebuild_DoesNotRunStandalone() =>
        Assert.That(Lines("zookeeper-c-1", new(["zookeeper-c-1"], false)), Does.Contain("standaloneEnabled=false"));

    [Test]
    public void Controller_OfADynamicQuorum_HasBootstrapServersAndAdvertisesItself()
    {
        var lines = Lines("controller-d-1", new(["controller-a-1", "controller-d-1"], true));

        Assert.That(lines, Does.Contain("controller.quorum.bootstrap.servers=controller-a-1:9093,controller-d-1:9093"));
        Assert.That(lines, Does.Contain("advertised.listeners=CONTROLLER://controller-d-1:9093"));
        Assert.That(lines, Has.None.StartsWith("controller.quorum.voters"));
    }

    [Test]
    public void Participants_OfAMemberThatServes_LeaveOutObservers()
    {
        const string Answer = """
            serverId=1
            membership:
            server.12=zk-l:2888:3888:participant;0.0.0.0:2181
            server.1=zk-a:2888:3888:participant
            server.3=zk-c:2888:3888:observer
            version=100000002
            """;

        Assert.That(MemberStatus.ParseParticipants(Answer), Is.EqualTo((int[])[1, 12]));
    }

    [TestCase(null)]
    [TestCase("This ZooKeeper instance is not currently serving requests")]
    public void Participants_OfAMemberThatDoesNotServe_AreUnknown(string? answer) =>
        Assert.That(MemberStatus.ParseParticipants(answer), Is.Null);

    [Test]
    public void DirectoryId_OfAControllerThatIsListedTwice_IsTheVoters()
    {
        const string Description = """
            NodeId  DirectoryId  LogEndOffset  Lag  LastFetchTimestamp  LastCaughtUpTimestamp  Status
            1       leaderDisk   90            0    1700000000000       1700000000000          Leader
            2       newDisk      90            0    1700000000000       1700000000000          Observer
            2       oldDisk      70            20   1700000000000       1700000000000          Follower
            """;

        Assert.That(KRaftVoters.DirectoryOf(2, Description), Is.EqualTo("oldDisk"));
        Assert.That(() => KRaftVoters.DirectoryOf(3, Description), Throws.InstanceOf<FaultException>());
    }

    [Test]
    public void Start_ThatEndsUnattached_IsTriedAgainOnlyIfTheLeaderWasUnknown()
    {
        const string Unknown = "The leader in election state Election(epoch=4) is not a member of the latest voter set";
        const string Fatal = "IllegalStateException: Expected to be Follower, but the current state is UnattachedState(";

        Assert.That(SupervisedStart.HasForgottenNewVoters([Unknown, Fatal]), Is.True);
        Assert.That(SupervisedStart.HasForgottenNewVoters([Fatal]), Is.False);
        Assert.That(SupervisedStart.HasForgottenNewVoters([Unknown]), Is.False);
    }

    private static string[] Lines(string name, QuorumList? quorum)
    {
        var topology = name.StartsWith("controller", StringComparison.Ordinal) ? KRaft : ZooKeeper;
        var node = topology.NodeNamed(name) with { Quorum = quorum };
        var image = NodeImage.Built(node.Kind, topology.ReleaseOf(node).Version);
        var file = node.Kind == NodeKind.Kafka ? KafkaConfiguration.File : $"{NodeConfiguration.Folder}/zoo.cfg";
        return NodeConfiguration.Of(node, topology, image, "10.1.2.3").Files[file].Split('\n');
    }
}
