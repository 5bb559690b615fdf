using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using KafkaChaos.Tool.Explore;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Random scenarios on a layout, without a cluster: what their runs come to is decided by their text.</summary>
[SecondTier]
public sealed class ExplorationTests
{
    private const string Topology = """
        domains: { east: [a, b], west: [c] }
        zones: { a: { zookeeper: 1, kafka: 1 }, b: { zookeeper: 1, kafka: 1 }, c: { zookeeper: 1, kafka: 1 } }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.9.2, metadata: zookeeper, settings: { replica.lag.time.max.ms: 5000 } }
        topics:
          orders: { partitions: 3, replication: 3, min.insync.replicas: 2 }
          audit: { partitions: 1, replication: 3, min.insync.replicas: 2 }
          clicks: { partitions: 1, replication: 2, min.insync.replicas: 1 }
        """;

    private string _folder = "";
    private Layout _layout = null!;

    [SetUp]
    public void MakeFolder()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-explore-").FullName;
        var path = Path.Combine(_folder, "shop.yaml");
        File.WriteAllText(path, Topology);
        _layout = Layout.Read(path, out _)!;
    }

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void ASeedAlwaysMakesTheSameScenario()
    {
        var texts = Enumerable.Range(1, 50).Select(seed => Maker().Of(seed).Read(_layout, "one").Text).ToList();
        Assert.That(Enumerable.Range(1, 50).Select(seed => Maker().Of(seed).Read(_layout, "one").Text), Is.EqualTo(texts));
        Assert.That(texts.Distinct().Count(), Is.GreaterThan(40));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void NothingWaitsForWhatAnotherFaultPrevents(bool withinSite)
    {
        var (hurried, ordered) = (0, 0);
        foreach (var idea in Enumerable.Range(1, 500).Select(Maker(withinSite).Of))
        {
            var open = new List<Move>();
            foreach (var (turn, move) in idea.Turns.Select(turn => (turn, idea.Moves[turn.Move])))
            {
                if (turn.IsUndo)
                {
                    open.Remove(move);
                    var later = open.Where(one => one.Fault == Fault.PowerOff && move.Fault == Fault.FillDisk).ToList();
                    Assert.That(later.Where(one => one.Aim.Kind == "controller" || one.Aim.Text == move.Aim.Text), Is.Empty, $"the disk of a machine without power is not emptied: {idea.Told}");
                    ordered += idea.Moves.Any(one => one.Fault == Fault.PowerOff) && move.Fault == Fault.FillDisk ? 1 : 0;
                    continue;
                }

                if (FaultKind.Of(move.Fault).IsRolling && open.Count > 0)
                {
                    Assert.That(move.How, Does.EndWith("wait: nothing"), idea.Told);
                    hurried++;
                }

                if (FaultKind.Of(move.Fault).Undo is not null)
                {
                    open.Add(move);
                }
            }
        }

        Assert.That((hurried, ordered), Is.GreaterThan((10, 2)));
    }

    [Test]
    public void AFaultThatNeedsAProcessFindsOne()
    {
        var apart = 0;
        foreach (var idea in Enumerable.Range(1, 1000).Select(Maker().Of))
        {
            var open = new List<Move>();
            foreach (var (turn, move) in idea.Turns.Select(turn => (turn, idea.Moves[turn.Move])))
            {
                if (turn.IsUndo)
                {
                    Assert.That(open.Remove(move), idea.Told);
                    continue;
                }

                if (move.Aim.Kind == "zone" && FaultKind.Of(move.Fault).Running == true)
                {
                    Assert.That(open.Where(other => other.Fault == Fault.Kill && (other.Aim.Text == move.Aim.Text || other.Aim.Kind == "controller")), Is.Empty, idea.Told);
                    apart += open.Any(other => other.Fault == Fault.Kill) ? 1 : 0;
                }

                if (FaultKind.Of(move.Fault).Undo is not null)
                {
                    open.Add(move);
                }
            }
        }

        Assert.That(apart, Is.GreaterThan(2), "what is elsewhere may still be down");
    }

    [Test]
    public void WithinASiteOnlyOneIsHitAtATime()
    {
        var together = 0;
        foreach (var idea in Enumerable.Range(1, 300).Select(Maker(true).Of))
        {
            var open = new HashSet<int>();
            foreach (var turn in idea.Turns)
            {
                var move = idea.Moves[turn.Move];
                if (turn.IsUndo)
                {
                    open.Remove(turn.Move);
                    continue;
                }

                Assert.That(open.Select(other => idea.Moves[other].Aim.Site), Is.All.EqualTo(move.Aim.Site).And.None.Null, idea.Told);
                Assert.That(turn.After is null || open.Count > 0 || turn == idea.Turns[0], "the cluster is whole before the next site's turn");
                Assert.That(move.Aim.Site is not null || !move.How.Contains("wait: nothing", StringComparison.Ordinal), idea.Told);
                together += open.Count > 0 ? 1 : 0;
                _ = FaultKind.Of(move.Fault).Undo is not null && open.Add(turn.Move);
            }
        }

        Assert.That(together, Is.GreaterThan(20), "faults of one site overlap");
    }

    [Test]
    public void UpgradesGoToTheReleaseThatIsAskedFor()
    {
        var ideas = Enumerable.Range(1, 300).Select(new IdeaMaker(_layout, false, "3.9.3").Of).Where(idea => idea.Objection(_layout) is null).ToList();
        Assert.That(ideas.SelectMany(idea => idea.Moves).Where(move => move.Fault == Fault.Upgrade).Select(move => move.How), Has.Some.Contains("3.9.3").And.Some.Contains("wait: nothing"));
        Assert.That(new IdeaMaker(_layout, false, "3.9.1").Objection, Does.Contain("runs 3.9.2 by then"));
        Assert.That(new IdeaMaker(_layout, false, "3.9.3").Objection, Is.Null);
    }

    [Test]
    public void RestartsOfAWholeClusterMustBeHarmless()
    {
        var texts = Enumerable.Range(1, 300).Select(Maker().Of).Where(idea => idea.Objection(_layout) is null).Select(idea => (idea.Told, idea.Read(_layout, "one").Text)).ToList();
        var harmless = texts.Where(one => one.Text.Contains("restarts: harmless", StringComparison.Ordinal)).ToList();
        Assert.That(harmless, Has.Count.GreaterThan(10));
        Assert.That(harmless.Select(one => one.Told), Is.All.Contains("restart").And.All.Matches("(?<!hard-)restart of (?!role: zookeeper|node: zookeeper)|hard-restart of (?!role: zookeeper|node: zookeeper)"));

        // Here each restart stops writing, and `plan` says so.
        var path = Path.Combine(_folder, "strict.yaml");
        File.WriteAllText(path, Topology.Replace("min.insync.replicas: 2", "min.insync.replicas: 3", StringComparison.Ordinal));
        var strict = Layout.Read(path, out _)!;
        Assert.That(Enumerable.Range(1, 300).Select(new IdeaMaker(strict, false, null).Of).Where(idea => idea.Read(strict, "one").Text.Contains("harmless", StringComparison.Ordinal)), Is.Empty);
    }

    [Test]
    public void ALayoutThatIsTooLargeIsExploredAsASmallerCopy()
    {
        var path = Path.Combine(_folder, "large.yaml");
        File.WriteAllText(path, Topology.Replace("kafka: 1", "kafka: 5", StringComparison.Ordinal).Replace("partitions: 3", "partitions: 3000", StringComparison.Ordinal));
        var (copy, leftOut) = SmallerCopies.Of(Layout.Read(path, out _)!, IdeaMaker.MostRecords, _ => true);
        Assert.That(leftOut, Has.Some.Contains("partitions").And.Some.Contains("brokers"));
        Assert.That(copy.Read().Brokers.Count(), Is.EqualTo(3));
        Assert.That(SmallerCopies.Of(_layout, IdeaMaker.MostRecords, _ => true), Is.EqualTo((_layout, Array.Empty<string>())));
    }

    [Test]
    public async Task AFindIsReducedToTheFaultThatMakesIt()
    {
        var log = ExplorationLog.Open(_folder);
        var exploration = Explore(log, text => text.Contains("power-off: ", StringComparison.Ordinal) ? new Find("lost", "Records were lost.") : null);
        await exploration.ExecuteAsync(() => log.Seeds.Any(one => one.Find is not null) || log.Seeds.Count > 200, CancellationToken.None);

        var find = log.Seeds[^1].Find!;
        Assert.That((find.Kind, find.Shown, find.Runs), Is.EqualTo(("lost", 3, 3)));
        var smallest = ScenarioReader.Read(Path.Combine(_folder, find.File)).Required;
        Assert.That(smallest.Steps.Select(step => step.Fault), Is.EqualTo(new[] { Fault.PowerOff }));
        Assert.That(smallest.Topology.Topics, Has.Count.EqualTo(1));
        Assert.That(smallest.Steps[0].Target, Is.InstanceOf<Target.Nodes>().Or.InstanceOf<Target.HolderOf>().Or.InstanceOf<Target.LeaderOf>().Or.InstanceOf<Target.ZoneOf>());
        Assert.That(Directory.GetFiles(_folder, $"{Path.GetFileNameWithoutExtension(find.File).Split("-smaller")[0]}*.yaml"), Has.Length.EqualTo(1), "only the smallest is kept");
    }

    [Test]
    public async Task FaultsThatWereNotEnoughAreTriedOnce()
    {
        var (found, vain) = (false, new List<string>());
        var log = ExplorationLog.Open(_folder);
        var exploration = Explore(log, text =>
        {
            var isFound = text.Contains("fault-2", StringComparison.Ordinal) && text.Contains("zone: a", StringComparison.Ordinal);
            if (found && !isFound)
            {
                vain.Add(text.Split('\n').First(line => line.StartsWith("question: ", StringComparison.Ordinal)));
            }

            found |= isFound;
            return isFound ? new Find("lost", "Records were lost.") : null;
        });
        await exploration.ExecuteAsync(() => log.Seeds.Any(one => one.Find is not null), CancellationToken.None);
        Assert.That(vain, Has.Count.GreaterThan(3).And.Unique);
    }

    [Test]
    public async Task ItGoesOnWhereItStoppedAndTriesWhatIsNew()
    {
        var log = ExplorationLog.Open(_folder);
        await Explore(log, _ => null).ExecuteAsync(() => log.Seeds.Count == 20, CancellationToken.None);
        await File.AppendAllTextAsync(Path.Combine(_folder, "explored.jsonl"), """{"seed":9""");
        var again = ExplorationLog.Open(_folder);
        Assert.That((again.Seeds.Count, again.Next), Is.EqualTo((20, log.Next)));
        await Explore(again, _ => null).ExecuteAsync(() => again.Seeds.Count == 40, CancellationToken.None);
        Assert.That(again.Seeds.Select(one => one.Seed), Is.Unique);

        // As many seeds in a row try less.
        var inARow = Enumerable.Range(1, 40).Select(Maker().Of).SelectMany(idea => idea.Cells).Distinct().Count();
        Assert.That(again.Tried, Has.Count.GreaterThan(inARow));
    }

    [Test]
    public async Task Seed_RunAgainAndPassing_LeavesTheScenarioThatWasKept()
    {
        var (log, kept) = (ExplorationLog.Open(_folder), Path.Combine(_folder, "seed-7.yaml"));
        await File.WriteAllTextAsync(kept, "# Found last night, and edited.");

        await Explore(log, _ => null, Maker().Of(7)).ExecuteAsync(() => log.Seeds.Count > 0, CancellationToken.None);

        Assert.That(Directory.GetFiles(_folder, "seed-*").Select(File.ReadAllText).Single(), Is.EqualTo("# Found last night, and edited."));
    }

    [Test]
    public void Log_WithABrokenLine_KeepsAllOthers()
    {
        ExplorationLog.Open(_folder).Add(new(1, [], ExitCode.Passed, null));
        var path = Path.Combine(_folder, "explored.jsonl");
        File.WriteAllText(path, $"<<<<<<< HEAD\n{File.ReadAllText(path)}{{\"seed\":9");

        ExplorationLog.Open(_folder).Add(new(2, [], ExitCode.Passed, null));

        Assert.That(ExplorationLog.Open(_folder).Seeds.Select(seed => seed.Seed), Is.EqualTo((int[])[1, 2]));
    }

    [Test]
    public async Task AMachineThatCannotGoOnEndsIt()
    {
        var log = ExplorationLog.Open(_folder);
        var exploration = new Exploration(_layout, Maker(), log, _folder, (_, _) => Task.FromResult(new Attempt(ExitCode.Environment, TimeSpan.Zero, "The run has no room on this machine.", null, null)), _ => { });
        await exploration.ExecuteAsync(() => false, CancellationToken.None);
        Assert.That((log.Seeds.Count, exploration.Stopped), Is.EqualTo((2, "This machine can't go on: The run has no room on this machine.")));
        Assert.That(log.Tried, Is.Empty, "what did not run is still new");
    }

    [TestCase(1)]
    [TestCase(2)]
    public async Task NothingRunsAfterARunThatLeftSomething(int leaving)
    {
        var (log, runs) = (ExplorationLog.Open(_folder), 0);
        var found = new Attempt(ExitCode.Failed, TimeSpan.Zero, "", null, new("lost", "Records were lost."));
        var exploration = new Exploration(_layout, Maker(), log, _folder, (_, _) => Task.FromResult(++runs == leaving ? found with { Left = "The run left 1 item on the machine." } : found), _ => { });
        await exploration.ExecuteAsync(() => runs > 50, CancellationToken.None);
        Assert.That(runs, Is.EqualTo(leaving));
        Assert.That(exploration.Stopped, Does.StartWith("The run left 1 item on the machine. Run "));
    }

    [Test]
    public async Task AnotherFindThatShowsOnTheWayIsToldToo()
    {
        var (log, runs) = (ExplorationLog.Open(_folder), 0);
        await Explore(log, _ => ++runs == 1 ? new("lost", "Records were lost.") : new Find(Find.Error, "KafkaChaos ended with exit code 70.")).ExecuteAsync(() => log.Seeds.Count > 0, CancellationToken.None);

        var summary = ExplorationTable.Of(ExplorationLog.Open(_folder).Seeds, _folder, _layout.Read(), null);
        Assert.That(summary.Headline, Is.EqualTo("1 random scenario found 2 surprises."));
        Assert.That(summary.Finds.Select(find => (find.Told, find.Often)), Is.EquivalentTo(new[] { ("Records were lost.", "1 of 3 runs"), ("KafkaChaos ended with exit code 70.", "3 of 3 runs") }));
        Assert.That(Directory.GetFiles(_folder, "seed-*.yaml"), Is.EquivalentTo(summary.Finds.Select(find => find.File)));

        var document = ExplorationDocument.Of(summary, _folder);
        Assert.That(document.Quote(), Has.One.Contains("1 of 3 runs: ").And.None.Contains("steps:"));
        Assert.That(HtmlRenderer.Page(document), Does.Contain("Records were lost.").And.Contain("steps:").And.Contain(" targets<"));
    }

    [Test]
    public async Task AFindThatShowsOnTheWayIsShrunkToo()
    {
        var (log, runs) = (ExplorationLog.Open(_folder), 0);
        var threeFaults = Enumerable.Range(1, 10_000).Select(Maker().Of).First(idea => idea.Moves.Count == 3 && idea.Moves.All(move => move.Fault is Fault.Kill or Fault.Stop or Fault.Pause or Fault.Isolate) && idea.Objection(_layout) is null);
        var exploration = Explore(log, _ => ++runs == 1 ? new("duplicated", "A record is there twice.") : new Find("lost", "Records were lost."), threeFaults);
        await exploration.ExecuteAsync(() => log.Seeds.Count > 0, CancellationToken.None);

        var lost = log.Seeds.Select(seed => seed.Find!).Single(find => find.Kind == "lost");
        Assert.That(ScenarioReader.Read(Path.Combine(_folder, lost.File)).Required.Steps, Has.Count.EqualTo(1));
    }

    [Test]
    public async Task OnlyScenariosWithAFindAreKept()
    {
        var log = ExplorationLog.Open(_folder);
        await Explore(log, _ => null).ExecuteAsync(() => log.Seeds.Count == 2, CancellationToken.None);
        Assert.That(Directory.GetFiles(_folder, "seed-*"), Is.Empty);
    }

    [Test]
    public async Task Exploration_Interrupted_KeepsTheRunAndItsScenario()
    {
        using var interrupt = new CancellationTokenSource();
        var (run, lines) = (Directory.CreateDirectory(Path.Combine(_folder, "run")).FullName, new List<string>());
        var exploration = new Exploration(_layout, Maker(), ExplorationLog.Open(_folder), _folder, RunAsync, lines.Add);

        await exploration.ExecuteAsync(() => false, interrupt.Token);

        Assert.That(run, Does.Exist);
        Assert.That(lines[^1], Does.Contain(run).And.Contain(Directory.GetFiles(_folder, "seed-*.yaml").Single()));

        async Task<Attempt> RunAsync(string file, CancellationToken token)
        {
            await interrupt.CancelAsync();
            return new(ExitCode.Cancelled, TimeSpan.FromMinutes(5), "", run, null);
        }
    }

    [Test]
    public void WithinSite_StockTimeouts_OutagesOutlastAFailover()
    {
        var waits = Enumerable.Range(1, 50).SelectMany(seed => Maker(withinSite: true).Of(seed).Turns)
            .Where(turn => turn is { IsUndo: true, After: > 1 })
            .Select(turn => turn.After);

        // An election takes 16 s, the session 21 s, and clients 8 s.
        Assert.That(waits.Distinct(), Is.EqualTo((int[])[45]));
    }

    [Test]
    public void WithinSite_KRaftWithAShortSession_OutagesOutlastAnElection()
    {
        const string Text = """
            zones: { x: { combined: 1 }, y: { combined: 1 }, z: { combined: 1 } }
            kafka: { version: 4.3.1, metadata: kraft, settings: { broker.session.timeout.ms: 6000 } }
            topics: { events: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """;
        var maker = new IdeaMaker(Layout.Read(new SourceFile("short.yaml", Text), out _)!, true, null);

        var undos = Enumerable.Range(1, 10).SelectMany(seed => maker.Of(seed).Turns).Where(turn => turn.IsUndo);

        // An election may take 18 s, and clients 8 s.
        Assert.That(undos.Max(turn => turn.After), Is.EqualTo(26));
    }

    [Test]
    public async Task Exploration_ResultWithAGap_KeepsAndListsItsRunWithoutReducingIt()
    {
        var (log, run) = (ExplorationLog.Open(_folder), Directory.CreateDirectory(Path.Combine(_folder, "run")).FullName);
        var audit = new ResultAudit(TimeSpan.FromSeconds(40), TimeSpan.FromSeconds(10), "10 s are unexplained.", run);
        var attempt = new Attempt(ExitCode.Passed, TimeSpan.Zero, "", run, null) { Audit = audit };

        await new Exploration(_layout, Maker(), log, _folder, (_, _) => Task.FromResult(attempt), _ => { })
            .ExecuteAsync(() => log.Seeds.Count > 0, CancellationToken.None);

        var summary = ExplorationTable.Of(ExplorationLog.Open(_folder).Seeds, _folder, _layout.Read(), null);
        Assert.That(summary.Gaps.Single().Told, Does.Contain("10 s are unexplained."));
        Assert.That(ExplorationDocument.Of(summary, _folder).Quote(), Has.One.StartsWith("Gaps of").And.One.EndsWith(run));
        Assert.That(run, Does.Exist);
        Assert.That(Directory.GetFiles(_folder, "seed-*"), Has.Length.EqualTo(1));
    }

    [TestCase(new int[0], "No random scenario had a result.")]
    [TestCase(new[] { ExitCode.Inconclusive, ExitCode.Environment }, "No random scenario had a result. 2 proved nothing.")]
    [TestCase(
        new[] { ExitCode.Passed, ExitCode.Inconclusive },
        "1 random scenario found nothing that was not predicted. 1 more proved nothing.")]
    public void Headline_RunsWithoutAResult_AreNotCountedAsClean(int[] codes, string expected)
    {
        var seeds = codes.Select((code, seed) => new ExploredSeed(seed, [.. Maker().Of(seed).Cells], code, null)).ToList();

        Assert.That(ExplorationTable.Of(seeds, _folder, _layout.Read(), null).Headline, Is.EqualTo(expected));
    }

    private IdeaMaker Maker(bool withinSite = false) => new(_layout, withinSite, null);

    private Exploration Explore(ExplorationLog log, Func<string, Find?> look, Idea? first = null) => new(_layout, Maker(), log, _folder, async (file, token) =>
    {
        var find = look(await File.ReadAllTextAsync(file, token));
        return new Attempt(find is null ? ExitCode.Passed : ExitCode.Failed, TimeSpan.FromSeconds(40), "", null, find);
    }, _ => { })
    { First = first };
}
