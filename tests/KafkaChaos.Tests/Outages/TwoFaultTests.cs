using System.Net;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Real runs of two faults at once. The terminal alone must tell the right cause of each.</summary>
internal sealed class TwoFaultTests
{
    private const string SmallSurvivor = "disk-fails-and-survivor-is-too-small";
    private const string StartBeforeDns = "kraft-starts-before-dns";

    [Test]
    public async Task BrokerThatDies_WhileReplicasMove_LeavesTooFewInSync()
    {
        var (summary, text) = await ResultAsync("broker-dies-while-replicas-move");

        Assert.That(summary.Sentence, Does.StartWith("Writing to orders/0 and orders/1 stopped").And.EndWith("You allow 12 s."));
        Assert.That(
            summary.Why,
            Does.Match(@"^Without kafka-b-1, orders/\d had 1 of 2 replicas, but acks=all needs 2")
                .And.Contain("kafka-c-1 was still copying"));
        Assert.That(summary.Steps, Is.EqualTo((int[])[2]));
        Assert.That(summary.Remedy, Does.Contain("replication to 3"));
        Assert.That(text, Does.Match(@"kafka-a-1 logged ""NotEnoughReplicasException[^""]*"" \d+ times"));
    }

    [Test]
    public async Task SlowLink_OfTheBrokerThatInheritsAll_IsToldWithTheDeadBroker()
    {
        var (summary, text) = await ResultAsync(SmallSurvivor);

        Assert.That(summary.Sentence, Does.Match(@"^Consumers got records up to [\d.]+ s late\. You allow 8 s\.$"));
        Assert.That(
            summary.Why,
            Is.EqualTo("kafka-b-1 was down, so kafka-a-1 took over 2 partitions, but had 12.8 Mbit/s to send over a link of 10 Mbit/s."));
        Assert.That(summary.Steps, Is.EqualTo((int[])[1, 2]));
        Assert.That(text, Does.Contain("kafka-b-1 exited: \"IOException: No space left on device\""));
    }

    [Test]
    public async Task Broker_ThatIsKilledAgainOnASlowDisk_IsOutUntilTheRelease()
    {
        var (summary, text) = await ResultAsync("killed-again-during-recovery");

        Assert.That(summary.Sentence, Does.Match(@"^No fault hit the quorum, which controller-a-1 leads\. Producers waited up to \d"));
        Assert.That(text, Does.Match(@"step 1 slowed the disk .* step 2 hard-restarted .* step 3 hard-restarted kafka-c-1"));
        Assert.That(text, Does.Match(@"kafka-c-1 was ready, 2\d(\.\d)? s after its start during the disk slowdown"));
    }

    [Test]
    public async Task Nodes_ThatStartWithoutTheirNames_AreQuotedAndNotSaidToAwaitASession()
    {
        var (summary, text) = await ResultAsync(StartBeforeDns);

        Assert.That(summary.Why, Does.EndWith("did not get ready during the name failure: it kept logging UnknownHostException."));
        Assert.That((summary.Remedy, string.Join(' ', summary.Steps)), Is.EqualTo((Remedies.ResolveNamesFirst, "1 2")));
        Assert.That(text, Does.Match(@"logged ""UnknownHostException: combined-\w-1"" \d{3} times").And.Not.Contain("session"));
    }

    [Test]
    public async Task OldSession_ThatNoLogConfirms_IsOnlyLikely()
    {
        var run = await ReadAsync("killed-again-during-recovery");
        var withoutLogs = run with { History = new History(run.History.Events.Where(happened => happened is not RepeatedError)) };

        Assert.That(run.Judge().Impact!.Stalls[0].Why, Does.Contain("and could not register again before its old session ended"));
        Assert.That(withoutLogs.Judge().Impact!.Stalls[0].Why, Does.Contain("and probably could not register again"));
    }

    [Test]
    public async Task Shutdown_ThatHandsOverToADeafBroker_IsPartOfTheCause()
    {
        var (summary, text) = await ResultAsync("new-leader-never-hears-of-it");

        Assert.That(summary.Sentence, Does.Match(@"^Writing to orders/0 stopped for [\d.]+ s\. You allow 8 s\.$"));
        Assert.That(
            summary.Why,
            Is.EqualTo("kafka-c-1 was down, so kafka-b-1 was to take over orders/0, but was cut off from the quorum. "
                + "Its session of 18 s had to expire."));
        Assert.That((summary.Remedy, string.Join(' ', summary.Steps)), Is.EqualTo((Remedies.ShortenSession(isKRaft: true), "1 2")));
        Assert.That(text, Does.Contain("step 1 isolated kafka-b-1 from controller-a-1").And.Contain("step 2 stopped kafka-c-1"));
    }

    [Test]
    public async Task Voters_WithoutTheirLogs_LoseTheMetadataAndNotProvablyTheRecords()
    {
        var (summary, text) = await ResultAsync("zookeeper-logs-not-on-the-volume");

        Assert.That(summary.Sentence, Does.Contain("metadata").And.Contain("was not back when the run ended"));
        Assert.That(summary.Why, Does.StartWith("After the file damage, the voters started without their latest data."));
        Assert.That(summary.Remedy, Is.EqualTo(Remedies.RestoreVoterData));
        Assert.That(text, Does.Contain("Records lost: unknown").And.Contain("Invalid cluster.id").And.Not.Contain("undo"));
    }

    [Test]
    public async Task Broker_ThatStopsAfterZooKeeper_MeetsItsOldSession()
    {
        var (summary, text) = await ResultAsync("zookeeper-stops-before-kafka");

        Assert.That(summary.Sentence, Does.EndWith("KafkaChaos had to restart kafka-lab-1, which takes a supervisor in production."));
        Assert.That(summary.Why, Does.Match(@"^kafka-lab-1 led payments/\d, but could not register again before its old session ended"));
        Assert.That((summary.Remedy, string.Join(' ', summary.Steps)), Is.EqualTo((Remedies.StopBrokersFirst, "1 2")));
        Assert.That(text, Does.Match(@"kafka-lab-1 exited \d+ times: ""NodeExistsException"));
    }

    [Test]
    public async Task Quorum_ThatReturnsWithTheStartOfAnotherVoter_DidNotSurvive()
    {
        var (summary, text) = await ResultAsync("voter-is-cut-off-while-another-is-dead");

        Assert.That(summary.Check, Is.EqualTo("quorum"));
        Assert.That(summary.Sentence, Does.StartWith("The quorum did not survive the network partition of combined-eu2-1"));
        Assert.That(text, Does.Match(@"step 1 killed .* step 3 isolated .* step 4 started .* the quorum took writes again"));
    }

    [Test]
    public async Task Writing_ThatReturnsPartitionByPartition_DidNotAllStopForTheLongestTime() => Assert.That(
        (await ReadAsync("voter-is-cut-off-while-another-is-dead")).Judge().Outage,
        Does.Contain("All writing stopped until the undo (up to 19.8 s)."));

    [Test]
    public async Task Records_LostInAnOrderlyHandover_AreNotBlamedOnALaterFault()
    {
        var (summary, text) = await ResultAsync("disk-fills-during-a-patch");

        Assert.That(summary.Why, Does.StartWith("With acks=1").And.Contain("kafka-use1-1").And.Not.Contain(" of the 4 "));
        Assert.That(summary.Steps, Is.EqualTo((int[])[1]));
        Assert.That(text, Does.Not.Contain("unexplained"));
        Assert.That(summary.Sentence, Does.Match(@"^4 of 7,761 .* lost\. .*22\.7 s\. You allow 10 s\.$"));
    }

    [Test]
    public async Task Records_ThatWentInTwoWays_HaveBothInTheWhy()
    {
        var (summary, _) = await ResultAsync("last-replica-is-wiped");

        Assert.That(summary.Why, Does.StartWith("Only kafka-rack1-1 had them"));
        Assert.That(
            summary.Why,
            Does.EndWith("176 of the 508 had reached a follower, which had to drop its copies when kafka-rack1-1 led again."));
        Assert.That(summary.Remedy, Does.Contain("explain"), "with min.insync.replicas 2, the empty broker would lead all the same");
    }

    [Test]
    public async Task UncleanElection_OfAFollowerThatWakesUp_HasItsResumeInTheTimeline()
    {
        var (summary, text) = await ResultAsync("follower-hangs-and-leader-dies");

        Assert.That(summary.Why, Does.StartWith("kafka-ams-1 became the leader of 2 partitions").And.Contain("unclean"));
        Assert.That(text, Does.Match("step 1 paused .* left the ISR .* step 2 killed .* step 3 resumed kafka-ams-1"));
        Assert.That((await ReadAsync("follower-hangs-and-leader-dies")).Judge().Impact!.Stalls[0].Why, Does.Not.Contain("may lead"));
    }

    [Test]
    public async Task Broker_WhoseErrorDoesNotNameZooKeeper_IsStillKeptOutByTheNameFailure()
    {
        var (summary, _) = await ResultAsync("broker-restarts-without-zookeepers-name");

        Assert.That(summary.Why, Does.Contain("kafka-mtl-1 did not get ready during the name failure").And.Not.Contain("controller"));
        Assert.That((summary.Remedy, string.Join(' ', summary.Steps)), Is.EqualTo((Remedies.ResolveNamesFirst, "1 2")));
    }

    [Test]
    public async Task Leader_ThatWaitsForItsDiskWithoutAQuorum_IsToldWithThatQuorum() => Assert.That(
        (await ResultAsync("disk-stalls-during-a-patch")).Summary.Why,
        Does.Contain("but waited for its disk.").And.Contain("The quorum needs a majority of its 3 voters"));

    [TestCase(SmallSurvivor)]
    [TestCase(StartBeforeDns)]
    public async Task Story_InEveryReport_IsTheSame(string name)
    {
        var run = await ReadAsync(name);
        var (judgement, summary) = (run.Judge(), RunSummary.Of(run.Judge()));
        string[] parts =
            [summary.Sentence.Split(". ")[0], summary.Why!, summary.Remedy!, .. summary.Timeline.Select(entry => entry.Text)];
        var entry = new BatchEntry(name, [new(1, BatchOutcomes.Of(judgement), summary, TimeSpan.Zero, judgement.WithoutTrial())]);

        var page = WebUtility.HtmlDecode(Regex.Replace(RunPage.Of(run, judgement), "<[^>]*>", "")).Replace('\u00A0', ' ');
        var junit = JUnitReport.Of(new BatchResult("suite", default, TimeSpan.Zero, [entry], IsCancelled: false));
        Assert.That(parts.Where(part => !page.Contains(part, StringComparison.Ordinal)), Is.Empty);
        Assert.That(parts.Where(part => !WebUtility.HtmlDecode(junit).Contains(part, StringComparison.Ordinal)), Is.Empty);
        Assert.That(entry.Lines, Is.SupersetOf([summary.Sentence, summary.Why, summary.Remedy]));
    }

    [Test]
    public async Task Story_OfAVerdictFile_IsThatOfItsRun()
    {
        var judgement = (await ReadAsync(SmallSurvivor)).Judge();
        var file = Path.GetTempFileName();
        try
        {
            await VerdictFile.WriteAsync(file, judgement, CancellationToken.None);

            Assert.That(Printed(await VerdictFile.ReadAsync(file, CancellationToken.None)), Is.EqualTo(Printed(judgement)));
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Test]
    public async Task AcknowledgedRecords_JustAfterTheChangeOfLeader_AreExplained() =>
        Assert.That((await StoredOutages.JudgeAsync("deposed-leader-goes-on")).Impact!.UnexplainedRecords, Is.Zero);

    private static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadAsync(Path.Combine("two-faults", name));

    /// <returns>The summary, and what the terminal shows in one line.</returns>
    private static async Task<(RunSummary Summary, string Text)> ResultAsync(string name)
    {
        var judgement = (await ReadAsync(name)).Judge();
        return (RunSummary.Of(judgement), Brevity.Cut(Printed(judgement), int.MaxValue));
    }

    private static string Printed(Judgement judgement)
    {
        using var terminal = new StringWriter();
        ResultConsole.Write(StandardOutput.Plain(terminal), judgement, "runs/20270101T000000Z-a-scenario-with-a-long-name/report.html");
        return terminal.ToString();
    }
}
