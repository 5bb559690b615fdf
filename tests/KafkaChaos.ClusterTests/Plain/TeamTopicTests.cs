using System.Text.RegularExpressions;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What happens to the topics of the team that owns a running cluster decides the verdict.</summary>
public sealed partial class TeamTopicTests : ClusterTest
{
    // Controllers reach each other without authentication.
    private const string WithAcls = """
        listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
        inter.broker.listener.name=PLAINTEXT
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        listener.name.plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
          username="owner" password="one" user_owner="one" user_tester="two";
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:owner;User:ANONYMOUS
        """;

    private const string AsTester =
        "  client: { security.protocol: SASL_PLAINTEXT, sasl.mechanism: PLAIN, sasl.username: tester, sasl.password: two }";

    private static readonly Dictionary<string, string> AsOwner = new()
    {
        ["security.protocol"] = "SASL_PLAINTEXT",
        ["sasl.mechanism"] = "PLAIN",
        ["sasl.username"] = "owner",
        ["sasl.password"] = "one",
    };

    [Test]
    public async Task Watch_WithTheDocumentedAclsAndAnEmptyDisk_NamesWhatStoppedAndWhatWasLost()
    {
        await using var cluster = await PlainCluster.StartAsync(MetadataMode.KRaft, WithAcls, AsOwner);
        using var team = new Team(cluster);
        await team.Admin.CreateAclsAsync(DocumentedAcls());
        await Task.WhenAll(
            team.CreateAsync("orders", 2, 1, 2, 3),
            team.CreateAsync("payments", 2, 1, 2),
            team.CreateAsync("audit", 1, 1),
            team.CreateAsync("busy", 1, 1),
            team.CreateAsync("expiring", 1, 2),
            team.CreateAsync("deleted", 1, 2),
            team.CreateAsync("recreated", 1, 2));
        string[] topics = ["orders", "payments", "audit", "busy", "expiring", "deleted", "recreated"];
        await Task.WhenAll(topics.Select(topic => team.WriteAsync(topic, 50)));
        await cluster.WaitUntilHealthyAsync();

        using var tool = ToolProcess.Start("watch", Scenario($"{cluster.Section}\n{AsTester}"), "--runs", Runs);
        await tool.PrintedAsync("change the cluster now");
        await team.Admin.DeleteRecordsAsync([new TopicPartitionOffset("expiring", 0, 50)]);
        await team.Admin.DeleteTopicsAsync(["deleted", "recreated"]);
        await team.CreateAsync("recreated", 1, 2);
        await cluster.DoAsync("stop", "k1");
        Directory.Delete(Path.Combine(cluster.Folder, "k1", "audit-0"), recursive: true);
        Directory.Delete(Path.Combine(cluster.Folder, "k1", "busy-0"), recursive: true);
        await Task.WhenAll(team.WriteAsync("busy", 200), cluster.DoAsync("start", "k1"));
        tool.Signal(Signal.Interrupt);

        Assert.That(await tool.ExitAsync(), Is.EqualTo(1), tool.Output);
        await TestContext.Out.WriteLineAsync(tool.Output);
        var findings = await FindingsAsync();
        Assert.That(findings["topic-offsets"].Partitions, Is.EquivalentTo((string[])["audit/0", "busy/0"]), tool.Output);
        Assert.That(findings["topic-offsets"].Statement, Does.Contain("audit/0 went back from end offset 50 to 0"));
        Assert.That(findings["topic-availability"].Partitions, Is.EquivalentTo((string[])["audit/0", "busy/0", "payments/0"]));
        Assert.That(findings["topic-availability"].Statement, Does.Contain("payments/0 was below min.insync.replicas for"));
        string[] ofOwnTopic = ["producer", "consumer", "lost", "leftovers"];
        Assert.That(ofOwnTopic.Select(check => findings[check].Verdict), Is.All.EqualTo(Verdict.Passed), tool.Output);
    }

    [Test]
    [OnlyWithAll]
    public async Task Run_WithTheDocumentedAcls_PassesIfOnlyTopicsStopThatMay()
    {
        await using var cluster = await PlainCluster.StartAsync(MetadataMode.KRaft, WithAcls, AsOwner);
        using var team = new Team(cluster);
        await team.Admin.CreateAclsAsync(DocumentedAcls());
        await Task.WhenAll(team.CreateAsync("orders", 2, 1, 2, 3), team.CreateAsync("audit", 1, 1));
        await Task.WhenAll(team.WriteAsync("orders", 50), team.WriteAsync("audit", 50));
        await cluster.WaitUntilHealthyAsync();

        var file = Scenario(LosingZoneA($"{cluster.Section}\n{AsTester}") + "\nexpect: { may-stop: audit }");
        var output = await PassesAsync(() => ToolProcess.RunAsync("run", file, "--yes", "--runs", Runs));
        await TestContext.Out.WriteLineAsync(output);
        Assert.That(output, Does.Contain("PASSED with expected damage").And.Contain("audit/0 was offline"));
    }

    [Test]
    [OnlyWithAll]
    public async Task Run_ZoneWithTwoOfThreeBrokersIsLost_Fails()
    {
        await using var cluster = await PlainCluster.StartAsync(MetadataMode.ZooKeeper, "default.replication.factor=1");
        using var team = new Team(cluster);
        await team.CreateAsync("orders", 2, 1, 2, 3);
        await team.WriteAsync("orders", 50);
        var text = LosingZoneA(cluster.Section.Replace("k2: { zone: b", "k2: { zone: a", StringComparison.Ordinal));

        var (code, output) = await ToolProcess.RunAsync("watch", Scenario(ZooKeeperList().Replace(text, "$1/kafka]")), "--runs", Runs);
        Assert.That(code, Is.EqualTo(64), output);
        Assert.That(output, Does.Contain("the brokers use no chroot"));

        (code, output) = await ToolProcess.RunAsync("run", Scenario(text), "--yes", "--runs", Runs);
        await TestContext.Out.WriteLineAsync(output);
        Assert.That(code, Is.EqualTo(1), output);
        Assert.That(output, Does.Contain("Zone a has brokers of the racks a and b"));
        var findings = await FindingsAsync();
        Assert.That(findings["survival"].Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(findings["availability"].Figures, Has.Some.Matches<Figure>(IsLongPause), output);
        Assert.That(findings["topic-offsets"].Verdict, Is.EqualTo(Verdict.Passed));

        // Any consumer that lives long enough makes Kafka create its offsets topic, which then stops, too.
        var stopped = findings["topic-availability"].Partitions!
            .Where(partition => !partition.StartsWith(InternalTopics.Offsets, StringComparison.Ordinal));
        Assert.That(stopped, Is.EqualTo((string[])["orders/0"]));

        static bool IsLongPause(Figure? figure) => figure is { Id: "write-pause", Value: > 5 };
    }

    [Test]
    [OnlyWithAll]
    public async Task Watch_BusyTopicsThroughARestartAndAPause_FindsNoHarm()
    {
        await using var cluster = await PlainCluster.StartAsync(MetadataMode.ZooKeeper);
        using var team = new Team(cluster);
        List<int>[] rotations = [[1, 2, 3], [2, 3, 1], [3, 1, 2]];
        await team.CreateAsync("orders", 2, 1, 2, 3);
        await team.CreateAsync("wide", 2, [.. Enumerable.Range(0, 600).Select(partition => rotations[partition % 3])]);
        await cluster.WaitUntilHealthyAsync();
        using var done = new CancellationTokenSource();
        var writing = team.KeepWritingAsync("orders", done.Token);

        using var tool = ToolProcess.Start("watch", Scenario(cluster.Section), "--runs", Runs);
        await tool.PrintedAsync("change the cluster now");

        // When it resumes, it still takes itself for the leader of orders, which has grown since.
        await cluster.DoAsync("pause", "k1");
        await tool.PrintedAsync("kafka-1 is no longer registered");
        await team.WriteAsync("orders", 50);
        await cluster.DoAsync("resume", "k1");
        await cluster.WaitUntilHealthyAsync();
        await cluster.DoAsync("stop", "k2");
        await cluster.DoAsync("start", "k2");
        tool.Signal(Signal.Interrupt);
        await tool.ExitAsync();
        await done.CancelAsync();
        await writing;

        await TestContext.Out.WriteLineAsync(tool.Output);
        var findings = await FindingsAsync();

        // The third topic is __consumer_offsets.
        Assert.That(findings["topic-offsets"].Statement, Is.EqualTo("No end offset went back in 651 partitions of your 3 topics."));
        Assert.That(findings["topic-availability"].Statement, Is.EqualTo("651 partitions of your 3 topics always had enough replicas in sync."));
    }

    private static string LosingZoneA(string cluster) => $$"""
        question: Does staging survive the loss of a zone?
        {{cluster}}
        load: { rate: 30/s, acks: all }
        steps:
          - { after: 2s, kill: { zone: a } }
          - { after: 15s, start: { zone: a } }
        """;

    /// <summary>Exactly those that the manual tells its readers to give.</summary>
    private static List<AclBinding> DocumentedAcls()
    {
        var manual = File.ReadAllText(Path.Combine(ToolProcess.Home, "docs", "cluster-files.md"));
        var acls =
            from row in AclRow().Matches(manual)
            from operation in row.Groups["operations"].Value.Split(", ")
            select new AclBinding
            {
                Pattern = new ResourcePattern
                {
                    Type = row.Groups["type"].Value == "Cluster" ? ResourceType.Broker : ResourceType.Topic,
                    Name = row.Groups["name"].Value,
                    ResourcePatternType = row.Groups["prefixed"].Success ? ResourcePatternType.Prefixed : ResourcePatternType.Literal,
                },
                Entry = new AccessControlEntry
                {
                    Principal = "User:tester",
                    Host = "*",
                    Operation = Enum.Parse<AclOperation>(operation),
                    PermissionType = AclPermissionType.Allow,
                },
            };
        return [.. acls];
    }

    private async Task<Dictionary<string, Finding>> FindingsAsync()
    {
        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        return verdict.Findings.DistinctBy(finding => finding.Property).ToDictionary(finding => finding.Property);
    }

    [GeneratedRegex(@"^\| (?<type>Topic|Cluster) `(?<name>[^`]+)`(?<prefixed>, prefixed)? \| (?<operations>[\w, ]+) \|", RegexOptions.Multiline)]
    private static partial Regex AclRow();

    [GeneratedRegex(@"(zookeeper: \[[^\]]+)\]")]
    private static partial Regex ZooKeeperList();
}
