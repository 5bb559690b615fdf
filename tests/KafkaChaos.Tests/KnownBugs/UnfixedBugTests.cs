using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Defects;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.KnownBugs;

/// <summary>The two bugs that ZooKeeper 3.9.4 still has, and the ways in which servers caught up in their runs.</summary>
internal sealed class UnfixedBugTests
{
    private const string Dirty = "zookeeper-1549";
    private const string OldEpoch = "zookeeper-2354";

    // It has the bug in both runs.
    private const string Server = "zookeeper-c-1";
    private const string Other = "zookeeper-a-1";

    private const string EmptyFile = "RuntimeException: Unable to run quorum server, caused by IOException: Found null in ";

    private static IEnumerable<TestCaseData> LookAlikes =>
    [
        Case(Dirty, "the release has a fix", run => OnRelease(run, "3.4.14")),
        Case(Dirty, "the snapshot is older than the truncation", run => WithText(run, LogSign.SnapshotRead, "/snapshot.0 ")),
        Case(Dirty, "the server read no snapshot", run => Without(run, LogSign.SnapshotRead)),
        Case(Dirty, "the server did not truncate", run => Without(run, LogSign.CatchUpByTruncation)),
        Case(Dirty, "the znode was acknowledged", run => WithZnode(run, znode => znode with { Acknowledged = true })),
        Case(Dirty, "the truncation kept the znode", run => WithZnode(run, znode => znode with { Mzxid = 0x1000000a2 })),
        Case(Dirty, "the znode is newer than the snapshot", run => WithZnode(run, znode => znode with { Mzxid = 0x1000000a6 })),
        Case(Dirty, "another server has the znode", run => WithZnode(run, znode =>
            znode with { Copies = new Dictionary<string, string> { [Other] = "v0" } })),
        Case(Dirty, "more differences than examples", run => run.With<ZnodesCompared>(seen => seen with { Differing = 40 })),
        Case(Dirty, "an acknowledged znode is lost", run => run.With<ZnodesCompared>(seen =>
            seen with { Lost = ["/kafkachaos-trail/3"], LostCreated = [TimeSpan.FromSeconds(4)] })),
        Case(Dirty, "another server has the wrong digest", run => run.With<LogLine>(line =>
            line.Sign == LogSign.DigestMismatch ? line with { Node = Other } : line)),
        Case(OldEpoch, "the release has a fix", run => OnRelease(run, "3.4.14")),
        Case(OldEpoch, "another error", run => WithText(run, LogSign.ExitError, "IOException: CRC check failed")),
        Case(OldEpoch, "the epoch's own file is empty", run => WithText(run, LogSign.ExitError, $"{EmptyFile}/data/currentEpoch")),
        Case(OldEpoch, "the server had served since its last catch-up", run => run.With<LogLine>(line =>
            line.Sign is LogSign.CatchUpByDiff or LogSign.CatchUpBySnapshot && line.At > FirstFault(run) ? null : line)),
        Case(OldEpoch, "a second server is not ready", run => run.With<MemberRole>(role =>
            role.Node == Other && role.At > FirstFault(run) ? role with { Mode = MemberMode.NotServing, Epoch = null } : role)),
    ];

    [TestCase(Dirty, "ZOOKEEPER-1549", "empty its version-2 folders", "znodes-agree", "watches", "session-reads", "invariants")]
    [TestCase(OldEpoch, "ZOOKEEPER-2354", "Delete currentEpoch and currentEpoch.tmp", "recovery")]
    public async Task Result_OfABugWithoutAFix_SaysHowToRecover(string run, string bug, string recovery, params string[] checks)
    {
        var judgement = (await ReadAsync(run)).Judge();

        var summary = RunSummary.Of(judgement);

        Assert.That(Failures(judgement).Select(found => found.Property), Is.EqualTo(checks));
        Assert.That(Failures(judgement).Select(found => found.KnownBugs?.Single()), Is.All.EqualTo(bug));
        Assert.That(summary.Why, Does.StartWith($"This is {bug}, a known bug of ZooKeeper 3.9.4. {Server} "));
        Assert.That(summary.Remedy, Does.StartWith("No later release is known to fix it.").And.Contain(recovery));
    }

    [TestCaseSource(nameof(LookAlikes))]
    public async Task Failure_FromAnotherCause_IsNotNamed(string run, Func<RecordedRun, RecordedRun> edit)
    {
        var failures = Failures(edit(await ReadAsync(run)).Judge());

        Assert.That(failures, Is.Not.Empty);
        Assert.That(failures.Select(found => found.KnownBugs), Is.All.Null);
    }

    [Test]
    public async Task OldEpoch_WithAnEmptyTemporaryFile_IsNamed()
    {
        var run = WithText(await ReadAsync(OldEpoch), LogSign.ExitError, $"{EmptyFile}/data/version-2/currentEpoch.tmp");

        Assert.That(run.Find("recovery").KnownBugs, Is.EqualTo(["ZOOKEEPER-2354"]));
    }

    [TestCase("old", "ZOOKEEPER-1549")]
    [TestCase("third", null)]
    public async Task Data_OfAnUncommittedWrite_IsOfTheSnapshotOnlyIfTheOthersAgree(string copy, string? bug)
    {
        var copies = new Dictionary<string, string> { [Server] = "new", [Other] = "old", ["zookeeper-b-1"] = copy };

        var run = WithZnode(await ReadAsync(Dirty), znode => znode with { Copies = copies, Czxid = 0x100000005, Acknowledged = true });

        Assert.That(run.Find("znodes-agree").KnownBugs?.Single(), Is.EqualTo(bug));
    }

    [TestCase(Server, WatchKind.Data)]
    [TestCase(Other, WatchKind.Children)]
    public async Task Watch_OfAnotherKindOrServer_IsNotOfTheSnapshot(string server, WatchKind kind)
    {
        var run = (await ReadAsync(Dirty)).With<WatchesRestored>(turn =>
            turn.Missed.Count > 0 ? turn with { Server = server, Missed = [kind] } : turn);

        Assert.That(run.Find("watches").ReasonCode, Is.EqualTo(ReasonCodes.GuaranteeBroken));
    }

    [Test]
    public async Task Read_OfAValueThatCertainlyFailed_IsNotOfTheSnapshot()
    {
        var run = (await ReadAsync(Dirty)).With<QuorumWrite>(write =>
            write.Outcome == Outcome.Unknown ? write with { Outcome = Outcome.Failed } : write);

        Assert.That(run.Find("session-reads").ReasonCode, Is.EqualTo(ReasonCodes.GuaranteeBroken));
    }

    [TestCase(LogSign.ElectionWon, "ZOOKEEPER-1549")]
    [TestCase(LogSign.SessionExpired, null)]
    public async Task WrongDigest_OfAnotherServer_IsOfTheSnapshotOnlyAfterItsServerHasLed(LogSign before, string? bug)
    {
        var run = await ReadAsync(Dirty);
        var first = run.History.Of<LogLine>().First(line => line.Sign == LogSign.DigestMismatch).At;

        var edited = run.With<LogLine>(line => line.Sign != LogSign.DigestMismatch ? line
            : line.At == first ? line with { Sign = before }
            : line with { Node = Other });

        Assert.That(edited.Find("invariants").KnownBugs?.Single(), Is.EqualTo(bug));
    }

    [Test]
    public async Task Advice_OnAnOldReleaseWithThatEvidence_NamesNoReleaseThatHasTheBug()
    {
        var run = OnRelease(await ReadAsync(Dirty), "3.4.14");
        var topology = run.Scenario.Topology with { ZooKeeper = run.Scenario.Topology.ZooKeeper! with { Version = "3.4.14" } };

        var finding = (run with { Scenario = run.Scenario with { Topology = topology } }).Find("znodes-agree");

        Assert.That(finding.Remedy, Is.EqualTo("No setting is at fault. Report this with the run folder."));
    }

    [Test]
    public async Task Result_OfARelease_NamesTheWaysOfCatchingUpThatItReachedAndMissed()
    {
        var judgement = (await ReadAsync(Dirty)).Judge();

        Assert.That(Remarks.Line(judgement), Does.Contain(
            "Servers caught up by a difference and a truncation. Not tested: a catch-up by a snapshot."));
        Assert.That(judgement.NotTested.Single(found => found.Property == CatchUps.Property).Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public async Task CatchUps_OnlyAtTheLaunch_AreNotTested()
    {
        var run = await ReadAsync(Dirty);

        var finding = run.With<LogLine>(line => line.At > FirstFault(run) ? null : line).Find(CatchUps.Property);

        Assert.That((finding.NotTested, finding.Note), Is.EqualTo(
            (true, "Not tested: a catch-up by a difference, a truncation or a snapshot")));
    }

    private static Task<RecordedRun> ReadAsync(string run) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "KnownBugs", run, "history.jsonl.gz"));

    private static TestCaseData Case(string run, string what, Func<RecordedRun, RecordedRun> edit) =>
        new TestCaseData(run, edit).SetArgDisplayNames(run, what);

    private static List<Finding> Failures(Judgement judgement) =>
        [.. judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed)];

    private static TimeSpan FirstFault(RecordedRun run) => run.History.Faults.Steps.First().Requested;

    private static RecordedRun OnRelease(RecordedRun run, string version) =>
        run.With<LogLine>(line => line with { Text = line.Text.Replace("3.9.4", version, StringComparison.Ordinal) });

    private static RecordedRun Without(RecordedRun run, LogSign sign) => run.With<LogLine>(line => line.Sign == sign ? null : line);

    private static RecordedRun WithText(RecordedRun run, LogSign sign, string text) =>
        run.With<LogLine>(line => line.Sign == sign ? line with { Text = text } : line);

    private static RecordedRun WithZnode(RecordedRun run, Func<ZnodeDifference, ZnodeDifference> edit) =>
        run.With<ZnodesCompared>(seen => seen with { Differences = [.. seen.Differences.Select(edit)] });
}
