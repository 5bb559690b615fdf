using KafkaChaos.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The gaps of a subject that is measured from 0 s to 30 s.</summary>
internal sealed class WriteSeriesTests
{
    [TestCase(new[] { 1.0, 7, 13, 13.5, 30 }, ExpectedResult = "1-13 13.5-30")]
    [TestCase(new[] { 1.0, 5, 10.5, 11, 30 }, ExpectedResult = "1-5 5-10.5 11-30", Description = "not sustained")]
    [TestCase(new[] { 1.0, 7, 13, 19, 19.5, 30 }, ExpectedResult = "1-7 7-13 13-19 19.5-30", Description = "a slow pace")]
    [TestCase(new[] { 1.0, 7, 7, 13, 13.5, 30 }, ExpectedResult = "1-7 7-13 13.5-30", Description = "two successes")]
    [TestCase(new[] { 1.0, 15 }, ExpectedResult = "1-30")]
    public string Stalls_WithOneSuccessBetweenThem_AreOneIfSustained(double[] successes) => StallsOf(new(successes));

    [TestCase(7.5, ExpectedResult = "1-7 7-30")]
    [TestCase(9, ExpectedResult = "1-30")]
    public string Stalls_OfWhichTheSecondBeginsWithAFault_StayApart(double fault) => StallsOf(new([1, 7, 30], fault: fault));

    [TestCase(29.5, 29.7, ExpectedResult = "1-30")]
    [TestCase(29.5, 29.0, ExpectedResult = "1-29.5", Description = "the undo came before that success")]
    [TestCase(29.9, 29.95, ExpectedResult = "1-29.9", Description = "the usual pace")]
    public string Stall_WithOneSuccessJustBeforeAnUndo_LastsUntilTheNext(double success, double undo) =>
        StallsOf(new([1, success, 30], undo: undo));

    [Test]
    public void Stalls_AroundAnAbsenceOfTheClient_StayApart() =>
        Assert.That(StallsOf(new([1, 30], absence: (S(12), S(14)))), Is.EqualTo("1-12 14-30"));

    [TestCase(0.2, ExpectedResult = "1-30")]
    [TestCase(3, ExpectedResult = "4-30")]
    public string Stall_AfterAnIdleTime_BeginsWhenTheNextWriteWasDue(double idle) => StallsOf(new([1, 30], idle));

    [TestCase(new[] { 1.0, 9 }, 9, 1)]
    [TestCase(new[] { 1.0, 9, 9 }, 9, 9)]
    [TestCase(new[] { 8.5, 9 }, 9, 9)]
    [TestCase(new[] { 10.0, 11 }, 10, 0, Description = "A success at that very moment counts.")]
    [TestCase(new[] { 11.0 }, 0, 0)]
    public void Wait_AtTenSeconds_CountsALoneSuccessOnlyIfAsked(double[] successes, double last, double lastOfSeveral)
    {
        var series = new FakeSeries(successes);

        Assert.That((series.GapAt(S(10)).From, series.WaitWithoutStrayAt(S(10)).From), Is.EqualTo((S(last), S(lastOfSeveral))));
    }

    private static string StallsOf(FakeSeries series) => string.Join(' ', series.Stalls.Select(stall =>
        FormattableString.Invariant($"{stall.Span.From.TotalSeconds}-{stall.Span.To.TotalSeconds}")));

    private sealed class FakeSeries(
        double[] successes, double idle = 0, (TimeSpan, TimeSpan)? absence = null, double fault = 0, double undo = 0)
        : WriteSeries(
            new(S(0), S(30)),
            [.. successes.Select(S)],
            absence is { } away ? [away] : [],
            new(SortedTimes.Of([S(fault)]), SortedTimes.Of([S(undo)])))
    {
        public override TimeSpan UsualGap => S(idle);

        public override Stall StallOf(WriteGap gap) => Stall.OfQuorum(gap.Span);

        protected override TimeSpan DueAfter(TimeSpan success) => success + UsualGap;
    }
}
