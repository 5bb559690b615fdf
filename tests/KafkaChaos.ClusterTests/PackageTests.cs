using KafkaChaos.Tests.Packages;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>KafkaChaos on real containers as those have it who did not build it here.</summary>
public sealed class PackageTests : ClusterTest
{
    [Test, OnlyWithAll]
    public async Task TheInstalledToolRunsTheDefaultScenarioInAnEmptyFolder()
    {
        using var tool = await InstalledTool.InstallAsync(ToolProcess.Home);
        var (code, output) = await OnceMore.IfInDoubtAsync(() => tool.RunAsync("run"));
        Assert.That(code, Is.Zero, output);
        Assert.That(Directory.GetDirectories(Path.Combine(tool.Folder, "runs")), Is.Not.Empty);
    }

    [Test, OnlyWithAll]
    public async Task TheInstalledLibraryPassesTheTestOfAnotherProject()
    {
        var project = await PackedProject.CreateAsync(Runs);
        foreach (var file in (string[])["OrderService.cs", "OrderServiceTests.cs", "three-zones.yaml"])
        {
            project.Copy($"tests/KafkaChaos.ClusterTests/{file}");
        }

        project.Write("ClusterTest.cs", """
            namespace KafkaChaos.ClusterTests;
            public abstract class ClusterTest;
            public sealed class OnlyWithAllAttribute : Attribute;
            """);
        Assert.That(await project.ShellAsync("dotnet test"), Does.Match(@"Passed:\s+1, Skipped:\s+0"));
    }

    [Test]
    public async Task Samples_AsTheyArePrinted_CompileAgainstThePackages()
    {
        string[] pages = ["README.md", "docs/library.md", "harness/KafkaChaos/README.md", "harness/KafkaChaos.NUnit/README.md"];
        var project = await PackedProject.CreateAsync(Runs);
        foreach (var (index, sample) in pages.SelectMany(PackedProject.SamplesOf).Index())
        {
            project.Write($"Sample{index}.cs", sample);
        }

        var output = await project.ShellAsync("dotnet test --filter FullyQualifiedName~PlannerTests");

        Assert.That(output, Does.Match(@"Passed:\s+2, Skipped:\s+0"));
    }

    [Test, OnlyWithAll]
    public async Task ReadmeTest_InAnotherProject_PassesAndFailsIfItsTopicStops()
    {
        var project = await PackedProject.CreateAsync(Runs);
        var test = PackedProject.SamplesOf("README.md").Single();

        project.Write("ZoneLossTests.cs", test);
        Assert.That(await project.ShellAsync("dotnet test"), Does.Match(@"Passed:\s+1, Skipped:\s+0"));

        project.Write("ZoneLossTests.cs", test.Replace("minInSyncReplicas: 2", "minInSyncReplicas: 3", StringComparison.Ordinal));
        var output = await project.ShellAsync("! dotnet test --logger trx && grep -h '<ResultFile ' TestResults/*.trx");
        Assert.That(output, Does.Contain("Expected: producers went on").And.Contain("why: ").And.Contain("do: "));
        Assert.That(output, Does.Match("<ResultFile .*report-1.html"));
    }

    [Test, OnlyWithAll]
    public async Task Fixture_WhoseTestsAssertNothing_FailsByTheVerdictUnlessDamageIsExpected()
    {
        var project = await PackedProject.CreateAsync(Runs);
        project.Write("Outages.cs", """
            using KafkaChaos;
            using NUnit.Framework;

            public class Outages() : ClusterFixture(new TestLayoutBuilder()
                .WithZone("a", voters: 1, brokers: 1)
                .WithZooKeeperSetting("tickTime", "300")
                .Build())
            {
                [Test]
                public Task Unawares() => Cluster.PowerOffAsync(The.Node("kafka-a-1"));

                [Test]
                public async Task Asserts()
                {
                    await Unawares();
                    Assert.That(await Cluster.ResetAsync(), Proves.NoDamage);
                }

                [Test, ExpectsDamage]
                public Task OnPurpose() => Unawares();
            }
            """);

        var output = await project.ShellAsync("! dotnet test");

        Assert.That(output, Does.Contain("Failed Unawares").And.Contain("mark it [ExpectsDamage]"));
        Assert.That(output, Does.Match(@"Failed:\s+2, Passed:\s+1"));
        var ofAsserts = output.Split("Failed Asserts")[1].Split("Failed Unawares")[0];
        Assert.That(ofAsserts, Does.Contain("Expected: ").And.Not.Contain("ExpectsDamage"));
    }
}
