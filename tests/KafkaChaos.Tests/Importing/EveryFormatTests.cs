using KafkaChaos.Importing;
using KafkaChaos.Model;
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

    private static readonly string[] Zones = ["a", "b", "c", "d"];
    private static readonly NodeRole[] Quorums = [NodeRole.Voter, NodeRole.Controller, NodeRole.Combined];

    // In the text of a file, TOPIC stands for the cluster's topic.
    private static readonly Edit[] Edits =
    [
        new("nothing", Answer.Yes, Ready),
        new("minimum", Answer.No, Ready) { Apply = cluster => cluster with { Minimum = 1 } },
        new("offsets", Answer.No, NotReady) { Apply = cluster => cluster with { OffsetReplicas = 1 } },
        new("storage", Answer.No, NotReady) { Apply = cluster => cluster with { LosesDataAtRestart = true } },
        new("folder", Answer.No, NotReady) { Apply = cluster => cluster with { SharesDataFolder = true } },
        new("hidden storage", Answer.No, NotReady) { Apply = cluster => cluster with { LosesDataAtRestart = true, HidesStorage = true } },
        new("hidden folder", Answer.No, NotReady) { Apply = cluster => cluster with { SharesDataFolder = true, HidesStorage = true } },
        new("other folder", Answer.Yes, Ready) { Apply = cluster => cluster with { Folder = "/srv/kafka" } },
        new("other names", Answer.Yes, Ready) { Apply = cluster => cluster with { Name = $"new-{cluster.Name}" } },
        new("voter", Answer.Conditional, Unknown) { Apply = cluster => cluster with { HasMisspelledVoter = true } },
        new("list", Answer.No, null)
        {
            File = ("config/topics.yaml", "topics:\n  - name: TOPIC\n    partitions: 6\n    replication_factor: 1\n"),
        },
        new("sound list", Answer.Yes, Ready)
        {
            File = ("config/topics.yaml", "topics:\n  - name: TOPIC\n    replication_factor: 3\n"),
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
    [Slow]
    public void Answers_AfterOneEditInEachFormat_AreTheSame(int seed)
    {
        var random = new Random(seed);
        using var all = Assert.EnterMultipleScope();
        foreach (var edit in Enumerable.Repeat(Edits, RandomCases.Of(8)).SelectMany(edits => edits))
        {
            var cluster = edit.Apply(RandomCluster(random));
            var topic = Topics[random.Next(Topics.Length)];
            var minimum = cluster.Minimum == 2 && random.Next(2) == 0 ? ":2" : "";
            var answers = Imported.ThreeSites with
            {
                Zones = cluster.Zones,
                Version = "3.8.1",
                Topics = [$"{topic}:{random.Next(12, 25)}:3{minimum}"],
            };
            (string, string)[] more = edit.File is var (name, text) ? [(name, text.Replace("TOPIC", topic, StringComparison.Ordinal))] : [];
            var found = cluster.Formats().Select(written => Judge(written.Format, answers, [.. written.Files, .. more])).ToList();
            var story = $"{edit.Name}: {cluster} in {cluster.Zones.Count} zones, {answers.Topics[0]}\n{string.Join('\n', found)}";

            // A doubt about the voters or the clients may hide what is wrong with the layout, but nothing passes it.
            Answer[] right = SurvivesAZone(cluster) ? [edit.Gate] : edit.Gate == Answer.Yes ? [Answer.No] : [Answer.No, edit.Gate];
            var gate = right.Contains(found[0].Gate) ? found[0].Gate : right[0];
            Assert.That(found.Select(answer => (answer.Gate, answer.Upgrade)), Is.All.EqualTo((gate, edit.Upgrade ?? found[0].Upgrade)), story);
        }
    }

    // Most of them survive the loss of a zone, so that an edit has something to spoil.
    private static ClusterInFormats RandomCluster(Random random)
    {
        var quorum = Quorums[random.Next(Quorums.Length)];
        var voters = random.Next(3) == 0 ? 5 : 3;
        var brokers = random.Next(quorum == NodeRole.Combined ? voters : 3, 7);
        var zones = random.Next(8) == 0 ? 2 : random.Next(3, Math.Min(brokers, Zones.Length) + 1);
        return new(brokers, Names[random.Next(Names.Length)])
        {
            Quorum = quorum,
            Voters = voters,
            Zones = Zones[..zones],
            HasRacks = random.Next(4) < (brokers > zones ? 3 : 1),
        };
    }

    // Without racks, two of three replicas may be in a zone that has two brokers.
    private static bool SurvivesAZone(ClusterInFormats cluster)
    {
        var hasTwoKindsOfBrokers = cluster.Quorum == NodeRole.Combined && cluster.Brokers > cluster.Voters;
        var isEachAlone = cluster.Brokers <= cluster.Zones.Count && !hasTwoKindsOfBrokers;
        return cluster.Zones.Count >= 3 && (cluster.HasRacks || isEachAlone);
    }

    private static (string Format, Answer Gate, UpgradeReadiness Upgrade, string Why) Judge(
        string format, ImportAnswers answers, (string, string)[] files)
    {
        var imported = Imported.OfFolder(answers, files);
        var gate = imported.Survival;
        var upgrade = UpgradePlan.Of("team", imported.Topology, "3.9.1", UpgradePlatform.Of(imported.Topology));
        var obstacles = upgrade.Obstacles.Where(obstacle => obstacle.Urgency <= UpgradeUrgency.Unknown).Select(obstacle => obstacle.What);
        return (format, gate.Answer, upgrade.Readiness, string.Join(' ', gate.Reasons.Concat(imported.Unconfirmed).Concat(obstacles)));
    }

    /// <summary>A change with its right answers. That of the upgrade is null if the change is one of clients.</summary>
    private sealed record Edit(string Name, Answer Gate, UpgradeReadiness? Upgrade)
    {
        public Func<ClusterInFormats, ClusterInFormats> Apply { get; init; } = cluster => cluster;

        public (string Name, string Text)? File { get; init; }
    }
}
