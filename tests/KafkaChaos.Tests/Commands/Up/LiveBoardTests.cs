using System.Text;
using System.Text.Json;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class LiveBoardTests
{
    private const string AAndB = "six-servers-in-a-and-b";
    private const string AAndC = "six-servers-in-a-and-c";
    private const string ThreeSites = "six-servers-in-three-sites";

    [TestCase(AAndB, "site east", "power-off", "Lost, Stops, Newest lost")]
    [TestCase(AAndB, "site east", "kill", "Lost, Stops, None lost")]
    [TestCase(AAndB, "kafka-a-1", "power-off", "Survives, Stalls about 10 s, None lost")]
    [TestCase(AAndC, "site east", "power-off", "Lost, Stops, May be lost")]
    [TestCase(AAndC, "site west", "power-off", "Survives, Stops, May be lost")]
    [TestCase(AAndC, "site east", "isolate", "Out of reach, Stops, None lost")]
    [TestCase(ThreeSites, "site east", "power-off", "Survives, Stalls about 14 s, None lost")]
    public async Task Prediction_HealthyCluster_IsThatOfPlan(string topology, string target, string key, string expected)
    {
        await using var cluster = new FakeLiveCluster(topology);

        var view = await ViewAsync(cluster, target);

        Assert.That(Words(view.Actions.Single(action => action.Key == key).Predicted!), Is.EqualTo(expected));
    }

    [Test]
    public async Task Prediction_AnotherSiteIsDown_CountsIt()
    {
        await using var cluster = new FakeLiveCluster(ThreeSites);
        await TakeAsync(cluster, """{"kill": {"site": "west"}}""");

        var view = await ViewAsync(cluster, "site east");

        Assert.That(Words(view.Actions[0].Predicted!), Is.EqualTo("Lost, Stops, None lost"));
        Assert.That(view.Quorum.Detail, Is.EqualTo("2 of 3 voters left, 2 needed"));
    }

    [TestCase("zookeeper: 1, kafka: 1", "zookeeper")]
    [TestCase("combined: 1", "kraft")]
    public async Task Quorum_IsBackWhileTheUndoWaitsForBrokers_IsShown(string nodes, string metadata)
    {
        await using var cluster = new FakeLiveCluster($$"""
            zones: { a: { {{nodes}} }, b: { {{nodes}} }, c: { {{nodes}} } }
            kafka: { version: 3.9.2, metadata: {{metadata}} }
            topics: { orders: { partitions: 1, replication: 3, min.insync.replicas: 2 } }
            {{(metadata == "kraft" ? "" : "zookeeper: { version: 3.9.4 }")}}
            """);
        var (recorder, voter) = (cluster.Recorder, cluster.Scenario.Topology.Members.First().Name);
        var outage = await TakeAsync(cluster, """{"power-off": {"zone": ["a", "b"]}}""");

        recorder.Record(new FaultRequested(1, Fault.PowerOn, outage.Nodes, "", "") { At = recorder.Now });
        var starting = await ViewAsync(cluster, voter);
        recorder.Record(new MemberRole(voter, default, MemberMode.Leader, 2) { At = recorder.Now });
        var elected = await ViewAsync(cluster, voter);

        Assert.That(starting.Quorum.Text, Is.EqualTo("None"));
        Assert.That(elected.Quorum, Is.EqualTo(LiveWords.Good(voter, "2 of 3 voters left, 2 needed")));
        var brokers = (await cluster.SnapshotAsync()).Nodes.Where(node => node.Roles.Contains("broker"));
        Assert.That(brokers.Select(broker => broker.State), Is.EqualTo((string[])["down", "down", "up"]));
    }

    [Test]
    public async Task Picture_LeaderHasLostItsFollowers_ShowsNoLeader()
    {
        await using var cluster = new FakeLiveCluster(ThreeSites);
        await TakeAsync(cluster, """{"kill": {"zone": ["c", "e"]}}""");

        var view = await ViewAsync(cluster, "site east");

        Assert.That(view.Quorum.Text, Is.EqualTo("None"));
        Assert.That(view.Targets.Select(look => look.Text), Has.None.Contain("quorum leader"));
    }

    [Test]
    public async Task Prediction_LastReplicaKeepsItsPageCache_LossIsNotCertain()
    {
        await using var cluster = new FakeLiveCluster(AAndB);
        await TakeAsync(cluster, """{"power-off": {"zone": "a"}}""");

        var view = await ViewAsync(cluster, "zone b");

        Assert.That(view.Actions.Take(2).Select(action => action.Predicted!.Records.Text), Is.EqualTo(["May be lost", "Newest lost"]));
    }

    [TestCase("""{"isolate": {"node": "kafka-a-1", "from": "clients"}}""", "It may be worse: this leaves out the network partition.")]
    [TestCase("""{"stall-disk": {"node": "kafka-a-1"}}""", "It may be worse: this leaves out the disk stall.")]
    [TestCase("""{"isolate": {"node": "kafka-a-1"}}""", "")]
    public async Task Caveat_OpenFault_IsNamedUnlessPlanCountsIt(string step, string expected)
    {
        await using var cluster = new FakeLiveCluster(ThreeSites);
        await TakeAsync(cluster, step);

        Assert.That((await ViewAsync(cluster, "site west")).Caveat, Is.EqualTo(expected));
    }

    [Test]
    public async Task Actions_NodesWithDifferentFaults_PostStepsThatTheLanguageAccepts()
    {
        await using var cluster = new FakeLiveCluster(AAndB);
        (string Target, string Key)[] clicks =
        [
            ("kafka-a-1", "kill"), ("kafka-a-2", "power-off"), ("zone a", "kill"),
            ("site east", "isolate"), ("site east", "restore"),
        ];

        foreach (var (target, key) in clicks)
        {
            foreach (var step in (await ViewAsync(cluster, target)).Actions.Single(action => action.Key == key).Steps)
            {
                await TakeAsync(cluster, JsonSerializer.Serialize(step));
            }
        }

        Assert.That(cluster.Calls, Has.Count.EqualTo(7));
        Assert.That((await cluster.SnapshotAsync()).Faults, Is.Empty);
        Assert.That((await ViewAsync(cluster, "site east")).Actions[^1].Steps, Is.Empty);
    }

    [Test]
    public async Task Count_AfterSeveralFaults_StandsBesideTheWorstPrediction()
    {
        await using var cluster = new FakeLiveCluster(AAndB) { Lost = 300 };
        var board = new LiveBoard(cluster.Scenario, cluster.Recorder);
        await TakeAsync(cluster, """{"power-off": {"site": "east"}}""");
        await cluster.ResetAsync();
        await TakeAsync(cluster, """{"kill": {"node": "kafka-a-1"}}""");
        board.Add((await cluster.CountAsync()).Records!);
        var first = board.View(await cluster.SnapshotAsync(), board.Targets[0]).LastFault!;
        await TakeAsync(cluster, """{"kill": {"node": "kafka-a-1"}}""");
        board.Add((await cluster.CountAsync()).Records!);
        var second = board.View(await cluster.SnapshotAsync(), board.Targets[0]).LastFault!;

        Assert.That((first.Predicted.Records.Text, first.Happened.Records.Text), Is.EqualTo(("Newest lost by step 1", "300 lost")));
        Assert.That(second.Predicted.Records.Text, Is.EqualTo("None lost"));
        Assert.That(second.Happened.Records.Text, Is.EqualTo("None lost"));
        Assert.That(second.Happened.Records.Detail, Is.EqualTo("of 1,200 acknowledged, besides 300 lost before"));
    }

    [Test]
    public async Task Count_ReadProvesNothing_IsNotCalledSafe()
    {
        await using var cluster = new FakeLiveCluster(AAndB);
        var board = new LiveBoard(cluster.Scenario, cluster.Recorder);
        await TakeAsync(cluster, """{"power-off": {"site": "east"}}""");
        await cluster.ResetAsync();

        board.Add(new(cluster.Recorder.Now, 100, Lost: 0, Unread: 40, "there was no final read"));

        var view = board.View(await cluster.SnapshotAsync(), board.Targets[0]);
        Assert.That(view.LastFault!.Happened.Records.Text, Is.EqualTo("Not known"));
    }

    [TestCase(new[] { 0.1 }, null, 1, "Watching")]
    [TestCase(new[] { 0.1 }, null, 5, "Stopped")]
    [TestCase(new[] { 1.0, 2, 3 }, null, 3, "Went on")]
    [TestCase(new[] { 0.1, 8.1 }, null, 9, "Stalled for 8 s")]
    [TestCase(new[] { 0.1, 8.1, 9, 10 }, 9.5, 10, "Stalled for 8 s")]
    [TestCase(new[] { 0.1, 30.1 }, 20.0, 31, "Stopped for 30 s")]
    [TestCase(new[] { 1.0, 2, 3, 60 }, 2.5, 100, "Went on")]
    public void WriteGaps_Writes_AreToldAsTheyCame(double[] writes, double? undone, double now, string expected)
    {
        var gaps = new WriteGaps(TimeSpan.Zero, lanes: 1);
        foreach (var at in writes)
        {
            if (undone < at)
            {
                gaps.AddUndo(TimeSpan.FromSeconds(undone.Value), isLast: true);
            }

            gaps.AddWrite(0, TimeSpan.FromSeconds(at));
        }

        Assert.That(gaps.Describe(TimeSpan.FromSeconds(now)).Text, Is.EqualTo(expected));
    }

    [TestCase(null, 5, "inconclusive: Stalled, usually 8 s")]
    [TestCase(null, 21, "failed: Stopped")]
    [TestCase(14, 15, "passed: Stalled for 14 s")]
    [TestCase(25, 26, "inconclusive: Stalled for 25 s")]
    [TestCase(25, 30, "failed: Stopped")]
    public void WriteGaps_PredictedFailover_TurnsRedAfterTheWorstCase(int? written, int now, string expected)
    {
        var gaps = new WriteGaps(TimeSpan.Zero, lanes: 1, pause: TimeSpan.FromSeconds(20), usual: TimeSpan.FromSeconds(8));
        gaps.AddWrite(0, TimeSpan.FromSeconds(written ?? 0));

        var words = gaps.Describe(TimeSpan.FromSeconds(now));

        Assert.That($"{words.Tone}: {words.Text}", Is.EqualTo(expected));
    }

    [Test]
    public async Task View_DuringAPredictedFailover_HasNothingRed([Values("three-zones", "three-zones-kraft")] string topology)
    {
        await using var cluster = new FakeLiveCluster(topology) { Told = [new(InternalTopics.Offsets, 0, 2, [2], [2])] };
        await TakeAsync(cluster, """{"power-off": {"zone": "a"}}""");

        var view = await ViewAsync(cluster, "zone a");

        Assert.That(view.Headline.Text, Is.EqualTo("Power loss of zone a. Writing stalls for the failover."));
        Assert.That(JsonSerializer.Serialize(view), Does.Not.Contain(LiveWords.Failed).And.Not.Contain(InternalTopics.Offsets));
    }

    [Test]
    public async Task Prediction_FaultThatPlanLeavesOut_PromisesNothing()
    {
        await using var cluster = new FakeLiveCluster(ThreeSites);
        await TakeAsync(cluster, """{"isolate": {"node": "kafka-a-1", "from": "clients"}}""");

        Assert.That((await ViewAsync(cluster, "zone a")).LastFault!.Predicted.Writing.Text, Is.EqualTo("Not predicted"));
    }

    [Test]
    public async Task Timeline_QuorumIsLostAndBack_SaysBoth()
    {
        await using var cluster = new FakeLiveCluster(AAndB);
        await TakeAsync(cluster, """{"power-off": {"site": "east"}}""");
        await cluster.ResetAsync();
        cluster.Write();

        var lines = (await ViewAsync(cluster, "zone a")).Timeline.Select(line => line.Text).ToList();

        Assert.That((lines[2], lines[0]), Is.EqualTo(("the quorum was lost", "the quorum took writes again")));
    }

    [Test]
    public async Task Timeline_Failover_HasTheSentencesOfAResult()
    {
        await using var cluster = new FakeLiveCluster(ThreeSites);
        var ids = cluster.Scenario.Topology.Brokers.Select(broker => broker.Id).ToArray();
        await TakeAsync(cluster, """{"kill": {"zone": "a"}}""");
        cluster.Recorder.Record(new MemberRole("zookeeper-a-1", default, MemberMode.Silent, null) { At = cluster.Recorder.Now });
        cluster.Recorder.Record(new PartitionState("orders", 0, default, ids[1], 1, ids[1..], 1) { At = cluster.Recorder.Now });
        await cluster.ResetAsync();
        cluster.Recorder.Record(new MemberRole("zookeeper-c-1", default, MemberMode.Leader, 2) { At = cluster.Recorder.Now });
        cluster.Recorder.Record(new PartitionState("orders", 0, default, ids[1], 1, ids, 1) { At = cluster.Recorder.Now });

        string[] expected =
        [
            "the cluster was ready", "step 1 killed zone a", "kafka-a-1 left the ISR of orders/0",
            "kafka-c-1 became the leader of orders/0", "step 2 started zone a",
            "zookeeper-c-1 became the quorum's leader", "kafka-a-1 joined the ISR of orders/0",
        ];
        Assert.That((await ViewAsync(cluster, "zone a")).Timeline.Select(line => line.Text).Reverse(), Is.EqualTo(expected));
    }

    [TestCase(true)]
    [TestCase(false)]
    [Slow]
    public async Task Timeline_LongSession_StaysSmall(bool hasSteps)
    {
        await using var cluster = new FakeLiveCluster(ThreeSites);
        var timeline = new GrowingTimeline(cluster.Scenario);
        cluster.Recorder.Snapshot().Events.ToList().ForEach(timeline.Add);

        for (var second = 10; second < 20_000; second++)
        {
            var at = TimeSpan.FromSeconds(second * 10);
            timeline.Add(hasSteps && second % 100 == 0
                ? new FaultRequested(second, Fault.Pause, ["kafka-a-1"], "", "") { At = at }
                : new PartitionState("orders", 0, at, 1 + (second % 2), second, [1, 2, 3], 1) { At = at });
        }

        Assert.That(timeline.Size, Is.LessThan(hasSteps ? 200 : 6_000));
        Assert.That(timeline.Lines, Has.Count.EqualTo(GrowingTimeline.MaxLines));
        Assert.That(timeline.Lines[0].At, Is.EqualTo("199990.0 s"));
    }

    private static string Words(Consequences predicted) =>
        $"{predicted.Quorum.Text}, {predicted.Writing.Text}, {predicted.Records.Text}";

    private static Task<StepAnswer> TakeAsync(FakeLiveCluster cluster, string step) =>
        cluster.TakeAsync(StepJson.Parse(Encoding.UTF8.GetBytes(step)));

    private static async Task<LiveView> ViewAsync(FakeLiveCluster cluster, string title)
    {
        var board = new LiveBoard(cluster.Scenario, cluster.Recorder);
        return board.View(await cluster.SnapshotAsync(), board.Targets.Single(target => target.Title == title));
    }
}
