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
