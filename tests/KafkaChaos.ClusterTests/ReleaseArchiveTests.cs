using System.Reflection.PortableExecutable;
using KafkaChaos.Clusters;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What <c>.ci/release</c> builds, as somebody without .NET uses it.</summary>
/// <remarks>The build would starve other tests' clusters.</remarks>
[NonParallelizable, OnlyWithAll]
internal sealed class ReleaseArchiveTests : ClusterTest
{
    private const string PowerLoss = "lose-power-of-one-of-two-sites";

    private const string BuildRelease = """
        runtime=linux-$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
        git clone --quiet origin clone
        clone/.ci/release release --runtime "$runtime" \
          --tag v1.2 --repository https://github.com/example/kafkachaos
        (cd release && sha256sum --check SHA256SUMS)
        tar -xzf "release/kafkachaos-$runtime.tar.gz"
        """;

    private static readonly string Built = Path.Combine(Path.GetTempPath(), $"kafkachaos-release-{Guid.NewGuid():N}");

    private static string Program => Path.Combine(Built, "kafkachaos", "kafkachaos");

    [OneTimeSetUp]
    public static async Task BuildAsync()
    {
        await SourceSnapshot.CreateAsync(Path.Combine(Built, "origin"));
        await Bash.RunAsync(Built, BuildRelease);
        await TestImages.DebianAsync();
    }

    [OneTimeTearDown]
    public static void RemoveRelease() => Directory.Delete(Built, recursive: true);

    [Test]
    public async Task PowerLoss_InAContainerWithoutDotnet_Passes()
    {
        const string InContainer = """
            docker run --rm --network host --cgroupns host --volume "$socket:/var/run/docker.sock" \
              --volume /sys/fs/cgroup:/sys/fs/cgroup --volume "$built:$built:ro" --volume "$PWD:$PWD" --workdir "$PWD" \
              "$image" sh -c '! command -v dotnet && exec "$@"' sh "$program" run "$scenario" --runs "$PWD"
            """;
        var topology = ScenarioReader.Read(Path.Combine(ToolProcess.Home, "scenarios", $"{PowerLoss}.yaml")).Scenario!.Topology;
        await ImageSource.GetAllAsync(
            Engine, topology, topology.Releases, ToolProcess.Home, TestContext.Out.WriteLine, CancellationToken.None);

        var output = await PassesAsync(() => Bash.TryAsync(
            Runs,
            InContainer,
            ("socket", Engine.Endpoint.Address.AbsolutePath),
            ("built", Built),
            ("image", OwnImage.Offline),
            ("program", Program),
            ("scenario", PowerLoss)));

        Assert.That(output, Does.Contain("Records lost: 0 of "));
    }

    [Test]
    public async Task Run_DockerOnAnotherMachine_NeedsNoSdk()
    {
        const string FromAnotherMachine = """
            docker save "$image" | docker --host "$engine" load
            unset KAFKACHAOS_HOME
            DOCKER_HOST=$engine "$program" run "$scenario" --runs results
            """;
        await using var engine = await OwnEngine.StartAsync("elsewhere");
        var scenario = Scenario(Topologies.OneMember + Topologies.RestartOfOneMember);
        await EngineImages.CopyAsync(Engine, engine.Address, scenario);

        var output = await Bash.RunAsync(
            Runs,
            FromAnotherMachine,
            ("image", OwnImage.Offline),
            ("engine", engine.Address),
            ("program", Program),
            ("scenario", scenario));

        Assert.That(output, Does.Contain("Docker is on another machine").And.Contain("PASSED"));
    }

    // No Mac runs it here. Apple's processors start only a program that has a signature.
    [Test]
    public Task Archive_ForMacOS_IsSignedAndCarriesTheBuildForLinux() => Bash.RunAsync(
        Runs,
        """
        "$built/clone/.ci/release" release --runtime osx-arm64
        tar -xzf release/kafkachaos-osx-arm64.tar.gz
        cd kafkachaos/lib
        bytes() { od -An -v -tx1 "$@" | tr -d ' \n'; }
        [ "$(bytes -N8 ../kafkachaos)" = cffaedfe0c000001 ]
        [[ $(bytes ../kafkachaos) == *fade0cc0* ]]
        for program in linux/KafkaChaos.Tool linux/KafkaChaos.Agent; do [ "$(bytes -j18 -N2 $program)" = b700 ]; done
        """,
        ("built", Built));

    [TestCase("KafkaChaos.dll")]
    [TestCase("KafkaChaos.Core.dll")]
    [TestCase("KafkaChaos.Checking.dll")]
    [TestCase("KafkaChaos.Importing.dll")]
    [TestCase("KafkaChaos.Tool.dll")]
    [TestCase("KafkaChaos.Agent.dll")]
    public void Assembly_InTheArchive_IsPrecompiled(string name)
    {
        using var assembly = new PEReader(File.OpenRead(Path.Combine(Built, "kafkachaos", "lib", name)));

        Assert.That(assembly.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size, Is.Positive);
    }

    [Test]
    public async Task Version_OfTheArchive_EndsWithItsTag() =>
        Assert.That((await Bash.RunAsync(Runs, "\"$program\" --version", ("program", Program))).Trim(), Does.EndWith(".v1.2"));

    [Test]
    public async Task Init_FromTheArchive_WritesAWorkflowWithItsTag()
    {
        const string Init = """
            git init --quiet
            env -u KAFKACHAOS_HOME "$program" init three-zones --ci github >/dev/null
            cat .github/workflows/kafkachaos.yml
            """;

        Assert.That(await Bash.RunAsync(Runs, Init, ("program", Program)), Does.Contain("uses: example/kafkachaos@v1.2"));
    }
}
