using System.Globalization;
using CliWrap;
using CliWrap.Buffered;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tests.Packages;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>KafkaChaos on real containers as those have it who did not build it here.</summary>
[OnlyWithAll]
public sealed class PackageTests : ClusterTest
{
    [Test]
    public async Task TheInstalledToolRunsTheDefaultScenarioInAnEmptyFolder()
    {
        using var tool = await InstalledTool.InstallAsync(ToolProcess.Home);
        var (code, output) = await OnceMore.IfInDoubtAsync(() => tool.RunAsync("run"));
        Assert.That(code, Is.Zero, output);
        Assert.That(Directory.GetDirectories(Path.Combine(tool.Folder, "runs")), Is.Not.Empty);
    }

    [Test]
    public async Task TheInstalledLibraryPassesTheTestOfAnotherProject()
    {
        await CreateTestProjectAsync();
        foreach (var file in (string[])["OrderService.cs", "OrderServiceTests.cs", "three-zones.yaml"])
        {
            File.Copy(Path.Combine(ToolProcess.Home, "tests", "KafkaChaos.ClusterTests", file), Path.Combine(Runs, file));
        }

        await File.WriteAllTextAsync(Path.Combine(Runs, "ClusterTest.cs"), "namespace KafkaChaos.ClusterTests;\n\npublic abstract class ClusterTest;\n\npublic sealed class OnlyWithAllAttribute : Attribute;\n");
        Assert.That(await ShellAsync(Runs, "dotnet test"), Does.Match(@"Passed:\s+1, Skipped:\s+0"));
    }

    [Test]
    public async Task ReadmeTest_InAnotherProject_PassesAndFailsWithoutAQuorum()
    {
        await CreateTestProjectAsync();
        var readme = await File.ReadAllTextAsync(Path.Combine(ToolProcess.Home, "README.md"));
        var test = readme.Split("```csharp")[1].Split("```")[0];
        var file = Path.Combine(Runs, "ZoneLossTests.cs");

        await File.WriteAllTextAsync(file, test);
        Assert.That(await ShellAsync(Runs, "dotnet test"), Does.Match(@"Passed:\s+1, Skipped:\s+0"));

        await File.WriteAllTextAsync(
            file, test.Replace("lose-one-zone-of-three", "lose-the-majority-of-the-voters", StringComparison.Ordinal));
        Assert.That(
            await ShellAsync(Runs, "! dotnet test"),
            Does.Match(@"Assert.That\(run.Quorum.Survived, Is.True\)\s+Expected: True\s+But was:\s+False"));
    }

    // An NUnit project outside of the checkout, with the package.
    private async Task CreateTestProjectAsync()
    {
        // What a registry would have; the project itself knows no checkout that could make it.
        var images = new ImageSource(Engine, ToolProcess.Home, TestContext.Out.WriteLine);
        await images.GetAsync(NodeKind.ZooKeeper, "3.9.4", ImageFlavour.Any, CancellationToken.None);
        await images.GetAsync(NodeKind.Kafka, "3.9.2", ImageFlavour.Any, CancellationToken.None);

        // NuGet keeps packages by their version: this one is another each time, and is kept nowhere.
        var version = string.Create(CultureInfo.InvariantCulture, $"0.1.0.{Environment.ProcessId}");
        await ShellAsync(Runs, $"dotnet pack '{ToolProcess.Home}/harness/KafkaChaos' --no-build -c Release -o '{Runs}/packages' -p:PackageVersion={version}");
        File.Copy(Path.Combine(ToolProcess.Home, "Directory.Packages.props"), Path.Combine(Runs, "Directory.Packages.props"));
        await File.WriteAllTextAsync(Path.Combine(Runs, "OrderService.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <Nullable>enable</Nullable>
                <ImplicitUsings>enable</ImplicitUsings>
                <InvariantGlobalization>true</InvariantGlobalization>
                <RestoreAdditionalProjectSources>{Runs}/packages</RestoreAdditionalProjectSources>
                <RestorePackagesPath>{Runs}/restored</RestorePackagesPath>
                <RestoreFallbackFolders>{InstalledTool.PackagesOfThisUser}</RestoreFallbackFolders>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="KafkaChaos" VersionOverride="{version}" />
                <PackageReference Include="Microsoft.NET.Test.Sdk" />
                <PackageReference Include="NUnit" />
                <PackageReference Include="NUnit3TestAdapter" />
                <None Update="three-zones.yaml" CopyToOutputDirectory="PreserveNewest" />
              </ItemGroup>
            </Project>
            """);
    }

    private static async Task<string> ShellAsync(string folder, string line)
    {
        // As a user without a checkout has it: no variable leads back to this one, but to the distributions beside it.
        var distributions = Environment.GetEnvironmentVariable("KAFKACHAOS_DIST") is { Length: > 0 } named ? named : Path.Combine(ToolProcess.Home, "..", "shared", "dist");
        var ended = await Cli.Wrap("bash").WithArguments(["-c", line]).WithWorkingDirectory(folder).WithValidation(CommandResultValidation.None)
            .WithEnvironmentVariables(own => own.Set("KAFKACHAOS_HOME", null).Set("KAFKACHAOS_TESTS", null).Set("KAFKACHAOS_DIST", distributions))
            .ExecuteBufferedAsync();
        Assert.That(ended.ExitCode, Is.Zero, $"{line}\n{ended.StandardOutput}{ended.StandardError}");
        return ended.StandardOutput;
    }
}
