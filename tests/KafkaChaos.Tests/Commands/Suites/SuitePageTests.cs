using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class SuitePageTests
{
    private static readonly DateTimeOffset First = new(2026, 12, 1, 3, 0, 0, TimeSpan.Zero);

    [Test]
    public void OnlyTheLastNightsOfASuiteAreKept()
    {
        var file = Enumerable.Range(0, 100).Aggregate(new NightFile([NightOf(0) with { Suite = "other" }]), (nights, day) => nights.With(NightOf(day)));
        Assert.That(file.Nights.GroupBy(night => night.Suite).Select(suite => (suite.Key, suite.Count())), Is.EqualTo(new[] { ("other", 1), ("scenarios", 90) }));
        Assert.That(file.Nights[^1].Started, Is.EqualTo(First.AddDays(99)));
        Assert.That(file.With(NightOf(99, Of("late", BatchOutcome.Passed))).Nights, Has.Count.EqualTo(file.Nights.Count), "the same batch, which went on");
    }

    [Test]
    public void TheFileIsReadBack()
    {
        var path = Path.GetTempFileName();
        try
        {
            var file = new NightFile([NightOf(0, Of("a", BatchOutcome.NotStarted) with { Reason = "No room." })]);
            File.WriteAllText(path, file.ToJson());
            Assert.That(NightFile.Read(path).ToJson(), Is.EqualTo(file.ToJson()).And.Contain("\"not-started\""));
            File.WriteAllText(path, "[]");
            Assert.Throws<HistoryFormatException>(() => NightFile.Read(path));
        }
        finally
        {
            File.Delete(path);
        }
    }

    [Test]
    public void ThePageBeginsWithWhatIsNew()
    {
        var page = SuitePage.Of(
        [
            .. Enumerable.Range(0, 4).Select(day => NightOf(day, Of("steady", BatchOutcome.Passed, 100), Of("new", BatchOutcome.Passed, 100))),
            NightOf(4, Of("steady", BatchOutcome.Passed, 130), Of("new", BatchOutcome.Failed) with { Reason = "5 records <b>lost</b>.", Report = "x y/report.html" }),
        ], page => page == "x y/report.html");
        Assert.Multiple(() =>
        {
            Assert.That(page, Does.Contain("<h1>1 of 2 scenarios failed.</h1>"));
            Assert.That(page, Does.Contain("<p>5 records &lt;b&gt;lost&lt;/b&gt;.</p><span class=\"small soft\">First time in 5 nights</span>"));
            Assert.That(page, Does.Contain("<a href=\"x%20y/report.html\""));
            Assert.That(page.IndexOf(">new</th>", StringComparison.Ordinal), Is.LessThan(page.IndexOf(">steady</th>", StringComparison.Ordinal)).And.Positive);
            Assert.That(page, Does.Not.Contain("{{").And.Not.Contain("<script"));
        });
    }

    [Test]
    public void APageThatIsGoneIsNoLink() =>
        Assert.That(SuitePage.Of([NightOf(0, Of("a", BatchOutcome.Failed) with { Report = "gone/report.html" })], _ => false), Does.Not.Contain("<a "));

    private static Night NightOf(int day, params NightRun[] runs) => new("scenarios", First.AddDays(day), runs);

    private static NightRun Of(string name, BatchOutcome outcome, int seconds = 60) => new(name, outcome, TimeSpan.FromSeconds(seconds), null, null);
}
