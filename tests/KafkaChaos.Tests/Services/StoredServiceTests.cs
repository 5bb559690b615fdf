using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

/// <summary>The real runs in this folder, as they were recorded and with their evidence changed.</summary>
internal sealed class StoredServiceTests
{
    // An input of the correct service, from before its last commits.
    private const int Victim = 300;

    [TestCase("consumer-dies", "left its group shipping-v2 at 31.2 s, and never came back")]
    [TestCase("rsyslog", "committed offset 27 of parcels/1 at 21.6 s, before the input at offset 26 had reached shipped")]
    [TestCase("answers-early", "answered 202 to input 650620000080")]
    [TestCase("commits-stop", "Its coordinator moved from kafka-c-1 to kafka-a-1")]
    [TestCase("answers-errors", "with 500")]
    [TestCase("rejects-everything", "may have rejected all")]
    [TestCase("rare-filter", "had no output while no fault was active")]
    [TestCase("chain", "got lost in the chain before labeled")]
    [TestCase("copier", "while shipping was frozen. Also running: rsyslog")]
    [TestCase("needs-kafka", "can't start during an outage")]
    [TestCase("rare-commits", "committed offset 165 of orders/2 at 132.7 s")]
    [TestCase("one-key", "before it had reached orders. Then its process ended.")]
    [TestCase("early-request", "Its log has: Error: the producer")]
    [TestCase("rate-too-high", "it passed on inputs at 1.9/s")]
    public async Task UsualBug_AsItWasRecorded_HasItsOwnWhy(string name, string why)
    {
        var summary = RunSummary.Of((await StoredServices.ReadAsync(name)).Judge());

        Assert.That(summary.Why, Does.Contain(why));
        Assert.That(summary.LacksAnswer, Is.False);
    }

    [TestCase(false, Verdict.Failed)]
    [TestCase(true, Verdict.Passed)]
    public async Task Group_WithMembersAndNoCommit_FailsUnlessThatIsAllowed(bool isAllowed, Verdict verdict)
    {
        var judgement = await StoredServices.JudgeAsync(
            "slow",
            happened => happened is OffsetCommitted ? [] : [happened],
            service => service with { NeedsNoCommits = isAllowed });

        var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed);
        Assert.That(judgement.Verdict, Is.EqualTo(verdict));
        Assert.That(failed.Select(finding => finding.Property), Is.EqualTo((string[])(isAllowed ? [] : ["service-commits"])));
    }

    [Test]
    public async Task Loss_OfRsyslog_IsTheSameInEveryReport()
    {
        var run = await StoredServices.ReadAsync("rsyslog");
        var judgement = run.Judge();

        Assert.That(
            (judgement.Service.Accepted, judgement.Service.Lost, judgement.Service.Duplicated),
            Is.EqualTo((301, 21, 6)));
        Assert.That(RunPage.Of(run, judgement), Does.Contain("lost: 21 of 301").And.Contain("service: kill rsyslog"));
        Assert.That(JUnitReport.Of([(judgement, TimeSpan.Zero)]), Does.Contain("name=\"lost-inputs\" value=\"21\""));
        Assert.That(judgement.NotChecked, Is.Empty);
    }

    [Test]
    public async Task OutageOfAllBrokers_UnderACorrectService_GetsNoAdviceForTheService() =>
        Assert.That(RunSummary.Of((await StoredServices.ReadAsync("correct")).Judge()).Remedy, Is.Null);

    [TestCase("invoices", true, "had been in invoices")]
    [TestCase("invoices", false, "committed offset")]
    [TestCase("invoices orders", false, "Kafka lost input")]
    public async Task Input_MissingAtTheEnd_IsLostAtTheRightLink(string sources, bool wasSeen, string why)
    {
        var judgement = await JudgeAsync(happened => happened switch
        {
            ServiceRead read when sources.Contains(read.Source, StringComparison.Ordinal) => [WithoutVictim(read)],
            ServiceOutput { Number: Victim } when !wasSeen => [],
            _ => [happened],
        });

        Assert.That(judgement.Service.Lost, Is.EqualTo(1));
        Assert.That(RunSummary.Of(judgement).Why, Does.Contain(why));
    }

    [Test]
    public async Task Input_ThatWasNotAcknowledged_NeedNotArrive()
    {
        var judgement = await JudgeAsync(happened => happened switch
        {
            ServiceRead read => [WithoutVictim(read)],
            ServiceInput { Number: Victim } input => [input with { Outcome = Outcome.Unknown }],
            _ => [happened],
        });

        Assert.That((judgement.Verdict, judgement.Service.Refused), Is.EqualTo((Verdict.Passed, 1)));
    }

    [TestCase(Victim, 1, 0, Description = "A dead letter topic is enough by itself.")]
    [TestCase(0, 10_000, 1, Description = "A database that has every input doesn't make up for the topic.")]
    public async Task Input_OnlyInASecondOutput_IsLostIfInputsUsuallyReachBoth(int first, int count, int lost)
    {
        var judgement = await JudgeAsync(
            happened => happened is ServiceRead { Source: "invoices" } read
                ? [WithoutVictim(read), read with { Source = "second", Found = [new(first, count, 1)] }]
                : [happened],
            service => service with { OutputTopics = ["invoices", "second"] });

        Assert.That(judgement.Impact!.Service!.Lost, Is.EqualTo(lost));
        Assert.That(judgement.Impact.Service.Diverted, Is.EqualTo(1 - lost));
    }

    [TestCase(typeof(ServiceRead))]
    [TestCase(typeof(ServiceWorked))]
    public async Task Run_WithoutEvidence_IsInconclusiveAndHasNoResult(Type missing)
    {
        var judgement = await JudgeAsync(happened => happened.GetType() == missing ? [] : [happened]);

        Assert.That((judgement.Verdict, judgement.Impact!.Service!.Lost), Is.EqualTo((Verdict.Inconclusive, (long?)null)));
        Assert.That(() => judgement.Service, Throws.InvalidOperationException);
    }

    [Test]
    public async Task Duplicates_OfAServiceThatClaimsExactlyOnce_Fail()
    {
        var summary =
            RunSummary.Of(await JudgeAsync(happened => [happened], service => service with { IsExactlyOnce = true }));

        Assert.That(summary.Sentence, Does.StartWith("Nothing was lost. billing duplicated 12 inputs, but claims exactly-once."));
        Assert.That(summary.Why, Does.Contain("before it had committed"));
    }

    [Test]
    public async Task Consumer_ThatWroteNothingSoonAfterItsRestart_IsToldAboutItsSession()
    {
        var judgement = await StoredServices.JudgeAsync("database", happened => happened switch
        {
            ServiceOutput or ServiceWorked or OffsetCommitted when happened.At.TotalSeconds > 143 => [],
            ServiceRead { Source: TeamService.CommandOutput } read => [read with { Found = [new(0, 492, 1)] }],
            _ => [happened],
        });

        var progress = judgement.Findings.Single(finding => finding.Property == "service-progress");
        Assert.That(progress.Remedy, Does.Contain("session.timeout.ms"));
    }

    [TestCase(10, Verdict.Failed)]
    [TestCase(13, Verdict.Passed)]
    public async Task Pause_Of39SecondsOfWhich12AreItsOwn_IsJudgedByThose(int limit, Verdict verdict)
    {
        var judgement = await JudgeAsync(
            happened => [happened is MachinePressure pressure ? pressure with { Cpu = default, Io = default } : happened],
            service => service with { PauseLimit = TimeSpan.FromSeconds(limit) });

        Assert.That(judgement.Verdict, Is.EqualTo(verdict));
        Assert.That(judgement.Service.Late > 0, Is.EqualTo(verdict == Verdict.Failed));
    }

    [Test]
    public async Task SlowAnswers_WhileKafkaIsDown_FailOnlyAStatedLimit()
    {
        var unstated = await StoredServices.JudgeAsync("blocks", happened => [happened]);
        var stated = await StoredServices.JudgeAsync(
            "blocks", happened => [happened], service => service with { StatedAnswerLimit = TeamService.DefaultAnswerLimit });

        Assert.That((unstated.Verdict, stated.Verdict), Is.EqualTo((Verdict.Passed, Verdict.Failed)));
        Assert.That(Remarks.Line(unstated), Does.Contain("--answers-within").And.Not.Contain("znode"));
        Assert.That(unstated.Service.ToString(), Does.Contain("unanswered").And.Not.Contain("refused"));
        Assert.That(RunSummary.Of(stated).Sentence, Does.StartWith("Nothing was lost."));
        Assert.That(RunSummary.Of(stated).Why, Does.Contain("held its answer while Kafka was unavailable"));
    }

    private static ServiceRead WithoutVictim(ServiceRead read) =>
        read with { Found = [new(0, Victim, 1), new(Victim + 1, 10_000, 1)] };

    private static Task<Judgement> JudgeAsync(
        Func<HistoryEvent, HistoryEvent[]> change, Func<TeamService, TeamService>? claim = null) =>
        StoredServices.JudgeAsync("correct", change, claim);
}
