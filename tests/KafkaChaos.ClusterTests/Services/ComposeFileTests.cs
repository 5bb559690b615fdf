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

    private static async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        using var tool = ToolProcess.Start(await PlantedService.Variables.Value, arguments);
        return (await tool.ExitAsync(), tool.Output);
    }

    private async Task<(int Code, string Output)> WriteAsync(params string[] options)
    {
        Directory.CreateDirectory(Runs);
        await File.WriteAllTextAsync(ComposeFile, Profiles);
        return await RunAsync(["run", "service", ComposeFile, "--input", "in", "--output", "out", "--write", Scenarios, .. options]);
    }
}
