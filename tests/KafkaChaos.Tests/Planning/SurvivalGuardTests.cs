using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>Each rule of what survives, with the nearest layout for which it doesn't hold.</summary>
internal sealed class SurvivalGuardTests
{
    private const string ThreeSites = "a=east:1/1 b=west:1/1 c=north:1/1";
    private const string Combined = "a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 }";

    [TestCase("z-a-1", Answer.Yes)]
    [TestCase("z-a-1 z-b-1", Answer.No)]
    public void Quorum_OfThreeGroups_NeedsTwo(string lost, Answer expected)
    {
        var topology = WithGroups(Sketch.Of(ThreeSites), ["z-a-1"], ["z-b-1"], ["z-c-1"]);

        Assert.That(QuorumRules.Quorum(topology, lost.Split(' '))!.Answer, Is.EqualTo(expected));
    }

    [Test]
    public void Group_OfAVoterAndAnObserver_HasNoMajorityOfItsOwn()
    {
        var voters = Sketch.Of("a=east:2/0");
        var topology = voters with { Nodes = [voters.Nodes[0], voters.Nodes[1] with { Role = NodeRole.Observer }] };

        Assert.That(Quorum.Groups(WithGroups(topology, ["z-a-1", "z-a-2"]), []).Single().Holds, Is.False);
    }

    [TestCase(2, true, "", Answer.Yes)]
    [TestCase(2, true, "z-a-1", Answer.Conditional)]
    [TestCase(2, true, "z-a-1 z-a-2", Answer.No)]
    [TestCase(2, false, "z-a-1", Answer.No)]
    [TestCase(1, true, "", Answer.Yes)]
    [TestCase(3, true, "z-a-1 z-a-2", Answer.No)]
    public void Oracle_HelpsOnlyTheLastOfTwoVoters(int voters, bool hasOracle, string lost, Answer expected)
    {
        var settings = hasOracle ? new Dictionary<string, string> { ["oraclePath"] = "/oracle" } : Sketch.None;
        var topology = Sketch.Of($"a=east:{voters}/0") with { ZooKeeper = new ZooKeeperSoftware("3.9.4", settings) };

        Assert.That(QuorumRules.Quorum(topology, lost.Split(' '))!.Answer, Is.EqualTo(expected));
    }

    [Test]
    public void Quorum_WithoutAVoter_HasNoAnswer() => Assert.That(QuorumRules.Quorum(Sketch.Of("a=east:0/1"), []), Is.Null);

    [Test]
    public void Controllers_OfAClusterOnZooKeeper_CanNotBeLost() =>
        Assert.That(Quorum.ControllersSurvive(Sketch.Of(ThreeSites), ["z-a-1", "z-b-1", "z-c-1"]), Is.True);

    [TestCase("controller-a-1", Answer.Yes)]
    [TestCase("controller-a-1 controller-a-2", Answer.No)]
    public void Controller_OnKRaftWithoutABroker_FollowsTheQuorum(string lost, Answer expected)
    {
        var topology = OnKRaft("a: { controllers: 3, kafka: 3 }", "3.9.2");
        var quorum = QuorumRules.Quorum(topology, lost.Split(' '));

        Assert.That(QuorumRules.Controller(topology, quorum, anyBroker: false)!.Answer, Is.EqualTo(expected));
    }

    [TestCase("4.3.1", Acks.All, "false", 1, true)]
    [TestCase("3.9.2", Acks.All, "false", 1, false)]
    [TestCase("4.3.1", Acks.Leader, "false", 1, false)]
    [TestCase("4.3.1", Acks.All, "true", 1, false)]
    [TestCase("4.3.1", Acks.All, "false", 2, false)]
    public void LastReplica_KeepsRecords_OnlyWithEveryCondition(
        string version, Acks acks, string hasUncleanElections, int crashes, bool expected)
    {
        var topology = OnKRaft(Combined, version).With(("unclean.leader.election.enable", hasUncleanElections));

        Assert.That(LastReplica.KeepsRecords(topology, topology.Topics[0], acks, crashes), Is.EqualTo(expected));
    }

    [Test]
    public void Link_WithASafeAndAnExposedTopic_AnswersForTheExposedOne()
    {
        var topology = Sketch.Of(ThreeSites, Sketch.Topic(1, 1, "safe"), Sketch.Topic(2, 2, "exposed"));

        Assert.That(topology.Plan().Links[0].Writable!.Answer, Is.EqualTo(Answer.No));
    }

    [TestCase(Acks.All, Answer.No)]
    [TestCase(Acks.Leader, Answer.Yes)]
    public void Link_BetweenALeaderAndItsFollower_StopsOnlyWritesThatWaitForIt(Acks acks, Answer expected) =>
        Assert.That(Sketch.Of(ThreeSites, Sketch.Topic(2, 2)).Plan(acks).Links[0].Writable!.Answer, Is.EqualTo(expected));

    // A broker can use any ZooKeeper server that follows the leader, but on KRaft it needs the leader itself.
    [Test]
    public void Broker_ThatMissesOnlyTheLeader_DropsOutOnlyOnKRaft()
    {
        var onZooKeeper = Sketch.Of(ThreeSites);
        var onKRaft = OnKRaft("a: { controllers: 3 }, b: { kafka: 3 }", "4.3.1");

        Assert.That(LostUnder("z-a-1", onZooKeeper, "z-a-1 k-b-1"), Is.Empty);
        Assert.That(LostUnder("controller-a-1", onKRaft, "controller-a-1 kafka-b-1"), Is.EqualTo((string[])["kafka-b-1"]));
    }

    [Test]
    public void Broker_ThatIsDown_NeitherDropsOutNorStays()
    {
        var topology = Sketch.Of("a=east:1/3");
        var network = new CutNetwork(topology, Cuts("z-a-1 k-a-1"), ["k-a-1", "k-a-2"]);

        Assert.That(network.LostUnder(topology.Nodes[0]), Is.Empty);
        Assert.That(network.BrokersUnder(topology.Nodes[0]).Select(broker => broker.Name), Is.EqualTo((string[])["k-a-3"]));
    }

    [TestCase(true, "combined-a-1 combined-b-1")]
    [TestCase(false, "combined-a-1 combined-b-1", "combined-c-1 combined-b-1")]
    public void Leader_BeforePreVote_IsDeposedOnlyThroughAVoterThatReachesBoth(bool expected, params string[] cuts)
    {
        var topology = OnKRaft(Combined, "3.9.2");

        Assert.That(new CutNetwork(topology, Cuts(cuts), []).CanBeDeposed(topology.Nodes[0]), Is.EqualTo(expected));
    }

    [TestCase("false", Answer.No)]
    [TestCase("true", Answer.Conditional)]
    public void PowerLoss_WithAFlushOfEachRecord_LosesRecordsOnlyByAnUncleanElection(
        string hasUncleanElections, Answer expected)
    {
        var topology = Sketch.Of(ThreeSites, Sketch.Topic(3, 1))
            .With(("log.flush.interval.messages", "1"), ("unclean.leader.election.enable", hasUncleanElections));

        Assert.That(topology.Plan().Row("k-a-1").Topics[0].LostByPowerLoss.Answer, Is.EqualTo(expected));
    }

    [TestCase(ThreeSites, true)]
    [TestCase("a=east:2/1 b=west:1/1 c=north:0/1", false)]
    public void PowerLoss_OfTheOnlyInSyncReplica_IsFixedByAHigherMinimumOnlyIfTheQuorumLives(string zones, bool hasFix)
    {
        var cell = Sketch.Of(zones, Sketch.Topic(3, 1)).Plan().Row("zone a").Topics[0].LostByPowerLoss;

        Assert.That((cell.Answer, cell.FixForEarlierFailure is not null), Is.EqualTo((Answer.Conditional, hasFix)));
    }

    private static Topology WithGroups(Topology topology, params string[][] groups) => topology with
    {
        ZooKeeper = topology.ZooKeeper! with { Groups = [.. groups.Select(members => new VoterGroup(members[0], members))] },
    };

    private static IReadOnlyList<string> LostUnder(string leader, Topology topology, string cut) =>
        new CutNetwork(topology, Cuts(cut), []).LostUnder(topology.Nodes.Single(node => node.Name == leader));

    private static Func<Node, Node, bool> Cuts(params string[] pairs) =>
        (first, second) => pairs.Contains($"{first.Name} {second.Name}") || pairs.Contains($"{second.Name} {first.Name}");

    private static Topology OnKRaft(string zones, string version) => ScenarioReader.ReadText(
        $$"""
        question: What survives?
        topology:
          zones: { {{zones}} }
          kafka: { version: {{version}}, metadata: kraft }
          topics: { ledger: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
        load: { rate: 10/s }
        steps: [{ after: 1s, restart: { zone: a } }]
        """,
        "survival.yaml").Required.Topology;
}
