using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Services in Compose files as teams write them. Each has a bug that shows only if its writes are blocked.</summary>
internal sealed class ComposeSetUpTests : ClusterTest
{
    private string KillRun => Directory.GetDirectories(Runs, "*killed-in-outage*", SearchOption.AllDirectories).Single();

    [Test]
    [OnlyWithAll]
    public async Task Job_WrittenForOneBroker_CreatesItsTopicsWithAllReplicas()
    {
        await TestImages.LookAlikeAsync(NodeKind.Kafka, "3.9.2");

        await AssertLosesAsync("job.yml", "--output", "shipped");

        var log = await File.ReadAllTextAsync(Path.Combine(KillRun, "logs/services/shipping.log"));
        Assert.That(log, Does.Contain("replicas of returns: 3"));
        Assert.That(PlantedService.PathOf("labels"), Does.Not.Exist);
    }

    [Test]
    [OnlyWithAll]
    public async Task Image_BesideInfrastructure_FindsItOnLocalhostAndIsCutOffFromItsDatabase() => await AssertLosesAsync(
        "infrastructure.yml",
        [
            .. PlantedService.Database.Skip(1),
            "--env", "QUEUE=localhost:7001", "--env", "DATABASE_HOST=localhost", "--env", "BUG=commits-early",
            "--image", PlantedService.Image,
            "--", "python", "-u", "-c", await File.ReadAllTextAsync(PlantedService.PathOf("planted.py")),
        ]);

    private async Task AssertLosesAsync(string file, params string[] more)
    {
        string[] options = [.. PlantedService.Records.Split(' '), "--pause-at-most", "25s", "--only", "shipping-killed-in-outage"];
        using var tool = ToolProcess.Start(
            await PlantedService.Variables.Value,
            ["run", "service", PlantedService.PathOf(file), "--runs", Runs, .. options, .. more]);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(1), tool.Output);

        var judgement = (await RecordedRun.ReadAsync(KillRun, CancellationToken.None)).Judge();
        var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Property);
        Assert.That(failed, Is.EqualTo(["service-lost"]), judgement.ToString());
    }
}
