using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Replays of outages, with the answer that each must get.</summary>
/// <remarks>Each has a folder with its scenario and a real run. The cluster tests run the scenario again.</remarks>
internal static class OutageAnswers
{
    private const string NeededTheUndo =
        @"stopped for (up to )?[\d.]+ s, and came back only ([\d.]+ m?s )?after (the [a-z ]+ of [\w -]+|[\w -]+ had power again)\.";

    private static readonly Dictionary<string, Action<RecordedRun>> Answers = new()
    {
        ["limit-all-brokers"] = FailsForTheRateLimit,
        ["limit-each-broker"] = FailsForTheRateLimit,
        ["all-brokers-lose-power"] = FailsBecauseAllCopiesLostPower,
        ["leader-shrinks-first"] = PassesWithEveryStep,
        ["stop-zookeeper-after-migration"] = PassesWithEveryStep,
        ["five-voters-listed-three-run"] = SaysThatAllWritingStopped,
        ["zookeeper-comes-back-empty"] = FailsBecauseTheMetadataIsGone,
        ["two-zones-lose-their-link"] = NamesTheLeaderThatMissesTheController,
        ["member-starts-before-its-name-resolves"] = PutsTheExitDownToTheName,
        ["site-returns-with-new-addresses"] = PassesWithEveryStep,
        ["clients-start-while-a-host-reboots"] = PassesWithEveryStep,
        ["stock-timeouts"] = NamesTheClientSetting,
        ["sends-expire-around-a-failover"] = FailsForTheProducersThatThePlanNames,
        ["cut-clients-off-from-a-leader"] = SaysThatWritingWaitedForTheHeal,
        ["offsets-with-one-replica"] = NamesTheGroupAndItsOffsets,
        ["planned-stop-meets-damaged-voter"] = FailsForTheVoterThatDidNotStart,
        ["leader-answers-but-commits-nothing"] = FailsForTheLeadersDisk,
        ["broker-with-a-stalled-disk"] = FailsForTheBrokersDisk,
        ["pods-replaced-without-waiting"] = NamesTheOnlyInSyncReplica,
        ["host-returns-under-another-id"] = NamesTheOffsetsWithoutALeader,
        ["shared-storage-stalls"] = NamesAllStalledVoters,
        ["brokers-destroyed-in-three-zones"] = NamesTheWipeOfAllCopies,
        ["metadata-log-is-damaged"] = SaysThatTheNodeCutItsLog,
        ["crashes-again-while-it-recovers"] = KeepsTheDiskSlowThroughBothRestarts,
        ["heap-too-small-for-the-load"] = NamesTheBrokerWithoutHeap,
        ["slow-voter-beside-a-stopped-one"] = NamesBothVoters,
        ["slow-follower-breaks-the-latency-goal"] = NamesTheSlowFollower,
        ["two-faults-lose-records"] = AccountsForEveryLostRecord,
        ["clients-miss-the-coordinator"] = NamesTheCoordinator,
        ["load-outgrows-the-heap"] = FailsForTheHeapAfterEachRestart,
        ["killed-at-the-end-of-the-grace-period"] = MeasuresTheLogRecovery,
        ["broker-stops-after-zookeeper"] = SaysThatTheBrokerNeededRestarts,
        ["broker-stops-before-zookeeper"] = NeedsNoRestart,
        ["names-vanish-with-the-kill"] = TestsTheQuorumThatBothFaultsKeptAway,
        ["names-vanish-after-the-kill"] = TestsTheQuorumThatBothFaultsKeptAway,
        ["zookeeper-keeps-only-snapshots"] = FailsWithoutCallingTheRecordsLost,
    };

    public static IEnumerable<string> Names => Answers.Keys;

    public static string FolderOf(string checkout, string name) =>
        Path.Combine(checkout, "tests", "KafkaChaos.Tests", "Outages", name);

    public static void AssertRight(string name, RecordedRun run)
    {
        Assert.That(run.Judge().Findings.Where(finding => finding.ReasonCode == ReasonCodes.CheckerError), Is.Empty);
        Answers[name](run);
    }

    private static void FailsForTheRateLimit(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        var longest = Durations.Seconds(TrialOf(run).Writers.Max(writer => writer.Longest.Length));
        Assert.That(summary.Sentence, Does.Contain(longest));
        Assert.That(summary.Why, Does.Contain("600 kbit/s"));
        Assert.That(summary.Remedy, Is.Not.Null);
    }

    private static void FailsBecauseAllCopiesLostPower(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That(summary.Why, Does.Contain("All 3 copies").And.Contain("lost power"));
        Assert.That(summary.Remedy, Does.Contain("flush").And.Not.EqualTo("Use acks=all."));
    }

    private static void PassesWithEveryStep(RecordedRun run)
    {
        SummaryOf(run.Judge(), Verdict.Passed);

        Assert.That(run.Judge().Outage, Is.Null);
        Assert.That(run.History.Of<FaultApplied>().Max(fault => fault.Step), Is.EqualTo(run.Scenario.Steps.Count - 1));
    }

    private static void SaysThatAllWritingStopped(RecordedRun run)
    {
        var summary = SummaryOf(WithNamedOutage(run), Verdict.Passed);

        Assert.That(summary.Sentence, Does.Match($@"^All writing {NeededTheUndo} The quorum was lost\."));
        Assert.That(FindingOf(run, "availability").Statement, Does.Not.Contain("limit"));
        Assert.That(PredictionTable.Of(TrialOf(run), run.Judge()), Does.Match(@"takes writes again.*\n.*not before the undo"));
        Assert.That(run.Judge().Derivations, Has.Some.Contains("orders cannot be written"));
        var recovering = run.History.Began(Phase.FinalRead) - run.History.Began(Phase.Recovering);
        Assert.That(recovering, Is.LessThan(TimeSpan.FromSeconds(30)));

        var strict = SummaryOf(WithoutUndo(run), Verdict.Failed);
        Assert.That(strict.Remedy, Does.StartWith("Move one ZooKeeper node from zone "));
    }

    private static void FailsBecauseTheMetadataIsGone(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That($"{summary.Sentence} {summary.Why}", Does.Contain("metadata").And.Contain("register"));
        Assert.That(FindingOf(run, "recovery").Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(FindingOf(run, "leaders-at-end").Verdict, Is.Not.EqualTo(Verdict.Passed));
        Assert.That(run.Judge().ToString(), Does.Not.Contain("did not test the quorum"));
    }

    private static void NamesTheLeaderThatMissesTheController(RecordedRun run)
    {
        foreach (var summary in new[] { SummaryOf(WithNamedOutage(run), Verdict.Passed), SummaryOf(WithoutUndo(run), Verdict.Failed) })
        {
            Assert.That(summary.Sentence, Does.Match($@"^Writing to (orders/.*|\d partitions) {NeededTheUndo}"));
            Assert.That(summary.Why, Does.Match(@"ISR needs the controller (\S+), but \S+ could not reach \1"));
        }

        Assert.That(RunPage.Of(run, run.Judge()), Does.Contain("is isolated from zone b").IgnoreCase);
    }

    private static void PutsTheExitDownToTheName(RecordedRun run)
    {
        const int CannotBindQuorumPort = 14;
        SummaryOf(run.Judge(), Verdict.Passed);

        var exit = run.History.Of<NodeProcess>().Single(process => process.ExitCode == CannotBindQuorumPort);
        Assert.That(ExitCauses.Of(run.History, exit), Is.EqualTo(ExitCause.Fault));
    }

    private static void NamesTheClientSetting(RecordedRun run)
    {
        SummaryOf(run.Judge(), Verdict.Passed);

        var pause = FindingOf(run, "availability").Statement;
        Assert.That(pause, Does.Contain("Producer stock").And.Contain("socket.timeout.ms (60000)"));
        Assert.That(RunPage.Of(run, run.Judge()), Does.Match(@"All writing is back after [5-7]\d(\.\d)? s"));
    }

    private static void FailsForTheProducersThatThePlanNames(RecordedRun run)
    {
        SummaryOf(run.Judge(), Verdict.Failed);

        var failed = run.Judge().Findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Fact);
        var usual = UsualPause.Of(run.Scenario);
        var predicted = run.Scenario.Load!.Producers.Where(producer => SendExpiry.Of(producer)!.ExpiresIn(usual));
        string[] expected = ["java-short", "java-one-try", "rd-short", "rd-one-try"];
        Assert.That(failed.Select(fact => (fact as TeamClientFact)?.Name), Is.EquivalentTo(expected));
        Assert.That(predicted.Select(producer => producer.Name), Is.EquivalentTo(expected));
    }

    private static void SaysThatWritingWaitedForTheHeal(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Passed);

        Assert.That(summary.Sentence, Does.Match($"^Writing to orders/0.* {NeededTheUndo}"));
        Assert.That(summary.Why, Does.Contain("cut off from clients"));
        SummaryOf(WithoutUndo(run), Verdict.Failed);
    }

    private static void NamesTheGroupAndItsOffsets(RecordedRun run)
    {
        foreach (var summary in new[] { SummaryOf(WithNamedOutage(run), Verdict.Passed), SummaryOf(WithoutUndo(run), Verdict.Failed) })
        {
            Assert.That(summary.Sentence, Does.Match($"^Reading by billing {NeededTheUndo}"));
            Assert.That(summary.Why, Does.Contain("coordinator"));
            Assert.That(summary.Remedy, Does.EndWith(Remedies.ReplicateOffsets(3)));
        }
    }

    private static void FailsForTheVoterThatDidNotStart(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That(LeadOf(run).Statement, Does.StartWith("The quorum did not survive the shutdown of zookeeper-b-1"));
        Assert.That(summary.Why, Does.EndWith("zookeeper-a-1 did not start on its damaged files."));
        Assert.That(LeadOf(run).Cause, Does.Match(@"zookeeper-a-1 \(did not start, because byte \d+ of version-2/log\.\w+ is changed\)"));
        Assert.That(summary.Remedy, Does.StartWith("Restore the files of zookeeper-a-1"));
        Assert.That(FindingOf(run, "damaged-files").Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(FindingOf(run, "recovery").Verdict, Is.EqualTo(Verdict.Passed));
    }

    private static void FailsForTheLeadersDisk(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);
        var expected = run.Scenario with { Expect = run.Scenario.Expect with { QuorumSurvives = false } };

        Assert.That(LeadOf(run).Statement, Does.StartWith("The quorum did not survive the kill of zookeeper-a-1"));
        Assert.That(summary.Why, Does.Contain("waited for its disk").And.Contain("still answered as the leader"));
        Assert.That(summary.Remedy, Does.StartWith("Spread 5 voters over "));
        Assert.That(SummaryOf((run with { Scenario = expected }).Judge(), Verdict.Passed).Sentence, Does.StartWith("The quorum was lost"));
    }

    private static void FailsForTheBrokersDisk(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);
        var stalled = run.History.Of<DiskHeld>().Single().Node;
        var expected = run.Scenario with { Expect = run.Scenario.Expect with { UnavailableAtLeast = TimeSpan.FromSeconds(20) } };

        Assert.That(summary.Sentence, Does.Match(@"^(All writing|Writing to .*) stopped for (up to )?[23]\d.* only after the disk release of kafka-"));
        Assert.That(summary.Why, Does.Contain(stalled).And.Contain("waited for its disk"));
        Assert.That(summary.Remedy, Does.StartWith($"Kill {stalled}"));
        SummaryOf((run with { Scenario = expected }).Judge(), Verdict.Passed);
    }

    private static void NamesTheOnlyInSyncReplica(RecordedRun run)
    {
        var summary = SummaryOf(WithNamedOutage(run), Verdict.Passed);

        // It is a race. If the second broker rejoins the ISRs before the third stops, no write has to wait for it.
        if (run.History.Of<SendOperation>().All(send => send.At - send.Invoked < TimeSpan.FromSeconds(10)))
        {
            Assert.That(run.Judge().ExpectedDamage, Is.Null);
            return;
        }

        var outages = run.Judge().Impact!.Stalls.Where(stall => stall is { Kind: StallKind.Write, IsDamage: true });
        Assert.That(BatchOutcomes.Of(WithNamedOutage(run)), Is.EqualTo(BatchOutcome.Damaged));
        Assert.That(outages.Select(outage => outage.Length), Has.Some.AtLeast(TimeSpan.FromSeconds(10)));
        Assert.That(
            summary.Why,
            Does.Contain("was the only in-sync replica").And.Match(@"controller was (\S+), but .* old address of \1"));
        Assert.That(summary.Remedy, Does.EndWith(Remedies.RollingRestart));
        Assert.That(FindingOf(run, "availability").Statement, Does.Not.Contain("limit"));
        Assert.That(run.Judge().Impact!.Faults.Single().Outcome, Does.Match(@"(kafka-\w-1 after .*){3}"));
    }

    private static void NamesTheOffsetsWithoutALeader(RecordedRun run)
    {
        var summary = SummaryOf(WithNamedOutage(run), Verdict.Inconclusive);

        Assert.That(summary.Why, Does.Contain("the reassignment can't complete").IgnoreCase);
        Assert.That(run.Judge().Outage, Does.Contain("Reading by g"));
        Assert.That(summary.Why, Does.Match(@"The only replica of __consumer_offsets/\d was down"));
        Assert.That(summary.Steps, Is.EqualTo((int[])[1]));
        Assert.That(summary.Remedy, Does.StartWith(Remedies.ReplicateOffsets(3)));
    }

    private static void NamesAllStalledVoters(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That(FindingOf(run, "completed").Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(summary.Sentence, Does.Match(@"no write for 2\d(\.\d)? s"));
        Assert.That(LeadOf(run).Cause, Does.Contain("each of zookeeper-a-1, zookeeper-b-1 and zookeeper-c-1 waited for its disk"));
    }

    private static void NamesTheWipeOfAllCopies(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That(summary.Sentence, Does.Contain("were lost").And.Not.Contain("limit"));
        Assert.That(summary.Why, Does.StartWith("All 3 copies of events/0").And.Contain("lost all data"));
        Assert.That(summary.Remedy, Does.StartWith("Set replication to 4. Then one site that loses power may take acknowledged records."));
        Assert.That(summary.Remedy, Does.EndWith("Even then, writing to events may stop."));
        Assert.That(FindingOf(run, "leaders").Statement, Does.Contain("disk wipe").And.Not.Contain("shutdown"));
    }

    private static void SaysThatTheNodeCutItsLog(RecordedRun run)
    {
        SummaryOf(run.Judge(), Verdict.Passed);

        Assert.That(run.Judge().Impact!.Faults[1].Outcome, Does.EndWith("is changed, cut its log there, and rejoined."));
    }

    private static void NamesTheBrokerWithoutHeap(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That(FindingOf(run, "recovery").Statement, Does.Contain("has only kafka-"));
        Assert.That(summary.Why, Does.Match("kafka-c-1 (logged |ran out of its heap .*)OutOfMemoryError"));
        Assert.That(summary.Remedy, Is.EqualTo(Remedies.RaiseHeap));
    }

    private static void NamesBothVoters(RecordedRun run)
    {
        var why = SummaryOf(run.Judge(), Verdict.Failed).Why;

        Assert.That(
            why,
            Does.Contain("zookeeper-north-1 was down").And.Contain("zookeeper-south-1 got packets 3 s late"));
    }

    private static void KeepsTheDiskSlowThroughBothRestarts(RecordedRun run)
    {
        var judgement = run.Judge();
        SummaryOf(judgement, Verdict.Passed);
        var history = TrialOf(run).History;
        var began = history.Of<FaultRequested>().First(request => request.Step == 1).At;
        var released = history.Of<FaultRequested>().First(request => request.Step == 3).At;
        var stalls = TrialOf(run).Incidents.Stalls;

        Assert.That(judgement.Impact!.LostRecords, Is.Zero);
        Assert.That(history.Of<FaultChecked>().Select(check => check.Holds), Is.EqualTo(Enumerable.Repeat(true, 5)));
        Assert.That(history.Of<BrokerRegistration>().First(broker => broker.Registered && broker.At > began).At, Is.GreaterThan(released));
        Assert.That(stalls.Where(stall => stall.Faults.Any(fault => fault.Step == 0) && stall.Stall.Span.To > released), Is.Empty);
        Assert.That(
            RunPage.Of(run, judgement),
            Does.Match(@"kafka-c-1 was started on this disk 2 times and was out for [\d.]+ s, until after the release")
                .And.Contain("before its old session ended")
                .And.Not.Contain("Running again"));
    }

    private static void NamesTheSlowFollower(RecordedRun run)
    {
        var summary = SummaryOf(run.Judge(), Verdict.Failed);

        Assert.That(summary.Check, Is.EqualTo("latency"));
        Assert.That(summary.Why, Does.Contain("kafka-south-1 got packets 0.2 s late"));
    }

    private static void AccountsForEveryLostRecord(RecordedRun run)
    {
        Assert.That(SummaryOf(run.Judge(), Verdict.Failed).Steps, Is.EqualTo((int[])[1, 3]));
        var why = LeadOf(run).Cause;
        var (byPower, byWipe) = (run.Judge().Step(1).Records.Lost, run.Judge().Step(3).Records.Lost);

        Assert.That(byPower + byWipe, Is.EqualTo(run.Judge().Impact!.LostRecords));
        Assert.That(
            why,
            Does.Contain($"(step 1). This explains {byPower} ").And.Contain($"(step 3). This explains {byWipe} "));
    }

    private static void NamesTheCoordinator(RecordedRun run)
    {
        var summary = SummaryOf(WithNamedOutage(run), Verdict.Passed);

        Assert.That(summary.Sentence, Does.Match($@"^Reading by g\d {NeededTheUndo}"));
        Assert.That(summary.Why, Does.Match(@"kafka-south-1 led __consumer_offsets/\d, but was cut off from clients"));
    }

    private static void FailsForTheHeapAfterEachRestart(RecordedRun run)
    {
        var (summary, capacity) = (SummaryOf(run.Judge(), Verdict.Failed), FindingOf(run, "capacity"));

        Assert.That(summary.Why, Does.Contain("kafka-c-1 ran out of its heap of 64 MiB"));
        Assert.That(capacity.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(capacity.Statement, Does.EndWith("and again after 1 restart."));
        Assert.That(capacity.Cause, Does.Contain("Step 2 had set producer to 40/s"));
    }

    private static void MeasuresTheLogRecovery(RecordedRun run)
    {
        SummaryOf(WithNamedOutage(run), Verdict.Passed);
        var causes = run.Judge().Impact!.Stalls.SelectMany(stall => stall.Causes).Select(cause => cause.ToString());

        Assert.That(FindingOf(run, "data-recovery").Statement, Does.StartWith("Log recovery on kafka-c-1: 1,900 MiB in "));
        Assert.That(causes, Has.Some.Contains("kafka-c-1 was recovering its logs after an unclean shutdown"));
    }

    private static void SaysThatTheBrokerNeededRestarts(RecordedRun run)
    {
        const string Error = "NodeExistsException: KeeperErrorCode = NodeExists";
        var restart = run.Judge().Impact!.Interventions.Single();

        Assert.That(restart.Exits, Is.Not.Empty.And.All.Property(nameof(NodeExit.Error)).EqualTo(Error));
        Assert.That(ResultDocument.Quote(RunSummary.Of(run.Judge())), Does.Match("kafka-lab-1 exited.* its old ZooKeeper session"));
        Assert.That(RunPage.Of(run, run.Judge()), Does.Contain(Error).And.Contain("KafkaChaos started it again"));
        AssertQuorumLostIn(run, "shutdown of zookeeper-lab-1");
        AssertPassesUnlessTheTopicWasUnknown(run);
    }

    private static void NeedsNoRestart(RecordedRun run)
    {
        Assert.That(run.Judge().Impact!.Interventions, Is.Empty);
        AssertQuorumLostIn(run, "shutdown of zookeeper-lab-1");
        AssertPassesUnlessTheTopicWasUnknown(run);
    }

    // It is a race. A lone broker that answers before it has its metadata makes librdkafka refuse the topic for 30 s.
    private static void AssertPassesUnlessTheTopicWasUnknown(RecordedRun run)
    {
        var wasUnknown = run.History.Of<SendOperation>().Any(send => send.Error == "Local_UnknownTopic");
        SummaryOf(WithNamedOutage(run), wasUnknown ? Verdict.Failed : Verdict.Passed);
    }

    private static void TestsTheQuorumThatBothFaultsKeptAway(RecordedRun run)
    {
        var summary = SummaryOf(WithNamedOutage(run), Verdict.Passed);

        Assert.That(summary.Sentence, Does.Match($@"^All writing {NeededTheUndo} The quorum was lost\."));
        Assert.That(run.Judge().Impact!.LongestWriteStall, Is.GreaterThan(TimeSpan.FromSeconds(25)));
        AssertQuorumLostIn(run, "kill of combined-a-1");
    }

    private static void AssertQuorumLostIn(RecordedRun run, string fault)
    {
        var last = run.Judge().Findings.Last(finding => finding.Property == "quorum");

        Assert.That(last.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(last.Statement, Does.StartWith($"The quorum was lost in the {fault}"));
    }

    private static void FailsWithoutCallingTheRecordsLost(RecordedRun run)
    {
        var (summary, impact) = (SummaryOf(run.Judge(), Verdict.Failed), run.Judge().Impact!);

        Assert.That((impact.LostRecords, impact.UnreadRecords), Is.EqualTo(((long?)null, impact.AcknowledgedRecords)));
        Assert.That(impact.ToString(), Does.Match(@"^Records lost: unknown\. (\d+) of \1 were not read back\."));
        Assert.That(
            ResultDocument.Quote(summary),
            Does.Contain("without the metadata of payments").And.Contain("Invalid cluster.id").And.Contain("and was not back"));
        Assert.That(summary.Why, Does.StartWith("After the file damage"));
        Assert.That(RunPage.Of(run, run.Judge()), Does.Not.Contain("Kafka removed").And.Not.Contain("stopped until the undo"));

        // A send that still waited when the run ended has not failed.
        var givenUp = run.History.Of<SendOperation>()
            .Count(send => send is { Outcome: not Outcome.Ok, Error: not SendOperation.Unanswered });
        Assert.That(FindingOf(run, "failed-sends").Figures, Has.One.EqualTo(new Figure("failed", givenUp, "records")));
    }

    private static RunSummary SummaryOf(Judgement judgement, Verdict expected)
    {
        Assert.That(judgement.Verdict, Is.EqualTo(expected), judgement.ToString());
        return RunSummary.Of(judgement);
    }

    // How the run is judged once its scenario names all outages.
    private static Judgement WithNamedOutage(RecordedRun run)
    {
        var isNamed = !run.Scenario.Expect.MayStop.IsEmpty;
        Assert.That(isNamed || run.Judge().ExpectedDamage is null, "An outage that nobody has named must not pass.");
        return run.AllowingOutages().Judge();
    }

    // The same run, judged as if its scenario had `recovers-by-itself: true`.
    private static Judgement WithoutUndo(RecordedRun run)
    {
        var strict = run.Scenario with { Expect = run.Scenario.Expect with { RecoversByItself = true } };
        return (run with { Scenario = strict }).Judge();
    }

    /// <summary>The same run, as if its scenario named every outage.</summary>
    public static RecordedRun AllowingOutages(this RecordedRun run) =>
        run with { Scenario = run.Scenario with { Expect = run.Scenario.Expect with { MayStop = MayStop.Anything } } };

    private static Finding LeadOf(RecordedRun run) => LeadFinding.Of(run.Judge())!;

    private static Finding FindingOf(RecordedRun run, string check) =>
        run.Judge().Findings.Single(finding => finding.Property == check);

    private static Trial TrialOf(RecordedRun run) => run.Judge().Trial!;
}
