using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Defects;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.KnownBugs;

/// <summary>A result names a known bug if the evidence fits, and only then. The runs are of Apache's own releases.</summary>
internal sealed class BugSightingTests
{
    private const string Carrier = "zookeeper-b-1";
    private const string Stray = "zookeeper-4712";

    private static IEnumerable<TestCaseData> OtherCauses =>
    [
        Case(Stray, "a release with the fix", run => OnRelease(run, "3.8.6", "3.9.3")),
        Case(Stray, "a znode is missing on that server", run => HeldBy(run, "zookeeper-a-1", "zookeeper-c-1")),
        Case(Stray, "another server has the znode", run => HeldBy(run, "zookeeper-a-1")),
        Case(Stray, "the others have lost an acknowledged znode", run => WithAnswer(run, acknowledged: true)),
        Case(Stray, "more differences than examples", run => run.With<ZnodesCompared>(seen => seen with { Differing = 40 })),
        Case(Stray, "an acknowledged znode is lost", run => run.With<ZnodesCompared>(seen =>
            seen with { Lost = ["/kafkachaos-trail/3"], LostCreated = [TimeSpan.FromSeconds(4)] })),
        Case(Stray, "the digests are right", run => WithDigests(run, _ => null)),
        Case(Stray, "a digest is wrong inside a later epoch", run => WithZxid(run, 0x200000009)),
        Case(Stray, "a digest is wrong after an election with sound disks", run => WithZxid(run, 0x300000001)),
        Case(Stray, "the former leader has the wrong digest", run => WithDigests(run, line => line with { Node = "zookeeper-c-1" })),
        Case(Stray, "the digest is wrong in what a leader sent", run => WithDigests(run, line => line with
        {
            Text = line.Text.Replace("[main]", "[QuorumPeer]", StringComparison.Ordinal),
            At = TimeSpan.FromSeconds(8.6),
        })),
        Case(Stray, "a second server has a wrong digest of its own", run => WithDigests(run, line =>
            line.Text.Contains("First digest", StringComparison.Ordinal)
                ? line with { Node = "zookeeper-c-1", Text = "Digests are not matching. Value is Zxid. Value:8589934600" }
                : line)),
        Case(Stray, "nobody was writing", run => WithoutCrashes(WithoutStall(run))),
        Case("zookeeper-4712-no-digest", "a znode is missing on one server", run => HeldBy(run, "zookeeper-a-1", Carrier)),
        Case("zookeeper-4712-no-digest", "no disk was stalled", WithoutStall),
        Case("zookeeper-4925", "a release with the fix", run => OnRelease(run, "3.8.6", "3.9.4")),
        Case("zookeeper-4925", "a sound server differs", run => HeldBy(run, "zookeeper-a-1", Carrier)),
        Case("zookeeper-2332", "another error", run => run.With<StartRefused>(refusal => refusal with { Error = "CRC failed" })),
        Case("kafka-15489", "a release with the fix", run => OnRelease(run, "3.6.0", "3.7.0")),
        Case("kafka-15489", "it reaches the other voters", run => run.With<FaultRequested>(request =>
            request.Fault == Fault.Isolate ? request with { From = [Peers.Clients] } : request)),
        Case("kafka-16164", "a release with the fix", run => OnRelease(run, "3.9.2", "4.0.0")),
        Case("kafka-16164", "more elections than returns", run => run with
        {
            Scenario = run.Scenario with { Expect = run.Scenario.Expect with { ElectionsAtMost = 0 } },
        }),
    ];

    [TestCase(Stray, "ZOOKEEPER-4712", "ZooKeeper 3.8.6", "ZooKeeper 3.9.3", "1 2")]
    [TestCase("zookeeper-4712-digest", "ZOOKEEPER-4712", "ZooKeeper 3.8.6", "ZooKeeper 3.9.3", "1 2")]
    [TestCase("zookeeper-4712-no-digest", "ZOOKEEPER-4712", "ZooKeeper 3.4.14", "ZooKeeper 3.9.3", "1 2")]
    [TestCase("zookeeper-2332", "ZOOKEEPER-2332", "ZooKeeper 3.8.6", "ZooKeeper 3.9.3", "2")]
    [TestCase("zookeeper-4925", "ZOOKEEPER-4925", "ZooKeeper 3.8.6", "ZooKeeper 3.9.4", "2 3")]
    [TestCase("kafka-15489", "KAFKA-15489", "Kafka 3.6.0", "Kafka 3.7.0", "1")]
    [TestCase("kafka-16164", "KAFKA-16164", "Kafka 3.9.2", "Kafka 4.0.0", "1")]
    public async Task Result_OfAKnownBug_NamesItAndItsFix(string run, string bug, string release, string fix, string steps)
    {
        var judgement = (await ReadAsync(run)).Judge();

        var summary = RunSummary.Of(judgement);

        var named = Failures(judgement).Select(found => (found.KnownBugs?.Single(), found.ReasonCode));
        Assert.That(named, Is.All.EqualTo((bug, "known-defect")));
        Assert.That(summary.Why, Does.StartWith($"This is {bug}, a known bug of {release}."));
        Assert.That(summary.Remedy, Does.StartWith($"Upgrade to {fix} "));
        Assert.That(string.Join(' ', summary.Steps), Is.EqualTo(steps));
    }

    [Test]
    public void Finders_AndTheTableOfBugs_HaveTheSameKeys() =>
        Assert.That(BugSighting.Finders.Keys, Is.EquivalentTo(KnownBug.Recognized.Select(bug => bug.Id)));

    [TestCaseSource(nameof(OtherCauses))]
    public async Task Failure_FromAnotherCause_IsNoKnownBug(string run, Func<RecordedRun, RecordedRun> edit)
    {
        var failures = Failures(edit(await ReadAsync(run)).Judge());

        Assert.That(failures, Is.Not.Empty);
        Assert.That(failures.Select(found => found.KnownBugs), Is.All.Null);
    }

    [TestCase(true)]
    [TestCase(false)]
    public async Task StrayWrites_WithOnlyOneSignOfTheLateWriter_AreNamed(bool hasStall)
    {
        var run = await ReadAsync(Stray);

        var edited = hasStall ? WithoutCrashes(run) : WithoutStall(run);

        Assert.That(edited.Find("invariants").KnownBugs, Is.EqualTo(["ZOOKEEPER-4712"]));
    }

    [TestCase(false, "ZOOKEEPER-4712")]
    [TestCase(true, null)]
    [TestCase(null, null)]
    public async Task ZnodeOnMostServers_AfterACarrierHasLed_IsStrayOnlyIfNeverAcknowledged(bool? acknowledged, string? bug)
    {
        var run = HeldBy(await ReadAsync(Stray), Carrier, "zookeeper-c-1").With<MemberRole>(role =>
            role is { Node: Carrier, Epoch: 3 } ? role with { Mode = MemberMode.Leader, Epoch = 4 } : role);

        Assert.That(WithAnswer(run, acknowledged).Find("znodes-agree").KnownBugs?.Single(), Is.EqualTo(bug));
    }

    [TestCase(0x1000000c5, true, "ZOOKEEPER-4712")]
    [TestCase(0x1000000c5, false, null)]
    [TestCase(0x200000005, true, null)]
    public async Task AcknowledgedZnode_MissingOnACarrier_IsOfTheBugOnlyWhereItsWriterCrashed(long czxid, bool crashed, string? bug)
    {
        var run = HeldBy(await ReadAsync(Stray), "zookeeper-a-1", "zookeeper-c-1").With<ZnodesCompared>(seen =>
            seen with { Differences = [seen.Differences[0] with { Acknowledged = true, Czxid = czxid }] });

        Assert.That((crashed ? run : WithoutCrashes(run)).Find("znodes-agree").KnownBugs?.Single(), Is.EqualTo(bug));
    }

    // zookeeper-c-1 catches up in epoch 2, and replays its log at the end.
    [TestCase(true, "ZOOKEEPER-4394")]
    [TestCase(false, null)]
    public async Task WrongDigest_InWhatACatchUpLogged_IsOfARepeatedDifferenceIfLaterOnesAreRight(bool recovers, string? bug)
    {
        var run = WithDigests(await ReadAsync("zookeeper-4712-digest"), line => line with
        {
            Node = "zookeeper-c-1",
            Text = recovers && line.Text.Contains("First digest", StringComparison.Ordinal)
                ? $"[main] [9 times] Message: Digests are not matching. Last value:{0x200000014}"
                : $"[main] Digests are not matching. Value is Zxid. Value:{0x200000009}",
        });

        Assert.That(run.Find("invariants").KnownBugs?.Single(), Is.EqualTo(bug));
    }

    [TestCase(0x200000009, "ZOOKEEPER-4394")]
    [TestCase(0x200000008, null)]
    [TestCase(0x200000015, null)]
    public async Task WrongDigest_InAReplay_IsOfARepeatedDifferenceOnlyInsideThat(long zxid, string? bug)
    {
        var run = WithZxid(await ReadAsync("zookeeper-4712-digest"), zxid).With<RepeatedError>(error => error with
        {
            Node = Carrier,
            Text = $"{0x200000014}(highestZxid) > {0x200000009}(next log) for type 5",
        });

        Assert.That(run.Find("invariants").KnownBugs?.Single(), Is.EqualTo(bug));
    }

    [Test]
    public async Task Result_OfDivergedServers_NamesTheOneThatStandsAloneAndTheStep()
    {
        var judgement = OnRelease(await ReadAsync(Stray), "3.8.6", "3.9.3").Judge();

        var summary = RunSummary.Of(judgement);

        Assert.That(summary.Sentence, Does.StartWith($"{Carrier} differs from the other ZooKeeper servers in 1 znode."));
        Assert.That(summary.Sentence, Does.EndWith("from the first write after step 2."));
        Assert.That(summary.Steps, Is.EqualTo([2]));
        Assert.That(summary.Timeline[^1].Text, Does.EndWith($"/8: only on {Carrier}"));
    }

    [TestCase("3.8.6", "Try ZooKeeper 3.9.4,")]
    [TestCase("3.9.4", "No setting is at fault. Report this")]
    public async Task Advice_ForAnUnknownBug_NamesOnlyANewerRelease(string version, string advice)
    {
        var run = WithZxid(await ReadAsync(Stray), 0x200000009);
        var topology = run.Scenario.Topology;

        topology = topology with { ZooKeeper = topology.ZooKeeper! with { Version = version } };

        Assert.That((run with { Scenario = run.Scenario with { Topology = topology } }).Find("invariants").Remedy, Does.Contain(advice));
    }

    private static Task<RecordedRun> ReadAsync(string run) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "KnownBugs", run, "history.jsonl.gz"));

    private static TestCaseData Case(string run, string what, Func<RecordedRun, RecordedRun> edit) =>
        new TestCaseData(run, edit).SetArgDisplayNames(run, what);

    private static List<Finding> Failures(Judgement judgement) =>
        [.. judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed)];

    private static RecordedRun OnRelease(RecordedRun run, string own, string other) =>
        run.With<LogLine>(line => line with { Text = line.Text.Replace(own, other, StringComparison.Ordinal) });

    private static RecordedRun HeldBy(RecordedRun run, params string[] servers) => run.With<ZnodesCompared>(seen => seen with
    {
        Differences = [.. seen.Differences.Select(znode => znode with { Copies = servers.ToDictionary(name => name, _ => "v0") })],
    });

    private static RecordedRun WithAnswer(RecordedRun run, bool? acknowledged) => run.With<ZnodesCompared>(seen =>
        seen with { Differences = [.. seen.Differences.Select(znode => znode with { Acknowledged = acknowledged })] });

    private static RecordedRun WithDigests(RecordedRun run, Func<LogLine, LogLine?> edit) =>
        run.With<LogLine>(line => line.Sign == LogSign.DigestMismatch ? edit(line) : line);

    private static RecordedRun WithZxid(RecordedRun run, long zxid) => WithDigests(run, line =>
        line with { Text = line.Text.Replace($"{0x200000001}", $"{zxid}", StringComparison.Ordinal) });

    private static RecordedRun WithoutCrashes(RecordedRun run) =>
        run.With<LogLine>(line => line.Sign == LogSign.NodeError ? null : line);

    private static RecordedRun WithoutStall(RecordedRun run) => Without(run, Fault.StallDisk, Fault.ReleaseDisk);

    private static RecordedRun Without(RecordedRun run, params Fault[] faults) => run
        .With<FaultRequested>(request => faults.Contains(request.Fault) ? null : request)
        .With<FaultApplied>(effect => faults.Contains(effect.Fault) ? null : effect);
}
