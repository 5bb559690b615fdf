using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The README's two commands in a clone without distributions, on machines that lack images or an engine.</summary>
[NonParallelizable, OnlyWithAll]
internal sealed class LimitedMachineTests : ClusterTest
{
    private const string RealRuns = "./kafkachaos test --filter TestCategory=Quick";

    // Nobody listens there, because each machine has a network namespace of its own.
    private const string EmptyMirror = "127.0.0.1:5000";

    private const string DockersDefaultCapabilities = "-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid,"
        + "+setpcap,+net_bind_service,+net_raw,+sys_chroot,+mknod,+audit_write,+setfcap";

    private string Results => Path.Combine(Runs, "kafkachaos/.kafkachaos/test-results/KafkaChaos.ResilienceTests.trx");

    // The clone gets this build, because the stranger's run tests building.
    [SetUp]
    public async Task CloneAsync()
    {
        Assume.That(Environment.IsPrivilegedProcess, "only root can make namespaces");
        await SourceSnapshot.CreateAsync(Path.Combine(Runs, "origin"));
        await Bash.RunAsync(Runs, """
            git clone --quiet origin kafkachaos
            KAFKACHAOS_HOME=$PWD/kafkachaos KAFKACHAOS_STRICT= state=$PWD/kafkachaos/.kafkachaos
            cd "$built"
            cp -a --parents {harness,tests}/*/{bin,obj} "$KAFKACHAOS_HOME"
            mkdir "$state"
            . harness/launcher/build.bash
            for project in harness/KafkaChaos.Tool "$solution"; do fingerprint "$project" >"$(stamp_of "$project")"; done
            """, ("built", ToolProcess.Home));
    }

    [Test]
    public async Task RunAndTest_OnAnEmptyEngineWithOnlyDebiansPackages_RunZooKeeperAlone()
    {
        await using var engine = await OwnEngine.StartAsync();
        string[] machine = [$"DOCKER_HOST={engine.Address}", .. engine.Inside];
        await LetMmdebstrapOutAsync();
        await TypeAsync(machine, "ip link set lo up", 0);

        foreach (var line in (string[])["./kafkachaos run lose-one-zone-of-three", "CI=true ./kafkachaos run"])
        {
            Assert.That(await TypeAsync(machine, line, 3), Does.Contain("./kafkachaos run lose-one-zone-zookeeper-only"));
        }

        var run = await TypeAsync(machine, "./kafkachaos run", 0);
        Assert.That(run, Does.Match(@"\A(image .*\n)*Kafka does not run"));
        Assert.That(run, Does.Contain("PASSED  lose-one-zone-zookeeper-only").And.Contain("ran ZooKeeper 3.8.0 of Debian"));
        Assert.That(run, Does.Match(@"\nKafka did not run.*\nTo get it, .*KAFKACHAOS_DIST\.$"));

        var tests = await TypeAsync(machine, RealRuns, 0);
        Assert.That(await File.ReadAllTextAsync(Results), Does.Contain("ZooKeeper 3.8.0 of Debian ran in its place"));
        Assert.That(await File.ReadAllTextAsync(Results), Does.Contain("There is no image for Kafka 3.9.2."));
        Assert.That(tests, Does.EndWith("\n4 passed, 0 failed, 2 skipped\n"));
    }

    [Test]
    public async Task RunAndTest_AsRootOfAnUnprivilegedContainer_NameAndRunWhatWorks()
    {
        string[] machine =
        [
            "unshare", "--mount", "--net", "sh", "-ec", "mount -t tmpfs none /run; ip link set lo up; exec \"$@\"", "sh",
            "setpriv", $"--bounding-set={DockersDefaultCapabilities}",
        ];
        const string Plan = "./kafkachaos plan three-zones";

        Assert.That(await TypeAsync(machine, "./kafkachaos run", 3), Does.Contain("--privileged").And.Contain(Plan));
        await TypeAsync(machine, Plan, 0);
        Assert.That(await TypeAsync(machine, RealRuns, 0), Does.EndWith("\n1 passed, 0 failed, 5 skipped\n"));
        Assert.That(await File.ReadAllTextAsync(Results), Does.Contain("No Docker engine answers."));

        // A team runs its copy of the suite without our launcher.
        Assert.That(
            await TypeAsync(machine, "dotnet test tests/KafkaChaos.ResilienceTests --no-build -c Release --filter TestCategory=Quick", 1),
            Does.Match("Failed: +5, Passed: +1, Skipped: +0"));
    }

    // Only the program that fetches Debian's packages gets this machine's network.
    private async Task LetMmdebstrapOutAsync() => await Bash.RunAsync(Runs, """
        mkdir programs
        printf '#!/bin/sh\nexec nsenter --net=%s %s "$@"\n' "$network" "$(command -v mmdebstrap)" >programs/mmdebstrap
        chmod +x programs/mmdebstrap
        """, ("network", $"/proc/{Environment.ProcessId}/ns/net"));

    private async Task<string> TypeAsync(string[] machine, string line, int expected)
    {
        string[] arguments =
        [
            "--ignore-environment",
            $"PATH={Runs}/programs:{Environment.GetEnvironmentVariable("PATH")}",
            $"HOME={Runs}",
            $"TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX={EmptyMirror}",
            $"KAFKACHAOS_APACHE_MIRROR=http://{EmptyMirror}",
            "DOTNET_CLI_TELEMETRY_OPTOUT=1",
            .. machine,
            "bash", "-c", $"{line} 2>&1",
        ];
        var clone = Path.Combine(Runs, "kafkachaos");
        var (code, output) = await OnceMore.IfInDoubtAsync(() => Command.TryAsync("", clone, "env", arguments), expected);

        var transcript = $"$ {line}\n{output}";
        await TestContext.Out.WriteLineAsync(transcript);
        Assert.That(code, Is.EqualTo(expected), transcript);
        return output;
    }
}
