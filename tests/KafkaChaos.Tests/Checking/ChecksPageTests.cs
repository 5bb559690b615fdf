using System.Text.RegularExpressions;
using Confluent.Kafka;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>Every check judges something, and the README of the workloads says what counts as acknowledged.</summary>
public sealed partial class ChecksPageTests
{
    // Real runs, for the checks that no history builder reaches.
    private static readonly string[] StoredRuns =
    [
        "Services/correct", "Services/blocks", "Outages/load-outgrows-the-heap", "Rehearsals/removed-topic-setting",
        "Defects/skipped-transaction", "Defects/watches-lost", "Defects/offsets-lost", "Defects/interrupted-diff",
        "Outages/sends-expire-around-a-failover", "KnownBugs/zookeeper-1549",
    ];

    private static string Document { get; } =
        File.ReadAllText(Path.Combine(Repository.Root, "harness", "KafkaChaos", "Workloads", "README.md"));

    [Test, Slow]
    public async Task Catalog_EveryRow_JudgesSomeRun()
    {
        var story = new Story().Transact().Consume().KeepApart().CompareZnodes().CompareReplicas().CompeteForLocks().DamageLog();
        var limits = story.Scenario.Expect with { FalseHealthAtMost = TimeSpan.FromSeconds(5), StaleLeaderAtMost = TimeSpan.FromSeconds(5) };
        limits = limits with { ConsumerUnavailableAtMost = TimeSpan.FromSeconds(5), ReadAgain = KafkaChaos.Model.Limit.AtMost(0L) };
        story.Scenario = story.Scenario with { Expect = limits with { ElectionsAtMost = 1 } };
        story.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: 30 });
        story.Add(new ReplicaLog("kafka-a-1", Story.Topic, 1, 0, []) { At = TimeSpan.FromSeconds(51) });
        story.Add(new AlertsEvaluated([new("NodeDown", "up == 0", TimeSpan.Zero)], TimeSpan.Zero, TimeSpan.FromSeconds(51), TimeSpan.FromSeconds(2)) { At = TimeSpan.FromSeconds(52) });
        var rebuilt = new Story();
        rebuilt.Scenario = rebuilt.Scenario with { Expect = new() { SplitBrain = true } };
        rebuilt.Add(new QuorumRebuilt(1, null) { At = TimeSpan.FromSeconds(41) });
        rebuilt.Add(new TopicPrefilled(Story.Topic, TimeSpan.Zero, 0, 1) { At = TimeSpan.FromSeconds(9) });
        var cut = new ConnectionCut(1, TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(23), true, 90, 0, [])
        {
            At = TimeSpan.FromSeconds(42),
        };
        rebuilt.Add(cut);
        rebuilt.Add(new TrackedSends("own", 5, 0, []) { At = TimeSpan.FromSeconds(42) });
        rebuilt.Add(new TrackedRecordsRead("own", 0, 5, 0, 0) { At = TimeSpan.FromSeconds(42), EndOffset = 5 });
        Story[] stories = [story, KRaftStory.Of(), WatchedStory.Of(), rebuilt];
        var runs = await Task.WhenAll(StoredRuns.Select(folder =>
            StoredOutages.ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", folder, "history.jsonl.gz"))));
        var trials = stories.Select(told => told.Trial).Concat(runs.Select(run => Trials.Prepare(run.Scenario, run.History).Trial)).ToList();
        var silent = Property.All.Where(check => !trials.SelectMany(check.Judge).Any()).Select(check => check.Name);
        Assert.That(silent, Is.Empty, "each checker has something to say of a run that lost a record");

        var findings = stories.SelectMany(told => told.Judge().Findings).Concat(runs.SelectMany(run => run.Judge().Findings));
        Assert.That(findings.Select(finding => finding.Property).Distinct(), Is.EquivalentTo(Property.All.Select(row => row.Name)));
    }

    [Test]
    public void EveryStatusOfADeliveryReportHasTheOutcomeOfItsRow()
    {
        var rows = Report().Matches(Document).ToDictionary(row => Enum.Parse<PersistenceStatus>(row.Groups[1].Value), row => Enum.Parse<Outcome>(row.Groups[2].Value, ignoreCase: true));
        Assert.That(rows, Is.EquivalentTo(Enum.GetValues<PersistenceStatus>().ToDictionary(status => status, status => SendOutcome.Of(status, ErrorCode.MsgSizeTooLarge, KafkaChaos.Model.Acks.All))));
    }

    [TestCase(ErrorCode.NotLeaderForPartition)]
    [TestCase(ErrorCode.UnknownTopicOrPart)]
    [TestCase(ErrorCode.KafkaStorageError)]
    [TestCase(ErrorCode.Local_MsgTimedOut, Description = "of a record that was answered so before")]
    [TestCase(ErrorCode.TopicAuthorizationFailed, Description = "of a broker that knows other rights")]
    [TestCase(ErrorCode.Local_UnknownTopic, Description = "of a broker that has not heard of the topic yet")]
    [TestCase(ErrorCode.NotEnoughReplicas)]
    [TestCase(ErrorCode.InvalidProducerEpoch)]
    [TestCase(ErrorCode.Unknown)]
    public void ARecordThatALeaderMayHaveAppendedBeforeItRefusedItMayBeWritten(ErrorCode error) =>
        Assert.That(SendOutcome.Of(PersistenceStatus.NotPersisted, error, KafkaChaos.Model.Acks.All), Is.EqualTo(Outcome.Unknown));

    [Test]
    public void WithoutAcknowledgementsNoRecordIsKnownToBeWritten()
    {
        Assert.That(Document, Does.Contain("| `Persisted` with `acks: none` |").And.Contain("| `unknown` |"));
        Assert.That(SendOutcome.Of(PersistenceStatus.Persisted, ErrorCode.NoError, KafkaChaos.Model.Acks.None), Is.EqualTo(Outcome.Unknown));
        Assert.That(SendOutcome.Of(PersistenceStatus.Persisted, ErrorCode.NoError, KafkaChaos.Model.Acks.Leader), Is.EqualTo(Outcome.Ok));
        Assert.That(SendOutcome.Of(PersistenceStatus.NotPersisted, ErrorCode.MsgSizeTooLarge, KafkaChaos.Model.Acks.None), Is.EqualTo(Outcome.Failed));
    }

    [Test]
    public void AFencedClientIsToldFromOneWithAnotherFatalError()
    {
        foreach (var error in Enum.GetValues<ErrorCode>())
        {
            Assert.That(SendOutcome.OfFatal(error) == ProducerFailure.Fenced, Is.EqualTo(error is ErrorCode.Local_Fenced or ErrorCode.ProducerFenced or ErrorCode.InvalidProducerEpoch), error.ToString());
        }
    }

    [Test]
    public void EveryRefusalOfAClientFailsButAFullQueue()
    {
        var waiting = Enum.GetValues<ErrorCode>().Where(error => SendOutcome.OfRefusal(error) is null).Select(error => error.ToString());
        Assert.That(waiting, Is.EqualTo(Waiting().Matches(Document).Select(row => row.Groups[1].Value)));
        Assert.That(SendOutcome.OfRefusal(ErrorCode.Local_Fatal), Is.EqualTo(Outcome.Failed));
    }

    [Test]
    public void EveryErrorThatTheTableNamesIsOneOfTheClient()
    {
        var table = Document[Document.IndexOf("## What counts as acknowledged", StringComparison.Ordinal)..Document.IndexOf("In a transaction", StringComparison.Ordinal)];
        Assert.That(Error().Matches(table).Select(error => error.Value.Trim('`')).Where(error => !Enum.TryParse<ErrorCode>(error, out _)), Is.Empty);
    }

    [GeneratedRegex(@"^\| delivery report `(\w+)` \|.*\| `(\w+)`[^|]*\|$", RegexOptions.Multiline)]
    private static partial Regex Report();

    [GeneratedRegex(@"^\| refused by the client, `(\w+)` \|[^|]*\| none yet", RegexOptions.Multiline)]
    private static partial Regex Waiting();

    [GeneratedRegex(@"`(Local_\w+|Request\w+|Msg\w+)`")]
    private static partial Regex Error();
}
