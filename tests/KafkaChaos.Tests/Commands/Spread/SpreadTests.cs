using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class SpreadTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "scenarios");

    [Test]
    public void Scenario_OfEachSite_NamesAnOutageOnlyIfThePlanPredictsOne()
    {
        var items = Spread.On(Accident(), BuiltIn().Layouts).ToDictionary(item => item.Name, item => item.Read.Required);

        Assert.That(items["six-servers-in-a-and-b without east"].Expect.MayStop.Has(MayStop.WholeCluster));
        Assert.That(items["six-servers-in-three-sites without east"].Expect.MayStop.IsEmpty);
        Assert.That(items.Values.SelectMany(Foresight.Of).Select(step => step.Message), Has.None.Contains("may-stop"));
    }

    [Test]
    public void EachLayoutLosesEachSiteAndIsExpectedToLoseWhatItsPlanSays()
    {
        var items = Spread.On(Accident(), [.. BuiltIn().Layouts, Layout("lone", "zones: { x: { zookeeper: 1, kafka: 1 }, y: { kafka: 1 } }")]);
        Assert.That(items.Select(item => item.Skipped), Is.All.Null);
        Assert.That(items.Select(item => (item.Layout!.Name, SiteLoss.SitesOf(item.Read.Required).Single(), item.Read.Required.Expect.Lost)), Is.EqualTo(new (string, string, Limit<long>?)[]
        {
            ("six-servers-in-a-and-b", "east", new Limit<long>(KafkaChaos.Model.Comparison.AtLeast, 1)),
            ("six-servers-in-a-and-c", "east", null),
            ("six-servers-in-a-and-c", "west", null),
            ("seven-servers-with-a-tiebreaker", "east", null),
            ("seven-servers-with-a-tiebreaker", "west", null),
            ("seven-servers-with-a-tiebreaker", "elsewhere", null),
            ("six-servers-in-three-sites", "east", null),
            ("six-servers-in-three-sites", "west", null),
            ("six-servers-in-three-sites", "north", null),
            ("lone", "x", null),
            ("lone", "y", null),
        }));
        Assert.That(items.Select(item => ScenarioReader.ReadText(item.Read.Text, "kept.yaml").Scenario!.Topology.Nodes.Count), Is.EqualTo((int[])[6, 6, 6, 7, 7, 7, 6, 6, 6, 3, 3]), "what a run keeps");
    }

    [Test]
    public void Scenario_OnATeamsLayout_KeepsItsNames()
    {
        var layout = Layout("prod", "zones: { x: { zookeeper: 1, kafka: 1 }, y: { kafka: 1 } }\nnames: { x: { zookeeper: zk01, kafka: kafka01 }, y: { kafka: kafka02 } }");

        var kept = ScenarioReader.ReadText(Spread.On(Accident(), [layout])[0].Read.Text, "kept.yaml").Required;

        Assert.That(kept.Topology.Nodes.Select(node => node.Name), Is.EquivalentTo((string[])["zk01", "kafka01", "kafka02"]));
    }

    [TestCase("scenarios: lose-the-controller\ntopologies: three-zones")]
    [TestCase("scenarios: lose-power-of-one-of-two-sites")]
    [TestCase("scenarios: [lose-power-of-one-of-two-sites, lose-power-of-two-zones-of-one-site]\ntopologies: three-zones")]
    public void ItNeedsLayoutsAndOneAccidentOfASite(string text) =>
        Assert.That(Read($"{text}\nspread: true\n").Input.Problems.Select(problem => problem.Message), Has.One.EqualTo("needs topologies, and one scenario whose steps name one site"));

    [Test]
    public void Undo_OfTheBuiltInAccident_WaitsOnlyForTheOutcome()
    {
        var scenarios = Spread.On(Accident(), BuiltIn().Layouts).Select(item => item.Read.Required).ToList();

        Assert.That(scenarios.Select(scenario => scenario.Steps[^1].When!.Condition), Has.All.InstanceOf<Condition.WritesAsPredicted>());
        Assert.That(scenarios.Select(scenario => scenario.Steps[^1].Delay), Has.All.EqualTo(TimeSpan.Zero));
    }

    [Test]
    public void TimedUndo_OnEveryLayout_AlsoWaitsForTheOutcome()
    {
        var text = Accident()[0].Read.Text.Replace("when: writes-as-predicted, within: 60s", "after: 20s", StringComparison.Ordinal);

        var undos = Spread.On([new("timed", ScenarioReader.ReadText(text, "timed.yaml"))], BuiltIn().Layouts)
            .Select(item => ScenarioReader.ReadText(item.Read.Text, "kept.yaml").Required.Steps[^1])
            .ToList();

        Assert.That(undos.Select(step => step.When?.Condition), Has.Exactly(9).InstanceOf<Condition.WritesAsPredicted>());
        Assert.That(undos.Select(step => step.Delay), Has.All.EqualTo(TimeSpan.FromSeconds(20)));
    }

    [Test]
    public async Task FirstAnswer_OfTheBuiltInLayouts_ComesOnceBetweenTheThirdRunAndTheFourth()
    {
        var runs = Directory.CreateTempSubdirectory("kafkachaos-spread-").FullName;
        try
        {
            await using var told = new StringWriter();
            var plan = new BatchPlan("spread", Spread.On(Accident(), BuiltIn().Layouts)) { IsSpread = true };
            var progress = new SpreadProgress(plan, runs, told);
            var batch = new Batch(plan, (_, _, _) => throw new IOException("no run starts"), TimeProvider.System)
            {
                Starting = (_, number, _) => told.WriteLine($"Run {number}"),
                BeforeNext = progress.AfterRunAsync,
            };

            progress.Begin();
            await batch.RunAsync(CancellationToken.None);

            Assert.That(told.ToString(), Does.Match(@"^9 runs will take about \d minutes. The first answer comes after about \d"));
            Assert.That(told.ToString(), Does.Match(@"Run 3\s+First answer\s+So far: .*\s+6 more runs.*\nRun 4"));
            Assert.That(told.ToString().Split('\n'), Has.One.StartsWith("First answer"));
            var page = await File.ReadAllTextAsync(Path.Combine(runs, "spread.html"));
            Assert.That(page, Does.Contain("Zones a and c: Site east: not started").And.Contain("that layout was not run"));
        }
        finally
        {
            Directory.Delete(runs, recursive: true);
        }
    }

    [Test]
    public void Estimate_OfOnlyTwoLayouts_PromisesNoEarlierAnswer()
    {
        using var told = new StringWriter();
        var plan = new BatchPlan("spread", Spread.On(Accident(), [.. BuiltIn().Layouts.Take(2)]));

        new SpreadProgress(plan, "runs", told).Begin();

        Assert.That(told.ToString().TrimEnd(), Does.Match(@"^3 runs will take about \d minutes.$"));
    }

    private static IReadOnlyList<BatchItem> Accident() => BatchInput.Read([Path.Combine(Folder, "lose-power-of-one-of-two-sites.yaml")]).Items;

    private static BatchFile BuiltIn()
    {
        var path = Path.Combine(Folder, "batches", "spread.yaml");
        var (input, file) = BatchFile.Read(new SourceFile(path, File.ReadAllText(path)), Tool.BuiltIns.Named);
        Assert.That(input.Problems, Is.Empty);
        return file!;
    }

    private static (BatchInput Input, BatchFile? File) Read(string text) => BatchFile.Read(
        new SourceFile("spread.yaml", text),
        name => new[] { Folder, Path.Combine(Folder, "topologies") }.Select(folder => Path.Combine(folder, $"{name}.yaml")).FirstOrDefault(File.Exists));

    private static Layout Layout(string name, string zones)
    {
        var path = Path.Combine(Directory.CreateTempSubdirectory("kafkachaos-layout-").FullName, $"{name}.yaml");
        try
        {
            File.WriteAllText(path, $"{zones}\nzookeeper: {{ version: 3.9.4 }}\nkafka: {{ version: 3.9.2, metadata: zookeeper }}\ntopics: {{ orders: {{ partitions: 1, replication: 2, min.insync.replicas: 1 }} }}\n");
            return KafkaChaos.Scenarios.Layout.Read(path, out _)!;
        }
        finally
        {
            Directory.Delete(Path.GetDirectoryName(path)!, recursive: true);
        }
    }
}
