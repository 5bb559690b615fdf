using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What the real Compose makes of a team's file. No cluster starts.</summary>
internal sealed class ComposeFileTests : ClusterTest
{
    private const string Profiles = """
        services:
          app: { image: team/app, profiles: [app] }
          other: { image: team/other, profiles: [production], env_file: production.env }
        """;

    private string ComposeFile => Path.Combine(Runs, "compose.yml");

    private string Scenarios => Path.Combine(Runs, "scenarios");

    [Test]
    public async Task File_WithAMissingEnvFileInAnotherProfile_IsAcceptedUntilItLosesTheService()
    {
        var (code, output) = await WriteAsync("--service", "app");
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("Starts:   app"));

        await File.WriteAllTextAsync(ComposeFile, "services: { db: { image: postgres } }");
        (code, output) = await RunAsync("validate", Scenarios);

        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("service.compose: There is no service app. This file has only infrastructure."));
    }

    [Test]
    public async Task File_WithoutANamedService_GetsItsServicesSuggested()
    {
        var (code, output) = await WriteAsync();

        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("use --service app, or add your service"));
    }

    [TestCase("4.3.1", "", "4.3.1", true)]
    [TestCase("3.6.0", "keeper: { image: 'zookeeper:3.9.4' }", "3.6.0", false)]
    [TestCase("4.3.1", "", "3.9.2", false, "--topology", "three-zones")]
    public async Task Cluster_InPlaceOfTheFilesBroker_HasItsReleaseAndModeUnlessATopologyIsGiven(
        string tag, string zooKeeper, string release, bool isKRaft, params string[] options)
    {
        var quorum = zooKeeper == "" ? "KAFKA_PROCESS_ROLES: 'broker,controller'" : "KAFKA_ZOOKEEPER_CONNECT: 'keeper:2181'";
        var compose = $$"""
            services:
              app: { image: team/app }
              queue: { image: "apache/kafka:{{tag}}", environment: { KAFKA_NODE_ID: 1, {{quorum}} } }
              {{zooKeeper}}
            """;

        var (code, output) = await WriteOfAsync(compose, ["--service", "app", .. options]);

        Assert.That(code, Is.Zero, output);
        var topologies = Directory.GetFiles(Scenarios).Select(file => ScenarioReader.Read(file).Required.Topology);
        Assert.That(
            topologies.Select(topology => (topology.Kafka!.Version, topology.IsKRaft)).Distinct(),
            Is.EqualTo([(release, isKRaft)]));
    }

    private static async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        using var tool = ToolProcess.Start(await PlantedService.Variables.Value, arguments);
        return (await tool.ExitAsync(), tool.Output);
    }

    private Task<(int Code, string Output)> WriteAsync(params string[] options) => WriteOfAsync(Profiles, options);

    private async Task<(int Code, string Output)> WriteOfAsync(string compose, string[] options)
    {
        Directory.CreateDirectory(Runs);
        await File.WriteAllTextAsync(ComposeFile, compose);
        return await RunAsync(["run", "service", ComposeFile, "--input", "in", "--output", "out", "--write", Scenarios, .. options]);
    }
}
