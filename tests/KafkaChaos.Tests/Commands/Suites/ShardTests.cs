using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Promises;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class ShardTests
{
    private static readonly IReadOnlyList<BatchItem> Suite =
        BatchInput.Choose(BatchInput.Read([Path.Combine(Repository.Root, "scenarios")]).Items, [], []);

    private static readonly DateTimeOffset Tonight = new(2027, 1, 2, 3, 0, 0, TimeSpan.Zero);

    private string _folder = "";

    [SetUp]
    public void CreateFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-shards-").FullName;

    [TearDown]
    public void DeleteFolder() => Directory.Delete(_folder, recursive: true);

    [Test, Slow]
    public void Split_GivesEachScenarioToOneShard_Evenly([Values(1, 4, 7, 100)] int count)
    {
        var parts = Parts(count);

        Assert.That(parts.SelectMany(part => part).Select(NameOf), Is.EquivalentTo(Suite.Select(NameOf)));
        Assert.That(parts.Max(part => part.Count) - parts.Min(part => part.Count), Is.AtMost(1));
    }

    [Test]
    public void Split_OfTheBuiltInSuite_EvensOutTheTimeOfItsSteps()
    {
        var seconds = Parts(4).ConvertAll(part => part.Sum(item => item.ExpectedWaits.TotalSeconds));

        Assert.That(seconds.Max() / seconds.Min(), Is.LessThan(1.15));
    }

    [Test, Slow]
    public void ExpectedWaits_OfAFaultThatEndsOnItsOutcome_IncludeAFailover()
    {
        var item = Suite.Single(item => item.Name == "lose-one-zone-of-three");

        // It kills after 2 s, and the broker's session lasts 6 s.
        Assert.That(item.ExpectedWaits.TotalSeconds, Is.InRange(8, 30));
    }

    [Test]
    public void Parse_AnythingButANumberOfACount_IsRefused([Values("0/4", "5/4", "2", "a/b", "1/257")] string text) =>
        Assert.That(Shard.Parse(text), Is.Null);

    [TestCase(Verdict.Passed, 0)]
    [TestCase(Verdict.Failed, 1)]
    [TestCase(Verdict.Inconclusive, 2)]
    [SecondTier]
    public async Task Check_WithAllShards_WritesOneSuiteAndEndsAsTheWorst(Verdict second, int expected)
    {
        Finished(1).Write(Path.Combine(_folder, "first"));
        Finished(2, second).Write(Path.Combine(_folder, "second"));

        var (code, _, errors) = await FirstVersion.RunAsync("KafkaChaos.Tool.dll", "check", "--shards", _folder);

        Assert.That(code, Is.EqualTo(expected), errors);
        var night = NightFile.Read(Path.Combine(_folder, "suite.json")).Nights.Single();
        Assert.That(night.Runs.Select(run => run.Name), Is.EqualTo(Suite.Select(NameOf)));
        Assert.That(night.Runs.Select(run => run.Report), Has.All.Match("^(first|second)/[^/]+/report.html$"));
        Assert.That(File.ReadAllText(Path.Combine(_folder, "suite.html")), Does.Contain(Suite[^1].Name));
        Assert.That(File.ReadAllText(Path.Combine(_folder, "junit.xml")), Does.Contain($"tests=\"{Suite.Count}\""));
    }

    [Test]
    public void Merge_WithoutAShard_IsRed() => AssertRed("Shard 2/2 is missing.", Finished(1));

    [Test]
    public void Merge_WithLastNightsShard_IsRed() =>
        AssertRed("Shard 2/2 is missing.", Finished(1), Finished(2) with { Started = Tonight.AddDays(-1) });

    [Test]
    public void Merge_WithAShardOfAnEarlierPipeline_IsRed() => AssertRed(
        "Shard 2/2 is missing.",
        Finished(1) with { Pipeline = "8" },
        Finished(2) with { Pipeline = "7", Started = Tonight.AddMinutes(-1) });

    [Test]
    public void Merge_WithAShardThatEndedEarly_IsRed() => AssertRed(
        "Shard 2/2 ended before this run had a result.",
        Finished(1),
        Finished(2) with { Runs = [.. Finished(2).Runs.SkipLast(1)] });

    [Test]
    public void Merge_WithoutTheSecondRound_IsRed() =>
        AssertRed("Shard 2/2 ended before this run had a result.", Finished(1), Finished(2) with { Rounds = 2 });

    [Test]
    public void Merge_WithoutAShardThatHadNothingToRun_IsRed()
    {
        var first = Finished(1);
        var single = Suite.Where(first.Shard.Includes).Take(1).ToList();
        AssertRed("Shard 2/2 is missing.", first with { Shard = Shard.Of(1, 2, single) });
    }

    [Test]
    public void Merge_WithOnlyAnotherPipelinesShards_IsRefused()
    {
        Finished(1).Write(_folder);
        Finished(2).Write(_folder);

        Assert.That(
            () => ShardMerge.Of([_folder], "8"),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("Every shard is missing."));
    }

    [Test]
    public void Merge_OfDifferentSuites_IsRefused()
    {
        Finished(1).Write(_folder);
        (Finished(2) with { Shard = Shard.Of(2, 2, [.. Suite.Skip(1)]) }).Write(_folder);

        Assert.That(
            () => ShardMerge.Of([_folder], null),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("not parts of one suite"));
    }

    [Test]
    public void Merge_WithADamagedFile_NamesIt([Values("", "null", "{}", "{\"suite\":")] string content)
    {
        File.WriteAllText(Path.Combine(_folder, "shard-1-of-2.json"), content);

        Assert.That(
            () => ShardMerge.Of([_folder], null),
            Throws.Exception.With.Message.Contains("shard-1-of-2.json:1: not the results of a shard"));
    }

    private void AssertRed(string reason, params ShardFile[] files)
    {
        Array.ForEach(files, file => file.Write(_folder));

        var merged = ShardMerge.Of([_folder], null);

        Assert.That(ExitCode.Of(merged), Is.EqualTo(ExitCode.Environment));
        Assert.That(merged.WorstFirst.First().Reasons[0], Is.EqualTo(reason));
    }

    private static string NameOf(BatchItem item) => item.Name;

    private static List<List<BatchItem>> Parts(int count) =>
        [.. Enumerable.Range(1, count).Select(number => Suite.Where(Shard.Of(number, count, Suite).Includes).ToList())];

    private static ShardFile Finished(int number, Verdict verdict = Verdict.Passed)
    {
        var shard = Shard.Of(number, 2, Suite);
        var entries = Suite.Where(shard.Includes).Select(item =>
        {
            var judgement = new Judgement(verdict, "run", item.Name, "?", [new Finding("lost", verdict, "So.", [], [])])
            {
                Folder = $"/on/another/machine/{item.Name}",
            };
            var run = new BatchRun(1, BatchOutcomes.Of(verdict), RunSummary.Of(judgement), TimeSpan.Zero, judgement);
            return new BatchEntry(item.Name, [run]);
        });
        return ShardFile.Of(shard, 1, new BatchResult("scenarios", Tonight, TimeSpan.Zero, [.. entries], false));
    }
}
