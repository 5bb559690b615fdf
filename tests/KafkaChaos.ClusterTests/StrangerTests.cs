using System.Runtime.Versioning;
using KafkaChaos.Tests;
using NUnit.Framework;
using YamlDotNet.RepresentationModel;

namespace KafkaChaos.ClusterTests;

/// <summary>The README's two commands on a machine with registries, and without anything that we built.</summary>
[NonParallelizable]
[SupportedOSPlatform("linux")]
internal sealed class StrangerTests : ClusterTest
{
    // The port is free, because the engine has a network namespace of its own.
    private const string Hub = "127.0.0.1:5000";

    // The launcher builds the whole solution for any filter. These tests use the images.
    private static readonly string[] Tests = ["LaunchTests", "Producer_ZoneLosesPower"];

    private static readonly string[] Mirror = ["--registry-mirror", $"http://{Hub}"];

    [SetUp]
    public void RequireRoot() =>
        Assume.That(Environment.IsPrivilegedProcess, "only root can start an engine and become somebody else");

    [Test]
    public async Task RunAndTest_InAFreshCloneOfAnOrdinaryUser_Pass()
    {
        await using var engine = await OwnEngine.StartAsync(null, Mirror);
        await TypeTheReadmeAsync(engine, wholeTier: OnlyWithAllAttribute.IsAll);
    }

    [Test, OnlyWithAll]
    public async Task RunAndTest_OnANewerDockerWithTheContainerdStore_Pass()
    {
        await using var engine = await OwnEngine.StartNewerAsync(null, Mirror);
        Assert.That(await Command.DockerAsync("", "--host", engine.Address, "info"), Does.Contain("io.containerd.snapshotter"));
        await TypeTheReadmeAsync(engine, wholeTier: false);
    }

    [Test, OnlyWithAll]
    public async Task JobForOfficialImages_AsAnOrdinaryUserWhoPullsTheLookAlikes_Passes()
    {
        var workflow = new YamlStream();
        workflow.Load(new StringReader(await File.ReadAllTextAsync(Path.Combine(ToolProcess.Home, ".github/workflows/ci.yml"))));
        var job = workflow.Documents[0].RootNode["jobs"]["official-images"]["steps"][2]["run"];
        await using var engine = await OwnEngine.StartAsync(null, Mirror);

        await AsStrangerAsync(engine, ["4.3.1"], async stranger =>
        {
            var output = await SucceedsAsync(stranger, $"RUNNER_TEMP=$(mktemp -d -p ..); {job}");
            await TestContext.Out.WriteLineAsync(output);
            Assert.That(output, Does.Contain("The nodes ran on: apache/kafka:3.9.2 apache/kafka:4.3.1 zookeeper:3.9.4"));
        });
    }

    private Task TypeTheReadmeAsync(OwnEngine engine, bool wholeTier) =>
        AsStrangerAsync(engine, [], stranger => TypeTheReadmeAsync(stranger, wholeTier));

    private async Task AsStrangerAsync(OwnEngine engine, string[] laterKafka, Func<StrangersMachine, Task> act)
    {
        await using var registry = await LoopbackRegistry.StartAsync();
        var socket = new Uri(engine.Address);
        using var user = await OrdinaryUser.OfAsync(socket, Runs);
        var stranger = new StrangersMachine(Path.Combine(Runs, "home"), engine, user);
        await Task.WhenAll(
            stranger.PrepareAsync(),
            OfficialImages.PushAsync(registry, "library/", laterKafka),
            OfficialImages.PushDebianAsync(registry));
        var openEngine = $"chmod 711 . && {string.Join(' ', engine.Inside)} ip link set lo up";
        await Bash.RunAsync(Path.GetDirectoryName(socket.AbsolutePath)!, openEngine);
        await registry.ServeWithinAsync(engine.Inside, Hub);
        await act(stranger);
    }

    private static async Task TypeTheReadmeAsync(StrangersMachine stranger, bool wholeTier)
    {
        var run = await SucceedsAsync(stranger, "./kafkachaos run");
        Assert.That(run, Does.Contain("PASSED  lose-one-zone-of-three").And.Not.Contain("no agent"));

        if (OnlyWithAllAttribute.IsAll)
        {
            await SucceedsAsync(stranger, "./kafkachaos run lose-power-of-one-of-two-sites");
            await TypeTheTestCommandAsync(stranger, wholeTier);
        }

        Assert.That(await SucceedsAsync(stranger, "git status --porcelain"), Is.Empty);
        var images = await SucceedsAsync(stranger, "docker image ls --format '{{.Repository}}'");
        Assert.That(
            images.Split('\n', StringSplitOptions.RemoveEmptyEntries).Distinct(),
            Is.EquivalentTo(["apache/kafka", "zookeeper", "debian", "kafkachaos/agent"]));
    }

    private static async Task TypeTheTestCommandAsync(StrangersMachine stranger, bool wholeTier)
    {
        var filter = string.Join('|', Tests.Select(name => $"FullyQualifiedName~{name}"));
        var options = wholeTier ? "" : $"--filter '{filter}'";
        var tests = await SucceedsAsync(stranger, $"./kafkachaos test {options}");
        Assert.That(tests.Split('\n'), Has.Length.AtMost(50), tests);
        var results = Path.Combine(stranger.Clone, ".kafkachaos/test-results/KafkaChaos.ResilienceTests.trx");
        Assert.That(await File.ReadAllTextAsync(results), Does.Match("Producer_ZoneLosesPower.* outcome=\"Passed\""));
    }

    private static async Task<string> SucceedsAsync(StrangersMachine stranger, string line)
    {
        var (code, output) = await OnceMore.IfInDoubtAsync(() => stranger.TypeAsync(line));
        Assert.That(code, Is.Zero, $"{line}\n{output}");
        return output;
    }
}
