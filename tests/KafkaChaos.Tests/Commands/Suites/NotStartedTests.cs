using System.Xml.Linq;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Launcher;
using KafkaChaos.Tool;
using NUnit.Framework;
using YamlDotNet.RepresentationModel;

namespace KafkaChaos.Tests.Commands;

/// <summary>Last night's passes are in the folder of runs, and tonight's suite doesn't get far.</summary>
[Platform("Linux")]
internal sealed class NotStartedTests
{
    private const string Scenario = """
        question: Does it survive?
        topology: { zones: { a: { zookeeper: 1 } }, zookeeper: { version: 3.9.4 } }
        steps: [{ after: 1s, restart: { zone: a } }]
        """;

    private static readonly BatchPlan Plan = new("nightly", [FakeRuns.Item("a"), FakeRuns.Item("b")]);

    private PlayedMachine _machine = null!;
    private BatchResult _lastNight = null!;

    private static string[] Suites =>
    [
        "run nightly.yaml --runs runs", "run --yes --runs=runs nightly.yaml", "run broken.yaml --runs runs",
        "run empty.yaml --runs runs", "run missing.yaml --runs runs", "run nightly.yaml --runs runs --repat 2",
        "run one.yaml one.yaml --runs runs", "run one.yaml --repeat 2 --runs runs", "run scenarios --runs runs",
        "run upgrade --to 4.3.1 --runs runs", "run service --runs runs", "run clients --runs runs", "run spread --runs runs",
        "run move --runs runs", "run nightly.yaml --shard 1/2 --runs runs", "check --shards runs",
    ];

    private static string[] Others =>
    [
        "run nightly.yaml --runs runs --help", "help run", "validate nightly.yaml", "show --runs runs", "check runs",
        "run service --write out --runs runs", "run one.yaml --runs runs", "run --format json one.yaml -v --runs runs",
        "run lose-one-zone-of-three --runs runs", "run --runs runs", "needs-docker run nightly.yaml --runs runs",
    ];

    private string Runs => _machine.At("runs");

    [SetUp]
    public async Task PassANight()
    {
        _machine = new PlayedMachine();
        await File.WriteAllTextAsync(_machine.At("one.yaml"), Scenario);
        await File.WriteAllTextAsync(_machine.At("nightly.yaml"), "scenarios: [one.yaml]");
        await File.WriteAllTextAsync(_machine.At("broken.yaml"), "scenarois: [one.yaml");
        await File.WriteAllTextAsync(_machine.At("empty.yaml"), "");
        _lastNight = await new FakeRuns().RunAsync(Plan);
        BatchRunner.Save(Plan, _lastNight, Runs);
    }

    [TearDown]
    public void RemoveMachine() => _machine.Dispose();

    [TestCaseSource(nameof(Suites)), SecondTier]
    public async Task Launcher_BuildFails_LeavesNotStarted(string command)
    {
        _machine.Builds("exit 1");

        var ended = await TypeAsync($"checkout/kafkachaos {command}");

        Assert.That(ended.Code, Is.EqualTo(3), ended.Errors);
        AssertNotStarted();
        Assert.That(await File.ReadAllTextAsync(_machine.At("summary")), Does.StartWith("### Not started"));
    }

    [TestCaseSource(nameof(Suites)), SecondTier]
    public async Task Tool_WithoutDockerOrValidInput_LeavesNotStarted(string command)
    {
        var ended = await TypeToolAsync(command);

        Assert.That(ended.Code, Is.AnyOf(3, 64), ended.Errors);
        AssertNotStarted();
        Assert.That(await File.ReadAllTextAsync(_machine.At("summary")), Does.StartWith("### Not started"));
        var isShard = command.Contains("--shard ", StringComparison.Ordinal);
        Assert.That(Nights().Count(night => night.IsPlaceholder()), Is.EqualTo(isShard ? 0 : 1));
    }

    [TestCaseSource(nameof(Others)), SecondTier]
    public async Task LauncherAndTool_WithoutASuite_LeaveTheResultsAlone(string command)
    {
        var before = Results();
        _machine.HasTheTool();

        await TypeAsync($"checkout/kafkachaos {command}");
        await TypeToolAsync(command);

        Assert.That(Results(), Is.EqualTo(before));
    }

    [Test, SecondTier]
    public async Task ResultsOfTheTeam_InTheFolderOfRuns_AreSetAside([Values] bool byLauncher)
    {
        const string Command = "run broken.yaml --runs runs";
        string[] names = ["junit.xml", "junit.xml.old", "suite.html"];
        Array.ForEach(names, name => File.WriteAllText(Path.Combine(Runs, name), $"the team's {name}"));
        _machine.Builds("exit 1");

        var ended = await (byLauncher ? TypeAsync($"checkout/kafkachaos {Command}") : TypeToolAsync(Command));

        AssertNotStarted();
        Assert.That(Results(), Is.SupersetOf(names.Select(name => $"the team's {name}")));
        Assert.That(ended.Errors, Does.Contain("it is now runs/junit.xml.old.old"));
    }

    [Test, SecondTier]
    public async Task Launcher_WithoutDockerOrStandardError_EndsWith3AndMarksTheNight()
    {
        _machine.HasTheTool();

        var ended = await TypeAsync("checkout/kafkachaos run nightly.yaml --runs runs 2>/dev/full");

        Assert.That(ended.Code, Is.EqualTo(3));
        Assert.That(Nights().Select(night => night.Runs[0].Outcome), Is.EqualTo([BatchOutcome.Passed, BatchOutcome.NotStarted]));
    }

    [Test, SecondTier]
    public async Task Shard_OfAnInvalidSuite_LosesItsEarlierFile([Values] bool byLauncher)
    {
        const string Command = "run broken.yaml --shard 1/2 --runs runs";
        _machine.Builds("exit 1");
        await File.WriteAllTextAsync(Path.Combine(Runs, "shard-1-of-2.json"), "");
        await File.WriteAllTextAsync(Path.Combine(Runs, "shard-2-of-2.json"), "");

        await (byLauncher ? TypeAsync($"checkout/kafkachaos {Command}") : TypeToolAsync(Command));

        Assert.That(Directory.GetFiles(Runs, ShardFile.Pattern).Select(Path.GetFileName), Is.EqualTo(["shard-2-of-2.json"]));
    }

    [Test, SecondTier]
    public async Task Rehearsal_DoesNotStart_ReplacesOnlyOurOwnPage([Values] bool byLauncher, [Values] bool isOurs)
    {
        const string Command = "run upgrade --runs runs";
        _machine.Builds("exit 1");
        var page = Path.Combine(Runs, "upgrade.html");
        await File.WriteAllTextAsync(page, isOurs ? await File.ReadAllTextAsync(Path.Combine(Runs, "suite.html")) : "the team's");

        await (byLauncher ? TypeAsync($"checkout/kafkachaos {Command}") : TypeToolAsync(Command));

        Assert.That(await File.ReadAllTextAsync(page), Does.Contain(isOurs ? "Not started." : "the team's"));
    }

    [TestCase("action"), TestCase("gitlab"), TestCase("github"), TestCase("nightly")]
    [SecondTier]
    public async Task Job_FailsBeforeTheLauncher_LeavesNotStartedUnlessItIsAGate(string job)
    {
        var script = job switch
        {
            "action" => $"{Load(await File.ReadAllTextAsync(Path.Combine(Repository.Root, "action.yml")))["runs"]["steps"][0]["run"]}",
            "gitlab" => string.Join('\n', (YamlSequenceNode)Load(Workflow.ForGitLab())[".kafkachaos"]["before_script"]),
            "github" => $"{Load(Workflow.ForGitHub())["jobs"]["nightly"]["steps"][1]["run"]}",
            _ => "bash \"$GITHUB_ACTION_PATH/.ci/nightly\"",
        };
        await Bash.RunAsync(
            _machine.At(),
            "cp -R \"$home/.ci\" checkout; echo 'exit 3' >checkout/.ci/get-release",
            ("home", Repository.Root));
        (string, string)[] variables =
        [
            ("GITHUB_ACTION_PATH", _machine.At("checkout")), ("GITHUB_STEP_SUMMARY", ""), ("TMPDIR", _machine.At()),
            ("KAFKACHAOS_REPOSITORY", ""), ("KAFKACHAOS_PROGRAM", ""), ("KAFKACHAOS_SCENARIOS", "nightly.yaml"),
        ];
        var before = Results();

        // GitHub's gate is a workflow of its own.
        await Bash.TryAsync(_machine.At(), job == "github" ? "" : script, [.. variables, ("KAFKACHAOS_MUST_SURVIVE", "zone")]);
        Assert.That(Results(), Is.EqualTo(before));
        await Bash.TryAsync(_machine.At(), script, variables);

        AssertNotStarted();
    }

    [Test]
    public void Save_OnlyTheFirstRunsHaveEnded_HasAnErrorForEachOther([Values(1, 2)] int rounds)
    {
        var soFar = _lastNight with { Entries = [_lastNight.Entries[0], new("b", [])] };

        BatchRunner.Save(Plan with { Rounds = rounds }, soFar, Runs);

        Assert.That(JUnitErrors().Count(), Is.EqualTo((2 * rounds) - 1));
        Assert.That(Nights()[^1].Runs[1].Outcome, Is.EqualTo(BatchOutcome.NotStarted));
    }

    [Test]
    public async Task Save_OfASpreadAfterNotStarted_ReplacesIt()
    {
        new BatchFolder(Runs, Assert.Fail).KeepNotStarted("spread", shard: null);

        BatchRunner.Save(Plan with { IsSpread = true }, await new FakeRuns().RunAsync(Plan), Runs);

        Assert.That(JUnitErrors(), Is.Empty);
        Assert.That(Nights().SelectMany(night => night.Runs).Select(run => run.Outcome), Is.All.EqualTo(BatchOutcome.Passed));
    }

    [Test]
    public void KeepNotStarted_AgainAndAgain_PushesOutNoNight()
    {
        var folder = new BatchFolder(Runs, Assert.Fail);
        var last = Nights()[0];
        var nights = Enumerable.Range(1, NightFile.Most).Select(age => last with { Started = last.Started.AddDays(-age) });
        File.WriteAllText(folder.Nights, new NightFile([.. nights]).ToJson());

        folder.KeepNotStarted("nightly", shard: null);
        folder.KeepNotStarted("nightly", shard: null);

        Assert.That(Nights(), Has.Count.EqualTo(NightFile.Most + 1));
    }

    [Test]
    public void End_OfAShardWithItsVerdicts_LeavesNothingThatCouldReplaceAFileOfTheMerge()
    {
        var folder = _machine.At("shard");
        var parsed = RunVerb.Parse(new CommandTree(), ["run", "scenarios", "--shard", "1/2", "--runs", folder]);

        var suite = SuiteStart.Begin(parsed, isCheck: false)!;
        Assert.That(Directory.GetFiles(folder).Select(Path.GetFileName), Is.EquivalentTo(["junit.xml", "suite.html"]));
        suite.End(0);

        Assert.That(Directory.GetFiles(folder), Is.Empty);
    }

    private static WorkflowText Workflow => new("nightly.yaml", null, null);

    private static YamlNode Load(string text)
    {
        var yaml = new YamlStream();
        using var reader = new StringReader(text);
        yaml.Load(reader);
        return yaml.Documents[0].RootNode;
    }

    private void AssertNotStarted()
    {
        Assert.That(XDocument.Load(Path.Combine(Runs, "junit.xml")).Descendants("testcase").Count(), Is.EqualTo(1));
        Assert.That(JUnitErrors(), Is.EqualTo(["not started"]));
        Assert.That(File.ReadAllText(Path.Combine(Runs, "suite.html")), Does.Contain("Not started."));
        Assert.That(Nights()[0].Started, Is.EqualTo(_lastNight.Started));
    }

    private IEnumerable<string?> JUnitErrors() =>
        XDocument.Load(Path.Combine(Runs, "junit.xml")).Descendants("error").Select(error => (string?)error.Attribute("type"));

    private IReadOnlyList<Night> Nights() => NightFile.Read(Path.Combine(Runs, "suite.json")).Nights;

    private List<string> Results() => [.. Directory.GetFiles(Runs).Order().Select(File.ReadAllText)];

    private Task<PlayedMachine.Ended> TypeAsync(string command) => PlayedMachine.EndAsync(
        _machine.Start("bash", "-c", $"export GITHUB_STEP_SUMMARY=summary DOCKER_HOST=unix://$PWD/none.sock; {command}"));

    private Task<PlayedMachine.Ended> TypeToolAsync(string command)
    {
        _machine.HasTheTool();
        return TypeAsync($"dotnet tool {command}");
    }
}
