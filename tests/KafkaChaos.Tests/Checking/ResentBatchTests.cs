using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A duplicate is put down to librdkafka only where a broker's log shows what sets it off.</summary>
public sealed class ResentBatchTests
{
    [Test]
    public void Duplicate_WithARefusalButNoBatchHeaders_FailsWithThatCause()
    {
        var finding = Copied(refusedAfter: 0).OnlyObjects("duplicated");
        Assert.That(finding.Cause, Does.StartWith("kafka-a-1 refused a batch as out of sequence meanwhile. librdkafka"));
        Assert.That(finding.Remedy, Does.Contain("max.in.flight to 1"));
    }

    [TestCase(null)]
    [TestCase(-1.0)]
    [TestCase(1.0)]
    public void WithoutARefusalAtThatTimeNoCauseIsNamed(double? refusedAfter) => Assert.That(Copied(refusedAfter).OnlyObjects("duplicated").Cause, Is.Null);

    [Test]
    public void OneCopyThatNoRefusalExplainsLeavesTheCauseOpen()
    {
        var story = Copied(refusedAfter: 0);
        story.Add(story.Read(1, 12) with { Offset = 900 });
        Assert.That(story.OnlyObjects("duplicated").Cause, Is.Null);
    }

    [TestCase("max.in.flight")]
    [TestCase("max.in.flight.requests.per.connection")]
    public void OneRequestInFlightRulesItOut(string setting) =>
        Assert.That(
            CauseWith(producer => producer with { Settings = new Dictionary<string, string> { [setting] = "1" } }),
            Does.StartWith("Kafka 3.9.2 broke its guarantee"));

    [Test]
    public void KafkasOwnClientIsNotBlamed() => Assert.That(CauseWith(producer => producer with { Program = new(ClientLibrary.Java) { JavaRelease = "3.9.2", IsTuned = true } }), Is.Null);

    [Test]
    public void Duplicate_ProvenToBeOfOurOwnProducer_IsToldAndPasses()
    {
        var story = Proven();
        story.Scenario = story.Scenario with { Load = ProducerTimeouts.For(story.Scenario.Load!, story.Scenario.Topology) };

        Assert.That(story.Scenario.Load.Producers[0].Settings, Is.Not.Empty, "the timeouts that KafkaChaos raises are its own");
        story.Passes();
        Assert.That(story.Find("duplicated").Note, Does.StartWith("KafkaChaos's own producer duplicated 1 record"));
        Assert.That(story.Judge().Records.Duplicated, Is.Zero);
    }

    [Test]
    public void Producers_OfATestsCluster_AreOurOwnButNotOnTheTeamsTopic()
    {
        var draft = ScenarioDraft.Read(TestLayout.Named("three-zones").File, LoadTopic.ThreeReplicas);
        var scenario = draft.With([]).Required;
        var ours = scenario.Load!.Producers;
        var ofTeam = ours[0] with { Topics = [DraftLoad.TopicsOfUser(scenario.Topology).First().Name] };

        var own = ours.Append(ofTeam).Where(producer => ResentBatches.IsOwn(producer, scenario.Topology));

        Assert.That(own.Select(producer => producer.Name), Is.EqualTo(["kafkachaos", "twin-1"]));
    }

    [TestCaseSource(nameof(Gaps))]
    public void Duplicate_WithAGapInTheProof_Fails(string gap)
    {
        var story = Proven();
        Spoilers[gap](story);

        Assert.That(story.Find("duplicated").Verdict, Is.EqualTo(Verdict.Failed));
    }

    private static IEnumerable<string> Gaps => Spoilers.Keys;

    private static Dictionary<string, Action<Story>> Spoilers => new()
    {
        ["both copies in one epoch"] = story => story.Change<BatchRead>(_ => true, batch => batch with { ProducerEpoch = 0 }),
        ["two producer ids"] = story =>
            story.Change<BatchRead>(batch => batch.ProducerEpoch == 1, batch => batch with { ProducerId = 8 }),
        ["one batch was not read"] = story => story.Remove<BatchRead>(batch => batch.ProducerEpoch == 1),
        ["another producer was refused"] = story => story.Change<BatchRead>(_ => true, batch => batch with { ProducerId = 8 }),
        ["the refusal came later"] = story =>
            story.Change<LogLine>(line => line.Sign == LogSign.OutOfSequence, line => line with { At = S(30) }),
        ["a third copy in the same epoch"] = story => story.Add(story.Read(0, 5) with { Offset = 901 }),
        ["another duplicate beside it"] = story => story.Add(story.Read(1, 12) with { Offset = 900 }),
        ["the team's settings"] = story =>
            ChangeProducer(story, producer => producer with { Settings = new Dictionary<string, string> { ["linger.ms"] = "20" } }),
        ["the team's library"] = story =>
            ChangeProducer(story, producer => producer with { Program = new(ClientLibrary.Librdkafka) }),
    };

    private static Story Proven()
    {
        const string Refusal =
            "OutOfOrderSequenceException: Out of order sequence number for producer 7 at offset 9 in partition orders-1";
        var story = Copied(refusedAfter: 0);
        story.Change<LogLine>(line => line.Sign == LogSign.OutOfSequence, line => line with { Text = Refusal });
        story.Add(new BatchRead(Story.Topic, 0, 4, 5, 7, 0) { At = S(51.5) });
        story.Add(new BatchRead(Story.Topic, 0, 900, 901, 7, 1) { At = S(51.5) });
        return story;
    }

    private static void ChangeProducer(Story story, Func<ProducerLoad, ProducerLoad> change) =>
        story.Scenario = story.Scenario with { Load = new Load(change(story.Scenario.Load!.Producers[0])) };

    private static string? CauseWith(Func<ProducerLoad, ProducerLoad> change)
    {
        var story = Copied(refusedAfter: 0);
        ChangeProducer(story, change);
        var finding = story.Find("duplicated");
        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Failed));
        return finding.Cause;
    }

    // The seconds count from when the client was given the record.
    private static Story Copied(double? refusedAfter)
    {
        var story = new Story();
        story.Add(story.Read(0, 5) with { Offset = 900 });
        if (refusedAfter is { } seconds)
        {
            story.Add(new LogLine("kafka-a-1", LogSign.OutOfSequence, "OutOfOrderSequenceException") { At = story.Sent(0, 5).Invoked + S(seconds) });
        }

        return story;
    }
}
