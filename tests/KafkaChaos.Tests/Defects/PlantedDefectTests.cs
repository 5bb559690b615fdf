using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Defects;

/// <summary>Checks fail on their own subject. The runs in this folder are of releases with a planted defect.</summary>
internal sealed class PlantedDefectTests
{
    private const string Sound = "Promises/format-17";

    [Test]
    public async Task Locks_YoungSessionsExpireInAnElection_Fails()
    {
        var locks = (LockFact)Find(await ReadAsync("Defects/early-expiry"), "locks")!.Fact!;

        Assert.That(locks.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(locks.Violations.Count(found => found.Kind == LockViolationKind.EarlyExpiry), Is.EqualTo(3));
    }

    [Test]
    public async Task Invariants_ControllersHaltOnATruncation_LeadsTheFailure()
    {
        var lead = LeadFinding.Of((await ReadAsync("Defects/controllers-halt")).Judge())!;

        Assert.That((lead.Property, lead.Verdict), Is.EqualTo(("invariants", Verdict.Failed)));
        Assert.That(lead.Nodes, Is.EqualTo((string[])["combined-a-1", "combined-c-1"]));
    }

    [TestCase(Fault.Kill, NodeKind.ZooKeeper, true)]
    [TestCase(Fault.PowerOff, NodeKind.ZooKeeper, true)]
    [TestCase(Fault.Wipe, NodeKind.Kafka, true)]
    [TestCase(Fault.Wipe, NodeKind.ZooKeeper, false)]
    public async Task Invariants_DigestMismatch_FailsUnlessAVoterLostData(Fault fault, NodeKind hit, bool fails)
    {
        var run = await ReadAsync(Sound);
        var nodes = run.Scenario.Topology.Nodes;
        var step = run.History.Of<FaultRequested>().First();
        var reporter = nodes.First(node => node.Kind == NodeKind.ZooKeeper).Name;
        HistoryEvent[] events =
        [
            .. run.History.Events.TakeWhile(recorded => recorded is not FaultRequested),
            step with { Fault = fault, Nodes = [nodes.Last(node => node.Kind == hit).Name] },
            new LogLine(reporter, LogSign.DigestMismatch, "") { At = run.History.Latest },
        ];

        var trial = Trials.Prepare(run.Scenario, PlantedHarm.WithEvents(run, events).History).Trial;

        Assert.That(Invariants.Check(trial).Any(), Is.EqualTo(fails));
    }

    [TestCase("Message:Digests are not matching. Value is Zxid. Value:4294967349", LogSign.DigestMismatch)]
    [TestCase("Committing zxid 0x20000000b but next pending txn 0x20000000a", LogSign.UnmatchedCommit)]
    [TestCase("Digests are matching for Zxid: 100000080, Digest in log and actual tree: 5", null)]
    public void LogSigns_OfZooKeepersOwnChecks_AreFound(string text, LogSign? sign) => Assert.That(
        LogSigns.Read(NodeKind.ZooKeeper, $"2027-01-01T22:15:35.947000000Z {text}")?.Sign, Is.EqualTo(sign));

    [TestCase("Defects/controllers-halt", 125, Verdict.Failed)]
    [TestCase("Defects/controllers-halt", 129, Verdict.Passed, Description = "It was not acknowledged.")]
    [TestCase("Members/site-back-safely-kraft", 5, Verdict.Passed, Description = "A rebuild followed.")]
    public async Task MetadataLoss_LogLacksAnEarlierWrite_FailsIfItWasOwed(string name, long sequence, Verdict verdict)
    {
        var run = (await ReadAsync(name)).With<QuorumRead>(read => read with { Missing = [sequence] });

        Assert.That(Find(run, "metadata-loss")!.Verdict, Is.EqualTo(verdict));
    }

    [TestCase(new long[] { 0, 1, 2, 1, 3, 4, 5, 6 }, false, new long[0])]
    [TestCase(new long[] { 1, 2, 5, 6 }, false, new long[] { 0, 3, 4 })]
    [TestCase(new long[] { 2, 3, 5, 6 }, true, new long[] { 4 })]
    [TestCase(new long[] { 1, 5, 6 }, true, new long[0], Description = "The snapshot ends with a late write.")]
    [TestCase(new long[] { 6 }, true, new long[0])]
    public void Probe_OfSevenWrites_MissesOnlyWhatNoSnapshotHides(long[] logged, bool isFromSnapshot, long[] missing) =>
        Assert.That(MetadataProbe.FindMissing([0, 1, 2, 3, 4, 5, 6], [.. logged], isFromSnapshot), Is.EqualTo(missing));

    [TestCase("aborted-read")]
    [TestCase("consumed-aborted")]
    public async Task ChecksOfFailedSends_UntilOneFails_AreNotTested(string check)
    {
        var run = await ReadAsync(Sound);
        var last = run.History.Of<SendOperation>().Last();
        var refused = last with { Sequence = last.Sequence + 1, Outcome = Outcome.Failed, Offset = null, Error = "no" };
        var events = run.History.Events.SelectMany(sent => sent == last ? new[] { sent, refused } : [sent]);

        Assert.That(Find(run, check)!.IsSkipped, Is.True);
        Assert.That(Find(PlantedHarm.WithEvents(run, events), check)!.HasPassed, Is.True);
    }

    [Test]
    public async Task Summary_DamagedDataBesideAPredictedOutage_LeadsWithTheData()
    {
        var run = await ReadAsync("Outages/replays/hall-comes-back");
        run = run with { Scenario = run.Scenario with { Expect = new() { RecoversByItself = true } } };
        var replica = run.History.Of<ReplicaLog>().First(log => log.Blocks is [_, ..]);
        var other = replica with { Blocks = [.. replica.Blocks!.Select(block => block with { Digest = "other" })] };
        var read = run.History.Of<ReadRecord>().Last();
        var events = run.History.Events.SelectMany(recorded => recorded switch
        {
            _ when recorded == replica => [other],
            _ when recorded == read => [read, read with { Offset = read.Offset + 1 }],
            ReadEnded end when (end.Topic, end.Partition) == (read.Topic, read.Partition) =>
                [end with { EndOffset = end.EndOffset + 1 }],
            _ => new[] { recorded },
        });
        var damaged = PlantedHarm.WithEvents(run, events);

        var summary = RunSummary.Of(damaged.Judge());

        Assert.That(run.Judge().Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(summary.Check, Is.EqualTo("replicas-agree"), summary.Sentence);
        Assert.That(summary.Sentence, Does.Contain(Find(damaged, "duplicated")!.Brief!));
    }

    private static Finding? Find(RecordedRun run, string check) =>
        run.Judge().Findings.SingleOrDefault(finding => finding.Property == check);

    private static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", name, "history.jsonl.gz"));
}
