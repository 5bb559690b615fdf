using System.Diagnostics;
using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tests.Packages;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>An NUnit project outside of the checkout, which has nothing of KafkaChaos but its packages.</summary>
internal sealed class PackedProject(string folder)
{
    /// <summary>The blocks of C# on a page of the checkout.</summary>
    public static IEnumerable<string> SamplesOf(string page) => File.ReadAllText(Path.Combine(ToolProcess.Home, page))
        .Split("```csharp").Skip(1).Select(rest => rest.Split("```")[0]);

    /// <param name="folder">A new one.</param>
    /// <param name="isNewest">
    /// Whether it has the newest of every package, and Microsoft.Testing.Platform. Otherwise it has VSTest, the oldest
    /// NUnit, and what our packages bring.
    /// </param>
    public static async Task<PackedProject> CreateAsync(string folder, bool isNewest = false)
    {
        // A registry would have these. The project itself knows no checkout that could make them.
        var images = new ImageSource(Shared.Engine, ToolProcess.Home, TestContext.Out.WriteLine);
        await images.GetAsync(NodeKind.ZooKeeper, "3.9.4", ImageFlavour.Any, CancellationToken.None);
        await images.GetAsync(NodeKind.Kafka, "3.9.2", ImageFlavour.Any, CancellationToken.None);

        // NuGet keeps packages by their version, so this one is another each time.
        var version = string.Create(CultureInfo.InvariantCulture, $"0.1.0.{Environment.ProcessId}");
        var project = new PackedProject(Directory.CreateDirectory(folder).FullName);
        foreach (var package in (string[])["KafkaChaos", "KafkaChaos.NUnit"])
        {
            await project.ShellAsync(
                $"dotnet pack '{ToolProcess.Home}/harness/{package}' --no-build -c Release -o packages -p:PackageVersion={version}");
        }

        var versions = await File.ReadAllTextAsync(Path.Combine(ToolProcess.Home, "Directory.Packages.props"));
        project.Write(
            "Directory.Packages.props",
            versions.Replace("PinningEnabled>true", $"PinningEnabled>{isNewest}", StringComparison.Ordinal));
        if (isNewest)
        {
            project.Write("global.json", """{ "test": { "runner": "Microsoft.Testing.Platform" } }""");
        }

        var runner = isNewest
            ? """
                <PackageReference Include="NUnit" />
                <PackageReference Include="Microsoft.Testing.Extensions.TrxReport" VersionOverride="2.3.3" />
                """
            : """<PackageReference Include="NUnit" VersionOverride="4.3.2" />""";
        project.Write("Shop.csproj", $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <Nullable>enable</Nullable>
                <WarningsAsErrors>nullable</WarningsAsErrors>
                <ImplicitUsings>enable</ImplicitUsings>
                <InvariantGlobalization>true</InvariantGlobalization>
                <UseSharedCompilation>false</UseSharedCompilation>
                <NuGetAudit>false</NuGetAudit>
                <EnableNUnitRunner>{isNewest}</EnableNUnitRunner>
                <OutputType>Exe</OutputType>
                <RestoreAdditionalProjectSources>{folder}/packages</RestoreAdditionalProjectSources>
                <RestorePackagesPath>{folder}/obj/restored</RestorePackagesPath>
                <RestoreFallbackFolders>{InstalledTool.PackagesOfThisUser}</RestoreFallbackFolders>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="KafkaChaos.NUnit" VersionOverride="{version}" />
                <PackageReference Include="Microsoft.NET.Test.Sdk" />
                {runner}
                <PackageReference Include="NUnit3TestAdapter" />
                <None Update="**/*.yaml" CopyToOutputDirectory="PreserveNewest" />
              </ItemGroup>
            </Project>
            """);
        return project;
    }

    public void Write(string file, string text) => File.WriteAllText(Path.Combine(folder, file), text);

    /// <summary>Adds a file of the checkout.</summary>
    public void Copy(string path) => Write(Path.GetFileName(path), File.ReadAllText(Path.Combine(ToolProcess.Home, path)));

    /// <summary>Adds the block of a page that has a class.</summary>
    public void AddSample(string page, string name) =>
        Write($"{name}.cs", SamplesOf(page).Single(sample => sample.Contains($"class {name}", StringComparison.Ordinal)));

    /// <returns>The output of a command that must succeed.</returns>
    public async Task<string> ShellAsync(string line)
    {
        // No variable leads back to the checkout, only to the distributions beside it.
        var start = new ProcessStartInfo("bash", ["-c", line])
        {
            WorkingDirectory = folder,
            Environment =
            {
                ["KAFKACHAOS_HOME"] = null,
                ["KAFKACHAOS_TESTS"] = null,
                ["MSBUILDDISABLENODEREUSE"] = "1",
                [Distributions.Variable] = Distributions.Of(ToolProcess.Home).Folder,
            },
        };
        var ended = await ChildProcess.RunAsync(start, "", CancellationToken.None);
        Assert.That(ended.ExitStatus.ExitCode, Is.Zero, $"{line}\n{ended.StandardOutput}{ended.StandardError}");
        return ended.StandardOutput + ended.StandardError;
    }
}
