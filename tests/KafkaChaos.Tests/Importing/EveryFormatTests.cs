using KafkaChaos.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tool.UpgradeReadiness;

namespace KafkaChaos.Tests.Importing;

/// <summary>The gate and the plan of an upgrade give one answer for one cluster, whichever format describes it.</summary>
internal sealed class EveryFormatTests
{
    private static readonly string[] Names = ["kafka", "bus", "events", "kafka-main"];
    private static readonly string[] Topics = ["orders", "parcel.scans", "audit_log"];

    // In the text of a file, TOPIC stands for the cluster's topic.
    private static readonly Edit[] Edits =
    [
        new("nothing", Answer.Yes, Ready),
        new("minimum", Answer.No, Ready) { Apply = cluster => cluster with { Minimum = 1 } },
        new("offsets", Answer.No, NotReady) { Apply = cluster => cluster with { OffsetReplicas = 1 } },
        new("storage", Answer.No, NotReady) { Apply = cluster => cluster with { LosesDataAtRestart = true } },
        new("folder", Answer.Conditional, Unknown) { Apply = cluster => cluster with { SharesDataFolder = true } },
        new("voter", Answer.Conditional, Unknown) { Apply = cluster => cluster with { HasMisspelledVoter = true } },
        new("list", Answer.No, null)
        {
            File = ("config/topics.yaml", "topics:\n  - name: TOPIC\n    partitions: 6\n    replication_factor: 1\n"),
        },
        new("code", Answer.No, null) { File = ("app/setup.py", "NewTopic('TOPIC', num_partitions=3, replication_factor=1)") },
        new("acks", Answer.Conditional, null) { File = ("app/send.py", "Producer({'acks': '1'}).produce('TOPIC')") },
        new("safe acks", Answer.Yes, Ready) { File = ("app/send.py", "Producer({'acks': -1}).produce('TOPIC')") },
        new("test", Answer.Yes, Ready) { File = ("app/test_send.py", "NewTopic('TOPIC', replication_factor=1)\nacks=0") },
        new("stranger", Answer.Yes, Ready)
        {
            File = ("app/send.py", "Producer({'bootstrap.servers': 'far.example:9092', 'acks': '1'}).produce('TOPIC')"),
        },
    ];

    [Seeded(20270104)]
    [BothTiers]
    public void Answers_AfterOneEditInEachFormat_AreTheSame(int seed)
    {
        var random = new Random(seed);
        using var all = Assert.EnterMultipleScope();
        foreach (var edit in Enumerable.Repeat(Edits, RandomCases.Of(8)).SelectMany(edits => edits))
        {
            var cluster = edit.Apply(new(3, Names[random.Next(Names.Length)]));
            var topic = Topics[random.Next(Topics.Length)];
            var minimum = cluster.Minimum == 2 && random.Next(2) == 0 ? ":2" : "";
            var answers = Imported.ThreeSites with { Version = "3.8.1", Topics = [$"{topic}:{random.Next(1, 25)}:3{minimum}"] };
            (string, string)[] more = edit.File is var (name, text) ? [(name, text.Replace("TOPIC", topic, StringComparison.Ordinal))] : [];
            foreach (var (format, files) in cluster.Formats())
            {
                var imported = Imported.OfFolder(answers, [.. files, .. more]);
                var upgrade = UpgradePlan.Of("team", imported.Topology, "3.9.1", UpgradePlatform.Of(imported.Topology));
                var story = $"{edit.Name} in {format} of {cluster.Name}, {answers.Topics[0]}: ";
                var reasons = imported.Survival.Reasons.Concat(imported.Unconfirmed);
                Assert.That(imported.Survival.Answer, Is.EqualTo(edit.Gate), story + string.Join(' ', reasons));
                Assert.That(upgrade.Readiness, Is.EqualTo(edit.Upgrade ?? upgrade.Readiness), story + string.Join(' ', upgrade.Obstacles));
            }
        }
    }

    /// <summary>A change with its right answers. That of the upgrade is null if the change is one of clients.</summary>
    private sealed record Edit(string Name, Answer Gate, UpgradeReadiness? Upgrade)
    {
        public Func<ClusterInFormats, ClusterInFormats> Apply { get; init; } = cluster => cluster;

        public (string Name, string Text)? File { get; init; }
    }
}
