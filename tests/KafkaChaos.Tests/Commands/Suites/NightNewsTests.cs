using System.Net;
using KafkaChaos.Checking;
using KafkaChaos.Importing;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tests.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class NightNewsTests
{
    private const string Session = "broker.session.timeout.ms";
    private const string LongerSession = $"{Session} went from 9000 to 30000 (<kafka>.yaml:12).";

    private static readonly DateTimeOffset First = new(2027, 3, 1, 3, 0, 0, TimeSpan.Zero);

    [Test]
    public void Stall_ThatGrewWithASetting_NamesBoth() => Assert.That(
        NewsOf(Run(11), Run(14), Run(12), Run(34, session: 30000)),
        Is.EqualTo((string[])[$"crash: Writing stalls for 34 s, and was 11 s to 14 s. {LongerSession}"]));

    [Test]
    public void Stall_WithinTheNoise_IsNoNews() =>
        Assert.That(NewsOf(Run(11), Run(14), Run(17)).Concat(NewsOf(Run(0.3), Run(2.9))), Is.Empty);

    [Test]
    public void Stall_OfOtherRoles_IsNotCompared_ButTheSettingIsTold() => Assert.That(
        NewsOf(Run(11), Run(34, session: 30000) with { Roles = ["quorum-leader"] }), Is.EqualTo((string[])[LongerSession]));

    [Test]
    public void Change_OnceTold_IsTheNewBaseline()
    {
        RunMetrics[] earlier = [Run(34), Run(35), Run(11, session: 6000)];

        Assert.That(NewsOf([.. earlier, Run(12, session: 6000)]), Is.Empty);
        Assert.That(NewsOf([.. earlier, Run(25, session: 6000)]).Single(), Does.Contain("25 s, and was 11 s. The releases"));
    }

    [TestCase(BatchOutcome.Inconclusive, true)]
    [TestCase(BatchOutcome.Passed, false)]
    public void Failure_InTheRotation_StaysUntilItPasses(BatchOutcome nextTurn, bool stays)
    {
        var failed = new NightRun("disks", BatchOutcome.Failed, default, "5 were lost.", null) { IsRotating = true };
        var nights = Enumerable.Range(0, 30).Select(day => NightOf(day, Run(11))).ToList();
        nights[1] = nights[1] with { Runs = [failed] };
        nights[8] = nights[8] with { Runs = [failed with { Outcome = nextTurn }] };

        var page = WebUtility.HtmlDecode(Shown.Page(nights, _ => false));

        Assert.That(page.Contains("disks failed on 2 Mar, and hasn't passed since. 5 were lost."), Is.EqualTo(stays));
        Assert.That(page, Does.Contain("<td class=\"ran\">9 Mar</td>").And.Contain("<title>1 Mar: 11 s</title>"));
    }

    [Test]
    public void Summaries_OfMergedShards_AllBeginWithTheNews()
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-nights-").FullName;
        try
        {
            Merge(folder, day: 0, Run(11));
            var batch = Merge(folder, day: 1, Run(34, session: 30000));
            var (console, terminal) = Sample.Plain(200);
            Shown.Batch(console, batch, "suite.html");

            const string Stall = "Writing stalls for 34 s";
            Assert.That($"{terminal}".TrimStart(), Does.StartWith($"crash: {Stall}"));
            Assert.That(GitHubReport.Summary(batch).Split('\n')[0], Does.Contain(Stall));
            Assert.That(File.ReadAllText(Path.Combine(folder, "suite.html")), Does.Contain(Stall).And.Not.Contain("<kafka>"));
            Assert.That(ExitCode.Of(batch), Is.Zero);
            Assert.That(RepositoryFiles.In(folder).Sources, Is.Empty, "The next import must not take them for the team's files.");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Test]
    public async Task Metrics_OfARealRun_HaveItsStallRolesAndSettings()
    {
        var folder = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Promises", "format-15");
        var run = await StoredOutages.ReadFileAsync(Path.Combine(folder, "history.jsonl.gz"));

        var metrics = RunMetrics.Of(run.Judge(), run.Environment)!;

        Assert.That(metrics.Stall?.TotalSeconds, Is.EqualTo(8.9).Within(0.1));
        Assert.That(metrics.Roles, Has.Member("quorum-leader"));
        Assert.That((metrics.Facts["Kafka"], metrics.Facts["tickTime"]), Is.EqualTo(("3.9.2", "500")));
        Assert.That(metrics.Facts["The machine"], Does.Match("^2 cores, [0-9]+ GiB$"));
    }

    private static RunMetrics Run(double stall, int session = 9000) => new(
        TimeSpan.FromSeconds(stall),
        ["controller"],
        new Dictionary<string, double>(),
        new Dictionary<string, string> { [Session] = $"{session}" },
        new Dictionary<string, string> { [Session] = "<kafka>.yaml:12" });

    private static Night NightOf(int day, RunMetrics run) =>
        new("nightly", First.AddDays(day), [new("crash", BatchOutcome.Passed, default, null, null) { Metrics = [run] }]);

    private static List<string> NewsOf(params RunMetrics[] runs) => NightNews.Of([.. runs.Select((run, day) => NightOf(day, run))]);

    private static BatchResult Merge(string folder, int day, RunMetrics metrics)
    {
        var run = new BatchRun(1, BatchOutcome.Passed, new RunSummary("It passed.", null, null), default, null) { Metrics = metrics };
        var batch = new BatchResult("nightly", First.AddDays(day), default, [new("crash", [run])], IsCancelled: false);
        ShardFile.Of(new Shard(1, 1, "", [new("crash", 1)]), rounds: 1, batch).Write(folder);
        return new BatchFolder(folder, Assert.Fail).Keep(ShardMerge.Of([folder], pipeline: null));
    }
}
