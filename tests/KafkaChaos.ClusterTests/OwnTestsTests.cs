using System.Diagnostics;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary><c>up</c> as its guide shows it.</summary>
public sealed partial class OwnTestsTests : ClusterTest
{
    private static readonly HttpClient Client = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromMinutes(5) };

    private string[] Up => ["up", "--port", "0", "--runs", Runs];

    [Test, OnlyWithAll]
    public async Task Up_EnsembleWithoutBrokers_GivesItsAddressAndTakesSteps()
    {
        const string Script = """
            post() { curl -fsS "$KAFKACHAOS_URL/$1" -H Content-Type:application/json -d "$2"; }
            server=${KAFKACHAOS_ZOOKEEPER%%,*}
            exec 3<>"/dev/tcp/${server/://}"
            printf srvr >&3
            grep Mode <&3
            for round in 1 2; do
              post steps '{"kill": {"role": "quorum-leader"}}'
              post wait '{"when": "writes-succeed"}'
              curl -fsS "$KAFKACHAOS_URL/view/0" | grep -o 'No brokers'
              post count '{}'
            done
            curl -fsS "$KAFKACHAOS_URL" -H Accept:application/xhtml+xml | grep -o 'ZooKeeper 3.9.4'
            """;

        var (code, output) = await ToolProcess.RunAsync(
            "up", "--topology", Scenario(TestClusterTests.ThreeMembers), "--runs", Runs, "--", "bash", "-ec", Script);

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("The quorum survived"));
    }

    [Test, OnlyWithAll]
    public Task PythonExample_ZoneLosesPower_CountsItsRecords() =>
        AssertExamplePassesAsync("/usr/bin/python3", Example("test_zone_loss.py"));

    [Test]
    [OnlyWithAll]
    public Task JavaExample_ZoneLosesPower_CountsItsRecords() =>
        WithJavaClientAsync(folder => AssertExamplePassesAsync("java", "-cp", $"{folder}/libs/*", Example("ZoneLossTest.java")));

    [Test]
    [OnlyWithAll]
    public Task PytestFixture_WithoutUp_StartsAndEndsIt() => WithClientAsync(
        $"cp '{Example("conftest.py")}' '{Example("test_failover.py")}' .",
        folder => AssertStartsUpAsync(folder, "/usr/bin/python3 -m pytest"));

    [Test]
    [OnlyWithAll]
    public Task JUnitExtension_WithoutUp_StartsAndEndsIt() => WithJavaClientAsync(folder => AssertStartsUpAsync(folder, $$"""
        export CLASSPATH=".:libs/*$(printf ':%s' /usr/share/java/{junit-jupiter,junit-platform,opentest4j,picocli,apiguardian}*)"
        javac -proc:none -d . '{{Example("KafkaChaos.java")}}' '{{Example("FailoverTest.java")}}'
        java org.junit.platform.console.ConsoleLauncher --select-class FailoverTest
        """));

    [Test]
    [OnlyWithAll]
    public Task NodeExample_ZoneLosesPower_CountsItsRecords() => WithClientAsync(
        $"npm install --prefix . --ignore-scripts --no-audit --no-fund kafkajs@{ClientLibrary.KafkaJs.Version}",
        folder => AssertExamplePassesAsync("env", $"NODE_PATH={folder}/node_modules", "node", "--test", Example("zone-loss.test.js")));

    [Test]
    [OnlyWithAll]
    public async Task Session_EndsByCtrlC_IsJudgedAndItsScenarioRuns()
    {
        using var tool = ToolProcess.Start([.. Up, "--topology", "three-zones"]);
        await tool.PrintedAsync("KAFKACHAOS_URL=");
        var url = Url().Match(tool.Output).Groups[1].Value;

        // Of two requests at once, the second finds the zone down.
        var both = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => PostAsync($"{url}/steps", """{"kill": {"zone": "a"}}""")));
        Assert.That(both, Is.EquivalentTo(new[] { HttpStatusCode.OK, HttpStatusCode.BadRequest }));
        var tooEarly = await PostAsync($"{url}/wait", """{"when": "full-in-sync", "within": "1s"}""");
        var unused = await PostAsync($"{url}/steps", """{"pause": {"transaction-coordinator": "nobody"}}""");
        Assert.That(new[] { tooEarly, unused }, Has.All.EqualTo(HttpStatusCode.Conflict));
        Assert.That(await PostAsync($"{url}/wait", """{"when": "writes-succeed"}"""), Is.EqualTo(HttpStatusCode.OK));
        Assert.That(await PostAsync($"{url}/reset", "{}"), Is.EqualTo(HttpStatusCode.OK));
        var partitions = (await StateAsync(url))["partitions"]!.AsArray();
        Assert.That(partitions.Select(partition => (string?)partition!["leader"]), Has.Some.EqualTo("kafka-a-1"));

        // This outage is too short to judge, and no request ends it.
        Assert.That(await PostAsync($"{url}/steps", """{"kill": {"role": "controller"}}"""), Is.EqualTo(HttpStatusCode.OK));
        tool.Signal(Signal.Interrupt);

        Assert.That(await tool.ExitAsync(), Is.Zero, tool.Output);
        Assert.That(tool.Output, Does.Contain("a second Ctrl-C skips"));
        var token = url[(url.LastIndexOf('/') + 1)..];
        var files = Directory.EnumerateFiles(RunFolder, "*", SearchOption.AllDirectories);
        Assert.That(files.Where(file => File.ReadAllText(file).Contains(token, StringComparison.Ordinal)), Is.Empty);
        var scenario = Scenario(await File.ReadAllTextAsync(Path.Combine(RunFolder, "scenario.yaml")));
        Directory.Delete(RunFolder, recursive: true);
        await PassesAsync(scenario);
    }

    [Test]
    [OnlyWithAll]
    public async Task Session_IsKilled_LeavesNeitherClusterNorCommand()
    {
        using var tool = ToolProcess.Start([.. Up, "--", "sh", "-c", "trap '' TERM; sleep 600 & echo \"child $! runs\"; wait"]);
        await tool.PrintedAsync(" runs\n");
        var child = Child().Match(tool.Output).Groups[1].Value;
        var run = (await tool.TraceAsync(Engine))!.Run;
        Assert.That(Directory.Exists($"/proc/{child}/cwd"));

        tool.Signal(Signal.Kill);

        var log = Path.Combine(RunFolder, "watcher.log");
        await Wait.UntilAsync("the command and the cluster to be gone", TimeSpan.FromMinutes(1), _ =>
            Task.FromResult(new Look(!Directory.Exists($"/proc/{child}/cwd") && File.Exists(log), "one is there")), CancellationToken.None);
        await NothingIsLeftAsync(run);
    }

    internal static string Example(string file) => Path.Combine(ToolProcess.Home, "docs", "examples", "own-tests", file);

    private async Task AssertExamplePassesAsync(params string[] command)
    {
        var (code, output) = await ToolProcess.RunAsync([.. Up, "--", .. command]);

        Assert.That(code, Is.Zero, output);
        var history = await HistoryAsync();
        Assert.That(history.Of<FaultApplied>().Select(applied => applied.Fault), Is.EqualTo(new[] { Fault.PowerOff, Fault.PowerOn }));
        await NothingIsLeftAsync(history.Of<RunStarted>().Single().Run);
    }

    private async Task AssertStartsUpAsync(string folder, string script)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, "kafkachaos"), $"""
            #!/bin/sh
            KAFKACHAOS_HOME='{ToolProcess.Home}' exec dotnet '{ToolProcess.Tool}' "$@" --runs '{Runs}'
            """);

        var (code, output) = await Command.TryAsync(
            "", folder, "bash", "-ec", $"chmod +x kafkachaos; export KAFKACHAOS=./kafkachaos; {script}");

        Assert.That(code, Is.Zero, output);
        var history = await HistoryAsync();
        Assert.That(history.Of<FaultApplied>().Select(applied => applied.Fault), Is.EqualTo([Fault.Kill, Fault.Start]));
        await NothingIsLeftAsync(history.Of<RunStarted>().Single().Run);
    }

    private static async Task WithJavaClientAsync(Func<string, Task> use)
    {
        var topology = UpScenario.Draft(UpScenario.DefaultLayout([]), []).With([]).Required.Topology;
        var images = await ImageSource.GetAllAsync(
            Engine, topology, topology.Releases, ToolProcess.Home, _ => { }, CancellationToken.None);
        var image = images.Values.Single().Reference;
        await WithClientAsync($"docker run --rm --network none --entrypoint tar {image} -chC /opt/kafka libs | tar -x", use);
    }

    private static async Task WithClientAsync(string install, Func<string, Task> use)
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-client-");
        try
        {
            using var process = Process.Start(new ProcessStartInfo("sh", ["-c", install]) { WorkingDirectory = folder.FullName })!;
            await process.WaitForExitAsync();
            Assert.That(process.ExitCode, Is.Zero, install);
            await use(folder.FullName);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<HttpStatusCode> PostAsync(string url, string json)
    {
        using var content = new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await Client.PostAsync(new Uri(url), content);
        return response.StatusCode;
    }

    private static async Task<JsonNode> StateAsync(string url) => JsonNode.Parse(await Client.GetStringAsync(new Uri(url)))!;

    [GeneratedRegex(@"KAFKACHAOS_URL=(\S+)")]
    private static partial Regex Url();

    [GeneratedRegex(@"child (\d+) runs")]
    private static partial Regex Child();
}
