using System.Runtime.Versioning;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>A host that the user's own commands take, with its engine and all nodes.</summary>
[NonParallelizable]
[SupportedOSPlatform("linux")]
public sealed class HostPowerTests
{
    private const string Ping = "GET /_ping";

    private readonly List<string> _equipped = [];
    private readonly List<string> _said = [];
    private string _folder = "";

    [SetUp]
    public void MakeAFolder()
    {
        _equipped.Clear();
        _said.Clear();
        _folder = Directory.CreateTempSubdirectory("kafkachaos-").FullName;
    }

    [TearDown]
    public void RemoveIt() => Directory.Delete(_folder, recursive: true);

    [Test]
    [CancelAfter(60_000)]
    [Slow]
    public async Task ItsEngineFallsSilentAndAnswersAgain(CancellationToken token)
    {
        await using var paper = new PaperDocker();
        using var here = new PaperEngine();
        var power = PowerOf(paper, here, "off", "on");
        var nodes = paper.Cluster.Nodes;

        var cutting = power.CutAsync(0, nodes, token);
        await AskedForAsync("off", token);
        paper.Engine.Refuse(Ping, 500, "no power");
        var effects = await cutting;
        var states = await Task.WhenAll(nodes.Select(node => node.StateAsync(token)));
        var returning = power.ReturnAsync([nodes[0]], token);
        await AskedForAsync("on", token);
        paper.Engine.Permit(Ping);
        await returning;

        Assert.That(effects.Keys, Is.EquivalentTo(nodes));
        Assert.That(effects.Values.Select(effect => (effect.Began < effect.Done, effect.Silenced == effect.Done, effect.Done < paper.Recorder.Now)), Is.All.EqualTo((true, true, true)));
        Assert.That(effects.Values.First().Seen, Does.Contain("the Docker engine of west answered what it was asked at"));
        Assert.That(states.Select(state => (state.Running, state.End)), Is.All.EqualTo((false, "its host has no power")));
        Assert.That(_equipped, Is.EqualTo((string[])["west"]));
        Assert.That((await power.RestoreAsync(1, nodes, token)).Values, Is.All.EqualTo(0), "it was silent until then");
        Assert.That((await nodes[0].StateAsync(token)).Running, Is.True, "the engine is asked again");
    }

    [Test]
    [CancelAfter(60_000)]
    [Slow]
    public async Task OneThatIsShutDownInOrderHasNotLostItsPower(CancellationToken token)
    {
        await using var paper = new PaperDocker();
        using var here = new PaperEngine();
        var cutting = PowerOf(paper, here, "off", "on").CutAsync(0, paper.Cluster.Nodes, token);
        await AskedForAsync("off", token);
        paper.Engine.Engine.Presence.Ended("kafka-a-1");
        paper.Engine.Refuse(Ping, 500, "no power");

        Assert.That(() => cutting, Throws.TypeOf<EnvironmentException>().With.Message.Contains("kafka-a-1 ended before Docker did"));
    }

    [Test]
    [CancelAfter(60_000)]
    [Slow]
    public async Task ItGetsItsPowerBackAtTheEndOfTheRun(CancellationToken token)
    {
        await using var paper = new PaperDocker();
        using var here = new PaperEngine();
        var power = PowerOf(paper, here, "off", "on");
        paper.Engine.Refuse(Ping, 500, "no power");
        await power.CutAsync(0, paper.Cluster.Nodes, token);

        var ending = power.EndAsync(token);
        await AskedForAsync("on", token);
        paper.Engine.Permit(Ping);
        await ending;

        Assert.That(_said, Is.EqualTo((string[])["giving host west its power back, and waiting for its Docker engine"]));
        Assert.That(paper.Engine.Engine.Presence.AwaySince, Is.Null);
    }

    // Both commands only leave a file.
    private HostPower PowerOf(PaperDocker paper, PaperEngine here, params string[] files)
    {
        var commands = files.Select(file => CommandTemplate.ReadWhole($"touch {_folder}/{file}", out _)!).ToList();
        var west = new Host("west", "tcp://host-2:2375", null, ["a", "b", "c"]) { Power = new(commands[0], commands[1]), LosesPower = true };
        return new(paper.Cluster, new RunHosts(here.Engine, [new RunHost(west, paper.Engine.Engine)]), null!, (host, _) =>
        {
            _equipped.Add(host.Host!.Name);
            return Task.CompletedTask;
        }, paper.Recorder, _said.Add);
    }

    private Task AskedForAsync(string file, CancellationToken token) =>
        Wait.UntilAsync(
            $"the command {file}",
            TimeSpan.FromMinutes(1),
            _ => Task.FromResult(new Look(File.Exists(Path.Combine(_folder, file)), "")),
            token);
}
