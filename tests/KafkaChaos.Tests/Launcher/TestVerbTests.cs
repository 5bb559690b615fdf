using System.Globalization;
using System.Runtime.InteropServices;
using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary><c>./kafkachaos test</c>: what it runs, what it prints, and its exit code.</summary>
[SecondTier]
internal sealed class TestVerbTests
{
    // Leaves a result as the runner does, with the counts of fast-tests or cluster-tests.
    private const string Runner = """
        while [ $# -gt 0 ]; do
          case $1 in
            --results-directory) folder=$2; shift ;;
            trx*) file=${1#*=} ;;
          esac
          shift
        done
        mkdir -p "$folder"
        case $file in KafkaChaos.Tests*) which=fast ;; *) which=cluster ;; esac
        . "$machine/$which"
        echo "<Counters total=\"$total\" executed=\"$executed\" passed=\"$passed\" failed=\"$((executed - passed))\" />" >>"$folder/$file"
        [ "$passed" = "$executed" ]
        """;

    private PlayedMachine _machine = null!;

    [SetUp]
    public void MakeMachine()
    {
        _machine = new PlayedMachine();
        _machine.HasDocker("no engine");
        _machine.Tests(Runner);
        File.WriteAllText(_machine.At("engine"), "");
        Counts("fast", 5, 5, 5);
        Counts("cluster", 3, 3, 3);
    }

    [TearDown]
    public void RemoveMachine() => _machine.Dispose();

    [TestCase(5, 5, 5, 0, "8 passed, 0 failed")]
    [TestCase(5, 4, 4, 0, "7 passed, 0 failed, 1 skipped")]
    [TestCase(5, 5, 3, 1, "6 passed, 2 failed")]
    [TestCase(0, 0, 0, 1, "3 passed, 1 failed")]
    public async Task The_last_line_is_the_sum_of_both_and_nothing_else(int total, int executed, int passed, int code, string last)
    {
        Counts("fast", total, executed, passed);
        var ended = await _machine.RunAsync("test");
        Assert.That(ended.Code, Is.EqualTo(code), ended.Errors);
        Assert.That(ended.Output, Does.Match($"(^|\n){last}\n$"));
    }

    [Test]
    public async Task RunnersReport_OfEachProject_StandsAboveTheSum()
    {
        Counts("fast", 5, 5, 4);
        File.AppendAllText(_machine.At("fast"), "echo 'Failed First'");
        File.AppendAllText(_machine.At("cluster"), "echo 'Skipped Second'");

        var ended = await _machine.RunAsync("test");

        Assert.That(ended.Output, Is.EqualTo("Failed First\nSkipped Second\n7 passed, 1 failed\n"));
    }

    [Test]
    public async Task Runner_ThatCrashesAfterPassedTests_HasFailed()
    {
        _machine.Tests($"{Runner}\nexit 134");

        var ended = await _machine.RunAsync("test", "--fast");

        Assert.That((ended.Code, ended.Output), Is.EqualTo((1, "5 passed, 1 failed\n")), ended.Errors);
    }

    [TestCase("all 2/4 ", "--all", "--shard", "2/4")]
    [TestCase("all 12/12 --filter x", "--shard=12/12", "--filter", "x", "--all")]
    [TestCase("all  ", "--all")]
    [TestCase("second 1/3 ", "--second-tier", "--shard", "1/3")]
    public async Task Shard_OnlyOfTheOption_ReachesEveryProject(string seen, params string[] options)
    {
        _machine.Tests($$"""
            echo "$KAFKACHAOS_TESTS $KAFKACHAOS_TESTS_SHARD ${*:12}" >>"$machine/seen"
            {{Runner}}
            """);

        await PlayedMachine.EndAsync(
            _machine.Start("env", ["KAFKACHAOS_TESTS_SHARD=1/9", _machine.At("checkout/kafkachaos"), "test", .. options]));

        var projects = options.Contains("--all") ? 3 : 2;
        Assert.That(File.ReadAllLines(_machine.At("seen")), Is.EqualTo(Enumerable.Repeat(seen, projects)));
    }

    [TestCase("--shard", "2/4")]
    [TestCase("--all", "--shard")]
    [TestCase("--all", "--shard", "0/4")]
    [TestCase("--all", "--shard", "5/4")]
    [TestCase("--all", "--shard=2")]
    public async Task Shard_WrongOrOfTheFirstTier_IsRefusedBeforeTheBuild(params string[] options)
    {
        var ended = await _machine.RunAsync(["test", .. options]);

        Assert.That(ended.Code, Is.EqualTo(64), ended.Errors);
        Assert.That(_machine.Calls, Is.Empty);
    }

    [Test]
    public async Task Shard_WithoutATestOfSomeProjects_Passes()
    {
        Counts("cluster", 0, 0, 0);

        var ended = await _machine.RunAsync("test", "--all", "--shard", "2/4");

        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "5 passed, 0 failed\n")), ended.Errors);
    }

    [Test]
    public async Task The_fast_tests_need_no_engine()
    {
        File.Delete(_machine.At("engine"));
        var ended = await _machine.RunAsync("test", "--fast");
        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "5 passed, 0 failed\n")), ended.Errors);
    }

    [Test]
    public async Task FirstTier_WithoutAnEngine_CountsTheSkips()
    {
        File.Delete(_machine.At("engine"));
        Counts("cluster", 4, 1, 1);

        var ended = await _machine.RunAsync("test");

        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "6 passed, 0 failed, 3 skipped\n")), ended.Errors);
    }

    [TestCase("", "--filter=x", "KafkaChaos.ResilienceTests.trx\n")]
    [TestCase("true", "--filter=x", "")]
    [TestCase("", "--all", "")]
    public async Task Skips_AreAllowed_OnlyToTheResilienceSuiteOfALenientFirstTier(string strict, string option, string allowed)
    {
        const string Record = """{ [ "$KAFKACHAOS_SELF_TEST_MAY_SKIP" != true ] || echo "$file"; } >>"$machine/allowed"; mkdir -p""";
        _machine.Tests(Runner.Replace("mkdir -p", Record, StringComparison.Ordinal));

        await TestAsync(strict, option);

        Assert.That(File.ReadAllText(_machine.At("allowed")), Is.EqualTo(allowed));
    }

    [TestCase("true")]
    [TestCase("", "--all")]
    public async Task RealRuns_WithoutAnEngineInCiOrWithAll_HaveFailed(string strict, params string[] options)
    {
        File.Delete(_machine.At("engine"));
        var ended = await TestAsync(strict, options);
        Assert.That((ended.Code, ended.Output), Is.EqualTo((1, "5 passed, 1 failed\n")), ended.Errors);
        Assert.That(ended.Errors, Does.Contain("no Docker engine answers").And.Contain("the real runs: not run"));
    }

    [TestCase("--help")]
    [TestCase("--fast", "--help")]
    [TestCase("--all", "-h")]
    public async Task A_call_for_help_builds_and_tests_nothing(params string[] arguments)
    {
        var ended = await _machine.RunAsync(["test", .. arguments]);
        Assert.That(ended.Code, Is.Zero, ended.Errors);
        Assert.That(ended.Output, Does.Contain("--fast").And.Contain("--all").And.Not.Contain("0 passed"));
        Assert.That(_machine.Calls, Is.Empty);
    }

    [Test]
    public async Task A_runner_that_leaves_no_result_has_failed()
    {
        _machine.Tests("exit 1");
        var ended = await _machine.RunAsync("test", "--fast");
        Assert.That((ended.Code, ended.Output), Is.EqualTo((1, "0 passed, 1 failed\n")), ended.Errors);
    }

    [Test]
    public async Task A_build_that_fails_is_a_failure_in_the_last_line_too()
    {
        _machine.Builds("echo 'a.cs(1,1): error CS1002: ; expected [x.csproj]'; exit 1");
        var ended = await _machine.RunAsync("test");
        Assert.That((ended.Code, ended.Output), Is.EqualTo((3, "0 passed, 1 failed\n")), ended.Errors);
    }

    [Test]
    public async Task A_SIGTERM_to_the_launcher_alone_ends_the_tests_and_waits_for_their_end()
    {
        _machine.Tests("""
            trap 'touch "$machine/told"; exit 1' TERM
            echo $$ >"$machine/testing"
            read -r <>"$machine/nothing"
            """);
        await _machine.PipeAsync("testing");

        // A program that it waits for could miss the signal while it is being started.
        await _machine.PipeAsync("nothing");
        var launcher = _machine.Start(_machine.At("checkout/kafkachaos"), "test", "--fast");
        var tests = int.Parse(await _machine.HearAsync("testing"), CultureInfo.InvariantCulture);
        launcher.Signal(PosixSignal.SIGTERM);
        var ended = await PlayedMachine.EndAsync(launcher);
        Assert.That((ended.Code, ended.Output), Is.EqualTo((130, "0 passed, 1 failed\n")), ended.Errors);
        Assert.That(File.Exists(_machine.At("told")), Is.True);
        Assert.That(Directory.Exists($"/proc/{tests}"), Is.False);
    }

    [Test]
    public async Task A_SIGTERM_to_the_launcher_alone_ends_the_making_of_images_too()
    {
        await _machine.PipeAsync("making");
        await _machine.PipeAsync("testing");
        await _machine.PipeAsync("nothing");
        _machine.MakesImages("""
            trap 'touch "$machine/told"; exit 1' TERM
            echo $$ >"$machine/making"
            read -r <>"$machine/nothing"
            """);
        _machine.Builds("""
            echo >"$machine/testing"
            read -r <>"$machine/nothing"
            """);
        var launcher = _machine.Start(_machine.At("checkout/kafkachaos"), "test");
        var making = int.Parse(await _machine.HearAsync("making"), CultureInfo.InvariantCulture);
        await _machine.HearAsync("testing");
        launcher.Signal(PosixSignal.SIGTERM);
        var ended = await PlayedMachine.EndAsync(launcher);
        Assert.That((ended.Code, ended.Output), Is.EqualTo((130, "0 passed, 1 failed\n")), ended.Errors);
        Assert.That(File.Exists(_machine.At("told")), Is.True);
        Assert.That(Directory.Exists($"/proc/{making}"), Is.False);
    }

    [Test]
    public async Task Root_on_Debian_gets_a_browser_before_the_second_tier_begins()
    {
        _machine.IsRoot();
        _machine.Plays("apt-cache", "exit 100");
        _machine.Plays("apt-get", "touch \"$machine/browser\"");
        File.AppendAllText(_machine.At("fast"), """[ -e "$machine/browser" ] || passed=0""");
        var ended = await _machine.RunAsync("test", "--second-tier");
        Assert.That(ended.Output, Is.EqualTo("8 passed, 0 failed\n"), ended.Errors);
        Assert.That(_machine.Calls, Has.One.Match("^apt-get install .*--no-install-recommends chromium "));
    }

    [TestCase("chromium")]
    [TestCase("google-chrome")]
    public async Task Who_has_a_browser_gets_none(string browser)
    {
        _machine.IsRoot();
        _machine.Plays(browser, "");
        _machine.Plays("apt-get", "");
        var ended = await _machine.RunAsync("test", "--second-tier");
        Assert.That(ended.Code, Is.Zero, ended.Errors);
        Assert.That(_machine.Calls, Has.Some.StartsWith("apt-get").And.None.Contains("chromium"));
    }

    [Test]
    public async Task FirstTier_EvenAsRoot_InstallsNothing()
    {
        _machine.IsRoot();
        _machine.Plays("apt-get", "");
        var ended = await _machine.RunAsync("test");
        Assert.That(ended.Code, Is.Zero, ended.Errors);
        Assert.That(_machine.Calls, Has.None.StartsWith("apt-get"));
    }

    [TestCase("", "KafkaChaos.Tests KafkaChaos.ResilienceTests")]
    [TestCase("--second-tier", "KafkaChaos.Tests KafkaChaos.ClusterTests")]
    [TestCase("--all", "KafkaChaos.Tests KafkaChaos.ResilienceTests KafkaChaos.ClusterTests")]
    [TestCase("--filter=x", "KafkaChaos.Tests KafkaChaos.ResilienceTests KafkaChaos.ClusterTests")]
    public async Task Tier_ChosenByItsOption_RunsItsProjects(string option, string projects)
    {
        _machine.Tests(Runner.Replace("mkdir -p", "echo \"${file%.trx}\" >>\"$machine/ran\"; mkdir -p", StringComparison.Ordinal));

        await _machine.RunAsync(option.Length == 0 ? ["test"] : ["test", option]);

        Assert.That(File.ReadAllLines(_machine.At("ran")), Is.EqualTo(projects.Split(' ')));
    }

    [Test]
    public async Task RepeatedRuns_OfRealClusters_AreListedAboveTheSum()
    {
        File.AppendAllText(_machine.At("fast"), "echo 'repeated: imitated (host-overloaded)' >\"$folder/$file\"");
        File.AppendAllText(_machine.At("cluster"), """
            cat >"$folder/$file" <<END
                    <StdOut>repeated: one (host-overloaded)
            its output
            repeated: two (known-defect)</StdOut>
            END
            """);

        var ended = await _machine.RunAsync("test");

        Assert.That(ended.Output, Is.EqualTo("""
            repeated: one (host-overloaded)
            repeated: two (known-defect)
            8 passed, 0 failed

            """));
    }

    private Task<PlayedMachine.Ended> TestAsync(string strict, params string[] options) => PlayedMachine.EndAsync(
        _machine.Start("env", [$"KAFKACHAOS_STRICT={strict}", _machine.At("checkout/kafkachaos"), "test", .. options]));

    private void Counts(string which, int total, int executed, int passed) =>
        File.WriteAllText(_machine.At(which), $"total={total} executed={executed} passed={passed}\n");
}
