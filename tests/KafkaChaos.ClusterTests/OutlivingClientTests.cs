using System.Diagnostics;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A process that outlives its cluster reaches nobody at its addresses, and leaves nothing when it ends.</summary>
[SupportedOSPlatform("linux")]
public sealed class OutlivingClientTests : ClusterTest
{
    private const string OneServer = """
        zones: { a: { zookeeper: 1 } }
        zookeeper: { version: 3.9.4 }
        """;

    private CompanyMachine _machine = null!;
    private string _topology = null!;

    private string[] Up => ["up", "--topology", _topology, "--runs", Runs];

    [SetUp]
    public async Task StartMachineAsync()
    {
        _machine = await CompanyMachine.StartAsync(Scenario(Topologies.NothingYet), Runs);
        _topology = Scenario(OneServer);
    }

    [TearDown]
    public async Task RemoveMachineAsync()
    {
        if (_machine is not null)
        {
            await _machine.DisposeAsync();
        }
    }

    [Test]
    public async Task TestProcess_AfterTwoClustersInOneSubnet_ReachesNobodyUntilItIsKilled()
    {
        var test = _machine.Start("dotnet", typeof(HeldCluster).Assembly.Location, HeldCluster.Outlive, _topology, Runs);
        var address = await ReadLineAsync(test);
        Assert.That(await _machine.ReachesOutsideAsync(address), Is.False, "after the first cluster");
        await test.StandardInput.WriteLineAsync();
        Assert.That(await ReadLineAsync(test), Is.EqualTo(address));

        await _machine.DockerAsync("system", "prune", "--force");
        var (code, output) = await ToolProcess.RunWithinAsync(_machine.AsUser, "clean");
        Assert.That(await _machine.ReachesOutsideAsync(address), Is.False, "after the second cluster, prune and clean");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain($"until process {test.Id} on"));

        test.Kill();
        await AssertOpensAsync(address);
    }

    [Test, OnlyWithAll]
    public async Task Fence_ThatMissesTheEndOfItsProcess_IsRemovedByClean()
    {
        var test = _machine.Start("dotnet", typeof(HeldCluster).Assembly.Location, HeldCluster.Outlive, _topology, Runs);
        var address = await ReadLineAsync(test);
        await _machine.DockerAsync("pause", (await _machine.DockerAsync("ps", "--quiet")).Trim());
        test.Kill();
        await test.WaitForExitAsync();

        var (code, output) = await ToolProcess.RunWithinAsync(_machine.AsUser, "clean");

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("whose program is gone").And.Contain("nothing of any run"));
        await AssertOpensAsync(address);
    }

    [Test, OnlyWithAll]
    public async Task CommandOfUp_AfterUpIsKilled_ReachesNobodyUntilItEnds()
    {
        // A stopped guard doesn't end the command, which so stays for as long as the test needs.
        const string Script = "kill -STOP $PPID; echo $PPID $KAFKACHAOS_ZOOKEEPER; exec sleep 600";
        var up = _machine.Start(["dotnet", ToolProcess.Tool, .. Up, "--", "sh", "-c", Script]);
        var words = (await ReadLineAsync(up)).Split(' ');
        try
        {
            up.Kill();
            await Wait.UntilAsync("the watcher to remove the network", TimeSpan.FromMinutes(1), async _ =>
                new Look(await _machine.DockerAsync("network", "ls", "--quiet", "--filter", "name=kafkachaos") == "", ""), default);
            Assert.That(await _machine.ReachesOutsideAsync(words[1]), Is.False);
        }
        finally
        {
            await Command.TryAsync("", "/", "sh", "-c", $"kill -CONT {words[0]}");
        }

        await AssertOpensAsync(words[1]);
        await Wait.UntilAsync("the watcher to end", TimeSpan.FromMinutes(1), _ =>
            Task.FromResult(new Look(!ProcessTable.Ids().Any(WritesToRuns), "it goes on")), default);

        bool WritesToRuns(int process) =>
            ProcessTable.TryRead(() => File.ReadAllText($"/proc/{process}/cmdline"))?.Contains(Runs, StringComparison.Ordinal) == true;
    }

    [Test, OnlyWithAll]
    public async Task CallerOfUp_AfterUpHasEnded_ReachesNobodyUntilItEnds()
    {
        // As the launcher may, the inner shell stays between the two.
        const string Fixture = """
            coproc UP { sh -c '"$@"; true' sh "$@"; }
            read -r ready <&"${UP[0]}"
            exec {UP[1]}>&-
            wait
            echo "$ready"
            read -r
            """;
        var test = _machine.Start(["bash", "-c", Fixture, "bash", "dotnet", ToolProcess.Tool, .. Up, "--attach"]);
        var address = (string)JsonNode.Parse(await ReadLineAsync(test))!["zookeeperConnect"]!;

        Assert.That(await _machine.ReachesOutsideAsync(address), Is.False);

        test.StandardInput.Close();
        await AssertOpensAsync(address);
    }

    [Test, OnlyWithAll]
    public async Task ClientFromAnotherTerminal_AfterUpHasEnded_ReachesNobodyUntilItEnds()
    {
        var up = _machine.Start(["dotnet", ToolProcess.Tool, .. Up]);
        await ReadLineAsync(up);
        var address = (await ReadLineAsync(up)).Split('=')[1];
        var client = _machine.Start("bash", "-c", $"exec 3<>/dev/tcp/{address.Replace(':', '/')}; echo connected; read -r");
        await ReadLineAsync(client);
        ToolProcess.Send(up.Id, Signal.Terminate);
        await up.WaitForExitAsync();

        Assert.That(await _machine.ReachesOutsideAsync(address), Is.False);

        client.StandardInput.Close();
        await AssertOpensAsync(address);
    }

    [Test, OnlyWithAll]
    public async Task Up_WhoseCommandHasEnded_LeavesNoContainer()
    {
        var (code, output) = await ToolProcess.RunWithinAsync(_machine.AsUser, [.. Up, "--", "true"]);

        Assert.That(code, Is.Zero, output);
        Assert.That(await _machine.DockerAsync("ps", "--all", "--quiet"), Is.Empty);
    }

    private static async Task<string> ReadLineAsync(Process process) =>
        await process.StandardOutput.ReadLineAsync() ?? throw new EndOfStreamException("The program ended early.");

    // That the outside answers now also shows that it would have before.
    private async Task AssertOpensAsync(string address)
    {
        await _machine.AwaitEmptyAsync();
        Assert.That(await _machine.ReachesOutsideAsync(address), Is.True);
    }
}
