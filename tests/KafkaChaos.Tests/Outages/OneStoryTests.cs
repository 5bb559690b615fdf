using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>The timeline of a result backs what its sentences say, and a pass tells how close it came.</summary>
internal sealed class OneStoryTests
{
    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Timeline_OfAStoredRun_HasEveryStepThatItsWhyRestsOnOrThatIsNamed(string history)
    {
        var summary = RunSummary.Of(await StoredOutages.JudgeHistoryAsync(history));

        Assert.That(summary.Timeline.Select(entry => entry.Step + 1), Is.SupersetOf(CitedSteps(summary)));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Result_OfAStoredRun_ShowsEveryCitedStep(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var summary = RunSummary.Of(judgement);

        // A terminal has no room for a long series. It must show the steps that are named, and the one that did the harm.
        var harm = summary.Why is null ? [] : summary.Trail?.Steps.Take(1).Select(step => step + 1) ?? [];
        var cited = StepsIn($"{summary.Sentence} {summary.Why} {summary.Remedy}").Union(harm).ToList();
        var result = new ResultDocument(judgement).Brief("report.html");

        var events = result.Blocks.OfType<Block.List>().SelectMany(list => list.Items);
        var text = string.Join('\n', result.Quote());
        Assert.That(events.SelectMany(entry => StepsIn(entry.Text.Text)), Is.SupersetOf(cited), text);
        Assert.That(new[] { summary.Sentence, summary.Why, summary.Remedy }.OfType<string>(), Has.None.EndsWith("…"), text);
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task QuotedError_OfAStoredRun_NamesNoOtherPartitionThanTheWhy(string history)
    {
        var summary = RunSummary.Of(await StoredOutages.JudgeHistoryAsync(history));

        var named =
            from quote in Quotes(summary)
            from partition in Regex.Matches(quote, @"[Pp]artition (\S+)-(\d+)\b")
            select $"{partition.Groups[1]}/{partition.Groups[2]}";
        Assert.That(named, Has.All.EqualTo(summary.Trail?.Partition));
    }

    // imports/4 waits from 10 s to 30 s. kafka-a-1 leads it, kafka-b-1 is the cause, and controller-c-1 a bystander.
    [TestCase("kafka-a-1", "NotEnoughReplicasException: partition imports-4", 12, 16, "partition imports-4")]
    [TestCase("kafka-a-1", "NotEnoughReplicasException: partition imports-5", 12, 16, "\"NotEnoughReplicasException\"")]
    [TestCase("kafka-a-1", "IOException: Connection failed", 12, 16, null)]
    [TestCase("kafka-a-1", "IOException: Connection failed", 12, 29, "IOException")]
    [TestCase("kafka-b-1", "IOException: Connection failed", 12, 16, "IOException")]
    [TestCase("kafka-b-1", "IOException: Connection failed", 29, 39, null)]
    [TestCase("controller-c-1", "IOException: Connection failed", 12, 29, null)]
    public async Task Error_ByItsPartitionNodeAndTime_IsQuotedOnlyIfItBelongsToTheFocus(
        string node, string text, int from, int until, string? quote)
    {
        var stored = (await StoredOutages.JudgeAsync("roll-strict-topic")).Trial!;
        var error = new RepeatedError(node, text, 20, Seconds(until)) { At = Seconds(from), Name = text.Split(':')[0] };
        var events = stored.History.Events.Where(seen => seen is not RepeatedError).Append(error);
        var trial = new Trial(stored.Scenario, new History(events), stored.Expect);
        var focus = new Focus(new(Seconds(10), Seconds(30)), new([0], ["kafka-b-1"], "imports/4"), null);

        var line = new NodeHappenings(trial, focus).All().SingleOrDefault();

        Assert.That(trial.Timeline.LeaderOf(trial.Timeline.PartitionOf("imports", 4), Seconds(20)), Is.EqualTo("kafka-a-1"));
        Assert.That(line?.Text, quote is null ? Is.Null : Does.Contain(quote));
    }

    [Test]
    public async Task Timeline_QuorumIsLostTwiceAndTheSameVoterWins_HasBothElections()
    {
        var timeline = RunSummary.Of(await StoredOutages.JudgeAsync("quorum-lost-twice")).Timeline;

        var elections = timeline.Where(entry => entry.Text.Contains("the quorum's leader", StringComparison.Ordinal));

        Assert.That(elections.Select(entry => Math.Round(entry.At.TotalSeconds)), Is.EqualTo([31, 47]));
    }

    [TestCase("Outages/quorum-lost-twice", "the quorum was lost 2 times by 40.")]
    [TestCase("Outages/two-voters-restart", "the quorum was lost 2 times")]
    [TestCase("Outages/roll-strict-topic", "for partition imports-4")]
    [TestCase("Defects/early-isr", "step 2 powered off kafka-a-1")]
    public async Task Timeline_OfAStoredRun_HasTheEventThatItsSentenceIsAbout(string run, string words)
    {
        var summary = RunSummary.Of(await StoredOutages.JudgeHistoryAsync($"{run}/history.jsonl.gz"));

        Assert.That(summary.Timeline.Select(entry => entry.Text), Has.Some.Contain(words));
    }

    [Test]
    public async Task Timeline_HarmCameInALaterTurnOfARoll_KeepsThatTurnFirst()
    {
        var judgement = await StoredOutages.JudgeAsync("roll-strict-topic");
        var focus = new Focus(new(Seconds(28.7), Seconds(32.4)), new([0], ["kafka-b-1"], "imports/4"), null);

        var timeline = IncidentTimeline.Of(judgement.Trial!, judgement, focus);

        Assert.That(timeline.Where(entry => entry.Rank == 0).Select(entry => entry.Text), Has.Some.Contain("kafka-b-1"));
    }

    [TestCase("roll-without-waiting", @"^The ISR of \d+ partitions fell to 1, below its minimum\. Brokers refused writes at least 133 times\.")]
    [TestCase("offsets-wiped", @"The ISR fell to its minimum of 2\.$")]
    public async Task Pass_TheIsrFellToItsMinimumOrBelow_SaysSo(string run, string pattern) =>
        Assert.That((await StoredOutages.JudgeAsync(run)).Summary!.Sentence, Does.Match(pattern));

    [Test]
    public async Task Pass_BrokersRefusedWrites_SaysSoInItsLineOfABatch()
    {
        var judgement = (await StoredOutages.JudgeAsync("roll-without-waiting")).WithoutTrial();

        Assert.That(Remarks.Line(judgement), Does.Contain("refused writes at least 133 times"));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Pass_NoIsrShrank_SaysNothingOfIt(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var shrank = judgement.Trial!.History.Of<PartitionState>().GroupBy(state => (state.Topic, state.Partition))
            .Any(states => states.Zip(states.Skip(1)).Any(change => change.Second.InSync.Count < change.First.InSync.Count));

        Assert.That(shrank || !judgement.Summary!.Sentence.Contains(" fell to ", StringComparison.Ordinal));
    }

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    private static IEnumerable<string> Quotes(RunSummary summary) =>
        summary.Timeline.Select(entry => entry.Text).Where(text => text.Contains(" logged \"", StringComparison.Ordinal));

    // The words are read, too, so that a sentence can't name a step behind the back of the typed values.
    private static List<int> CitedSteps(RunSummary summary) =>
        [.. StepsIn($"{summary.Sentence} {summary.Why} {summary.Remedy}").Union(summary.Why is null ? [] : summary.Steps)];

    private static IEnumerable<int> StepsIn(string text) =>
        from list in Regex.Matches(text, @"\b[Ss]teps? (?<step>\d+)(?:(?:, | and )(?<step>\d+))*")
        from step in list.Groups["step"].Captures
        select int.Parse(step.Value, CultureInfo.InvariantCulture);
}
