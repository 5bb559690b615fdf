using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>The check <c>everyday-work</c>, on an upgrade of one stage.</summary>
internal sealed class EverydayWorkTests
{
    private const string Java = "Kafka's Java client 3.6.0";

    private static readonly WorkAnswer Read =
        new(Java, "transactions", "a committed read", WorkOutcome.Answered, "[committed, last]");

    private static readonly WorkAnswer Zstd = new(Java, "records", "a write of zstd records", WorkOutcome.Answered, "accepted");

    [Test]
    public void Rounds_WithTheSameAnswers_PassAndSayWhoLed()
    {
        var finding = Judge(First(Read, Zstd), Mixed(Read, Zstd), After(Read, Zstd));

        Assert.That((finding.HasPassed, finding.Note), Is.EqualTo((true, (string?)null)));
        Assert.That(finding.Statement, Is.EqualTo(
            "2 requests got the first round's answers in 2 later rounds: 1 amid a rolling restart and 1 after a stage. "
            + "While releases were mixed, Kafka 3.6.0 had the lead."));
    }

    [Test]
    public void Answer_DiffersOnlyWhileReleasesAreMixed_FailsAndNamesBothAnswersAndTheReleases()
    {
        var wrong = Read with { Text = "[committed, aborted, last]", Via = "kafka-b-1" };

        var finding = Judge(First(Read), Mixed(Read, wrong), After(Read));

        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(finding.Statement, Is.EqualTo(
            $"In step 1 (upgrade), a committed read by {Java} got \"[committed, aborted, last]\", "
            + "and \"[committed, last]\" before. "
            + "kafka-a-1 ran Kafka 3.9.2; kafka-b-1 ran Kafka 3.6.0. The first round had Kafka 3.6.0. kafka-b-1 had the lead. "
            + "The request went to kafka-b-1."));
    }

    [TestCase(WorkOutcome.Refused, ExpectedResult = Verdict.Failed)]
    [TestCase(WorkOutcome.Failed, ExpectedResult = Verdict.Failed)]
    [TestCase(WorkOutcome.TimedOut, ExpectedResult = Verdict.Failed)]
    [TestCase(WorkOutcome.Broken, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Request_ThatTheOldReleaseAnswered_MustBeAnsweredLater(WorkOutcome outcome) =>
        Judge(First(Read), After(Read with { Outcome = outcome })).Verdict;

    [TestCase(WorkOutcome.TimedOut, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(WorkOutcome.Failed, ExpectedResult = Verdict.Failed)]
    public Verdict Request_OnAnOverloadedMachine_IsExcusedOnlyForItsTime(WorkOutcome outcome)
    {
        var story = Rehearsal(First(Read), After(Read with { Outcome = outcome }));
        story.Events.AddRange(Enumerable.Range(35, 10).Select(second => TimeSpan.FromSeconds(second))
            .Select(at => new MachinePressure(Cpu: at, Io: TimeSpan.Zero) { At = at }));
        return Judge(story).Verdict;
    }

    [TestCase(WorkOutcome.Failed)]
    [TestCase(WorkOutcome.TimedOut)]
    [TestCase(WorkOutcome.Broken)]
    public void FirstRound_WithAnErrorThatIsNoRefusal_IsInconclusive(WorkOutcome outcome)
    {
        var error = Read with { Outcome = outcome };

        Assert.That(Judge(First(error, Zstd), After(error, Zstd)).Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void Request_RefusedByTheOldRelease_IsNotTested()
    {
        var refused = Read with { Outcome = WorkOutcome.Refused, Text = "PolicyViolationException: no." };

        var finding = Judge(First(refused, Zstd), After(Read, Zstd));

        Assert.That(finding.HasPassed);
        Assert.That(finding.Note, Is.EqualTo("Not tested: transactions (no)"));
    }

    [TestCase("3.7.2", "2", "3.9.2", "1 or 2", ExpectedResult = Verdict.Passed)]
    [TestCase("2.8.2", "0", "3.9.2", "0 or 1", ExpectedResult = Verdict.Passed)]
    [TestCase("3.7.2", "2", "3.9.2", "0", ExpectedResult = Verdict.Failed)]
    [TestCase("3.6.0", "1", "3.7.2", "2", ExpectedResult = Verdict.Failed)]
    [TestCase("3.7.1", "2", "3.7.2", "1", ExpectedResult = Verdict.Failed)]
    [TestCase("3.8.1", "2", "3.9.2", "1", ExpectedResult = Verdict.Failed)]
    public Verdict IntendedChange_Excuses_OnlyItsAnswerAndOnlyAcrossItsRelease(string from, string before, string to, string after)
    {
        var answer = Read with { Request = "the offset of the highest timestamp", Text = before };
        var first = Round(WorkOccasion.First, 9, from, from, [answer]) with { Step = null };

        var finding = Judge(first, Round(WorkOccasion.AfterStage, 40, to, from, [answer with { Text = after }]));

        Assert.That(finding.Note, finding.HasPassed ? Does.StartWith($"Changed on purpose: {answer.Request} (K") : Is.Null);
        return finding.Verdict;
    }

    [Test]
    public void Codec_ThatTheNewImageLacks_IsNotTested()
    {
        var lacking = new WorkAnswer(Java, "zstd records", "zstd records", WorkOutcome.Skipped, "the image lacks that codec");

        var finding = Judge(First(Read, Zstd), After(Read, lacking));

        Assert.That(finding.HasPassed);
        Assert.That(finding.Note, Is.EqualTo("Not tested: zstd records (the image lacks that codec)"));
    }

    [Test]
    public void FirstRound_WithAnError_HasItInTheShortResult()
    {
        var error = Read with { Outcome = WorkOutcome.Failed, Text = "InvalidTransactionTimeout" };

        var finding = Judge(First(error), After(Read));

        Assert.That(finding.Brief, Is.EqualTo("Before the first step, a committed read got \"InvalidTransactionTimeout\"."));
    }

    [Test]
    public void Part_SkippedOnlyInTheFirstRound_IsNotTested()
    {
        var skipped = new WorkAnswer(Java, "transactions", "transactions", WorkOutcome.Skipped, "no coordinator");

        Assert.That(Judge(First(skipped, Zstd), After(Read, Zstd)).Note, Is.EqualTo("Not tested: transactions (no coordinator)"));
    }

    [Test]
    public void Part_SkippedOnlyWithAZoneLost_CountsAsTested()
    {
        var skipped = new WorkAnswer(Java, "transactions", "transactions", WorkOutcome.Skipped, "no coordinator");

        var finding = Judge(First(Read), Mixed(skipped) with { Occasion = WorkOccasion.ZoneLost }, After(Read));

        Assert.That((finding.HasPassed, finding.Note), Is.EqualTo((true, (string?)null)));
    }

    [TestCase(Java, "groups")]
    [TestCase("librdkafka", "transactions")]
    [TestCase("librdkafka", null)]
    public void Request_MissingWhileSomethingElseWasSkipped_IsInconclusive(string client, string? part)
    {
        var skipped = new WorkAnswer(client, part, part ?? "all requests", WorkOutcome.Skipped, "no coordinator");

        Assert.That(Judge(First(Read, Zstd), After(Zstd, skipped)).Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void Upgrade_ANodeCannotWriteItsMetadata_FailsAlthoughAllAnswersAgree()
    {
        const string Line = "2027-01-09T03:06:05.631544249Z org.apache.kafka.image.writer.UnwritableMetadataException: "
            + "Metadata has been lost because the following could not be represented in metadata.version 3.6-IV2: the directory";
        var (_, sign, text) = LogSigns.Read(NodeKind.Kafka, Line)!.Value;
        var story = Rehearsal(First(Read), After(Read));
        story.Events.Add(new LogLine(story.Scenario.Topology.Brokers.First().Name, sign, text) { At = TimeSpan.FromSeconds(38) });

        var finding = InvariantsWords.Describe(Invariants.Check(story.Trial).Single(), story.Trial);

        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(finding.Statement, Does.EndWith("had metadata that the cluster's metadata.version can't hold."));
    }

    [Test]
    public void Round_MissingAtTheStartOrAfterTheStage_IsInconclusive()
    {
        Verdict[] verdicts = [Judge().Verdict, Judge(After(Read)).Verdict, Judge(First(Read), Mixed(Read)).Verdict];

        Assert.That(verdicts, Is.All.EqualTo(Verdict.Inconclusive));
    }

    private static WorkDone First(params WorkAnswer[] answers) =>
        Round(WorkOccasion.First, 9, "3.6.0", "3.6.0", answers) with { Step = null };

    private static WorkDone Mixed(params WorkAnswer[] answers) => Round(WorkOccasion.Mixed, 30, "3.9.2", "3.6.0", answers);

    private static WorkDone After(params WorkAnswer[] answers) => Round(WorkOccasion.AfterStage, 40, "3.9.2", "3.9.2", answers);

    private static WorkDone Round(WorkOccasion occasion, int second, string ofA, string ofB, WorkAnswer[] answers)
    {
        var software = new Dictionary<string, string> { ["kafka-a-1"] = $"Kafka {ofA}", ["kafka-b-1"] = $"Kafka {ofB}" };
        var began = TimeSpan.FromSeconds(second - 4);
        return new(0, occasion, began, software, ["kafka-b-1"], answers) { At = TimeSpan.FromSeconds(second) };
    }

    private static Story Rehearsal(params WorkDone[] rounds)
    {
        var story = new Story();
        var options = new FaultOptions.Replacement(Rolling.NodeByNode, true, null);
        story.Scenario = story.Scenario with
        {
            Topology = story.Scenario.Topology with { Rehearsal = new() },
            Steps = [story.Scenario.Steps[0] with { Fault = Fault.Upgrade, Options = options }],
        };
        story.Events.AddRange(rounds);
        return story;
    }

    private static Finding Judge(params WorkDone[] rounds) => Judge(Rehearsal(rounds));

    private static Finding Judge(Story story) =>
        Property.All.Single(check => check.Name == EverydayWork.Property).Judge(story.Trial).Single();
}
