using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Promises;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A history says what it contains: with lines missing it never passes, whatever they were.</summary>
public sealed class CompletenessTests
{
    private const int Seed = 20261223;

    private static readonly int Cuts = RandomCases.Of(60);

    private static Story Whole { get; } = new Story(interval: 2).Transact().Consume().LogVersions();

    [Test]
    public void AWholeHistoryPassesAndSaysThatItIsWhole()
    {
        var judgement = Judged(Declared(Whole.History));
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(Recording(judgement).Statement, Is.EqualTo("The history has all lines that it says it has."));
    }

    [Test, BothTiers]
    public void WithoutASingleLineItIsInconclusiveAndNamesTheGapOnce()
    {
        var (events, random) = (Declared(Whole.History), new Random(Seed));
        for (var cut = 0; cut < Cuts; cut++)
        {
            var place = random.Next(1, events.Count);
            Doubted([.. events.Where((_, index) => index != place)], $"without line {place + 1}, {HistoryFormat.TypeOf(events[place])}");
        }
    }

    [Test, BothTiers]
    public void WithoutSeveralLinesInARowItIsInconclusive()
    {
        var (events, random) = (Declared(Whole.History), new Random(Seed));
        for (var cut = 0; cut < Cuts; cut++)
        {
            var (from, length) = (random.Next(1, events.Count), random.Next(2, random.Next(3, events.Count)));
            Doubted([.. events.Take(from), .. events.Skip(from + length)], $"without {length} lines from {from + 1} on");
        }
    }

    [Test, Slow]
    public void WithoutAllLinesOfAKindItIsInconclusive()
    {
        var events = Declared(Whole.History);
        foreach (var kind in events.Skip(1).Select(one => one.GetType()).Distinct())
        {
            Doubted([.. events.Where(one => one.GetType() != kind)], $"without {kind.Name}");
        }
    }

    [Test, BothTiers]
    public async Task ARunThatFailedNeverPassesForMissingLines()
    {
        // One that was really made, with a record lost.
        var run = await RecordedRun.ReadAsync(FirstVersion.Run, CancellationToken.None);
        var read = run.History.Of<ReadRecord>().Last();
        var lost = Declared(new History(run.History.Events.Where(one => !read.Equals(one))
            .Select(one => one is ReadEnded end && end.Partition == read.Partition ? end with { EndOffset = end.EndOffset - 1, Position = end.Position - 1, EndAfter = end.EndAfter - 1 } : one)));
        Assert.That((run with { History = new History(lost) }).Judge().Verdict, Is.EqualTo(Verdict.Failed));
        var random = new Random(Seed);
        var kinds = lost.Skip(1).Select(one => one.GetType()).Distinct().Select(kind => lost.Where(one => one.GetType() != kind));
        var gaps = Enumerable.Range(0, Cuts / 2).Select(_ => (From: random.Next(1, lost.Count), Length: random.Next(1, lost.Count))).Select(gap => lost.Take(gap.From).Concat(lost.Skip(gap.From + gap.Length)));
        foreach (var left in kinds.Concat(gaps))
        {
            Assert.That((run with { History = new History(left) }).Judge().Verdict, Is.Not.EqualTo(Verdict.Passed));
        }
    }

    /// <summary>A seeded part of what can go wrong, and of what can be missing then.</summary>
    [Test, BothTiers]
    public void ARandomHistoryThatDidNotPassNeverPassesForMissingLines()
    {
        var random = new Random(Seed);
        for (var number = 0; number < Cuts / 2; number++)
        {
            var story = Whole.Copy();
            var (partition, sequence) = (random.Next(3), random.Next(1, 17));
            switch (random.Next(4))
            {
                case 0:
                    story.Remove<ReadRecord>(read => read.Partition == partition && read.Sequence == sequence);
                    break;
                case 1:
                    story.Change<ReadRecord>(read => read.Partition == partition && read.Sequence == sequence, read => read with { Sequence = sequence - 1 });
                    break;
                case 2:
                    story.Change<QuorumRead>(_ => true, read => read with { Sequence = 300, Version = 290 });
                    break;
                default:
                    story.Remove<HarnessLag>();
                    break;
            }

            var events = Declared(story.History);
            Assert.That(Judged(events).Verdict, Is.Not.EqualTo(Verdict.Passed), $"story {number}");
            var kind = events[random.Next(1, events.Count)].GetType();
            var (from, length) = (random.Next(1, events.Count), random.Next(1, 200));
            Assert.That(Judged([.. events.Where(one => one.GetType() != kind)]).Verdict, Is.Not.EqualTo(Verdict.Passed), $"story {number} without {kind.Name}");
            Assert.That(Judged([.. events.Take(from), .. events.Skip(from + length)]).Verdict, Is.Not.EqualTo(Verdict.Passed), $"story {number} without {length} lines from {from + 1} on");
        }
    }

    [Test]
    public void AnOlderHistoryThatFailedNeverPassesForAKindOfLinesThatIsMissing()
    {
        var story = new Story(interval: 2).InFormat(1);
        story.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: 4 });
        var events = story.History.Events.ToList();
        foreach (var kind in events.Skip(1).Select(one => one.GetType()).Distinct())
        {
            Assert.That(Judged([.. events.Where(one => one.GetType() != kind)]).Verdict, Is.Not.EqualTo(Verdict.Passed), kind.Name);
        }
    }

    [Test]
    public void AGapIsToldWithItsLinesAndWhatItLacks()
    {
        var events = Declared(Whole.History);
        var signs = events.OfType<Contents>().ToList();
        var recording = Recording(Judged([.. events.Where(one => one is not SendOperation { Partition: 0 or 1, Sequence: 4 })]));
        var at = events.First(one => one is SendOperation { Partition: 1, Sequence: 4 }).At;
        var (after, before) = (events.IndexOf(signs.Last(one => one.At < at)) + 1, events.IndexOf(signs.First(one => one.At > at)) + 1 - 2);
        Assert.That(recording.Statement, Does.Contain($"2 lines are missing between lines {after} and {before} (2 send)"));
        Assert.That(recording.Evidence[0].Lines, Is.EqualTo(new long[] { after, before }));
        Assert.That(recording.Evidence.Skip(1).Select(one => one.Text), Has.Exactly(2).StartsWith("1 of the ").And.Some.Contains($"{Story.Topic}/1"));
    }

    [Test]
    public void ARunThatDiedIsToldAsThatAndNotAsAGapToo()
    {
        var events = Declared(Whole.History);
        var died = events.FindIndex(one => one.At > S(30));
        var judgement = Judged([.. events.Take(died)]);
        Assert.That(judgement.Findings.First(finding => finding.Property == "completed").Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(DeclaredGaps.Of(new History(events.Take(died))), Is.Empty);
    }

    private static void Doubted(IReadOnlyList<HistoryEvent> left, string what)
    {
        var judgement = Judged(left);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive), what);
        Assert.That(judgement.Findings.Any(finding => finding is { Property: "recording" or "completed", Verdict: Verdict.Inconclusive }), Is.True, what);
    }

    private static Judgement Judged(IReadOnlyList<HistoryEvent> events) => new RecordedRun(Whole.Scenario, new History(events), new Dictionary<string, string>()).Judge();

    private static Finding Recording(Judgement judgement) => judgement.Findings.First(finding => finding.Property == "recording");

    /// <summary>As the recorder writes it: with what it contains, each second and at its end.</summary>
    private static List<HistoryEvent> Declared(History history)
    {
        var log = new EventLog();
        var due = S(1);
        foreach (var one in history.Events.Where(recorded => recorded is not Contents))
        {
            log.Add(one is RunStarted start ? start with { Format = HistoryFormat.Version } : one);
            if (one.At >= due)
            {
                log.AddContents(one.At, isLast: false);
                due = one.At + S(1);
            }
        }

        log.AddContents(log.Extent.Latest, isLast: true);
        return [.. log.Events(log.Extent)];
    }
}
