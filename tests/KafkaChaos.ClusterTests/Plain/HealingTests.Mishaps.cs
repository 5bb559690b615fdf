using KafkaChaos.Clusters;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

// Mishaps other than a signal, on the cluster with ZooKeeper.
public sealed partial class HealingTests
{
    private const string PauseForLong = "[{ after: 0s, pause: { zone: a } }, { after: 10m, resume: { zone: a } }]";

    [Test, OnlyWithAll]
    public async Task Mishap_TerminalIsClosed_HealsWithoutIt()
    {
        await UseClusterAsync();

        // When script is killed, the kernel hangs up the terminal that it gave the tool.
        const string InTerminal = """
            unset CI
            TERM=xterm SHELL=bash exec script -qc "exec $(printf '%q ' "$@")" /dev/null </dev/null
            """;
        string[] terminal = ["bash", "-c", InTerminal, "bash"];
        using var tool = ToolProcess.StartWithin(terminal, null, "run", FileOf(PauseForLong), "--yes", "--runs", Runs);
        await InEffectAsync(tool, 0);
        tool.Signal(Signal.Kill);

        await UntilAsync("the run to end", () => WatcherOfRun() is null, () => Read("watcher.log"));
        Assert.That(Read("verdict.json"), Does.Contain("KafkaChaos removed its topic"), Read("watcher.log"));
        Assert.That(Commands, Is.EqualTo((string[])["pause k1", "resume k1"]));
        await AssertCleanAsync();
    }

    [Test, OnlyWithAll]
    public async Task Mishap_KilledWhileTheFaultCommandRuns_HealsWhatThatDoesLater()
    {
        await UseClusterAsync();
        Hold("pause");
        using var tool = StartRun(FileOf(PauseForLong));
        await HeldAsync("pause", tool);

        tool.Signal(Signal.Kill);
        await WrittenAsync("watcher.log", "waiting for", tool);
        File.Delete(InCluster("hold-pause"));

        await HealedByWatcherAsync();
        Assert.That(Commands, Is.EqualTo((string[])["pause k1", "resume k1"]));
        await AssertCleanAsync();
    }

    [Test, OnlyWithAll]
    public async Task Mishap_MachineIsLostWithItsDisk_HealsByTheFile()
    {
        await UseClusterAsync();
        var file = FileOf(KillForLong);
        using var tool = StartRun(file);
        await InEffectAsync(tool, 0);
        ToolProcess.Send(WatcherOfRun()!.Value, Signal.Kill);
        tool.Signal(Signal.Kill);
        await tool.ExitAsync();

        var shown = await ToolProcess.RunAsync("show", "--runs", Runs);
        Assert.That(shown.Code, Is.EqualTo(3), shown.Output);
        Assert.That(shown.Output, Does.Contain("k1 may still be down").And.Contain($"heal {RunFolder}").And.Contain("heal.txt"));
        var next = await ToolProcess.RunAsync("run", file, "--yes", "--runs", Runs);
        Assert.That(next.Code, Is.EqualTo(3), next.Output);
        Assert.That(next.Output, Does.Contain($"heal {RunFolder}"));

        Directory.Delete(RunFolder, recursive: true);
        await UntilAsync("the broker's session to expire", () => Cluster.Ask(2).Brokers.Count == 2, () => "it lives");
        next = await ToolProcess.RunAsync("run", file, "--yes", "--runs", Runs);
        Assert.That(next.Output, Does.Contain("Another run").And.Contain($"heal {file}"));
        var healed = await ToolProcess.RunAsync("heal", file, "--yes", "--runs", Runs);

        Assert.That(healed.Code, Is.Zero, healed.Output);
        Assert.That(Commands.Where(command => command != "resume k1"), Is.EqualTo((string[])["kill k1", "start k1"]));
        await AssertCleanAsync();
    }

    [Test, OnlyWithAll]
    public async Task Mishap_StartFailsAndPrintsItsPassword_NamesTheNodeFirstAndHealsLater()
    {
        await UseClusterAsync();
        await File.WriteAllTextAsync(InCluster("fail-start"), "");
        var section = Cluster.Section.Replace("start {node}", "start {node} ${PASSWORD}", StringComparison.Ordinal);
        string[] withPassword = ["env", "PASSWORD=hunter2"];
        var file = FileOf("[{ after: 0s, stop: { zone: a } }, { after: 0s, start: { zone: a } }]", section);

        var (code, output) = await ToolProcess.RunWithinAsync(withPassword, "run", file, "--yes", "--runs", Runs);

        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.Match(@"of-this-test\nRecords lost: unknown\..*\nk1 is still down\. "
            + @"Heal it with this command: sh \*\*\*\s+\(see\s+heal\.txt"));
        Assert.That(await File.ReadAllTextAsync(Path.Combine(RunFolder, "heal.txt")), Does.Contain("start k1 \"${PASSWORD}\""));
        var written = Directory.GetFiles(RunFolder, "*", SearchOption.AllDirectories).Select(File.ReadAllText).Append(output);
        Assert.That(written, Has.None.Contains("hunter2").And.Some.Contains("refused: start k1 ${PASSWORD}"));

        File.Delete(InCluster("fail-start"));
        for (var times = 0; times < 2; times++)
        {
            (code, output) = await ToolProcess.RunWithinAsync(withPassword, "heal", "--runs", Runs);
            Assert.That(code, Is.Zero, output);
        }

        Assert.That(Commands, Is.EqualTo((string[])["stop k1", "start k1"]));
        await AssertCleanAsync();
    }

    [Test, OnlyWithAll]
    public async Task Mishap_TwoRunsStartTogether_OnlyOneBreaksTheCluster()
    {
        await UseClusterAsync();
        var file = FileOf("[{ after: 10m, kill: { zone: a } }]");
        using var first = StartRun(file);
        using var second = StartRun(file);
        var (firstExit, secondExit) = (first.ExitAsync(), second.ExitAsync());

        var isFirstRefused = await Task.WhenAny(firstExit, secondExit).WaitAsync(TimeSpan.FromMinutes(2)) == firstExit;
        var (loser, winner) = isFirstRefused ? (first, second) : (second, first);

        Assert.That(await loser.ExitAsync(), Is.EqualTo(3), loser.Output);
        Assert.That(loser.Output, Does.Contain("Another run of KafkaChaos uses this cluster"));
        Assert.That(Cluster.Ask(1).Topics.Select(topic => topic.Topic), Does.Contain(ClusterClaim.Topic), "the winner's claim stays");
        winner.Signal(Signal.Interrupt);
        Assert.That(await winner.ExitAsync(), Is.EqualTo(130), winner.Output);
        await AssertCleanAsync();
    }

    [Test, OnlyWithAll]
    public async Task Mishap_SomebodyElseKillsABroker_EndsTheExperimentAndLeavesThatBroker()
    {
        await UseClusterAsync();
        using var tool = StartRun(FileOf("[{ after: 10m, kill: { zone: a } }]"));
        await ReachAsync(Stage.BeforeFault, tool);

        await Cluster.DoAsync("stop", "k2");

        Assert.That(await tool.ExitAsync(), Is.EqualTo(2), tool.Output);
        Assert.That(tool.Output, Does.Contain("an outage that no step caused"));
        Assert.That(Commands, Is.EqualTo((string[])["stop k2"]));
        await Cluster.DoAsync("start", "k2");
        await AssertCleanAsync();
    }

    [Test, OnlyWithAll]
    public async Task Mishap_CtrlCDuringAWatchedCommand_LetsItFinish()
    {
        await UseClusterAsync();
        Hold("resume");
        string[] command = ["sh", InCluster("node"), "resume", "k1"];
        using var tool = ToolProcess.StartWithin(["setsid"], null, ["watch", Scenario(Cluster.Section), "--runs", Runs, "--", .. command]);
        await HeldAsync("resume", tool);

        // A terminal sends it to the whole process group.
        ToolProcess.Send(-tool.Id, Signal.Interrupt);
        await tool.PrintedAsync("watches until the command ends");
        File.Delete(InCluster("hold-resume"));

        await tool.ExitAsync();
        Assert.That(Commands, Is.EqualTo((string[])["resume k1"]), tool.Output);
        await AssertCleanAsync();
    }
}
