using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A time beyond its bound, on a machine that kept somebody waiting.</summary>
internal sealed class StarvationTests
{
    // What the story keeps none of: its quorum serves again after 0.59 s, its leaders come after 6, acknowledgements after 7.
    private static readonly Expectations Narrow = new(QuorumElectedWithin: S(0.3), LeadersElectedWithin: S(3.4), UnavailableAtMost: S(4), RecoveredWithin: S(1));

    private static readonly string[] Timed = ["quorum", "quorum-windows", "controller", "leaders", "availability", "recovery"];

    [Test]
    public void WithoutItEveryTimeBeyondItsBoundIsAFailure()
    {
        var story = new Story { Scenario = new Story().Scenario with { Expect = Narrow } };
        Assert.That(Objections(story, Verdict.Failed), Is.SupersetOf(Timed));

        // Near it: so little that each is beyond its bound all the same.
        Starve(story, 0.05, 0.05);
        Assert.That(Objections(story, Verdict.Failed), Is.SupersetOf(Timed));
        Assert.That(Objections(story, Verdict.Inconclusive), Is.Empty);
    }

    [Test]
    public void ATimeThatWouldHaveKeptToItsBoundWithoutItIsInDoubtAndSaysWhy()
    {
        var story = new Story { Scenario = new Story().Scenario with { Expect = Narrow } };
        Starve(story, 0.6, 0.3);
        var findings = story.Judge().Findings.Where(finding => finding.Verdict != Verdict.Passed).ToList();
        using (Assert.EnterMultipleScope())
        {
            Assert.That(findings.Select(finding => finding.Verdict).Distinct(), Is.EqualTo((Verdict[])[Verdict.Inconclusive]));
            Assert.That(findings.Select(finding => finding.Property).Distinct(), Is.EquivalentTo(Timed));
            Assert.That(findings.Select(finding => finding.Cause), Has.All.StartsWith("The machine was short of CPU or disk for "));
            Assert.That(findings.Select(finding => finding.Figures.Select(figure => figure.Name)), Has.All.Contains("starved"));
            Assert.That(story.Find("harness").Figures.Single(figure => figure.Name == "machine waited").Value, Is.EqualTo(36).Within(0.001));
        }
    }

    [TestCase(26.5, true)]
    [TestCase(43.6, false)]
    public void Excuse_BrokerExitsAtEachStart_CountsOnlyIfItsOldSessionIsGone(double sessionEnds, bool isExcused)
    {
        var story = new Story();
        story.Remove<BrokerRegistration>(seen => seen.At == S(26.5));
        story.Add(new BrokerRegistration(2, S(sessionEnds - 0.1), false, null) { At = S(sessionEnds) });
        foreach (var exit in new[] { 40.5, 42.0, 43.2 })
        {
            story.Add(new NodeProcess(Story.Victims[1], ProcessChange.Exited, "exit code 1") { At = S(exit) });
            story.Add(new NodeProcess(Story.Victims[1], ProcessChange.Started, "running") { At = S(exit + 0.1) });
        }

        Starve(story, 0.9, 0);

        Assert.That(story.Trial.Timeline.Starvation.Behind(new(S(39), S(44)), S(3)) is not null, Is.EqualTo(isExcused));
    }

    [Test]
    public void WhatNeverCameIsNotExcusedByIt()
    {
        var story = new Story { Scenario = new Story().Scenario with { Expect = new(UnavailableAtMost: S(9)) } };
        story.Change<QuorumWrite>(one => one.Invoked > S(20), one => one with { Outcome = Outcome.Unknown, Version = null });
        story.Change<SendOperation>(one => one.At > S(30), one => one with { Outcome = Outcome.Unknown, Offset = null });
        Starve(story, 0.9, 0);
        Assert.That(Objections(story, Verdict.Failed), Is.SupersetOf((string[])["quorum", "quorum-windows", "availability"]));
    }

    [TestCase(RunEnd.Completed, Verdict.Failed)]
    [TestCase(RunEnd.Aborted, Verdict.Inconclusive, Description = "the acknowledgement may have been on its way")]
    public void APauseThatLastsToTheEndIsExcusedWhereTheRunBrokeOff(RunEnd how, Verdict verdict)
    {
        var story = new Story { Scenario = new Story().Scenario with { Expect = new(UnavailableAtMost: S(4)) } };
        story.Change<SendOperation>(one => one.At > S(42), one => one with { Outcome = Outcome.Unknown, Offset = null });
        story.Change<RunEnded>(_ => true, one => one with { How = how });
        Starve(story, 0.9, 0);
        Assert.That(story.Find("availability").Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void APredictionThatWasNotGivenTheTimeIsInDoubtAndDoesNotHold()
    {
        // Of the 20 s until the undo less than an election is left.
        var story = new Story();
        story.Change<QuorumWrite>(one => one.Invoked > S(20) && one.Invoked < S(41), one => one with { Outcome = Outcome.Unknown, Version = null });
        Assert.That(story.Find("survival").Verdict, Is.EqualTo(Verdict.Failed));
        Starve(story, 0.9, 0);
        var finding = story.Find("survival");
        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(finding.Figures.Select(figure => figure.Name), Has.Member("starved"));
        Assert.That(story.Find("quorum").Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void ALateLeaderOfALowerEpochIsAFailureWithIt()
    {
        var story = new Story { Scenario = new Story().Scenario with { Expect = Narrow } };
        story.Change<MemberRole>(one => one.Epoch == 2, one => one with { Epoch = 1 });
        Starve(story, 0.6, 0.3);
        Assert.That(story.Find("quorum").Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void WhatCameAfterAnUndoIsExcusedByWhatWasWaitedSinceOnly()
    {
        var samples = Enumerable.Range(10, 20).Select(at => (HistoryEvent)Waited(at, at * 0.9, 0)).ToList();
        Assert.That(new Starvation(new History(samples)).Behind(new(S(10), S(22)), S(3)), Is.EqualTo(S(10.8)).Within(TimeSpan.FromMicroseconds(1)));
        var undone = new Starvation(new History(samples), new Undoing(S(20), S(20), S(20)));
        Assert.That(undone.Behind(new(S(10), S(22)), S(3)), Is.Null);
        Assert.That(undone.Behind(new(S(20), S(22)), S(1)), Is.EqualTo(S(1.8)).Within(TimeSpan.FromMicroseconds(1)));
    }

    [TestCase(40.1, Verdict.Inconclusive, Description = "no process had started")]
    [TestCase(40.8, Verdict.Inconclusive, Description = "neither node answered")]
    [TestCase(40.95, Verdict.Failed, Description = "the member was back by the look that saw the leader")]
    [TestCase(44.5, Verdict.Failed, Description = "both were back")]
    public void WhatCameBeforeTheNodesOfAnUndoWereBackDidNotWaitForIt(double at, Verdict verdict)
    {
        var story = Elected(at);
        Assert.That((story.Find("leaders").Verdict, story.Find("availability").Verdict), Is.EqualTo((verdict, verdict)));
    }

    [TestCase(43.8, Verdict.Inconclusive)]
    [TestCase(43.95, Verdict.Failed)]
    public void ABrokerIsBackWhenItMayHaveRegistered(double at, Verdict verdict)
    {
        var story = Elected(at);
        story.Change<MemberRole>(one => one.At == S(41), one => one with { Since = S(44.9), At = S(45) });
        story.Change<FaultApplied>(one => one.At == S(41.2), one => one with { Seen = S(45.2), At = S(45.2) });
        Assert.That(story.Find("leaders").Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void AnUndoCountsAtOnceWhereANodeWasNotSeenToStartOrToReturn([Values] bool started)
    {
        var story = Elected(40.8);
        story.Remove<HistoryEvent>(one => started ? one is BrokerRegistration && one.At == S(44) : one is NodeProcess && one.At == S(40.3));
        Assert.That(story.Find("leaders").Verdict, Is.EqualTo(Verdict.Failed));
    }

    private static IEnumerable<int> Seeds => Enumerable.Range(1, RandomCases.Of(200));

    [TestCaseSource(nameof(Seeds)), BothTiers]
    [Slow]
    public void ItNeverMakesAnythingPassAndExcusesNothingButTimes(int seed)
    {
        var random = new Random(seed);
        var story = new Story
        {
            Scenario = new Story().Scenario with { Expect = new(QuorumElectedWithin: S(random.NextDouble()), LeadersElectedWithin: S(random.NextDouble() * 8), UnavailableAtMost: S(random.NextDouble() * 9), RecoveredWithin: S(random.NextDouble() * 6)) },
        };
        var without = Verdicts(story);
        Starve(story, random.NextDouble() * 0.7, random.NextDouble() * 0.3);
        foreach (var (property, verdict) in Verdicts(story))
        {
            var best = without[property] == Verdict.Failed && Timed.Append("survival").Contains(property) ? Verdict.Inconclusive : without[property];
            Assert.That(verdict, Is.EqualTo(without[property]).Or.EqualTo(best), property);
        }

        Assert.That(Verdicts(story).Keys, Is.EquivalentTo(without.Keys));
    }

    [Test]
    public void BetweenTwoSamplesItIsInProportionAndNeverMoreThanTheTime()
    {
        var starvation = new Starvation(new History([Waited(10, 1, 0), Waited(12, 2, 0.5), Waited(14, 4, 2.5)]));
        using (Assert.EnterMultipleScope())
        {
            Assert.That(starvation.Of(S(10), S(12)), Is.EqualTo(S(1.5)));
            Assert.That(starvation.Of(S(11), S(12)), Is.EqualTo(S(0.75)));
            Assert.That(starvation.Of(S(11), S(13)), Is.EqualTo(S(1.75)), "0.75 and 2, of 1 s");
            Assert.That(starvation.Of(S(0), S(11)), Is.EqualTo(S(0.75)), "nothing is known of the time before");
            Assert.That(starvation.Of(S(14), S(20)), Is.EqualTo(TimeSpan.Zero), "nor of that after");
            Assert.That(starvation.Of(S(12), S(11)), Is.EqualTo(TimeSpan.Zero));
            Assert.That(starvation.Of(S(0), S(40)), Is.EqualTo(S(3.5)), "the second step is all of its 2 s");
            Assert.That(starvation.IsKnown(S(13), S(30)) && !starvation.IsKnown(S(14), S(30)));
            var holed = new Starvation(new History([Waited(10, 1, 0), Waited(12.5, 2, 0), Waited(13, 1, 0), Waited(14, 2, 0)]));
            Assert.That(holed.Of(S(0), S(13)), Is.EqualTo(TimeSpan.Zero), "a hole, and totals that shrink");
        }
    }

    // Leaders and acknowledgements come so late, on a machine that is starved all the time. The undo is asked for at 40 s.
    private static Story Elected(double at)
    {
        var story = new Story();
        story.Change<PartitionState>(one => one.At == S(26.9), one => one with { Since = S(at - 0.1), At = S(at) });
        story.Change<SendOperation>(one => one.At > S(20) && one.At < S(at), one => one with { At = S(at) });
        Starve(story, 0.9, 0);
        return story;
    }

    private static MachinePressure Waited(double at, double cpu, double io) => new(S(cpu), S(io)) { At = S(at) };

    private static void Starve(Story story, double cpu, double io)
    {
        for (var at = 0.5; at < 52; at += 0.5)
        {
            story.Add(Waited(at, 100 + (cpu * at), 200 + (io * at)));
        }
    }

    private static string[] Objections(Story story, Verdict verdict) => [.. story.Judge().Findings.Where(finding => finding.Verdict == verdict).Select(finding => finding.Property).Distinct()];

    private static Dictionary<string, Verdict> Verdicts(Story story) => story.Judge().Findings.GroupBy(finding => finding.Property).ToDictionary(group => group.Key, group => group.Max(finding => finding.Verdict));
}
