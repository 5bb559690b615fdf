using System.Globalization;
using System.Runtime.InteropServices;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary>How the launcher builds.</summary>
[SecondTier]
internal sealed class BuildTests
{
    private const string Options = "-c Release -v:m -p:ProduceReferenceAssembly=false";

    private PlayedMachine _machine = null!;

    [SetUp]
    public void MakeMachine() => _machine = new PlayedMachine();

    [TearDown]
    public void RemoveMachine() => _machine.Dispose();

    [Test]
    public async Task What_has_changed_is_built_again()
    {
        await _machine.RunAsync("--help");
        Assert.That(Builds(), Is.EqualTo(1));
        await File.WriteAllTextAsync(_machine.At("checkout/harness/New.cs"), "// new");
        await _machine.RunAsync("--help");
        Assert.That(Builds(), Is.EqualTo(2));
    }

    [Test]
    public async Task Without_a_home_the_checkout_is_it()
    {
        _machine.Home = "nowhere";
        var ended = await _machine.RunAsync("list");
        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "the tool ran\n")), ended.Errors);
        Assert.That(_machine.Calls, Has.Some.EqualTo($"home {_machine.At("checkout/.kafkachaos/home")}"), "to build without a home is to fail");
    }

    [TestCase("NU1101: Unable to find package Other. No packages exist with this id in source(s): registry", "see dotnet nuget list source")]
    [TestCase("CS1002: ; expected", "build.log")]
    public async Task Another_error_is_shown_and_ends_it(string error, string hint)
    {
        _machine.Builds($"echo 'a.csproj : error {error} [x.sln]'; exit 1");
        var ended = await _machine.RunAsync("--help");
        Assert.That((ended.Code, ended.Output), Is.EqualTo((3, "")));
        Assert.That(ended.Errors, Does.Contain("KafkaChaos.Tool does not build").And.Contain(error).And.Contain(hint));
        Assert.That(Builds(), Is.EqualTo(1));
    }

    [Test]
    public async Task A_server_that_the_build_started_does_not_stay_behind()
    {
        _machine.Builds($"""
            sleep 600 &
            echo $! >"$machine/server"
            {File.ReadAllText(_machine.At("dotnet-build"))}
            """);
        var ended = await _machine.RunAsync("--help");
        Assert.That(ended.Code, Is.Zero, ended.Errors);
        var server = $"/proc/{File.ReadAllText(_machine.At("server")).Trim()}/cmdline";
        // One that ended and that nobody has waited for yet has no command line.
        await Wait.UntilAsync("the server to end", TimeSpan.FromSeconds(10), _ => Task.FromResult(new Look(!File.Exists(server) || File.ReadAllText(server).Length == 0, "it runs")), CancellationToken.None);
    }

    [Test]
    public async Task What_is_built_is_not_built_again()
    {
        await _machine.RunAsync("--help");
        await _machine.RunAsync("--help");
        Assert.That(Builds(), Is.EqualTo(1));
    }

    [Test]
    public async Task A_SIGTERM_to_the_launcher_ends_the_build_too()
    {
        _machine.Builds("echo $$ >\"$machine/building\"; exec sleep infinity");
        await _machine.PipeAsync("building");
        var launcher = _machine.Start(_machine.At("checkout/kafkachaos"), "--help");
        var build = int.Parse(await _machine.HearAsync("building"), CultureInfo.InvariantCulture);
        launcher.Signal(PosixSignal.SIGTERM);
        var ended = await PlayedMachine.EndAsync(launcher);
        Assert.That(ended.Code, Is.EqualTo(130), ended.Errors);
        Assert.That(ended.Errors, Does.EndWith("interrupted\n"));
        Assert.That(Directory.Exists($"/proc/{build}"), Is.False);
    }

    [Test]
    public async Task Command_BuildsOnlyTheTool_WithoutAnalyzersAndAudit()
    {
        await _machine.RunAsync("list");
        await File.WriteAllTextAsync(_machine.At("checkout/tests/Broken.cs"), "not C#");
        await _machine.RunAsync("list");

        Assert.That(
            _machine.Calls.Where(call => call.StartsWith("dotnet build ", StringComparison.Ordinal)),
            Is.EqualTo([$"dotnet build harness/KafkaChaos.Tool {Options} -p:RunAnalyzers=false -p:NuGetAudit=false"]));
    }

    [Test]
    public async Task StrictTests_AfterALenientBuild_BuildAgainWithAnalyzers()
    {
        await _machine.RunAsync("test", "--fast");
        await PlayedMachine.EndAsync(
            _machine.Start("env", "KAFKACHAOS_STRICT=true", _machine.At("checkout/kafkachaos"), "test", "--fast"));

        Assert.That(_machine.Calls, Has.One.EqualTo($"dotnet build KafkaChaos.sln {Options}"));
    }

    private int Builds() => _machine.Calls.Count(call => call.StartsWith("dotnet build ", StringComparison.Ordinal));
}
