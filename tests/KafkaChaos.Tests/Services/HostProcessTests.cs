using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tests.Localhost;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

/// <summary>Real commands on this machine, below the tool's real guard.</summary>
[Platform("Linux")]
[CancelAfter(60_000)]
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal abstract class HostProcessTests
{
    private static readonly string[] Guard = ["dotnet", typeof(Tool.Home).Assembly.Location, CommandGuard.Argument];

    private readonly ConcurrentQueue<string> _lines = [];
    private HostProcesses _host = new(Guard, []);
    private Task<int> _exit = Task.FromResult(0);
    private int _number;

    // Each prints its id: a child, one in a session of its own, and two orphans. Only Linux finds one that has lost
    // both its group and its environment.
    private static string Tree => $"""
        sleep 600 & echo $!
        setsid sleep 600 & echo $!
        (setsid sleep 600 & echo $!)
        ({(ProcessTable.UsesProc ? "setsid" : "")} env -i sleep 600 & echo $!)
        """;

    [TearDown]
    public Task KillAsync() => EndAsync(Fault.Kill);

    [Test]
    public async Task Kill_OfACommand_EndsAllThatItStartedWithoutAShutdown(CancellationToken cancellationToken)
    {
        await StartAsync($"trap 'echo shutdown' TERM HUP; {Tree}\nwait", lines: 4, cancellationToken);
        var children = _lines.ToList();
        Assert.That(children.Select(StateOf), Has.None.Null);

        Assert.That(await EndAsync(Fault.Kill), Is.EqualTo(137));

        Assert.That(children.Select(StateOf), Has.All.Null);
        Assert.That(_lines, Does.Not.Contain("shutdown"));
    }

    [Test]
    public async Task Exit_OfACommand_EndsWhatItLeftBehind(CancellationToken cancellationToken)
    {
        await StartAsync($"{Tree}\nexit 7", lines: 4, cancellationToken);

        Assert.That(await _exit.WaitAsync(cancellationToken), Is.EqualTo(7));
        Assert.That(_lines.Select(StateOf), Has.All.Null);
    }

    [Test, Slow]
    public async Task Stop_OfAWrapperThatEndsAtOnce_WaitsForItsChildsShutdown(CancellationToken cancellationToken)
    {
        const string Service = "trap 'sleep 1; echo flushed; exit' TERM; echo ready; while :; do sleep 600 & wait; done";
        await StartAsync($"sh -c \"{Service}\" & wait", lines: 1, cancellationToken);

        await EndAsync(Fault.Stop);

        Assert.That(_lines, Does.Contain("flushed"));
    }

    [Test]
    public async Task Pause_OfACommand_FreezesAllItsProcessesUntilTheResume(CancellationToken cancellationToken)
    {
        await StartAsync($"{Tree}\nwait", lines: 4, cancellationToken);

        await _host.AnswerAsync(new HostRequest.Apply(_number, Fault.Pause));
        await UntilAsync(() => _lines.All(child => StateOf(child) == 'T'), cancellationToken);
        await _host.AnswerAsync(new HostRequest.Apply(_number, Fault.Resume));

        await UntilAsync(() => _lines.All(child => StateOf(child) == 'S'), cancellationToken);
    }

    [Test]
    public async Task Signal_ForTheCommand_ReachesItAndLeavesItsInputAndVariables(CancellationToken cancellationToken)
    {
        using var guard = StartGuard("trap 'read -r code; exit $code' TERM; sleep 600 & printenv a.b; wait", GuardOrder.Stop);
        Assert.That(await guard.Process.StandardOutput.ReadLineAsync(cancellationToken), Is.EqualTo("c"));

        guard.Send(GuardOrder.Terminate);
        await guard.Process.StandardInput.WriteLineAsync("42");
        await guard.WaitForEndAsync().WaitAsync(cancellationToken);

        Assert.That(guard.Process.ExitCode, Is.EqualTo(42));
    }

    [TestCase(GuardOrder.Stop, "shutdown\n")]
    [TestCase(GuardOrder.Kill, "")]
    public async Task Guard_WhoseOwnerIsGone_FollowsItsLastOrder(GuardOrder order, string printed, CancellationToken cancellationToken)
    {
        var guard = StartGuard("sleep 600 & trap 'echo shutdown; exit' TERM; echo; while :; do :; done", order);
        using var output = guard.Process.StandardOutput;
        await output.ReadLineAsync(cancellationToken);

        guard.Dispose();

        Assert.That(await output.ReadToEndAsync(cancellationToken), Is.EqualTo(printed));
    }

    [Test]
    public async Task Orphan_ThatEnds_IsNoZombieOfTheGuard(CancellationToken cancellationToken)
    {
        const string Script = """
            orphan=$(sleep 600 >/dev/null & echo $!); kill $orphan
            while grep -qs "^PPid:.$PPID$" /proc/$orphan/status; do sleep 0.01; done
            """;
        await StartAsync(Script, lines: 0, cancellationToken);

        Assert.That(await _exit.WaitAsync(cancellationToken), Is.Zero);
    }

    // A daemon that was there before starts the process, as Gradle's does.
    [TestCase(true, 2, 0)]
    [TestCase(false, 1, 1)]
    public async Task Users_WithADaemonsChild_HaveItAsOwnOnlyIfItGotTheCommandsEnvironment(
        bool passesEnvironment, int connections, int strangers, CancellationToken cancellationToken)
    {
        using var kafka = new EchoServer();
        var connect = $"exec 3<>/dev/tcp/127.0.0.1/{kafka.Address.Port}";
        await StartAsync($"{connect}; echo ${ProcessFamily.MarkVariable}; sleep 600 & wait", lines: 1, cancellationToken);
        var start = new ProcessStartInfo("bash", ["-c", $"{connect}; echo; read -r"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        start.Environment[ProcessFamily.MarkVariable] = passesEnvironment ? _lines.Single() : null;
        using var child = Process.Start(start)!;
        await child.StandardOutput.ReadLineAsync(cancellationToken);

        var users = (PortUsers)await _host.AnswerAsync(new HostRequest.FindUsers(_number, [kafka.Address.Port], null));
        await EndAsync(Fault.Kill);

        Assert.That(users.Connections, Is.EqualTo(connections));
        Assert.That(users.Strangers, Is.EqualTo(Enumerable.Repeat($"bash (process {child.Id})", strangers)));
        Assert.That(StateOf($"{child.Id}") is null, Is.EqualTo(passesEnvironment));
        child.StandardInput.Close();
    }

    [Test]
    public async Task Users_WithAnotherListenerAtTheInputsPort_NameIt(CancellationToken cancellationToken)
    {
        using var other = new EchoServer();
        await StartAsync("echo ready; sleep 600", lines: 1, cancellationToken);

        var users = (PortUsers)await _host.AnswerAsync(new HostRequest.FindUsers(_number, [], other.Address.Port));

        Assert.That(users.Strangers, Has.One.EndsWith($"(process {Environment.ProcessId})"));
    }

    [Test]
    public async Task Start_OfAnotherCommandThanTheAgreedOne_IsRefused(CancellationToken cancellationToken)
    {
        var service = ComposeProjects.App with { Folder = "/" };
        var host = new HostProcesses(Guard, [HostCommand.OfShell("true", service)]);

        var refusal = await Assert.ThrowsAsync<EnvironmentException>(
            () => host.AnswerAsync(new HostRequest.Start(HostCommand.OfShell("true; false", service))).WaitAsync(cancellationToken));

        Assert.That(refusal!.What, Does.Contain("nobody has agreed"));
    }

    /// <returns>Null if it has ended, also while nobody has collected it.</returns>
    private static char? StateOf(string process) =>
        ProcessTable.TryRead(() => File.ReadAllText($"/proc/{int.Parse(process, CultureInfo.InvariantCulture)}/stat")) is { } stat
        && stat[stat.LastIndexOf(')') + 2] is not 'Z' and var state
            ? state
            : null;

    private static Task UntilAsync(Func<bool> holds, CancellationToken cancellationToken) =>
        Wait.UntilAsync("the processes", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(holds(), "")), cancellationToken);

    private static GuardHandle StartGuard(string script, GuardOrder lastOrder)
    {
        var start = new ProcessStartInfo("bash", ["-c", script]) { RedirectStandardInput = true, RedirectStandardOutput = true };
        start.Environment["a.b"] = "c";
        return new(Guard, start, lastOrder);
    }

    private async Task StartAsync(string script, int lines, CancellationToken cancellationToken)
    {
        var command = new HostCommand(["bash", "-c", script], "/", new Dictionary<string, string>());
        _host = new(Guard, [command]);
        _number = (int)await _host.AnswerAsync(new HostRequest.Start(command));
        _exit = FollowAsync();
        await UntilAsync(() => _lines.Count >= lines, cancellationToken);
    }

    private async Task<int> EndAsync(Fault fault)
    {
        await _host.AnswerAsync(new HostRequest.Apply(_number, fault));
        return await _exit.WaitAsync(TimeSpan.FromMinutes(1));
    }

    private async Task<int> FollowAsync()
    {
        HostOutput output;
        do
        {
            output = (HostOutput)await _host.AnswerAsync(new HostRequest.Read(_number));
            output.Lines.ToList().ForEach(line => _lines.Enqueue(line.Text));
        }
        while (output.ExitCode is null);
        return output.ExitCode.Value;
    }
}

[Platform("Linux")]
[CancelAfter(60_000)]
internal sealed class HostProcessWithProcTests : HostProcessTests;
