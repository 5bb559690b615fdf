using KafkaChaos.Clusters;
using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A .NET runtime that needs a library which Debian's image lacks, as Ubuntu's needs libunwind.</summary>
internal sealed class ForeignRuntimeTests : ClusterTest
{
    private const string CopyRuntime = """
        mkdir -p dotnet/shared/Microsoft.NETCore.App
        cp -R "$framework/../../../dotnet" "$framework/../../../host" dotnet
        cp -R "$framework" dotnet/shared/Microsoft.NETCore.App
        echo 'int distribution;' | clang -shared -nostdlib -x c -o libdistribution.so -
        """;

    private string Machine => Directory.CreateDirectory(Path.Combine(Runs, "machine")).FullName;

    // The runtime's identifier is part of the name of the agent's image, so this one gets an image of its own.
    private string[] OnThatRuntime =>
    [
        "env",
        $"PATH={Machine}/dotnet:{Environment.GetEnvironmentVariable("PATH")}",
        $"LD_LIBRARY_PATH={Machine}",
        $"DOTNET_RUNTIME_ID={Path.GetFileName(Runs)}",
    ];

    [Test]
    public async Task PowerLoss_OnARuntimeWithItsOwnLibrary_Passes()
    {
        await LinkRuntimeAsync("libdistribution.so");
        var scenario = Scenario(Topologies.ZooKeeperOnly + """
            steps:
              - { after: 1s, power-off: { zone: a } }
              - { after: 16s, power-on: { zone: a } }
            """);

        var (code, output) = await ToolProcess.RunWithinAsync(OnThatRuntime, "doctor", scenario, "-v", "--runs", Runs);
        Assert.That(code, Is.Zero, output);
        var image = output.Split().First(word => word.StartsWith("kafkachaos/agent:", StringComparison.Ordinal));
        try
        {
            (code, output) = await OnceMore.IfInDoubtAsync(
                () => ToolProcess.RunWithinAsync(OnThatRuntime, "run", scenario, "--runs", Runs));
            Assert.That(code, Is.Zero, output);
        }
        finally
        {
            await Command.DockerAsync("", "image", "rm", image.TrimEnd(':'));
        }
    }

    [Test]
    public async Task Doctor_WhenTheAgentCannotStart_SaysSo()
    {
        // A library that is linked by its full path can't be moved into the image.
        await LinkRuntimeAsync($"{Machine}/libdistribution.so");

        var (code, output) = await ToolProcess.RunWithinAsync(
            OnThatRuntime, "doctor", "lose-power-of-one-of-two-sites", "--runs", Runs);

        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.Contain("This machine can't run lose-power-of-one-of-two-sites: agent."));
    }

    private Task<string> LinkRuntimeAsync(string library) => Bash.RunAsync(
        Machine,
        $"{CopyRuntime}\npatchelf --add-needed \"$library\" dotnet/shared/*/*/libcoreclr.so",
        ("framework", AgentProgram.Here.Framework),
        ("library", library));
}
