using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What cannot be run is refused before anything starts: one message, the right exit code.</summary>
public sealed class RefusalTests : ClusterTest
{
    private static readonly string Shipped = Path.Combine(ToolProcess.Home, "scenarios", "lose-one-zone-zookeeper-only.yaml");

    [Test]
    public async Task AScenarioThatDoesNotExistIsBadInput()
    {
        var (code, output) = await RunAsync(Path.Combine(Runs, "none.yaml"));
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("none.yaml").And.Contain("no such file"));
    }

    [Test]
    public async Task EveryProblemOfAScenarioIsShownWithItsPlace()
    {
        var (code, output) = await RunAsync(Scenario("question: What?\ntopologie: {}\nsteps: []\n"));
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("of-this-test.yaml:2:1").And.Contain("topologie").And.Contain("steps"));
    }

    [Test]
    public async Task Run_OnAReleaseThatIsTooOld_IsRefusedByName()
    {
        var text = Topologies.TwoBrokers.Replace("kafka: { version: 3.9.2", "kafka: { version: 0.11.0", StringComparison.Ordinal)
            + "steps: [ { after: 1s, kill: { zone: b } } ]\n";
        var (code, output) = await RunAsync(Scenario(text));
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("Kafka 0.11.0 cannot be run in this version yet; releases from 2.2.0 can"));
    }

    [Test]
    public async Task WithoutAnEngineARunSaysWhereItLooked()
    {
        using var tool = ToolProcess.Start(new Dictionary<string, string> { ["DOCKER_HOST"] = $"unix://{Runs}/none.sock" }, "run", Shipped, "--runs", Runs);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(3), tool.Output);
        Assert.That(tool.Output, Does.Contain("none.sock").And.Contain("do:"));
        Assert.That(Directory.GetDirectories(Runs), Is.Empty, "nothing was started, so there is no run");
    }

    [Test]
    public async Task AnImageThatIsNowhereIsNamedWithEveryWayThatWasTried()
    {
        var text = Topologies.TwoBrokers.Replace("kafka: { version: 3.9.2", "kafka: { version: 3.9.99", StringComparison.Ordinal) + "steps: [ { after: 1s, kill: { zone: b } } ]\n";
        using var nobody = new ClosedPort();
        using var tool = ToolProcess.Start(new Dictionary<string, string> { [ArchiveSource.Variable] = $"http://{nobody.Address}" }, "run", Scenario(text), "--runs", Runs);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(3), tool.Output);
        Assert.That(tool.Output, Does.Contain("apache/kafka:3.9.99").And.Contain("KAFKACHAOS_DIST").And.Contain("ZooKeeper-only"));
    }

    [Test]
    public async Task ARunThatDoesNotExistIsNotCleaned()
    {
        var (code, output) = await ToolProcess.RunAsync("clean", "0000000x");
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("0000000x: no run of that id").And.Contain("there "));
    }

    [Test]
    public async Task DoctorLooksForEveryVersionThatAScenarioEverRuns()
    {
        var text = Topologies.TwoBrokers + "steps: [ { after: 1s, upgrade: { zone: b, only: kafka, to: 3.9.97 } } ]\n";
        var (_, output) = await ToolProcess.RunAsync("doctor", Scenario(text), "-v", "--runs", Runs);
        Assert.That(output, Does.Contain("Kafka 3.9.2").And.Contain("Kafka 3.9.97"));
    }

    [TestCase("schema", "--write")]
    [TestCase("run", null)]
    public async Task AFolderThatCannotBeMadeIsNamedWithWhatTheVerbCanDoAboutIt(string verb, string? option)
    {
        var file = Path.Combine(Runs, "scenarios");
        File.WriteAllText(file, "no folder");
        string[] arguments = option is null ? [verb, Shipped, "--runs", file] : [verb, option];
        using var tool = ToolProcess.Start(new Dictionary<string, string> { ["KAFKACHAOS_HOME"] = Runs }, arguments);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(3), tool.Output);
        Assert.That(tool.Output, Does.Match($"(where|seen): +{file}").And.Contain("seen:").And.Contain("expected:").And.Contain("do:"));
        Assert.That(tool.Output.Contains("with --runs", StringComparison.Ordinal), Is.EqualTo(verb == "run"), tool.Output);
    }

    [Test]
    public async Task History_ThatIsCutOff_IsInconclusiveUnlessItsRunHadEnded()
    {
        var folder = Directory.CreateDirectory(Path.Combine(Runs, "cut")).FullName;
        File.WriteAllText(Path.Combine(folder, "scenario.yaml"), File.ReadAllText(Shipped));
        File.WriteAllText(Path.Combine(folder, "history.jsonl"), "{\"type\":\"run-started\",\"at\":0,\"run\":\"r\",\"scenario\":\"s\",\"utc\":\"2026-01-01T00:00:00+00:00\",\"tool\":\"t\"}\n{\"type\":\"phase\",\"at\":1,\"ph");
        var (code, output) = await ToolProcess.RunAsync("check", folder);
        Assert.That(code, Is.EqualTo(2), output);
        Assert.That(output, Does.Contain("The run was cut off"));

        // A run with a verdict wrote its whole history, so somebody else has cut it.
        File.WriteAllText(Path.Combine(folder, "verdict.json"), "{}");
        (code, output) = await ToolProcess.RunAsync("check", folder);
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("history.jsonl:2"));
    }
}
