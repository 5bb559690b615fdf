using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Commands;

/// <summary>What <c>run clients</c> runs, and what it recommends.</summary>
public sealed class ClientComparisonTests
{
    private static readonly ClientTally Stock = new(S(61), S(5.5), Failed: 1, 0, 0, 0);

    [TestCase("three-zones")]
    [TestCase("three-topics-kraft")]
    [TestCase("a-replica-in-each-site")]
    public void Batch_OnALayout_TriesNoTimeoutBelowTheFailover(string layout)
    {
        var comparison = ClientBatch.Of(Named(layout), null, new Problems());

        var scenario = comparison.Item.Read.Required;
        var timeouts = comparison.Contenders.Where(tried => tried.Change.ContainsKey(tried.Library.Request.Name))
            .Select(tried => tried.Library.Request.In(tried.Change));
        Assert.That(timeouts, Is.Not.Empty.And.All.GreaterThan(KafkaChaos.Planning.ClusterSettings.Of(scenario.Topology).Session));
        Assert.That(scenario.Load!.Producers.Where(producer => producer.Settings.Count == 0).Select(producer => producer.Program!.Library),
            Is.EqualTo(ClientLibrary.All));
        Assert.That(scenario.Load.Consumers.Select(consumer => consumer.Program!.Library), Is.EqualTo(ClientLibrary.All));
        Assert.That(scenario.Steps[1].After, Is.GreaterThan(S(65)));
    }

    [Test]
    public void Batch_WithTheTeamsFile_ChangesTheirSettings()
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, "bootstrap.servers=prod:9092\nmax.block.ms=9000\nacks=1\n");

            var comparison = ClientBatch.Of(Named("three-zones"), file, new Problems());

            var changed = comparison.Item.Read.Required.Load!.Producers.Single(producer => producer.Name == "java-try-1");
            Assert.That(changed.Settings, Is.EquivalentTo(new Dictionary<string, string> { ["max.block.ms"] = "9000", ["request.timeout.ms"] = "10000" }));
            Assert.That((changed.Acks, comparison.Contenders.Single(tried => tried.Name == changed.Name).Base), Is.EqualTo((Acks.All, "java-yours")));
            Assert.That(comparison.Item.Read.Text, Does.Not.Contain("prod:9092"));
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Test]
    public void Advice_ForAChange_NeedsAClearGainAndNoHarm()
    {
        var better = Stock with { Pause = S(11) };
        (ClientTally After, string? Objection)[] cases =
        [
            (better, null),
            (Stock with { Pause = S(55) }, "was no clear gain"),
            (better with { StoppedUntilUndo = true }, "was no clear gain"),
            (better with { Lost = 1 }, "lost records"),
            (better with { Duplicated = 1 }, "duplicated records"),
            (better with { Reordered = 1 }, "reordered records"),
            (better with { Failed = 2 }, "failed more sends"),
            (better with { OtherPause = S(10) }, "stopped healthy partitions"),
        ];

        Assert.That(cases.Select(tried => ClientAdvice.Objection(Stock, tried.After)), Is.EqualTo(cases.Select(tried => tried.Objection)));
        Assert.That(ClientAdvice.Objection(Stock with { Lost = 1 }, better with { Lost = 1 }), Is.EqualTo("lost records"));
    }

    [TestCase(false, "request.timeout.ms=10000")]
    [TestCase(true, null)]
    public void Table_OfARun_RecommendsOnlyIfThatIsConclusive(bool wasCancelled, string? lines)
    {
        var story = WithFasterProducer();
        story.Change<RunEnded>(_ => wasCancelled, end => end with { How = RunEnd.Cancelled });
        var change = new Dictionary<string, string> { ["request.timeout.ms"] = "10000" };
        var comparison = new ClientComparison(
            new BatchItem("clients", new ReadResult(story.Scenario, "", [])),
            [new(Story.Producer, ClientLibrary.Java), new("faster", ClientLibrary.Java) { Base = Story.Producer, Change = change }]);

        var table = comparison.TableOf(story.Trial, story.Judge())!;

        Assert.That(table.Libraries.Single().Lines, Is.EqualTo(lines));
        Assert.That(table.Libraries.Single().Rows.Select(row => row.Pause), Is.EqualTo((string[])["16 s", "7 s"]));
        Assert.That(KafkaChaos.Reports.HtmlRenderer.Page(ClientsDocument.Of(table, "runs/clients.html")), Does.Contain("new leaders after 6.8 s").And.Contain(lines ?? "Nothing is recommended"));
    }

    [TestCase(null, "This doesn't tell how long the clients stall, because the run is inconclusive.")]
    [TestCase(6, "The cluster had new leaders after 6 s. The producers' stalls are not proved, because the run is inconclusive.")]
    public void Headline_InconclusiveRun_ClaimsOnlyWhatWasSeen(int? failover, string expected)
    {
        LibraryRows java = new("Java", [new ClientRow("stock", Stock)]);
        var table = new ClientTable(failover is { } seconds ? S(seconds) : null, [java]) { Doubt = "Someone stopped the run." };

        Assert.That(table.Headline, Is.EqualTo(expected));
    }

    private static Layout Named(string name) => Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", $"{name}.yaml"), out _)!;

    // The second producer's records lie behind those of the first.
    private static Story WithFasterProducer()
    {
        var (story, usual) = (ClientLimitTests.Waiting(new(ClientLibrary.Java), until: 36), new Story());
        var (first, count) = (story.Scenario.Load!.Producers[0], usual.Of<ReadEnded>().First().EndOffset);
        story.Scenario = story.Scenario with { Load = new Load([first, first with { Name = "faster" }], []) };
        story.Events.AddRange(usual.Of<SendOperation>().Select(send => send with { Producer = "faster", Offset = send.Offset + count }));
        story.Events.AddRange(usual.Of<ReadRecord>().Select(read => read with { Producer = "faster", Offset = read.Offset + count }));
        story.Change<ReadEnded>(_ => true, end => end with { EndOffset = 2 * count, Position = 2 * count, EndAfter = 2 * count });
        return story;
    }
}
