using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Runs that must not pass, and say why.</summary>
public sealed class VerdictTests : ClusterTest
{
    [Test]
    public async Task LostMajority_AlthoughPredicted_PassesOnlyIfTheScenarioNamesIt()
    {
        var text = Topologies.ZooKeeperOnly + """
            steps:
              - { after: 2s, kill: { zone: [a, b] }, skew-at-most: 2s }
              - { after: 8s, start: { zone: [a, b] } }

            """;
        await PassesAsync(Scenario(text + Topologies.QuorumMayStop));
        // The engine's address leads nowhere: judging again must not need it.
        var nowhere = new Dictionary<string, string> { ["DOCKER_HOST"] = "unix:///nowhere" };
        using var again = ToolProcess.Start(nowhere, "check", RunFolder);
        Assert.That(await again.ExitAsync(), Is.Zero, again.Output);
        using var unnamed = ToolProcess.Start(nowhere, "check", RunFolder, "--scenario", Scenario(text));
        Assert.That(await unnamed.ExitAsync(), Is.EqualTo(1), unnamed.Output);
        Assert.That(unnamed.Output, Does.Contain("To allow just this outage"));
        using var stricter = ToolProcess.Start(nowhere, "check", RunFolder, "--verbose", "--scenario", Scenario(text + "expect: { quorum: survives }\n"));
        Assert.That(await stricter.ExitAsync(), Is.EqualTo(1), stricter.Output);
        Assert.That(stricter.Output, Does.Match("FAILED +quorum:"));
    }

    [Test]
    public async Task ANodeThatExitsAtItsStartEndsTheRunWithItsLog()
    {
        var scenario = Scenario(Topologies.OneMember.Replace("tickTime: 500", "tickTime: 500, electionAlg: 9", StringComparison.Ordinal) + """
            steps:
              - { after: 1s, kill: { zone: a } }
            """);
        var (code, output) = await RunAsync(scenario);
        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.Contain("does not serve").And.Contain("electionAlg").And.Contain(RunFolder));
        await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder));
        Assert.That(File.ReadAllText(Path.Combine(RunFolder, "logs", "zookeeper-a-1.log")), Does.Contain("electionAlg"));

        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Inconclusive));
        var completed = verdict.Findings.First(finding => finding.Property == "completed");
        Assert.That(completed.Statement, Does.Contain("aborted"));
        Assert.That(completed.Cause, Does.Contain("does not serve"));
        Assert.That(completed.Evidence[0].Text, Does.Contain("electionAlg"));
        var (again, said) = await ToolProcess.RunAsync("check", RunFolder);
        Assert.That(again, Is.EqualTo(2), said);
    }

    [Test]
    public async Task AMemberThatRefusesItsOwnDataWhenItIsStartedAgainFailsTheRun()
    {
        using var tool = ToolProcess.Start("run", Scenario(Topologies.ZooKeeperOnly + """
            steps:
              - { after: 4s, kill: { zone: b } }
              - { after: 1s, start: { zone: b } }
            """), "--runs", Runs);
        await tool.PrintedAsync("load");
        var run = (await tool.TraceAsync(Engine))!.Run;
        // A member that has a log of its transactions and no snapshot does not trust what it has.
        await Command.DockerAsync("", "exec", $"kafkachaos-{run}-zookeeper-b-1", "sh", "-c", $"rm {NodeConfiguration.Data}/version-2/snapshot.*");
        Assert.That(await tool.ExitAsync(), Is.EqualTo(1), tool.Output);
        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        var recovery = verdict.Findings.First(finding => finding.Property == "recovery");
        Assert.That(recovery.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(recovery.Statement, Does.Contain("zookeeper-b-1 exited with code"));
        Assert.That(recovery.Evidence.Select(one => one.Text), Has.Some.Contains("No snapshot found"));
        await NothingIsLeftAsync(run);
    }
}
