using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Outages;

/// <summary>Lanes and timelines never contradict the history.</summary>
internal sealed class PictureTests
{
    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.SampledHistories)), BothTiers]
    [Slow]
    public async Task LanesAndLines_OfAStoredRun_AreInItsHistory(string history)
    {
        var run = await ReadAsync(history);
        var (raw, judgement) = (new RawRun(run), run.Judge());
        var trial = judgement.Trial!;
        var page = RunData.Of(trial);

        // A result chooses a few lines, and may quote a check's evidence. The live page has all changes.
        var quoted = judgement.Findings.SelectMany(finding => finding.Evidence).Select(evidence => evidence.Text).ToHashSet();
        var chosen = RunSummary.Of(judgement).Timeline.Where(entry => !quoted.Contains(entry.Text));
        var whole = new Focus(new(TimeSpan.Zero, run.History.Latest), new([], []), null);
        var changes = new ClusterHappenings(trial, whole).Changes().Concat(new StepHappenings(trial, whole).Steps());
        (TimeSpan At, string Text, TimeSpan Blur)[] lines =
        [
            .. chosen.Select(entry => (entry.At, entry.Text, TimeSpan.Zero)),
            .. changes.Select(change => (change.At, change.Text, TimeSpan.Zero)),
            .. from line in StoryLines.Of(page, trial)
               where !line.Text.EndsWith("from here on", StringComparison.Ordinal)
               from sentence in Regex.Replace(line.Text, "\".*?\"", "\"error\"").Split(". ")
               select (TimeSpan.FromMilliseconds(line.At), sentence, S(0.1)),
        ];

        var untrue = lines.Where(line => !new LineOracle(raw, line.At, line.Text, line.Blur).IsTrue())
            .Select(line => $"{line.At.TotalSeconds} s {line.Text}");
        Assert.That(untrue.Concat(new LaneOracle(raw, page).Contradictions()).ToList(), Is.Empty);
        if (page.Service?.Inputs is { } inputs && judgement.Impact!.Service is { } result)
        {
            Assert.That(
                (inputs.Lost.Sum(), inputs.Stuck.Sum(), inputs.Duplicated.Sum(), inputs.Refused.Sum()),
                Is.EqualTo((result.Lost ?? 0, result.Stuck, result.Duplicated ?? 0, result.Refused)));
        }
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.SampledHistories)), BothTiers]
    public async Task DelaysAndLosses_OfAStoredRun_AreThoseOfItsResult(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var trial = judgement.Trial!;

        var page = RunData.Of(trial, most: int.MaxValue);

        // The picture ends with the load, and a record may wait longer.
        var waits = trial.Consumption.Delays.SelectMany(delays => delays.LongestBetweenSteps).Append(default).ToList();
        var least = waits.Where(wait => wait.To.TotalMilliseconds <= page.Load.To).Max(wait => wait.Length.TotalMilliseconds);
        var drawn = page.Readers.SelectMany(reader => reader.Delay).Max() ?? 0;
        Assert.That(drawn, Is.InRange(least - 1, waits.Max(wait => wait.Length.TotalMilliseconds) + 1));

        // The lanes have only the records of KafkaChaos's own producers.
        if (judgement.Impact is { LostRecords: { } lost, Service: null } && !trial.History.Of<TopicPrefilled>().Any())
        {
            Assert.That(page.Partitions.Sum(partition => partition.Lost), Is.EqualTo(lost));
        }
    }

    [Test]
    public void Timeline_PreferredLeaderReturnsSoonAfterAFailover_TellsEachTurn()
    {
        var story = Quiet().Do(19, Fault.Kill, A).Lead(20, 2, [2, 3], partition: 1).Lead(20.3, 3, [2, 3])
            .Lead(20.6, 3, [1, 2, 3]).Lead(20.9, 1, [1, 2, 3]).Lead(21, 2, [1, 2, 3], partition: 1)
            .SetOnBrokers("auto.leader.rebalance.enable", "false");

        Assert.That(LiveLines(story).Skip(2), Is.EqualTo((string[])
        [
            "20.3 s kafka-a-1 left the ISR of 2 partitions",
            "20.3 s kafka-c-1 became the leader of orders/0",
            "20.6 s kafka-a-1 joined the ISR of orders/0",
            "20.9 s kafka-a-1 took over orders/0 by a preferred election",
            "21.0 s kafka-a-1 joined the ISR of orders/1",
        ]));
    }

    [Test]
    public void Lane_FirstStartAfterAPowerLossFails_HasPowerAndBothStarts() => Assert.That(
        RunData.Of(SecondStart().Trial).States[A].Where(change => change.At >= 19_000).Select(change => $"{change.At} {change.State}"),
        Is.EqualTo((string[])["19000 dark", "25000 dead", "26000 starting", "30000 dead", "31000 starting", "35000 up"]));

    [TestCase(32, ", probably because its old ZooKeeper session had not expired")]
    [TestCase(22, " (exit code 1)")]
    public void LiveTimeline_BrokerExitsAtItsStart_BlamesOnlyASessionThatStood(int expired, string reason)
    {
        var story = SecondStart();
        story.Add(new BrokerRegistration(1, S(expired), false, null) { At = S(expired) });

        Assert.That(
            LiveLines(story).Last(),
            Is.EqualTo($"30.0 s kafka-a-1 exited{reason}, and KafkaChaos restarted it"));
    }

    [Test]
    public async Task Timeline_StepsNameSites_NamesTheSame()
    {
        var trial = (await ReadAsync("Members/rebuilt-from-a-stale-voter/history.jsonl.gz")).Judge().Trial!;

        var steps = new StepHappenings(trial, Focus.OfPass(trial)).Steps().Select(step => step.Text);

        Assert.That(steps, Does.Contain("step 1 isolated site dc1 from site dc2").And.None.Contain("zone"));
    }

    [TestCase("planned-stop-meets-damaged-voter", 32.4, Description = "the repair of the third voter was not needed")]
    [TestCase("names-vanish-after-the-kill", 54.6, Description = "the voters needed their names, too")]
    public async Task QuorumReturn_SeveralUndos_CountsFromTheOneThatFreedAMajority(string outage, double expected)
    {
        var outcome = (await StoredOutages.JudgeAsync(outage)).Trial!.QuorumOutcomes[^1];

        Assert.That(outcome.UndoBehind(outcome.FirstAccepted!.At).TotalSeconds, Is.EqualTo(expected).Within(0.1));
    }

    private static Story SecondStart()
    {
        var story = Quiet().Do(19, Fault.PowerOff, A).Do(25, Fault.PowerOn, A);
        story.Change<FaultApplied>(on => on.Fault == Fault.PowerOn, on => on with { Effect = S(31), Seen = S(35), At = S(35) });
        story.Add(new NodeProcess(A, ProcessChange.Started, "running") { At = S(26) });
        story.Add(new NodeProcess(A, ProcessChange.Exited, "exit code 1") { At = S(30), ExitCode = 1 });
        story.Add(new NodeProcess(A, ProcessChange.Started, "running") { At = S(31) });
        story.Add(new BrokerRegistration(1, S(35), true, 99) { At = S(35) });
        return story;
    }

    private static IEnumerable<string> LiveLines(Story story)
    {
        var timeline = new GrowingTimeline(story.Scenario);
        story.Events.OrderBy(seen => seen.At).ToList().ForEach(timeline.Add);
        return timeline.Lines.Select(line => $"{line.At} {line.Text}").Reverse();
    }

    private static Task<RecordedRun> ReadAsync(string history) =>
        StoredOutages.ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history));
}
