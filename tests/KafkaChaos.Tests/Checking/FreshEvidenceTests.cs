using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A check passes only on what the cluster itself showed, recently and for good.</summary>
internal sealed class FreshEvidenceTests
{
    [TestCase("kafka-a-1", "Kafka version: 3.7.0 (AppInfoParser)", "ran Kafka 3.7.0 instead of Kafka 3.9.2")]
    [TestCase("kafka-a-1", "Kafka version: 3.9.21 (AppInfoParser)", "ran Kafka 3.9.21 instead of Kafka 3.9.2")]
    [TestCase("zookeeper-a-1", "zookeeper.version=3.8.6-abc", "ran ZooKeeper 3.8.6 instead of ZooKeeper 3.9.4")]
    public void Software_NodeLogsAnotherVersion_IsInconclusive(string node, string line, string expected)
    {
        var story = new Story();
        story.Add(new LogLine(node, LogSign.Release, line) { At = S(3) });

        var finding = story.Find("software");

        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(finding.Statement, Does.StartWith($"{node} {expected}"));
    }

    [TestCase("7.9.4-ccs", Verdict.Passed, "Kafka 3.9.2 (logged as 7.9.4-ccs)")]
    [TestCase("7.8.1-ccs", Verdict.Inconclusive, "ran Kafka 7.8.1 instead of Kafka 3.9.2")]
    public void Software_NodeLogsAVendorsVersion_NamesIt(string version, Verdict verdict, string expected)
    {
        var story = new Story().LogVersions();
        story.Change<LogLine>(
            line => line.Sign == LogSign.Release && line.Node.StartsWith("kafka", StringComparison.Ordinal),
            line => line with { Text = $"Kafka version: {version} (AppInfoParser)" });

        var finding = story.Find("software");

        Assert.That(finding.Verdict, Is.EqualTo(verdict));
        Assert.That(finding.Statement, Does.Contain(expected));
    }

    [Test]
    public void Software_FromATeamsImage_IsNamedInTheResult()
    {
        var story = new Story().LogVersions();
        var topology = story.Scenario.Topology;
        var kafka = topology.Kafka! with { TeamImage = new TeamImage("team/kafka:stable") };
        story.Scenario = story.Scenario with { Topology = topology with { Kafka = kafka } };

        Assert.That(story.Find("software").Note, Is.EqualTo("The nodes ran ZooKeeper 3.9.4, Kafka 3.9.2"));
    }

    [Test]
    public void Software_FromATeamsImageBeforeAnUpgrade_IsNamedAsTheFirst()
    {
        var story = new Story().LogVersions();
        var topology = story.Scenario.Topology;
        var kafka = topology.Kafka! with { TeamImage = new TeamImage("team/kafka:{version}") };
        var upgrade = new Step(null, TimeSpan.FromSeconds(5), Fault.Upgrade, new Target.Nodes(["kafka-a-1"]))
        {
            Options = new FaultOptions.Replacement(Rolling.NodeByNode, true, new Release(NodeKind.Kafka, "3.9.1")),
        };
        story.Scenario = story.Scenario with { Topology = topology with { Kafka = kafka }, Steps = [upgrade] };

        Assert.That(story.Find("software").Note, Does.StartWith("The nodes began with ZooKeeper 3.9.4, Kafka 3.9.2"));
    }

    [TestCase("3.9.2", null)]
    [TestCase("3.7.2", "Kafka 3.7.2 is expected to work with KafkaChaos, but not tested")]
    [TestCase("4.90.0", "Kafka 4.90.0 is newer than any release that KafkaChaos is tested with")]
    public void Software_OfAnUntestedRelease_SaysSo(string version, string? note)
    {
        var story = new Story();
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with { Topology = topology with { Kafka = topology.Kafka! with { Version = version } } };
        story.Change<ClusterDescribed>(_ => true, cluster => cluster with
        {
            Software = cluster.Software.ToDictionary(
                node => node.Key, node => node.Value.Replace("3.9.2", version, StringComparison.Ordinal)),
        });

        var finding = story.LogVersions().Find("software");

        Assert.That((finding.Verdict, finding.Note), Is.EqualTo((Verdict.Passed, note)));
    }

    [Test]
    public void Software_OneNodeLoggedNoVersion_DoesNotSpeakForIt()
    {
        var story = new Story().LogVersions();
        Assert.That(story.Find("software").Statement, Does.StartWith("Every node ran"));

        story.Remove<LogLine>(line => line.Node == "kafka-a-1");

        Assert.That(story.Find("software").Statement, Does.StartWith("5 of 6 nodes logged"));
    }

    [TestCase(4, Verdict.Passed)]
    [TestCase(5, Verdict.Inconclusive)]
    public void Software_WithoutLoggedVersions_PassesOnlyInEarlierFormats(int format, Verdict expected)
    {
        var story = new Story { AddsVersions = false }.InFormat(format);

        Assert.That(Checks.Run("software", story.Trial).Single().Verdict, Is.EqualTo(expected));
    }

    [TestCase("zookeeper-b-1", MemberMode.Silent, 41.1, Verdict.Failed)]
    [TestCase("zookeeper-a-1", MemberMode.NotServing, 41.1, Verdict.Failed)]
    [TestCase("zookeeper-a-1", MemberMode.Silent, 48.9, Verdict.Passed)]
    public void Recovery_VoterRelapses_CountsItsLastReturn(string voter, MemberMode mode, double from, Verdict expected)
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Expect = new Expectations(RecoveredWithin: S(8)) };
        story.Add(new MemberRole(voter, S(from - 0.1), mode, null) { At = S(from) });
        story.Add(new MemberRole(voter, S(48.9), MemberMode.Follower, 2) { At = S(49) });

        var finding = story.Find("recovery");

        Assert.That((finding.Verdict, finding.Measured!.Seen), Is.EqualTo((expected, expected == Verdict.Failed ? 9 : 6)));
    }

    [Test]
    public void Bite_FaultOnARoleReachesNoNode_StillJudgesEveryStep()
    {
        var story = new Story();
        var steps = story.Scenario.Steps;
        story.Scenario = story.Scenario with
        {
            Steps = [steps[0] with { Target = new Target.HolderOf(Role.Controller) }, steps[1]],
        };
        story.Remove<FaultApplied>(applied => applied.Step == 0);

        var findings = Checks.Run("bite", story.Trial).ToList();

        Assert.That(findings, Has.Count.EqualTo(2));
        Assert.That(findings[0].Statement, Does.Contain("no effect was seen on kafka-b-1"));
    }

    [Test]
    public void Producer_OutOfSequence_BlamesLostRecordsOnlyIfThereAreAny([Values] bool isRecordLost)
    {
        var story = new Story();
        story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, "OutOfOrderSequenceNumber") { At = S(47) });
        story.Remove<ReadRecord>(read => isRecordLost && read is { Partition: 0, Sequence: 5 });

        Assert.That(story.Find("producer").Cause, isRecordLost ? Does.Contain("no longer have") : Is.Null);
    }
}
