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
        var page = Shown.Page(
        [
            .. Enumerable.Range(0, 4).Select(day => NightOf(day, Of("steady", BatchOutcome.Passed, 100), Of("new", BatchOutcome.Passed, 100))),
            NightOf(4, Of("steady", BatchOutcome.Passed, 130), Of("new", BatchOutcome.Failed) with { Reason = "5 records <b>lost</b>.", Report = "x y/report.html" }),
        ], page => page == "x y/report.html");
        Assert.Multiple(() =>
        {
            Assert.That(page, Does.Match(@"New: new failed \(4 Dec: passed\)\.</p></div>\s<h1.*1 of 2 scenarios failed, 1 passed.</h1>"));
            Assert.That(page, Does.Contain("<p>5 records &lt;b&gt;lost&lt;/b&gt;.</p>"));
            Assert.That(page, Does.Contain("<a href=\"x%20y/report.html\""));
            Assert.That(page.IndexOf(">new</th>", StringComparison.Ordinal), Is.LessThan(page.IndexOf(">steady</th>", StringComparison.Ordinal)).And.Positive);
            Assert.That(page, Does.Not.Contain("{{").And.Not.Contain("<script"));
        });
    }

    [Test]
    public void APageThatIsGoneIsNoLink() =>
        Assert.That(Shown.Page([NightOf(0, Of("a", BatchOutcome.Failed) with { Report = "gone/report.html" })], _ => false), Does.Not.Contain("<a "));

    [TestCase(BatchOutcome.Passed, BatchOutcome.Passed, "Nothing is new since 1 Dec.")]
    [TestCase(BatchOutcome.Failed, BatchOutcome.Passed, "New: a passed (1 Dec: failed).")]
    [TestCase(BatchOutcome.Failed, BatchOutcome.Failed, "Not new: a failed, 2 nights in a row.")]
    public void Page_AfterAnotherNight_SaysWhetherTheOutcomeIsNew(object before, object now, string news) => Assert.That(
        Shown.Page([NightOf(0, Of("a", (BatchOutcome)before)), NightOf(1, Of("a", (BatchOutcome)now))], _ => false).Split("<h1")[0],
        Does.Contain(news));

    [Test]
    public async Task Page_OfALoss_HasItsTopicCauseAndFixAboveWhatIsAccepted()
    {
        var judgement = await Outages.StoredOutages.JudgeAsync("replays/zookeeper-network-flaps");
        var batch = BatchOf(judgement) with { Accepted = ["Accepted: the quorum stops without site east (nightly.yaml:3)."] };

        var page = System.Net.WebUtility.HtmlDecode(Shown.Page(batch));

        string[] parts = ["Lost from pushes.", "Client", judgement.Summary!.Why!, judgement.Summary.Remedy!, "<details><summary>1 accepted"];
        Assert.That(parts.Select(part => page.IndexOf(part, StringComparison.Ordinal)), Is.Ordered.And.All.Positive);
    }

    [TestCase("broker-stops-after-zookeeper", "kafka-lab-1 exited 6 times.*started it again")]
    [TestCase("others/rebuild-from-one-of-two", "broker02 exited.*(restarted it|started it again)")]
    public async Task Summary_OfARunWhoseBrokersExited_SaysThatTheyWereRestarted(string run, string told)
    {
        var judgement = await Outages.StoredOutages.JudgeAsync(run);

        Assert.That(new BatchDocument(BatchOf(judgement)).Whole().Quote(), Has.One.Match(told));
    }

    private static BatchResult BatchOf(KafkaChaos.Checking.Judgement judgement) =>
        Reports.Sample.Batch(new BatchEntry("a", [new(1, BatchOutcome.Failed, judgement.Summary!, default, judgement)]));

    private static Night NightOf(int day, params NightRun[] runs) => new("scenarios", First.AddDays(day), runs);

    private static NightRun Of(string name, BatchOutcome outcome, int seconds = 60) => new(name, outcome, TimeSpan.FromSeconds(seconds), null, null);
}
