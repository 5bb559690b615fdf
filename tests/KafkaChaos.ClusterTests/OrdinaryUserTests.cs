using System.Runtime.Versioning;
using KafkaChaos.Clusters;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Somebody who may use the engine and is not root. Where these tests run as such a user, all of them show it.</summary>
[SupportedOSPlatform("linux")]
public sealed class OrdinaryUserTests : ClusterTest
{
    private const string EveryRight = Topologies.ZooKeeperOnly + """
        steps:
          - { after: 1s, as: far, slow: { node: zookeeper-a-1, delay: 20ms } }
          - { after: 1s, as: dark, power-off: { node: zookeeper-c-1 } }
          - { after: 16s, power-on: { same-as: dark } }
        """;

    private OrdinaryUser? _user;

    private IReadOnlyList<string> As => _user!.As;

    [SetUp]
    public async Task BecomeSomebodyElse()
    {
        Assume.That(Environment.IsPrivilegedProcess, "only root can become somebody else");
        _user = await OrdinaryUser.OfAsync(Engine.Endpoint.Address, Runs);
    }

    [TearDown]
    public void Forget() => _user?.Dispose();

    [Test, OnlyWithAll]
    public async Task HisRunPassesAndLeavesNothing()
    {
        var scenario = Scenario(EveryRight);

        // Docker lists the newest image first. Like a client's, this one has no shell.
        var withoutShell = $"kafkachaos/client:{Guid.NewGuid():N}";
        var emptyArchive = new string('\0', 1024);
        await Command.DockerAsync(emptyArchive, "import", "-", withoutShell);
        try
        {
            await PassesAsync(() => ToolProcess.RunWithinAsync(As, "run", scenario, "--runs", Runs));
        }
        finally
        {
            await Command.DockerAsync("", "image", "rm", withoutShell);
        }

        await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder));
    }

    [Test]
    public async Task TheDoctorKnowsWhereHeMayNotWrite()
    {
        var scenario = Scenario(EveryRight);
        var (code, output) = await ToolProcess.RunWithinAsync(As, "doctor", scenario, "--runs", Runs);
        Assert.That(code, Is.Zero, output);
        (code, output) = await ToolProcess.RunWithinAsync(As, "doctor", scenario, "--runs", "/runs");
        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.Contain("may not write to /"));
    }

    [Test, OnlyWithAll]
    public async Task ARunOfAnotherIsLeftAloneAndNamedWithWhoCanRemoveIt()
    {
        using var tool = ToolProcess.Start("run", Scenario(Topologies.NothingYet), "--runs", Runs);
        await tool.PrintedAsync("load");
        var run = (await tool.TraceAsync(Engine))!.Run;
        var (code, output) = await ToolProcess.RunWithinAsync(As, "clean");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain($"run {run} belongs to {Environment.UserName}, who can remove it"));
        (code, output) = await ToolProcess.RunWithinAsync(As, "clean", run);
        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.Contain($"Run {run} belongs to another user."));
        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(130), "it was not touched");
    }
}
