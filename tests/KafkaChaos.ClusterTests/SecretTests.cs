using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Real nodes get passwords, and print them.</summary>
internal sealed class SecretTests : ClusterTest
{
    private const string Marker = "MARKER";

    // Java prints its options when it starts. "LEADER" is a word of the lines that prove an election.
    private const string Ensemble = """
        question: Does the ensemble with MARKER-keystore survive zone a?
        topology:
          zones: { a: { zookeeper: 2 }, b: { zookeeper: 1 } }
          zookeeper:
            version: 3.9.4
            settings: { tickTime: 500, ssl.keyStore.password: MARKER-keystore, ssl.trustStore.password: LEADER, ssl.mode: zebra }
            image:
              name: IMAGE
              env: { VENDOR_TOKEN: MARKER-token, JAVA_TOOL_OPTIONS: -Dvault.token=MARKER-option -Dcopy=MARKER-token }
        steps:
          - { after: 1s, kill: { zone: a } }
          - { after: 3s, start: { zone: a } }
        expect: { quorum: { survives: true } }
        """;

    [Test]
    public async Task Suite_WhoseNodesPrintTheirSecrets_StoresNoneAndIsJudgedAlikeAfterward()
    {
        var (summary, results) = (Path.Combine(Runs, "summary.md"), Path.Combine(Runs, "results"));
        var scenario = await WriteScenarioAsync();
        var ofJob = new Dictionary<string, string> { ["GITHUB_STEP_SUMMARY"] = summary };

        using var tool = ToolProcess.Start(ofJob, "run", scenario, "--repeat", "1", "--runs", results);

        Assert.That(await tool.ExitAsync(), Is.EqualTo(ExitCode.Failed), tool.Output);
        File.Delete(scenario);
        var run = Directory.GetDirectories(results).Single();
        AssertLogsButNoMarker(run);
        Assert.That(tool.Output, Does.Not.Contain(Marker));
        Assert.That(await File.ReadAllTextAsync(Path.Combine(run, "history.jsonl")), Does.Contain("election-won"));

        var (code, verdict) = await ToolProcess.RunAsync("check", run, "--format", "json");
        Assert.That(code, Is.EqualTo(ExitCode.Failed));
        Assert.That(verdict.Trim(), Is.EqualTo((await File.ReadAllTextAsync(Path.Combine(run, "verdict.json"))).Trim()));

        var (refusal, needs) = await ToolProcess.RunAsync("explain", run);
        Assert.That(refusal, Is.EqualTo(ExitCode.Environment));
        Assert.That(needs, Does.Contain("no variable KAFKACHAOS_SECRET_SSL_KEYSTORE_PASSWORD"));
    }

    [Test]
    public async Task Run_ThatIsKilled_KeepsItsLogsWithoutSecrets()
    {
        var scenario = await WriteScenarioAsync();
        using var tool = ToolProcess.Start("run", scenario, "--runs", Runs);
        await InEffectAsync(tool, 0);

        tool.Signal(Signal.Kill);

        await Wait.UntilAsync("the watcher to clean up", TimeSpan.FromMinutes(2), _ =>
            Task.FromResult(new Look(File.Exists(Path.Combine(RunFolder, "watcher.log")), "no watcher.log")), CancellationToken.None);
        File.Delete(scenario);
        AssertLogsButNoMarker(RunFolder);
    }

    [Test]
    public async Task Service_WithAPlainWordInAllItsOptions_HasItOnlyInItsOwnLogs()
    {
        var service = new PlantedService(Runs);
        string[] marked =
        [
            "--env", "MODE=zebra", "--header", "Mode=zebra", "--key", "zebra-{id}", "--set-up", "echo zebra",
            "--template", """{"id": "{id}", "mode": "zebra"}""", "--only", "coordinator-dies", "--verbose",
        ];

        using var tool = await service.StartAsync(PlantedService.Compose, $"{PlantedService.Records} --output shipped", marked);

        Assert.That(await tool.ExitAsync(), Is.Zero, tool.Output);
        Assert.That(tool.Output, Does.Contain("echo ***").And.Not.Contain("zebra"));
        Assert.That(FilesWith("zebra").Select(Path.GetFileName), Is.EqualTo(["shipping.set-up.log"]));
        var run = Directory.GetDirectories(service.Results, "*coordinator-dies").Single();
        var (_, verdict) = await ToolProcess.RunAsync("check", run, "--format", "json");
        Assert.That(verdict.Trim(), Is.EqualTo((await File.ReadAllTextAsync(Path.Combine(run, "verdict.json"))).Trim()));
    }

    private IEnumerable<string> FilesWith(string word) => Directory.EnumerateFiles(Runs, "*", SearchOption.AllDirectories)
        .Where(file => File.ReadAllText(file).Contains(word, StringComparison.Ordinal));

    private void AssertLogsButNoMarker(string run)
    {
        Assert.That(FilesWith(Marker), Is.Empty);
        Assert.That(FilesWith("zebra").Where(file => !file.EndsWith(".log", StringComparison.Ordinal)), Is.Empty);
        Assert.That(File.ReadAllText(Path.Combine(run, "logs/zookeeper-b-1.log")), Does.Contain("-Dvault.token=*** -Dcopy=***"));
        Assert.That(File.ReadAllText(Path.Combine(run, "configuration/zookeeper-b-1/zoo.cfg")), Does.Contain("trustStore.password=***"));
    }

    private async Task<string> WriteScenarioAsync() =>
        Scenario(Ensemble.Replace("IMAGE", await TestImages.LookAlikeAsync(NodeKind.ZooKeeper, "3.9.4"), StringComparison.Ordinal));
}
