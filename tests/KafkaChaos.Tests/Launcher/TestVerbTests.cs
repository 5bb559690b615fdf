using System.Globalization;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary><c>./kafkachaos test</c>: its last line and its exit code.</summary>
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
        if [ "$file" = KafkaChaos.StandInTests.trx ]; then
          echo '<Counters total="10" executed="10" passed="10" />' >"$folder/$file"
          exit
        fi
        case $file in KafkaChaos.Tests*) which=fast ;; *) which=cluster ;; esac
        echo "the runner's own words on $which tests"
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

    [TestCase(5, 5, 5, 0, "18 passed, 0 failed")]
    [TestCase(5, 4, 4, 0, "17 passed, 0 failed, 1 skipped")]
    [TestCase(5, 5, 3, 1, "16 passed, 2 failed")]
    [TestCase(0, 0, 0, 1, "13 passed, 1 failed")]
    public async Task The_last_line_is_the_sum_of_both_and_nothing_else(int total, int executed, int passed, int code, string last)
    {
        Counts("fast", total, executed, passed);
        var ended = await _machine.RunAsync("test");
        Assert.That(ended.Code, Is.EqualTo(code), ended.Errors);
        Assert.That(ended.Output, Does.Contain("own words on fast tests\n").And.Contain("own words on cluster tests\n").And.EndWith($"\n{last}\n"));
    }

    [Test]
    public async Task Failed_tests_are_named_above_the_sum()
    {
        _machine.Tests(Runner.Replace(". \"$machine/$which\"", """
            total=3 executed=2 passed=1
            cat >"$folder/$file" <<END
                <UnitTestResult testId="1" testName="Good" computerName="c" outcome="Passed" />
                <UnitTestResult testId="2" testName="Bad(&quot;$which &lt;&amp;lt;&gt; *&quot;)" computerName="c" outcome="Failed">
                <UnitTestResult testId="3" testName="Skipped" computerName="c" outcome="NotExecuted">
            END
            """, StringComparison.Ordinal));
        var ended = await _machine.RunAsync("test");
        Assert.That(ended.Output, Does.EndWith("""
            on cluster tests
            skipped 2: no reason given
                Skipped
                Skipped
            failed: Bad("fast <&lt;> *")
            failed: Bad("cluster <&lt;> *")
            12 passed, 2 failed, 2 skipped

            """));
    }

    [Test]
    public async Task The_end_of_each_failure_s_message_stands_below_its_name()
    {
        _machine.Tests(Runner.Replace(". \"$machine/$which\"", """
            total=3 executed=2 passed=0
            cat >"$folder/$file" <<END
                <UnitTestResult testId="1" testName="Long" computerName="c" outcome="Failed">
                  <StdOut>not this</StdOut>
                  <Message>$(printf '%s\n' {1..30})
            </Message>
                  <StackTrace>nor this</StackTrace>
                <UnitTestResult testId="2" testName="Skipped" computerName="c" outcome="NotExecuted">
                  <Message>needs root</Message>
                <UnitTestResult testId="3" testName="Short" computerName="c" outcome="Failed">
                  <Message>1 &lt; 2</Message>
            END
            """, StringComparison.Ordinal));
        var ended = await _machine.RunAsync("test", "--fast");
        Assert.That(ended.Output, Does.EndWith($"""
            on fast tests
            skipped 1: needs root
                Skipped
            failed: Long
            {string.Join('\n', Enumerable.Range(19, 12).Select(line => $"    {line}"))}
            failed: Short
                1 < 2
            10 passed, 2 failed, 1 skipped

            """));
    }

    [Test]
    public async Task The_fast_tests_need_no_engine()
    {
        File.Delete(_machine.At("engine"));
        var ended = await _machine.RunAsync("test", "--fast");
        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "the runner's own words on fast tests\n15 passed, 0 failed\n")), ended.Errors);
    }

    [Test]
    public async Task FirstTier_WithoutAnEngine_CountsTheSkipsOfEachReason()
    {
        File.Delete(_machine.At("engine"));
        File.WriteAllText(_machine.At("cluster"), """
            total=4 executed=1 passed=1
            printf '<UnitTestResult testName="%s" outcome="NotExecuted">\n<Message>OneTimeSetUp: SetUp : %s</Message>\n' \
              A 'No engine.' B 'No image.' C 'No engine.' >"$folder/$file"
            """);

        var ended = await _machine.RunAsync("test");

        Assert.That(ended.Code, Is.Zero, ended.Errors);
        Assert.That(ended.Output, Does.EndWith("""
            skipped 2: No engine.
                A
                C
            skipped 1: No image.
                B
            16 passed, 0 failed, 3 skipped

            """));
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
        Assert.That((ended.Code, ended.Output), Is.EqualTo((1, "the runner's own words on fast tests\n15 passed, 1 failed\n")), ended.Errors);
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
        Assert.That((ended.Code, ended.Output), Is.EqualTo((1, "0 passed, 2 failed\n")), ended.Errors);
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
        Signals.Terminate(launcher.Id);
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
        Signals.Terminate(launcher.Id);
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
        Assert.That(ended.Output, Does.EndWith("\n8 passed, 0 failed\n"), ended.Errors);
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

    [TestCase("", "KafkaChaos.StandInTests KafkaChaos.Tests KafkaChaos.ResilienceTests")]
    [TestCase("--second-tier", "KafkaChaos.Tests KafkaChaos.ClusterTests")]
    [TestCase("--all", "KafkaChaos.StandInTests KafkaChaos.Tests KafkaChaos.ResilienceTests KafkaChaos.ClusterTests")]
    [TestCase("--filter=x", "KafkaChaos.StandInTests KafkaChaos.Tests KafkaChaos.ResilienceTests KafkaChaos.ClusterTests")]
    public async Task Tier_ChosenByItsOption_RunsItsProjects(string option, string projects)
    {
        _machine.Tests(Runner.Replace("mkdir -p", "echo \"${file%.trx}\" >>\"$machine/ran\"; mkdir -p", StringComparison.Ordinal));

        await _machine.RunAsync(option.Length == 0 ? ["test"] : ["test", option]);

        Assert.That(File.ReadAllLines(_machine.At("ran")), Is.EqualTo(projects.Split(' ')));
    }

    [Test]
    public async Task RepeatedRuns_AreListedAndCounted_AboveTheSum()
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

        Assert.That(ended.Output, Does.EndWith("""
            repeated: one (host-overloaded)
            repeated: two (known-defect)
            repeated runs: 2
            18 passed, 0 failed

            """));
    }

    private Task<PlayedMachine.Ended> TestAsync(string strict, params string[] options) => PlayedMachine.EndAsync(
        _machine.Start("env", [$"KAFKACHAOS_STRICT={strict}", _machine.At("checkout/kafkachaos"), "test", .. options]));

    private void Counts(string which, int total, int executed, int passed) =>
        File.WriteAllText(_machine.At(which), $"total={total} executed={executed} passed={passed}\n");
}
