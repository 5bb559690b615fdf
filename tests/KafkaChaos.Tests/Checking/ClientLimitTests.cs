using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Each client has limits and results of its own. In the story, zone b is lost at 20 s, and leaders have moved at 26.9 s.</summary>
public sealed class ClientLimitTests
{
    private static readonly ClientProgram Java = new(ClientLibrary.Java) { JavaRelease = "3.9.2" };

    [Test]
    public void Result_OfAClientThatWaitsOn_SeparatesFailoverFromExtraWait()
    {
        var story = Waiting(Java, until: 33);

        var result = story.Judge().Producers[Story.Producer];

        Assert.That(result.LongestPause.TotalSeconds, Is.EqualTo(13).Within(0.01));
        Assert.That(result.ClusterFailover!.Value.TotalSeconds, Is.EqualTo(6.9).Within(0.01));
        Assert.That(result.ExtraWait!.Value.TotalSeconds, Is.EqualTo(6.1).Within(0.01));
        Assert.That(result.Setting, Is.Null, "a killed broker refuses connections, so no timeout explains the wait");
    }

    [TestCase("java", "", "request.timeout.ms=30000")]
    [TestCase("java", "request.timeout.ms", "request.timeout.ms=12000")]
    [TestCase("librdkafka", "socket.timeout.ms", "socket.timeout.ms=12000")]
    [TestCase("librdkafka", "topic.metadata.refresh.interval.ms", "topic.metadata.refresh.interval.ms=12000")]
    [TestCase("kafkajs", "requestTimeout", "metadataMaxAge=300000")]
    public void Pause_AfterABrokerFellSilent_NamesTheTimeoutByWhichTheClientWaited(string library, string shortened, string? setting)
    {
        var story = Frozen(Waiting(new(ClientLibrary.All.Single(known => known.Name == library)), until: 33, new() { [shortened] = "12000" }));
        Assert.That(ClientTally.Of(story.Trial)[Story.Producer].Shares!.Setting, Is.EqualTo(setting));
    }

    [Test]
    public async Task Result_OfAPauseBehindAStalledDisk_GivesItToTheCluster()
    {
        var result = (await Outages.StoredOutages.JudgeAsync(Path.Combine("others", "unrelated-undo"))).Producers["web"];

        Assert.That(result.ClusterFailover!.Value.TotalSeconds, Is.EqualTo(46.7).Within(0.1));
        Assert.That((result.ExtraWait, result.Setting), Is.EqualTo(((TimeSpan?)TimeSpan.Zero, (string?)null)));
    }

    [Test]
    public void Limit_OfAStockClient_FollowsFromItsOwnTimeouts()
    {
        TimeSpan LimitOf(Dictionary<string, string>? settings)
        {
            var trial = Frozen(Waiting(Java, until: 33, settings)).Trial;
            return WaitLimits.AtMost(trial, trial.Scenario.Load!.Producers[0]);
        }

        Assert.That(LimitOf(null) - LimitOf(new() { ["request.timeout.ms"] = "12000" }), Is.EqualTo(S(18)));
    }

    [TestCase(14, Verdict.Passed)]
    [TestCase(12, Verdict.Failed)]
    public void Availability_WithALimitForOneClient_HoldsItToThat(int seconds, Verdict verdict)
    {
        var finding = Limited(Waiting(Java, until: 33), new(S(seconds), null, null)).Find("availability");

        Assert.That((finding.Verdict, finding.Measured!.Limit), Is.EqualTo((verdict, (double)seconds)));
        Assert.That($"{finding.Statement} {finding.Cause}", Does.Contain(verdict == Verdict.Passed
            ? "failover took 6.9 s of that, and the client waited 6.1 s more"
            : "This explains 6.9 s of the 13 s. Unexplained: 6.1 s"));
    }

    [Test]
    public void Availability_PauseStillOpenAtTheEnd_Counts()
    {
        var story = Waiting(Java, until: 33);
        story.Change<SendOperation>(send => send.Scheduled > S(19.9), send => send with { Outcome = Outcome.Unknown, Offset = null, Error = "x", At = S(49.9) });

        Assert.That(story.Find("availability").Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(ClientTally.Of(story.Trial)[Story.Producer].Pause.TotalSeconds, Is.EqualTo(29.9).Within(0.01));
    }

    [TestCase("b", Verdict.Passed)]
    [TestCase("a", Verdict.Failed)]
    public void Availability_OfAClientInTheLostZone_LeavesOutItsAbsence(string zone, Verdict verdict)
    {
        var story = Limited(Waiting(Java with { Zone = zone }, until: 42), new(S(10), null, null));

        Assert.That(story.Find("availability").Verdict, Is.EqualTo(verdict));
        Assert.That(story.Judge().Outage is null, Is.EqualTo(verdict == Verdict.Passed));
    }

    [Test]
    public void Presence_FaultOfNodesThatFillTheZone_DoesNotReachTheClient()
    {
        var story = Waiting(Java with { Zone = "b" }, until: 42);
        var ofNodes = story.Scenario with { Steps = [story.Scenario.Steps[0] with { Target = Target.Node(Story.Victims) }, story.Scenario.Steps[1]] };

        Assert.That(ClientPresence.Absences(story.Scenario, Java with { Zone = "b" }, story.History), Is.EqualTo(new[] { (S(20), S(40)) }));
        Assert.That(ClientPresence.Absences(ofNodes, Java with { Zone = "b" }, story.History), Is.Empty);
    }

    [TestCase(14, false, Verdict.Passed)]
    [TestCase(12, false, Verdict.Failed)]
    [TestCase(14, true, Verdict.Failed)]
    public void Latency_WithALimit_CountsUnacknowledgedRecordsAsTooSlow(int seconds, bool someFailed, Verdict verdict)
    {
        var story = Limited(Waiting(Java, until: 33), new(null, S(seconds), null));
        story.Change<SendOperation>(send => someFailed && send.Sequence == 22, send => send with { Outcome = Outcome.Unknown, Offset = null, Error = "x" });

        Assert.That(story.Judge().Findings.Last(finding => finding.Property == "latency").Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Tuning_OfAScenario_NamesOnlyWhatIsShorterThanStock()
    {
        var (tuned, stock) = (new Story().Scenario, Waiting(Java, until: 33).Scenario);
        var none = new Dictionary<string, string>();
        var slow = stock.Topology with { Kafka = stock.Topology.Kafka! with { Settings = none }, ZooKeeper = stock.Topology.ZooKeeper! with { Settings = none } };

        Assert.That(Tuning.Of(tuned), Does.StartWith("shortened timeouts (zookeeper.session.timeout.ms, tickTime) and KafkaChaos's tuned client"));
        Assert.That(Tuning.Of(stock), Does.Not.Contain("client"));
        Assert.That(Tuning.Of(stock with { Topology = slow }), Is.Null);
    }

    /// <summary>The story with a client that gets no acknowledgement from the fault until a moment.</summary>
    internal static Story Waiting(ClientProgram program, double until, Dictionary<string, string>? settings = null)
    {
        var story = new Story();
        var producer = story.Scenario.Load!.Producers[0] with { Name = Story.Producer, Program = program, Settings = settings ?? [] };
        story.Scenario = story.Scenario with { Load = new Load(producer) };
        story.Change<SendOperation>(send => send.Scheduled > S(19.9) && send.At < S(until), send => send with { At = S(until) });
        return story;
    }

    private static Story Frozen(Story story)
    {
        story.Change<FaultRequested>(_ => true, request => request with { Fault = request.Step == 0 ? Fault.Pause : Fault.Resume });
        story.Change<FaultApplied>(_ => true, applied => applied with { Fault = applied.Step == 0 ? Fault.Pause : Fault.Resume });
        story.Remove<NodeProcess>();
        return story;
    }

    private static Story Limited(Story story, ClientLimits limits)
    {
        var clients = new Dictionary<string, ClientLimits> { [Story.Producer] = limits };
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { Clients = clients } };
        return story;
    }
}
