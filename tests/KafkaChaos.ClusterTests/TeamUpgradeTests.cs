using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A team's own files, from the import through the plan to the rehearsal.</summary>
[OnlyWithAll, NonParallelizable]
public sealed class TeamUpgradeTests : ClusterTest
{
    private const string Chroot = "zookeeper.connect=z1:2181,z2:2181,z3:2181/shop/kafka";

    // Like real reporters, it uses a class of the broker that is no public API. Kafka 4 lacks that one.
    private const string ReporterSource = """
        package com.example;
        public class Reporter extends org.apache.kafka.common.metrics.JmxReporter {
            static { System.out.println(kafka.zk.KafkaZkClient.class); }
        }
        """;

    [Test]
    public async Task EverydayWork_ThatTheTeamsLimitsRuleOut_IsNotTestedAndPasses()
    {
        var cluster = new TeamCluster(
            "group.max.size=1", "group.min.session.timeout.ms=3000", "group.max.session.timeout.ms=9000",
            "socket.request.max.bytes=524288", "transaction.max.timeout.ms=8000", "delete.topic.enable=false",
            "log.message.timestamp.type=LogAppendTime", "compression.type=gzip", "offsets.topic.num.partitions=1")
        { IsKRaft = true };
        using var tool = ToolProcess.Start(
            "run", "upgrade", "--topology", Scenario(cluster.Imported()), "--to", "4.3.1", "--no-finalize",
            "--only", "whole-way", "--runs", Runs);
        await tool.ExitAsync();

        var judgement = (await RecordedRun.ReadAsync(RunFolder, CancellationToken.None)).Judge();

        var finding = judgement.Findings.Single(finding => finding.Property == EverydayWork.Property);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed), tool.Output);
        Assert.That(finding.Note, Does.Contain("transactions (transaction.max.timeout.ms is below 30 s)"));
        Assert.That(finding.Note, Does.Contain("large records (socket.request.max.bytes is below 1 MB)"));
        Assert.That(finding.Note, Does.Contain("the partitions after a rebalance").And.Contain("the deletion of a topic"));
    }

    [Test]
    public async Task SmallSegments_AreNotReady_AndFailTheRehearsalWithTheNodesWords()
    {
        var cluster = new TeamCluster { IsKRaft = true, Topics = ["", "segment.bytes=524288"] };

        var (code, output) = await RehearseAsync(cluster);

        Assert.That(cluster.Plan().Readiness, Is.EqualTo(UpgradeReadiness.NotReady));
        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(output, Does.Contain("Invalid value 524288 for configuration segment.bytes"));
    }

    [Test]
    public Task SmallSegments_AfterTheFix_PassBoth() =>
        AssertReadyAndSafeAsync(new() { IsKRaft = true, Topics = ["", "segment.bytes=1048576"] });

    [Test]
    public Task ZooKeeperWithScramAclsAndCompaction_GetsToKafka4_WithNothingLost() => AssertReadyAndSafeAsync(
        new([.. TeamCluster.Scram, TeamCluster.Acls, Chroot, "num.partitions=4", "log.message.format.version=2.8"])
        {
            Topics = ["cleanup.policy=compact", "cleanup.policy=compact,delete,retention.ms=1000"],
        });

    [Test]
    public async Task Authorizer_LeftOutOfTheBrokersStage_FailsTheComparison()
    {
        var read = new TeamCluster(TeamCluster.Acls).Rehearsal().Items[0].Read;

        var (code, output) = await RunHereAsync(Changed(read, action =>
            action is Instruction.Edit edit && edit.Removes.Contains("zookeeper.*") && edit.Removes.Contains("broker.id")
                ? edit with { Removes = [.. edit.Removes, MigrationSettings.Authorizer] }
                : action));

        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(output, Does.Match("(?s)FAILED.*ACL"));
    }

    [Test]
    public async Task Rollback_ThatKeepsTheControllersDisks_FailsAtTheSecondTry()
    {
        var read = new TeamCluster().Rehearsal().Items.Single(item => item.Name == "way-back-from-kraft").Read;

        var (code, output) = await RunHereAsync(Changed(read, action =>
            action.Text.Contains("Erase its", StringComparison.Ordinal) ? new Instruction.Note("Keep it.") : action));

        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(output, Does.Contain("formatted"));
    }

    [Test]
    public async Task PlugIn_ThatOnlyTheOldReleaseCanLoad_FailsTheRehearsalOnTheTeamsImage()
    {
        var image = $"kafkachaos-test/plug-in-{Guid.NewGuid():N}";
        var cluster = new TeamCluster("metric.reporters=com.example.Reporter")
        {
            IsKRaft = true,
            Edit = text =>
                text.Replace("\nkafka:\n", $"\nkafka:\n  image: \"{image}:{{version}}\"\n", StringComparison.Ordinal),
        };
        await BuildImagesAsync(image, "3.9.2", "4.3.1");
        try
        {
            var (code, output) = await RehearseAsync(cluster);

            Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
            Assert.That(output, Does.Contain("KafkaZkClient"));
        }
        finally
        {
            await Command.DockerAsync("", "rmi", $"{image}:3.9.2", $"{image}:4.3.1");
        }
    }

    // As when a configuration tool reverts an edit, or somebody forgets a host.
    [TestCase("3.6.0", false, "3.9.2", "kafka-3", 1, @"failed on kafka-3: it printed \[3.6.0\]")]
    [TestCase("3.9.2", false, "kraft", "kafka-3", 2, "3 is kafka-3.*broker 3 ZooKeeper")]
    [TestCase("3.9.2", true, "4.3.1", "combined-3", 1, @"failed on combined-3: it printed \[3.9.2\]")]
    public async Task Node_LeftBehindInAStage_StopsTheRunBeforeTheFinalStep(
        string from, bool isKRaft, string to, string node, int stage, string printed)
    {
        var read = new TeamCluster { Version = from, IsKRaft = isKRaft }.Rehearsal(to).Items[0].Read;

        var (code, output) = await RunHereAsync(WithoutOwnCheck(Changed(read, LeaveBehind, $"stage {stage}")));

        var text = string.Join(' ', output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
        Assert.That(code, Is.Not.Zero, output);
        Assert.That(text, Does.Contain($"of stage {stage + 1} failed").And.Match(printed), output);

        Instruction LeaveBehind(Instruction action) => action is Instruction.Edit or Instruction.Restart { Release: not null }
            ? action with { Nodes = [.. action.Nodes.Where(name => name != node)] }
            : action;
    }

    [Test]
    public async Task MigrationAlone_OnZooKeeper34_PassesWithoutAStageForZooKeeper()
    {
        var (code, output) = await RunHereAsync(new TeamCluster { ZooKeeperVersion = "3.4.14" }.Rehearsal("kraft").Items[0].Read);

        Assert.That(code, Is.Zero, output);
    }

    [Test]
    public async Task Controller_ThatKeepsZooKeeper_StopsTheRunBeforeZooKeeperIsSwitchedOff()
    {
        var read = new TeamCluster().Rehearsal("kraft").Items[0].Read;

        var (code, output) = await RunHereAsync(Changed(
            read, action => action is Instruction.Edit ? action with { Nodes = [.. action.Nodes.SkipLast(1)] } : action, "stage 3"));

        Assert.That(code, Is.Not.Zero, output);
        Assert.That(output, Does.Match(@"failed\s+on\s+controller-3"));
    }

    // A rehearsal reads the metadata log after each stage of a migration. A team has only the printed checks.
    private static ReadResult WithoutOwnCheck(ReadResult read)
    {
        var steps = read.Required.Steps.ToList();
        if (steps.FindIndex(step => step.Options is FaultOptions.Migration { To: MigrationStage.KRaft }) is >= 0 and var index)
        {
            var (own, next) = (steps[index].Runbook!, steps[index + 1].Runbook!);
            steps[index] = steps[index] with { Runbook = next with { Actions = [.. own.Actions, .. next.Actions] } };
        }

        return read with { Scenario = read.Required with { Steps = steps } };
    }

    private static ReadResult Changed(ReadResult read, Func<Instruction, Instruction> change, string? title = null)
    {
        var steps = read.Required.Steps.Select(step =>
            step.Runbook is { } part && (title ?? part.Title) == part.Title
                ? step with { Runbook = part with { Actions = [.. part.Actions.Select(change)] } }
                : step);
        return read with { Scenario = read.Required with { Steps = [.. steps] } };
    }

    private async Task BuildImagesAsync(string image, params string[] releases)
    {
        var context = Directory.CreateDirectory(Path.Combine(Runs, "image")).FullName;
        var jars = await ReleaseJars.FindAsync(NodeKind.Kafka, releases[0]);
        await File.WriteAllTextAsync(Path.Combine(context, "Reporter.java"), ReporterSource);
        await Tests.Bash.RunAsync(
            context, "javac --release 11 -cp \"$JARS/*\" -d . Reporter.java; jar cf reporter.jar com", ("JARS", jars));
        foreach (var release in releases)
        {
            var lookAlike = await TestImages.LookAlikeAsync(NodeKind.Kafka, release);
            await File.WriteAllTextAsync(
                Path.Combine(context, "Dockerfile"), $"FROM {lookAlike}\nCOPY reporter.jar /opt/kafka/libs/\n");
            await Command.DockerAsync("", "build", "--quiet", "--network", "none", "--tag", $"{image}:{release}", context);
        }
    }

    private async Task AssertReadyAndSafeAsync(TeamCluster cluster)
    {
        var (code, output) = await RehearseAsync(cluster);

        Assert.That(cluster.Plan().Readiness, Is.EqualTo(UpgradeReadiness.Ready));
        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("The cluster can go from Kafka 3.9.2 to 4.3.1"));
    }

    /// <returns>The exit code, and the output as one line.</returns>
    private async Task<(int Code, string Output)> RehearseAsync(TeamCluster cluster)
    {
        using var tool = ToolProcess.Start(
            "run", "upgrade", "--topology", Scenario(
                cluster.Imported()), "--from", "3.9.2", "--to", "4.3.1", "--skip", "release", "--runs", Runs);
        var code = await tool.ExitAsync();
        await TestContext.Out.WriteLineAsync(tool.Output);
        return (code, string.Join(' ', tool.Output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)));
    }
}
