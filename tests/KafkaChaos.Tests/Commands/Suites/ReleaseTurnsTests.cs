using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Nights of a suite as <c>init</c> writes it, which hand their <c>suite.json</c> on.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ReleaseTurnsTests
{
    private const string First = "break-unequal-replicas";
    private const string Second = "break-unequal-voters-kraft";
    private const string Third = "break-recovering-voters-kraft";
    private const string Suite = $"scenarios: [lose-the-controller, {First}, {Second}, {Third}]\ntopologies: three-zones-kraft\n";

    private static readonly string[] All = [First, Second, Third];
    private static readonly BatchPlan Usual = PlanOf($"{Suite}rotation: 1");

    private readonly string _runs = Directory.CreateTempSubdirectory().FullName;
    private readonly FakeRuns _fake = new();
    private DateOnly _today = DateOnly.FromDateTime(DateTime.UtcNow);
    private string? _image = "sha256:1";
    private BatchResult? _last;

    [TearDown]
    public void RemoveRuns() => Directory.Delete(_runs, recursive: true);

    [Test]
    public async Task Nights_OnTheSameSoftware_RunAllFirstAndThenOneInTurn()
    {
        string[][] nights = [await NightAsync(), await NightAsync(), await NightAsync(), await NightAsync(), await NightAsync()];

        Assert.That(nights, Is.EqualTo((string[][])[All, [First], [Second], [Third], [First]]));
        Assert.That(_fake.Ran.Count(name => name.StartsWith("lose-the-controller", StringComparison.Ordinal)), Is.EqualTo(5));
        Assert.That(ExitCode.Of(_last!), Is.Zero);
    }

    [Test]
    public async Task Summary_OfANightWithTurns_SaysWhenEachLastRan()
    {
        await NightAsync();
        var day = NightNews.DayOf(Night.Of(_last!, _runs));
        await NightAsync();

        var page = await File.ReadAllTextAsync(Path.Combine(_runs, "suite.html"));

        Assert.That(page.Split($"It last ran on {day}, and passed."), Has.Length.EqualTo(3));
        Assert.That(_last!.SkippedLine, Is.Null);
    }

    [TestCase("sha256:2", Description = "The same tag has another content.")]
    [TestCase(null, Description = "The image can't be had.")]
    public async Task Night_AfterTheImageHasChanged_RunsAll(string? image)
    {
        await NightAsync();
        _image = image;

        Assert.That(await NightAsync(), Is.EqualTo(All));
    }

    [Test]
    public async Task Night_AfterTheReleaseHasChanged_RunsAll()
    {
        await NightAsync(PlanOf($"{Suite}rotation: 1\nversions: [3.9.1]"));

        Assert.That(await NightAsync(PlanOf($"{Suite}rotation: 1\nversions: [4.3.1]")), Is.EqualTo(All));
    }

    [TestCase(Verdict.Failed), TestCase(Verdict.Inconclusive)]
    public async Task Test_ThatDidNotPass_RunsUntilItDoesAndTakesNoOthersTurn(Verdict verdict)
    {
        _fake.With(Third, verdict, verdict);

        string[][] nights = [await NightAsync(), await NightAsync(), await NightAsync(), await NightAsync()];

        Assert.That(nights, Is.EqualTo((string[][])[All, [First, Third], [Second, Third], [First]]));
    }

    [Test]
    public async Task Failure_ThatIsAccepted_TakesTurnsUntilThatExpires()
    {
        var known = $"known-failures: [{{ scenario: {Third}, checks: [lost], reason: Why., until: {_today.AddDays(5):O} }}]";
        var plan = PlanOf($"{Suite}rotation: 1\n{known}");
        _fake.With(Third, Verdict.Failed);
        await NightAsync(plan);

        var accepted = await NightAsync(plan);
        _today = _today.AddDays(6);
        var expired = await NightAsync(plan);

        Assert.That((string[][])[accepted, expired], Is.EqualTo((string[][])[[First], [Second, Third]]));
    }

    [TestCase("", ""), TestCase("rotation: 0", ""), TestCase("rotation: 1", "--only release")]
    public async Task Night_WithoutARotationOrByChoice_RunsAll(string rotation, string arguments)
    {
        var plan = PlanOf(Suite + rotation, arguments);
        await NightAsync(plan);

        Assert.That(await NightAsync(plan), Is.EqualTo(All));
    }

    [Test]
    public async Task Night_WithAnUnreadableFileOfNights_RunsAll()
    {
        await NightAsync();
        await File.WriteAllTextAsync(Path.Combine(_runs, "suite.json"), "{");

        Assert.That(await NightAsync(), Is.EqualTo(All));
    }

    [Test]
    public async Task Shards_WithTheEarlierNights_RunOneInAllAndMergeToAPass()
    {
        BatchPlan[] shards = [PlanOf($"{Suite}rotation: 1", "--shard 1/2"), PlanOf($"{Suite}rotation: 1", "--shard 2/2")];
        var nights = new List<string[]>();

        for (var night = 0; night < 3; night++)
        {
            nights.Add([.. await NightAsync(shards[0]), .. await NightAsync(shards[1])]);
            _last = new BatchFolder(_runs, _ => { }).Keep(ShardMerge.Of([_runs], pipeline: null));
        }

        Assert.That(nights[0], Is.EquivalentTo(All));
        Assert.That(nights[1..], Is.EqualTo((string[][])[[First], [Second]]));
        Assert.That(_last!.Outcome, Is.EqualTo(BatchOutcome.Passed));
    }

    /// <returns>The tests of a release that ran.</returns>
    private async Task<string[]> NightAsync(BatchPlan? plan = null)
    {
        var before = _fake.Ran.Count;
        var nights = new BatchFolder(_runs, _ => { }).NightsOf("nightly");
        var due = await new ReleaseTurns(nights, ImagesAsync, _today).ApplyAsync(plan ?? Usual);
        _last = BatchRunner.Save(due, await _fake.RunAsync(due), _runs);
        return [.. _fake.Ran.Skip(before).Where(All.Contains)];
    }

    private Task<IReadOnlyList<string>> ImagesAsync(Scenario scenario) =>
        Task.FromResult<IReadOnlyList<string>>([_image ?? throw new EnvironmentException("There is no image.", "", "", "", "")]);

    private static BatchPlan PlanOf(string suite, string arguments = "")
    {
        var (input, file) = BatchFile.Read(new("nightly.yaml", suite), BuiltIns.Named);
        var (verb, options) = (new Verb("run", ""), new BatchOptions());
        options.AddTo(verb);
        Assert.That(input.Problems, Is.Empty);
        return options.Plan(verb.Parse($"--at-once 1 {arguments}"), "nightly", input.Items, isObserved: false, file);
    }
}
