using System.Globalization;
using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary>What the launcher does for a verb that needs an engine.</summary>
[SecondTier]
internal sealed class DockerTests
{
    private const string Refuse = "if [ $1 = needs-docker ]; then exit 3; fi; echo 'the tool ran'; exit 2";

    private PlayedMachine _machine = null!;

    [SetUp]
    public void MakeMachine() => _machine = new PlayedMachine();

    [TearDown]
    public void RemoveMachine() => _machine.Dispose();

    [TestCase("debian", "sudo apt-get install --no-install-recommends docker.io iptables ca-certificates; or run this as root, which does that")]
    [TestCase("fedora", "install and start it: https://docs.docker.com/engine/install/")]
    public async Task Without_an_engine_a_user_is_told_what_to_install(string distribution, string remedy)
    {
        _machine.Is(distribution);
        _machine.HasPackages();
        _machine.IsTool(Refuse);
        var ended = await _machine.RunAsync("run");
        Assert.That(ended.Code, Is.EqualTo(3), ended.Errors);
        Assert.That(ended.Errors, Does.Contain("no Docker engine answers").And.Contain("Failed to connect").And.Contain("do:       " + remedy));
        Assert.That(_machine.Calls, Has.None.StartsWith("apt-get"));
    }

    // Docker's default set, and the same with one of the two that a daemon needs.
    [TestCase("00000000a80425fb", true)]
    [TestCase("00000000a80425fb", false)]
    [TestCase("00000000a80435fb", true)]
    [TestCase("00000000a82425fb", true)]
    public async Task Run_InAnUnprivilegedContainer_InstallsNothingAndNamesWhatWorks(string capabilities, bool isRoot)
    {
        if (isRoot)
        {
            _machine.IsRoot();
        }

        _machine.HasPackages();
        _machine.HasCapabilities(capabilities);

        var ended = await _machine.RunAsync("run");

        Assert.That(ended.Code, Is.EqualTo(3), ended.Errors);
        Assert.That(ended.Errors, Does.Contain("--privileged").And.Contain("DOCKER_HOST").And.Contain("./kafkachaos plan"));
        Assert.That(ended.Errors, Does.Not.Contain("as root"));
        Assert.That(_machine.Calls, Has.None.StartsWith("apt-get"));
    }

    [TestCase(false, "sudo usermod -aG docker user")]
    [TestCase(true, "allow the socket in what confines root")]
    public async Task Who_may_not_use_the_socket_is_told_so_and_nothing_is_installed(bool isRoot, string remedy)
    {
        if (isRoot)
        {
            _machine.IsRoot();
        }

        _machine.HasPackages();
        _machine.HasDocker("Got permission denied while trying to connect to the Docker daemon socket");
        _machine.IsTool(Refuse);
        var ended = await _machine.RunAsync("run");
        Assert.That(ended.Code, Is.EqualTo(3), ended.Errors);
        Assert.That(ended.Errors, Does.Contain("no permission to use Docker").And.Contain("Got permission denied").And.Contain(remedy));
        Assert.That(_machine.Calls, Has.None.StartsWith("apt-get"));
    }

    [TestCase(0, 0, "iptables")]
    [TestCase(4, 0, "iptables-legacy")]
    [TestCase(4, 3, "iptables")]
    public async Task Daemon_WhereOnlyLegacyTakesARule_GetsThatIptables(int usualCode, int legacyCode, string expected)
    {
        _machine.IsRoot();
        _machine.HasDocker("Cannot connect to the Docker daemon");
        _machine.IsTool(Refuse);
        _machine.Plays("unshare", "shift; exec \"$@\"");
        _machine.Plays("iptables", $"[[ $* != *-A* ]] || exit {usualCode}");
        _machine.Plays("iptables-legacy", $"exit {legacyCode}");
        _machine.Plays("dockerd", """
            readlink -f "$(command -v iptables)" >"$machine/chosen"
            echo $$ >"$machine/dockerd"; touch "$machine/engine"; exec sleep infinity
            """);

        var ended = await PlayedMachine.EndAsync(_machine.Start(_machine.At("checkout/kafkachaos"), "run"));

        Assert.That(ended.Output, Is.EqualTo("the tool ran\n"), ended.Errors);
        Assert.That(await File.ReadAllTextAsync(_machine.At("chosen")), Does.EndWith($"/{expected}\n"));
    }

    [Test]
    public async Task Root_on_Debian_gets_Docker_installed_and_started_and_the_daemon_holds_nothing_of_the_caller()
    {
        _machine.IsRoot();
        _machine.HasPackages();
        _machine.IsTool(Refuse);
        // A caller with a descriptor of its own, as a CI system's pipe is.
        var ended = await PlayedMachine.EndAsync(_machine.Start("bash", "-c", "exec 7>>\"$0\"; exec \"$@\"", _machine.At("of-the-caller"), _machine.At("checkout/kafkachaos"), "run"));
        Assert.That((ended.Code, ended.Output), Is.EqualTo((2, "the tool ran\n")), ended.Errors);
        Assert.That(_machine.Calls, Has.One.Match("^apt-get install .*--no-install-recommends docker.io iptables ca-certificates$"));

        var daemon = File.ReadAllText(_machine.At("dockerd")).Trim();
        var open = Directory.GetFiles($"/proc/{daemon}/fd").ToDictionary(path => int.Parse(Path.GetFileName(path), CultureInfo.InvariantCulture), path => new FileInfo(path).LinkTarget);
        var log = _machine.At("log", "kafkachaos-dockerd.log");
        Assert.That(open, Is.EquivalentTo(new Dictionary<int, string> { [0] = "/dev/null", [1] = log, [2] = log }));
        Assert.That(new DirectoryInfo($"/proc/{daemon}/cwd").LinkTarget, Is.EqualTo("/"));
        var session = File.ReadAllText($"/proc/{daemon}/stat").Split(") ")[1].Split(' ')[3];
        Assert.That(session, Is.EqualTo(daemon), "it must lead a session of its own");
    }

    [TestCase("y\n", "", true)]
    [TestCase("\n", "", false)]
    [TestCase("no\n", "false", false)]
    [TestCase("", "", false)]
    [TestCase("no\n", "true", true)]
    public async Task Run_AsRootOnATerminal_InstallsDockerOnlyAfterAYesOrInAJob(string typed, string ci, bool installs)
    {
        _machine.IsRoot();
        _machine.HasPackages();
        _machine.IsTool(Refuse);
        const string OnTerminal = """printf %s "$1" | CI=$2 SHELL=/bin/sh /usr/bin/script -qec 'checkout/kafkachaos run' /dev/null""";

        var ended = await PlayedMachine.EndAsync(_machine.Start("bash", "-c", OnTerminal, "bash", typed, ci));

        Assert.That(ended.Code, Is.EqualTo(installs ? 2 : 3), ended.Output);
        Assert.That(_machine.Calls.Any(call => call.StartsWith("apt-get", StringComparison.Ordinal)), Is.EqualTo(installs));
        Assert.That(ended.Output.Contains("[y/N]", StringComparison.Ordinal), Is.EqualTo(ci != "true"), ended.Output);
    }

    [TestCase("ubuntu", "docker-compose-v2", true)]
    [TestCase("debian", "docker-compose", true)]
    [TestCase("ubuntu", "docker-compose-v2", false)]
    public async Task Run_InAJobOfGitLab_InstallsComposeOrGoesOnWithoutIt(string distribution, string package, bool isAvailable)
    {
        var template = await File.ReadAllLinesAsync(Path.Combine(Repository.Root, ".ci", "nightly.gitlab-ci.yml"));
        var variable = template.Single(line => line.Contains("COMPOSE", StringComparison.Ordinal)).Trim().Split(": ");
        _machine.Is($"{distribution}\nID_LIKE=debian");
        _machine.IsRoot();
        _machine.Plays("docker", "[ $1 != compose ] || [ -e $machine/compose ]");
        _machine.Plays("apt-cache", "exit 100");
        _machine.Plays("apt-get", isAvailable ? "touch $machine/compose" : "exit 100");

        var ended = await PlayedMachine.EndAsync(
            _machine.Start("env", $"{variable[0]}={variable[1].Trim('"')}", _machine.At("checkout/kafkachaos"), "run", "x.yaml"));

        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "the tool ran\n")), ended.Errors);
        Assert.That(_machine.Calls, Has.Some.Match($"^apt-get install .* {package}$"));
        Assert.That(ended.Errors, isAvailable ? Does.Not.Contain("could not be installed") : Does.Contain("could not be installed"));
    }

    [Test]
    public async Task Where_an_engine_answers_the_tool_is_started_once_and_at_once()
    {
        _machine.HasDocker("no engine");
        await File.WriteAllTextAsync(_machine.At("engine"), "");
        await _machine.RunAsync("--help");
        var before = _machine.Calls.Count;
        var ended = await _machine.RunAsync("run", "x.yaml");
        Assert.That((ended.Code, ended.Output, ended.Errors), Is.EqualTo((0, "the tool ran\n", "")));
        Assert.That(_machine.Calls.Skip(before).ToList(), Has.Count.EqualTo(2).And.Some.StartsWith("docker version").And.Some.Match("^dotnet .*KafkaChaos.Tool.dll run x.yaml$"));
    }

    [TestCase("steps: [ { after: 1s, kil: { zone: a } } ]\n", "run", "x.yaml")]
    [TestCase(null, "run", "x.yaml")]
    [TestCase(null, "run", "x.yaml", "y.yaml")]
    public async Task Bad_input_is_refused_in_the_tools_own_words_before_Docker_is_installed(string? scenario, params string[] arguments)
    {
        if (scenario is not null)
        {
            await File.WriteAllTextAsync(_machine.At("x.yaml"), scenario);
        }

        _machine.IsRoot();
        _machine.HasPackages();
        _machine.HasTheTool();
        await _machine.RunAsync("--help");
        var ended = await _machine.RunAsync(arguments);
        var tool = await PlayedMachine.EndAsync(_machine.Start("bash", ["-c", "export KAFKACHAOS_HOME=$PWD/checkout; . ./dotnet-tool", "bash", .. arguments]));
        Assert.That(tool.Code, Is.EqualTo(64), tool.Errors);
        Assert.That(ended, Is.EqualTo(tool));
        Assert.That(_machine.Calls, Has.None.StartsWith("apt-get").And.None.StartsWith("dockerd"));
    }

    [Test]
    public async Task Run_OnARunningClusterWithoutDocker_StartsTheToolOnceAndInstallsNothing()
    {
        // The missing variable ends the run with its own message before anything is contacted.
        await File.WriteAllTextAsync(_machine.At("x.yaml"), """
            question: Does it survive?
            cluster:
              bootstrap: [127.0.0.1:1]
              client: { sasl.password: "${UNSET}" }
              nodes: { k1: { zone: a, id: 1 } }
              faults: { kill: "stop {node}", start: "start {node}" }
            load: { rate: 10/s, acks: all }
            steps: [{ after: 1s, kill: { zone: a } }]
            """);
        _machine.IsRoot();
        _machine.HasPackages();
        _machine.HasTheTool();

        var ended = await _machine.RunAsync("run", "x.yaml", "--yes");
        var check = await _machine.RunAsync("needs-docker", "run", "x.yaml", "--yes");

        Assert.That(ended.Errors, Does.Contain("no variable UNSET"));
        Assert.That((check.Code, check.Errors), Is.EqualTo((0, "")), "the check stops before the run begins");
        Assert.That(_machine.Calls, Has.One.EndsWith(".dll run x.yaml --yes"));
        Assert.That(_machine.Calls, Has.None.StartsWith("apt-get").And.None.StartsWith("dockerd"));
    }

    [TestCase("run")]
    [TestCase("run", "--shard", "1/1", "lose-one-zone-of-three")]
    [TestCase("explore", "layout.yaml", "--for", "1m")]
    public async Task NeedsDocker_ContainersWouldBeLaunched_SaysSoAndWritesNothing(params string[] arguments)
    {
        await File.WriteAllTextAsync(_machine.At("layout.yaml"), """
            zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
            kafka: { version: 3.9.2, metadata: kraft }
            topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """);
        _machine.HasTheTool();
        var check = await _machine.RunAsync(["needs-docker", .. arguments]);
        Assert.That(check.Code, Is.EqualTo(3), check.Errors);
        Assert.That(Directory.Exists(_machine.At("checkout/runs")), Is.False);
    }

    [Test]
    public async Task Bench_starts_the_program_of_the_benchmarks()
    {
        await _machine.RunAsync("bench", "plan", "x.yaml");
        Assert.That(_machine.Calls, Has.Some.Match("^dotnet .*KafkaChaos.Benchmarks.dll plan x.yaml$").And.None.StartsWith("docker"));
    }

    [Test]
    public async Task Bench_WithoutAName_StartsTheProgramThatListsThem()
    {
        _machine.HasDocker("no engine");
        await File.WriteAllTextAsync(_machine.At("engine"), "");
        _machine.IsTool("echo benchmarks");

        var ended = await _machine.RunAsync("bench");

        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "benchmarks\n")), ended.Errors);
    }

    [Test]
    public async Task An_unknown_verb_is_refused_without_Docker()
    {
        _machine.HasTheTool();
        var ended = await _machine.RunAsync("frobnicate");
        Assert.That(ended.Code, Is.EqualTo(64), ended.Errors);
        Assert.That(ended.Errors, Does.Contain("frobnicate").And.Not.Contain("Docker"));
    }

    [Test]
    public async Task FirstRun_GetsItsImagesDuringTheBuild_AndWaitsForThem()
    {
        _machine.HasDocker("no engine");
        await File.WriteAllTextAsync(_machine.At("engine"), "");
        await _machine.PipeAsync("meeting");
        _machine.MakesImages("""read -r <"$machine/meeting"; echo "$2" >"$machine/made" """);
        _machine.Builds("""echo >"$machine/meeting" """);
        _machine.IsTool("""cat "$machine/made" """);

        var ended = await _machine.RunAsync("run");

        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "3.9.2\n")), ended.Errors);
    }

    [Test]
    public async Task FirstRun_WhosePullFails_SaysWhyItHasABuiltImage()
    {
        _machine.HasDocker("no engine");
        _machine.MakesImages("");
        await File.WriteAllTextAsync(_machine.At("engine"), "");

        var ended = await _machine.RunAsync("run");

        Assert.That(
            ended.Errors.Split('\n'),
            Has.One.StartsWith("kafkachaos: image apache/kafka:3.9.2 cannot be pulled (Error: bad certificate)"));
    }

    [TestCase("images")]
    [TestCase("registry", "docker pull apache/kafka:3.9.2", "docker pull zookeeper:3.9.4")]
    public async Task FirstRun_WithImagesOrARegistry_BuildsNoImage(string available, params string[] pulls)
    {
        _machine.HasDocker("no engine");
        _machine.MakesImages("");
        await File.WriteAllTextAsync(_machine.At("engine"), "");
        await File.WriteAllTextAsync(_machine.At(available), "");

        var ended = await _machine.RunAsync("run");

        var pulled = _machine.Calls.Where(call => call.StartsWith("docker pull", StringComparison.Ordinal));
        Assert.That(pulled, Is.EquivalentTo(pulls));
        Assert.That(_machine.Calls, Has.None.StartsWith("build "));
        Assert.That(ended.Errors, Does.Not.Contain("cannot be pulled"));
    }

    [Test]
    public async Task Docker_OnCgroupV2_GetsAnEmptyTopCgroupOnlyInAContainer([Values] bool isContainer)
    {
        _machine.IsRoot();
        _machine.HasPackages();
        Directory.CreateDirectory(_machine.At("cgroup"));
        await File.WriteAllTextAsync(_machine.At("cgroup/cgroup.controllers"), "cpu memory\n");
        await File.WriteAllTextAsync(_machine.At("cgroup/cgroup.procs"), "1\n27\n");
        if (isContainer)
        {
            await File.WriteAllTextAsync(_machine.At("cgroup/cgroup.type"), "domain\n");
        }

        _machine.IsTool("cat cgroup/init/cgroup.procs cgroup/cgroup.subtree_control; echo ran");
        var ended = await _machine.RunAsync("run");

        Assert.That(ended.Output, Is.EqualTo(isContainer ? "1\n27\n+cpu +memory\nran\n" : "ran\n"), ended.Errors);
    }
}
