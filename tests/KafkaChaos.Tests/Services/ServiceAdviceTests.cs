using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

/// <summary>What a service is told must agree with its history.</summary>
internal sealed class ServiceAdviceTests
{
    private const string OneShort = "commits-one-short";

    private static IEnumerable<string> Runs => EveryStoredRunTests.Histories
        .Where(path => path.StartsWith("Services", StringComparison.Ordinal))
        .Select(path => path.Split(Path.DirectorySeparatorChar)[1]);

    [Test, Slow]
    public async Task Advice_ForAStoredRun_AsksForNothingThatIsThere(
        [ValueSource(nameof(Runs))] string name, [Values] bool isStrict)
    {
        // Strict claims bring out the advice of checks that passed.
        var judgement = await StoredServices.JudgeAsync(
            name,
            happened => [happened is MachinePressure pressure ? pressure with { Cpu = default, Io = default } : happened],
            service => isStrict ? service with { IsExactlyOnce = true, PauseLimit = TimeSpan.FromSeconds(1) } : service);
        var remedies = judgement.Findings.Select(finding => finding.Remedy).Append(RunSummary.Of(judgement).Remedy);
        var advice = string.Join(' ', remedies.Concat(VerdictWords.Notes(judgement)));

        var needless = Needless(judgement.Trial!).Where(words => advice.Contains(words, StringComparison.Ordinal));
        Assert.That(needless, Is.Empty, advice);
        Assert.That(advice.Contains("plus one", StringComparison.Ordinal), Is.EqualTo(name is OneShort or "repeats-an-early-input"), advice);
    }

    [TestCaseSource(nameof(Runs))]
    public async Task Loss_OfAStoredRun_HasNoSecondCountInItsNotes(string name)
    {
        var judgement = (await StoredServices.ReadAsync(name)).Judge();

        var besideLoss = VerdictWords.Notes(judgement).Where(_ => judgement.Impact!.Service!.Lost > 0);
        Assert.That(besideLoss, Has.None.Contains("waiting when"));
    }

    [Test]
    public async Task Duplicates_OfCommitsThatAreOneShort_AreBlamedOnThem()
    {
        var summary = RunSummary.Of((await StoredServices.ReadAsync(OneShort)).Judge());

        Assert.That(summary.Why, Does.StartWith("The commits of billing are one short"));
        Assert.That(summary.Remedy, Is.EqualTo("Commit the input's offset plus one."));
    }

    [TestCase("slow")]
    [TestCase("correct")]
    [TestCase("outlives")]
    public async Task Commits_OfACorrectServiceLessOne_AreNotedAsOneShort(string name)
    {
        var judgement = await MoveCommitsAsync(name, -1);

        Assert.That(VerdictWords.Notes(judgement), Has.One.Contains("one short"));
    }

    [Test]
    public async Task Duplicates_OfTransactionsWhoseCommitsLag_AreBlamedOnTheKillAtItsTime()
    {
        var judgement = await MoveCommitsAsync(OneShort, -1);

        var duplicates = judgement.Findings.Single(finding => finding.Property == ServiceDuplicates.Property);
        Assert.That(duplicates.Cause, Does.StartWith("The process of billing ended at 58.9 s"));
        Assert.That(duplicates.Remedy, Does.StartWith("Transactions are in use."));
    }

    [Test]
    public async Task Loss_OfAServiceWithoutAGroup_NamesThatAndBothParts()
    {
        var run = await StoredServices.ReadAsync("restart-skips");
        var judgement = run.Judge();
        var kill = run.History.Of<ServiceFault>().First().At;
        var later = judgement.Trial!.InputFates!.Lost.Count(input => input.At >= kill);

        var summary = RunSummary.Of(judgement);

        Assert.That(summary.Why, Is.EqualTo(
            $"No consumer group and no commit of shipping was seen. Its restart skipped {later} inputs accepted after "
            + $"its process ended, and {judgement.Service.Lost - later} unfinished from before."));
        Assert.That(summary.Remedy, Does.Contain("group.id").And.Contain("only when its output is acknowledged"));
    }

    [Test]
    public async Task Loss_OfAGroupThatNeverCommits_AsksOnlyForCommits()
    {
        var judgement = await StoredServices.JudgeAsync("rsyslog", happened => happened is OffsetCommitted ? [] : [happened]);

        Assert.That(RunSummary.Of(judgement).Remedy, Does.StartWith("Commit each offset"));
    }

    [Test]
    public async Task MissedKill_ThatWasAimed_IsNotToldToAim()
    {
        var judgement = await StoredServices.JudgeAsync(
            "database", happened => [happened is ServiceLearned learned ? learned with { CommitInterval = null } : happened]);

        Assert.That(RunSummary.Of(judgement).Remedy, Does.StartWith("Raise --pause-at-most"));
    }

    private static Task<Judgement> MoveCommitsAsync(string name, int distance) => StoredServices.JudgeAsync(
        name, happened => [happened is OffsetCommitted commit ? commit with { Offset = commit.Offset + distance } : happened]);

    /// <summary>The words of advice that the plain events and the scenario rule out.</summary>
    private static IEnumerable<string> Needless(Trial trial)
    {
        var (history, service) = (trial.History, trial.Scenario.Service!);
        var changes = history.Of<ServiceProcess>().Where(process => process.Instance == service.Name)
            .Select(process => process.Change)
            .ToList();
        var hasJoined = history.Of<GroupChanged>().Any(change => change.HasMembers && (change.Owner ?? service.Name) == service.Name);
        (string Words, bool IsRuledOut)[] advice =
        [
            ("in one transaction", history.Of<PartitionState>().Any(state => state.Topic == InternalTopics.Transactions)),
            ("and offsets", !history.Of<OffsetCommitted>().Any()),
            ("group.id", hasJoined),
            ("dead member", !hasJoined),
            ("restart policy", changes.SkipWhile(change => change != ServiceChange.Exited).Contains(ServiceChange.Started)),
            ("give it a health check", changes.Contains(ServiceChange.Healthy)),
            ("after: commit", service.Steps.Any(step => step.IsAfterCommit)),
            ("--output-container", service.OutputContainer is not null),
            ("--may-exit", service.MayExit),
            ("another zone", service.Instances > 1 && service.Zones.Count > 1),
        ];
        return advice.Where(entry => entry.IsRuledOut).Select(entry => entry.Words);
    }
}
