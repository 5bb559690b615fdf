using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Steps aim at the moments of real nodes, and every tested release logs them as KafkaChaos expects.</summary>
internal sealed class MomentTests : ClusterTest
{
    // These built-in scenarios bring about every moment of their nodes.
    private static IEnumerable<TestCaseData> Releases =>
    [
        .. SupportedReleases.ZooKeeper.Tested.Select(version =>
            new TestCaseData(ReleaseVariant.OfZooKeeper, "zookeeper", NodeRole.Voter, $"zookeeper:{version}")),
        .. SupportedReleases.KafkaOnZooKeeper.Tested.Select(version =>
            new TestCaseData(ReleaseVariant.OfReplicas, "zookeeper", NodeRole.Broker, version)),
        .. SupportedReleases.KafkaOnKRaft.Tested.SelectMany(version => new TestCaseData[]
        {
            new(ReleaseVariant.OfReplicas, "kraft", NodeRole.Broker, version),
            new(ReleaseVariant.OfKRaft, "kraft", NodeRole.Controller, version),
        }),
    ];

    [Test]
    public async Task Rounds_OneMissesItsMomentAndOneHits_PassAndSaySo()
    {
        var output = await PassesAsync(Scenario("""
            question: A test's own.
            tests: release
            topology:
              zones: { a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 } }
              zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
            steps:
              - repeat: 1
                steps:
                  - { after: 1s, kill: { zone: a } }
                  - { when: { log: No server writes this. }, within: 1s, kill: { zone: b } }
                  - { after: 0s, start: { zone: [a, b] } }
              - repeat: 1
                steps:
                  - { when: writes-succeed, within: 60s, kill: { zone: a } }
                  - { when: writes-succeed, within: 60s, slow: { zone: a, toward: { zone: [b, c] }, delay: 700ms } }
                  - { after: 0s, start: { zone: a, wait: nothing } }
                  - { when: { moment: election, of: { zone: a } }, within: 60s, kill: { zone: a } }
                  - { after: 0s, heal: { zone: a } }
                  - { after: 0s, start: { zone: a } }
            """));

        var history = await HistoryAsync();
        Assert.That(output, Does.Contain("1 of 2 rounds hit their moments"));
        Assert.That(history.Of<MomentAwaited>().Select(moment => moment.Inside), Is.EqualTo([false, true]));
        Assert.That(history.Faults.Skipped, Is.EquivalentTo([1, 2]));
    }

    [OnlyWithAll]
    [TestCaseSource(nameof(Releases))]
    public async Task EveryMoment_OfATestedRelease_BeginsAndEndsInItsLogs(
        string scenario, string mode, NodeRole role, string version)
    {
        var (_, output) = await ToolProcess.RunAsync("run", scenario, "--only", mode, "--version", version, "--runs", Runs);

        var logs = Directory.GetFiles(Runs, "*-1.log", SearchOption.AllDirectories).Select(File.ReadAllLines).ToList();
        var node = new Node("any", role == NodeRole.Voter ? NodeKind.ZooKeeper : NodeKind.Kafka, 1, "a") { Role = role };
        var unseen =
            from moment in ProtocolMoment.All
            let sign = moment.SignOf(node)
            where sign is not null && sign.Needs?.Holds(version.Split(':')[^1]) != false
            where !logs.Exists(log => Shows(log, sign))
            select moment.Name;
        Assert.That(unseen, Is.Empty, output);
    }

    private static bool Shows(string[] log, MomentSign sign) => log.Index().Any(line =>
        sign.Begins.IsMatch(line.Item)
        && (sign.Ends is null || log.Skip(line.Index + 1).Any(later => sign.IsEndOf(line.Item, later))));
}
