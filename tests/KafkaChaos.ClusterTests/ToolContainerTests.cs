using System.Runtime.Versioning;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>An engine on another machine than the shell. Here it is one in another network, and the shell's machine has another name.</summary>
[OnlyWithAll]
[SupportedOSPlatform("linux")]
public sealed class ToolContainerTests : ClusterTest
{
    // What Microsoft's image has: Debian with a runtime, here of this machine.
    private const string Runtime = $"""
        FROM {OwnImage.Offline}
        COPY . /usr/share/dotnet
        ENV PATH=/usr/share/dotnet:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

        """;

    private string Results => Path.Combine(Runs, "results");

    [Test]
    public async Task ABatchFileOfAnotherFolderRunsThereAndItsResultsAreOfWhoeverAskedForThem()
    {
        await using var registry = await LoopbackRegistry.StartAsync();
        var runtime = $"{registry.Address}/dotnet/runtime:10.0";
        await PushRuntimeAsync(runtime);
        await using var engine = await OwnEngine.StartAsync();
        var scenario = Scenario(Topologies.OneMember + "steps: [ { after: 1s, restart: { zone: a } } ]\n");
        await EngineImages.CopyAsync(Engine, engine.Address, scenario);
        using var user = await OrdinaryUser.OfAsync(new Uri(engine.Address), Runs);
        File.SetUnixFileMode(Path.GetDirectoryName(new Uri(engine.Address).AbsolutePath)!, (UnixFileMode)0b111_001_001);
        string[] desk =
        [
            "unshare", "--uts", "sh", "-c", "hostname desk; exec \"$@\"", "sh", .. user.As,
            "env", $"DOCKER_HOST={engine.Address}", $"ContainerBaseImage={runtime}", $"DOTNET_CONTAINER_INSECURE_REGISTRIES={registry.Address}",
        ];

        var batch = Path.Combine(Directory.CreateDirectory(Path.Combine(Runs, "of-a-team")).FullName, "nightly.yaml");
        await File.WriteAllTextAsync(batch, "scenarios: [../of-this-test.yaml]\n");
        var (code, output) = await ToolProcess.RunWithinAsync(desk, "run", batch, "--repeat-inconclusive", "1", "--runs", Results);
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("Docker is on another machine"));
        Assert.That(Directory.GetFiles(Results, "report.html", SearchOption.AllDirectories), Is.Not.Empty);
        Assert.That((await Command.TryAsync("", Results, "find", ".", "-user", "root")).Output, Is.Empty);

        (code, output) = await ToolProcess.RunWithinAsync(desk, "doctor", scenario, "--runs", Results);
        Assert.That(code, Is.Zero, output);

        File.WriteAllText(scenario, Topologies.NothingYet);
        using var tool = ToolProcess.StartWithin(desk, null, "run", scenario, "--runs", Results);
        await tool.PrintedAsync("load");
        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(130), tool.Output);
        Assert.That(await Command.DockerAsync("", "--host", engine.Address, "ps", "--all", "--quiet"), Is.Empty);
    }

    [Test]
    public Task Up_OnAnEngineWithoutTheUsersFiles_RunsTheExampleAndLeavesNothing() => Lanes.AloneAsync(async () =>
    {
        await using var registry = await LoopbackRegistry.StartAsync();
        var runtime = $"{registry.Address}/dotnet/runtime:10.0";
        await PushRuntimeAsync(runtime);
        await using var engine = await OwnEngine.StartWithoutFilesAsync(Runs, ToolProcess.Home);
        Assert.That((await Command.TryAsync("", "/", "env", [.. engine.Inside, "ip", "link", "set", "lo", "up"])).Code, Is.Zero);
        await EngineImages.CopyAsync(Engine, engine.Address,
            Path.Combine(ToolProcess.Home, "scenarios", "lose-one-zone-of-three-kraft.yaml"));
        var variables = new Dictionary<string, string>(await PlantedService.Variables.Value)
        {
            ["DOCKER_HOST"] = engine.Address,
            ["ContainerBaseImage"] = runtime,
            ["DOTNET_CONTAINER_INSECURE_REGISTRIES"] = registry.Address,
            ["RELEASE"] = "3.9.2",
        };
        var file = Path.Combine(Runs, "compose.yml");
        await File.WriteAllTextAsync(file, """services: { kafka: { image: "apache/kafka:${RELEASE:?}", ports: ["9092"] } }""");
        string[] up = ["up", file, "--runs", Results, "--"];

        using var example = ToolProcess.Start(variables, [.. up, "/usr/bin/python3", OwnTestsTests.Example("test_zone_loss.py")]);
        Assert.That(await example.ExitAsync(), Is.Zero, example.Output);
        Assert.That(example.Output, Does.Contain("Docker is on another machine").And.Contain("Kafka 3.9.2 on KRaft replaces kafka"));
        Assert.That(example.Output, Does.Contain("lost power").And.Contain("Ran 1 test"));
        Assert.That(Directory.GetFiles(Results, "report.html", SearchOption.AllDirectories), Has.Length.EqualTo(1));
        Assert.That(await LeftOnAsync(engine), Is.Empty);

        using var killed = ToolProcess.Start(variables, [.. up, "sh", "-c", "echo the command runs; exec sleep 600"]);
        await killed.PrintedAsync("the command runs");
        killed.Signal(Signal.Kill);
        await Wait.UntilAsync("the engine to be empty", TimeSpan.FromMinutes(1), async _ =>
        {
            var left = await LeftOnAsync(engine);
            return new Look(left.Length == 0, left);
        }, CancellationToken.None);
        return true;
    });

    private static async Task<string> LeftOnAsync(OwnEngine engine) =>
        await Command.DockerAsync("", "--host", engine.Address, "ps", "--all", "--quiet")
        + await Command.DockerAsync("", "--host", engine.Address, "volume", "ls", "--quiet")
        + await Command.DockerAsync("", "--host", engine.Address, "network", "ls", "--quiet", "--filter", "type=custom");

    private async Task PushRuntimeAsync(string name)
    {
        var dotnet = Path.GetFullPath(Path.Combine(typeof(object).Assembly.Location, "..", "..", "..", ".."));
        await File.WriteAllTextAsync(Path.Combine(Runs, "Dockerfile"), Runtime);
        var (code, output) = await Command.TryAsync("", Runs, "sh", "-c", "tar --create Dockerfile --directory \"$1\" dotnet host shared/Microsoft.NETCore.App | docker build --quiet --tag \"$2\" -", "sh", dotnet, name);
        Assert.That(code, Is.Zero, output);
        await Command.DockerAsync("", "push", "--quiet", name);
        await Command.DockerAsync("", "image", "rm", "--force", name);
    }
}
