using System.Net.NetworkInformation;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The machine's ends of the nodes' links.</summary>
public sealed partial class InterfaceTests : ClusterTest
{
    private static IEnumerable<string> Names => NetworkInterface.GetAllNetworkInterfaces().Select(link => link.Name);

    [Test]
    public async Task Interface_WhoseNamespaceOutlivesTheRun_IsRemoved()
    {
        using var tool = ToolProcess.Start("run", Scenario(Topologies.NothingYet), "--runs", Runs);
        await tool.PrintedAsync("load");
        var run = (await tool.TraceAsync(Engine))!.Run;
        var sandbox = await Command.DockerAsync("", "inspect", "--format", "{{.State.Pid}}", $"kafkachaos-{run}-zookeeper-a-1-sandbox");

        // This holds the namespace, as a connection does whose last packets get no answer.
        var path = $"/proc/{sandbox.Trim()}/ns/net";
        using var held = File.OpenHandle(path);
        var (_, inside) = await Command.TryAsync("", "/", "nsenter", $"--net={path}", "ip", "link", "show", "eth0");
        var machinesEnd = $"\n{Peer().Match(inside).Groups[1]}: ";
        Assert.That(await LinksAsync(), Does.Contain(machinesEnd));
        tool.Signal(Signal.Interrupt);
        await tool.ExitAsync();

        Assert.That(await LinksAsync(), Does.Not.Contain(machinesEnd), tool.Output);

        static async Task<string> LinksAsync() => (await Command.TryAsync("", "/", "ip", "link")).Output;
    }

    [Test]
    public async Task Interface_ThatAloneIsLeftOfARun_IsFoundAndRemovedWithoutItsNeighbor()
    {
        await new AgentImage(Engine, ToolProcess.Home, TestContext.Out.WriteLine).GetAsync(CancellationToken.None);
        var run = RunIdentity.New();
        var (ours, foreign) = ($"kc-{run.Id}-10", $"kc-{run.Id}-1x");
        var cleaner = new Cleaner(Engine);

        // Otherwise, another test's run would remove it as a dead run's.
        using var held = RunLock.Take(run);
        try
        {
            await Command.TryAsync("", "/", "sh", "-c", $"ip link add {ours} type veth; ip link add {foreign} type veth");
            var found = await cleaner.FindAsync(CancellationToken.None);

            Assert.That(await cleaner.LeftoversAsync(run.Id, CancellationToken.None), Is.EqualTo([$"interface {ours}"]));
            Assert.That(found.Select(trace => trace.Run), Does.Contain(run.Id));
            Assert.That(await cleaner.RemoveAsync(run.Id, ownerDied: false, CancellationToken.None), Is.Empty);
            Assert.That(Names, Does.Contain(foreign).And.Not.Contain(ours));
        }
        finally
        {
            await Command.TryAsync("", "/", "sh", "-c", $"ip link delete {ours}; ip link delete {foreign}");
        }
    }

    [GeneratedRegex(@"eth0@if(\d+)")]
    private static partial Regex Peer();
}
