using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A rehearsal on an image that lacks what the runbook's checks call.</summary>
[OnlyWithAll]
internal sealed class UnrunnableCheckTests : ClusterTest
{
    [Test]
    public async Task RunUpgrade_OnAnImageWithoutSed_EndsAtOnceAndNamesTheProgram()
    {
        string[] versions = ["3.9.2", "4.3.1"];
        var image = $"{TestImages.Mirror}/without-sed";
        foreach (var version in versions)
        {
            var lookAlike = await TestImages.LookAlikeAsync(NodeKind.Kafka, version);
            await TestImages.BuildAsync($"{image}:{version}", $"FROM {lookAlike}\nUSER root\nRUN rm /usr/bin/sed\n");
        }

        var layout = Scenario($$"""
            zones: { cellar: { combined: 1 } }
            kafka: { version: 3.9.2, metadata: kraft, image: "{{image}}:{version}" }
            topics: { ledger: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            """);

        var (code, output) = await ToolProcess.RunAsync(
            "run", "upgrade", "--topology", layout, "--to", "4.3.1", "--only", "whole-way", "--runs", Runs);
        await Command.DockerAsync("", ["image", "rm", .. versions.Select(version => $"{image}:{version}")]);

        var history = await HistoryAsync();
        await TestContext.Out.WriteLineAsync(output);
        Assert.That(code, Is.EqualTo(ExitCode.Inconclusive), output);
        Assert.That(history.Of<RunEnded>().Single().Seen, Does.Contain("sed: command not found"));
        Assert.That(history.Of<WaitTimedOut>(), Is.Empty);
        Assert.That(output, Does.Contain("can't run in the image").And.Not.Contain("restart that node"));
    }
}
