using System.Runtime.Versioning;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Nodes that the user's own commands break and heal.</summary>
[SupportedOSPlatform("linux")]
public sealed class CommandControlTests
{
    private static readonly ControlledNode Node = new("staging-1", NodeKind.Kafka, 1, "staging-1.example.com", "kafka");

    private string _folder = "";

    [SetUp]
    public void MakeAFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-").FullName;

    [TearDown]
    public void RemoveIt() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task TheCommandRunsWithoutAShell()
    {
        using var control = Control("kill", "printf '%s\\n' \"$@\" > {0}/said", "{host} '*;$HOME'");
        await control.FindAsync([Node], CancellationToken.None);
        await control.DoAsync(Fault.Kill, Node, TimeSpan.FromMinutes(1), CancellationToken.None);
        Assert.That(await File.ReadAllLinesAsync(Path.Combine(_folder, "said")), Is.EqualTo((string[])["staging-1.example.com", "*;$HOME"]));
        Assert.That(control.CommandOf(Fault.Kill, Node), Does.EndWith("kill staging-1.example.com '*;$HOME'"), "as it can be pasted");
    }

    [Test]
    public void NoCommandIsolates()
    {
        using var control = Control("kill", "true", "{host}");
        Assert.That((control.Refusal(Fault.Kill), control.Refusal(Fault.Isolate)), Is.EqualTo(((string?)null, "only nodes that are containers or pods can be isolated, by compose, containers or kubernetes in place of faults")));
    }

    [Test]
    public void AFailureSaysWhatTheCommandSaid()
    {
        using var control = Control("kill", "echo 'Permission denied' >&2; exit 255", "{host}");
        Assert.That(
            () => control.DoAsync(Fault.Kill, Node, TimeSpan.FromMinutes(1), CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("kill staging-1").And.Message.Contains("exit code 255: Permission denied"));
    }

    [Test]
    public async Task ACancelledRunWaitsForTheCommandThatIsUnderWay()
    {
        using var control = Control("kill", "until [ -e {0}/go ]; do sleep 0.1; done; touch {0}/done", "{host}");
        using var run = new CancellationTokenSource();
        var killing = control.DoAsync(Fault.Kill, Node, TimeSpan.FromMinutes(1), run.Token);
        await run.CancelAsync();
        Assert.That(killing.IsCompleted, Is.False, "else the node would be healed before it is killed");
        await File.WriteAllTextAsync(Path.Combine(_folder, "go"), "");
        await killing;
        Assert.That(File.Exists(Path.Combine(_folder, "done")), Is.True);
    }

    [Test]
    public void OneThatHangsIsGivenUp()
    {
        using var control = Control("kill", "echo $$ > {0}/pid; exec sleep 600", "{host}");
        Assert.That(
            () => control.DoAsync(Fault.Kill, Node, TimeSpan.FromSeconds(1), CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("had not ended after 1 s"));
    }

    [Test]
    public void AProgramThatIsMissingIsToldBeforeAnythingIsDone()
    {
        using var control = new CommandControl(new Dictionary<Fault, CommandTemplate> { [Fault.Kill] = CommandTemplate.Read("no-such-program {host}", out _)! });
        Assert.That(() => control.FindAsync([Node], CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains("no program no-such-program"));
    }

    [TestCase("${KAFKACHAOS_TEST_SECRET}")]
    [TestCase("'$KAFKACHAOS_TEST_SECRET'")]
    public void Failure_CommandPrintsAVariable_ShowsOnlyItsName(string argument)
    {
        Environment.SetEnvironmentVariable("KAFKACHAOS_TEST_SECRET", "hunter2");
        using var control = Control("kill", "eval echo wrong password \"$2\" >&2; exit 1", $"{{host}} {argument}");
        Assert.That(
            () => control.DoAsync(Fault.Kill, Node, TimeSpan.FromMinutes(1), CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("wrong password ${KAFKACHAOS_TEST_SECRET}")
                .And.Message.Not.Contains("hunter2"));
    }

    [Test]
    public void Find_VariableIsNotSet_RefusesBeforeAnyFault()
    {
        using var control = Control("start", "true", "{host} ${KAFKACHAOS_TEST_UNSET}", Fault.Start);
        Assert.That(
            () => control.FindAsync([Node], CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("no variable KAFKACHAOS_TEST_UNSET"));
    }

    [Test]
    public async Task Start_StaysInTheForeground_IsLeftRunning()
    {
        var script = "while [ -d {0} ] && [ ! -e {0}/go ]; do echo log; sleep 0.1; done; touch {0}/alive";
        using var control = Control("start", script, "{host}", Fault.Start);
        await control.DoAsync(Fault.Start, Node, TimeSpan.FromSeconds(0.2), CancellationToken.None);
        await File.WriteAllTextAsync(Path.Combine(_folder, "go"), "");
        await Wait.UntilAsync(
            "the command to go on",
            TimeSpan.FromMinutes(1),
            _ => Task.FromResult(new Look(File.Exists(Path.Combine(_folder, "alive")), "it was killed")),
            CancellationToken.None);
    }

    [Test]
    public async Task Fault_ByACommand_ReportsItsProcess()
    {
        using var control = Control("kill", "echo $$ > {0}/pid", "{host}");
        var reported = 0;
        control.ReportProcessesTo((_, process) => reported = process);
        await control.DoAsync(Fault.Kill, Node, TimeSpan.FromMinutes(1), CancellationToken.None);
        Assert.That(await File.ReadAllTextAsync(Path.Combine(_folder, "pid")), Is.EqualTo($"{reported}\n"));
    }

    private CommandControl Control(string name, string script, string arguments, Fault fault = Fault.Kill)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, $"#!/bin/sh\n{script.Replace("{0}", _folder, StringComparison.Ordinal)}\n");
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return new(new Dictionary<Fault, CommandTemplate> { [fault] = CommandTemplate.Read($"{path} {arguments}", out _)! });
    }
}
