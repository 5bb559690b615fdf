using KafkaChaos.Clusters;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

// Topics of the team's that are named like those of a run.
public sealed partial class HealingTests
{
    [Test]
    public async Task Heal_AfterALostWatch_RemovesItsTopicAndNoneOfTheTeams()
    {
        await UseClusterAsync();
        string[] ofTeam = ["kafkachaos-results", "kafkachaos-20270105", ClusterClaim.Topic];
        var admin = new ClusterAdmin(new(Cluster.Bootstrap), []);
        foreach (var topic in ofTeam)
        {
            await admin.CreateAsync(new() { Name = topic, NumPartitions = 1, ReplicationFactor = 3 });
            await admin.AppendAsync(topic, "passed 12 of 13");
        }

        var file = Scenario(Cluster.Section);
        using var tool = ToolProcess.Start("watch", file, "--runs", Runs);
        await UntilAsync("the watch to create its topic", () => Topics().Count() > ofTeam.Length, () => tool.Output);
        var ofWatch = Topics().Except(ofTeam).Single();
        await Wait.UntilAsync(
            "its first record",
            TimeSpan.FromMinutes(3),
            async _ => new(await admin.ReadFirstAsync(ofWatch) is not null, tool.Output),
            CancellationToken.None);
        ToolProcess.Send(WatcherOfRun()!.Value, Signal.Kill);
        tool.Signal(Signal.Kill);
        await tool.ExitAsync();
        Directory.Delete(RunFolder, recursive: true);

        var (code, output) = await ToolProcess.RunAsync("heal", file, "--yes", "--runs", Runs);

        Assert.That(code, Is.Zero, output);
        await UntilAsync("the topic of the watch to be gone", () => !Topics().Contains(ofWatch), () => output);
        Assert.That(Topics(), Is.EquivalentTo(ofTeam), output);
        await admin.DeleteAsync(ofTeam);
        await AssertCleanAsync();

        static IEnumerable<string> Topics() => Cluster.Ask(1).Topics.Select(topic => topic.Topic)
            .Where(name => name.StartsWith(RunningPlatform.TopicPrefix, StringComparison.Ordinal));
    }
}
