using System.Net;
using System.Net.Sockets;
using KafkaChaos.Histories;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A rehearsal follows the runbook and its rollbacks on a team's configuration, and leaves their cluster alone.</summary>
internal sealed class RehearsedRunbookTests : ClusterTest
{
    private const string ZooKeeper = "zookeeper: { version: 3.9.4, settings: { tickTime: 1000 } }";
    private const string Topics = "topics: { orders: { partitions: 2, replication: 2, min.insync.replicas: 1 } }";
    private const string Ensemble = "a: { zookeeper: 2 }, b: { zookeeper: 1 }";
    private const string SpreadEnsemble = "a: { zookeeper: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1 }";

    [Test, OnlyWithAll]
    public async Task Rollbacks_OfADynamicEnsembleWithAChroot_WorkAndNeverReachTheRealCluster()
    {
        using var real = new TcpListener(IPAddress.Loopback, 0);
        real.Start();
        var port = ((IPEndPoint)real.LocalEndpoint).Port;
        var deployment = $$"""
            chroot: /teams/prod, quorum: dynamic, client-port: server-line, nodes: {
              zookeeper-a-1: { id: 7, host: localhost, port: {{port}} }, zookeeper-a-2: { id: 5, host: 127.0.0.1, port: {{port}} },
              zookeeper-b-1: { id: 2, host: 127.0.0.1, port: {{port}} },
              kafka-a-1: { id: 1002, host: 127.0.0.1, port: {{port}} }, kafka-a-2: { id: 1001, host: localhost, port: {{port}} } }
            """;
        var scenario = WithRollbacks(
            "a: { zookeeper: 2, kafka: 2 }, b: { zookeeper: 1 }",
            "a: { zookeeper: 1, kafka: 1 }, b: { zookeeper: 1 }, c: { zookeeper: 1, kafka: 1 }",
            $"{ZooKeeper}\nkafka: {{ version: 3.9.2, metadata: zookeeper }}\n{Topics}",
            deployment);

        await PassesAsync(() => RunHereAsync(scenario));

        Assert.That(real.Pending(), Is.False, "Something has connected to the real cluster.");
        var files = Directory.GetFiles(RunFolder, "zoo.cfg", SearchOption.AllDirectories).Select(File.ReadAllText);
        Assert.That(files, Is.Not.Empty.And.All.Contains("server.5=zookeeper-a-2:2888:3888;2181").And.None.Contains("clientPort"));
    }

    [TestCase(VoterMethod.Restart)]
    [TestCase(VoterMethod.Reconfig)]
    [OnlyWithAll]
    public Task Rollbacks_OfAStaticEnsemble_Work(VoterMethod method) =>
        PassesAsync(() => RunHereAsync(WithRollbacks(Ensemble, SpreadEnsemble, ZooKeeper, "client-port: setting", method)));

    [Test, OnlyWithAll]
    public Task Rollbacks_OfADynamicKRaftQuorum_Work() => PassesAsync(() => RunHereAsync(WithRollbacks(
        "a: { combined: 2 }, b: { controllers: 1 }",
        "a: { combined: 1 }, b: { controllers: 1 }, c: { controllers: 1, kafka: 1 }",
        $"kafka: {{ version: 4.3.1, metadata: kraft }}\n{Topics}",
        "quorum: dynamic, login: true")));

    [Test, OnlyWithAll]
    public async Task Rehearsal_OfARunbookThatRemovesTheWrongVoter_DoesNotPass()
    {
        var right = WithRollbacks(Ensemble, SpreadEnsemble, ZooKeeper, "quorum: dynamic").Text;
        var wrong = right.Replace("-remove ${ZOOKEEPER_A_2_ID", "-remove ${ZOOKEEPER_B_1_ID", StringComparison.Ordinal)
            .Replace(",server.${ZOOKEEPER_B_1_ID:?}=${ZOOKEEPER_B_1_HOST",
                ",server.${ZOOKEEPER_A_2_ID:?}=${ZOOKEEPER_A_2_HOST", StringComparison.Ordinal);

        var (code, output) = await RunHereAsync(ScenarioReader.ReadText(wrong, "wrong.yaml"));

        Assert.That(code, Is.Not.Zero, output);

        // The first check asks the wanted voters for their leader. It objects if the one that should have left leads.
        var leader = (await HistoryAsync()).Of<MemberRole>().Last(role => role.Mode == MemberMode.Leader).Node;
        var check = leader == "zookeeper-a-2" ? "One member leads" : "Every member lists exactly these voters";
        Assert.That(output, Does.Match($"FAILED: waited .* for the check \"{check}"));
    }

    private static ReadResult WithRollbacks(string from, string to, string software, string deployment, VoterMethod? method = null)
    {
        var today = LayoutOf("today", $"zones: {{ {from} }}\n{software}\ndeployment: {{ {deployment} }}");
        var wanted = LayoutOf("wanted", $"zones: {{ {to} }}\n{software}");
        return MoveBatch.Of(today, wanted, method, hasRoom: _ => true, withRollbacks: true).Items[^1].Read;
    }

    private static Layout LayoutOf(string name, string text) =>
        Layout.Read(new SourceFile(name, text), out var problems) ?? throw new ScenarioException(problems);
}
