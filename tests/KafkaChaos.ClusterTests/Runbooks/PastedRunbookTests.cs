using System.Text.Json.Nodes;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Probing;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A cluster that KafkaChaos did not configure is imported, and moved by the commands that it prints.</summary>
[NonParallelizable]
internal sealed class PastedRunbookTests : ClusterTest
{
    private const string NewHost = "127.0.64.4";

    // Counted anew, zone by zone, the second voter of zone a would get the id of the one in zone b.
    private static readonly Machine[] TwoZones = [new("127.0.64.1", "a", 7), new("127.0.64.2", "b", 2), new("127.0.64.3", "a", 5)];

    private readonly List<int> _ports = PlainCluster.FreePorts(4);

    private int BrokerPort => _ports[0];

    private int VoterPort => _ports[1];

    [Test, OnlyWithAll]
    public async Task Runbook_PastedUnderLoad_KeepsTheRecordsAndTheRightVoters([Values] bool isKRaft)
    {
        await using var cluster = await StartAsync(TwoZones, isKRaft);
        using var load = new CountingLoad($"{TwoZones[0].Host}:{BrokerPort},{TwoZones[1].Host}:{BrokerPort}");
        await load.EveryPartitionIsWrittenAsync();
        var (runbook, reader) = await PlanAsync(cluster, TwoZones, isKRaft);

        await reader.FollowAsync(runbook["checks"]);
        foreach (var stage in runbook["stages"]!.AsArray())
        {
            await reader.FollowAsync(stage!["do"]);
            await reader.FollowAsync(stage["verify"]);
        }

        var zoneA = TwoZones.Where(machine => machine.Zone == "a").ToList();
        var stayed = zoneA.Single(machine => cluster.Running.Contains(new(machine.Host, IsBroker: false)));
        foreach (var node in cluster.Running.Where(node => zoneA.Exists(machine => machine.Host == node.Host)).ToList())
        {
            await cluster.StopAsync(node, "KILL");
        }

        await load.EveryPartitionIsWrittenAsync();
        Assert.That(await load.FindLostAsync(), Is.Empty);
        Assert.That(await VotersAsync(cluster, isKRaft), Is.EquivalentTo((int[])[stayed.VoterId, 2, isKRaft ? 1005 : 8]));
        await TestContext.Progress.WriteLineAsync($"All {load.Acknowledged} acknowledged records are there.");
    }

    [Test, OnlyWithAll]
    public async Task Runbook_WithAControllerThatAdvertisesLocalhost_StopsWhileTheQuorumIsStatic()
    {
        // On the controller's own machine, every tool works in spite of it.
        Machine[] machines = [new("127.0.0.1", "a", 7, Advertised: "localhost")];
        await using var cluster = await StartAsync(machines, isKRaft: true);
        var (runbook, reader) = await PlanAsync(cluster, machines, isKRaft: true);

        // Whoever skips stage 0 meets the same check again.
        foreach (var stage in new[] { runbook["checks"], runbook["stages"]![0]!["do"] })
        {
            await Assert.ThatAsync(
                () => reader.FollowAsync(stage),
                Throws.InstanceOf<InvalidDataException>().With.Message.Contains($"7 localhost {VoterPort}"));
        }

        Assert.That((await QuorumAddresses.AskAsync($"127.0.0.1:{BrokerPort}", CancellationToken.None))!.IsDynamic, Is.False);
    }

    private static async Task<string> ToolAsync(params string[] arguments)
    {
        const string ErrorsOnlyIfItFails = "{ errors=$(\"$@\" 2>&1 >&3); } 3>&1 || ! echo \"$errors\"";
        var (code, output) = await ToolProcess.RunWithinAsync(["sh", "-c", ErrorsOnlyIfItFails, "sh"], arguments);
        Assert.That(code, Is.Zero, output);
        return output;
    }

    private async Task<IEnumerable<int>> VotersAsync(ForeignCluster cluster, bool isKRaft)
    {
        var list = isKRaft
            ? $"kafka-metadata-quorum.sh --bootstrap-server {NewHost}:{BrokerPort} describe --replication | grep -E 'Leader|Follower' | cut -f1"
            : $"zkCli.sh -server {NewHost}:{VoterPort} get /zookeeper/config | grep participant | cut -d= -f1 | cut -d. -f2";
        return (await cluster.RunAsync(null, list)).Split('\n').Select(int.Parse);
    }

    private async Task<(JsonNode Runbook, RunbookReader Reader)> PlanAsync(ForeignCluster cluster, Machine[] machines, bool isKRaft)
    {
        var (today, wanted) = ($"{Runs}/today.yaml", $"{Runs}/wanted.yaml");
        var topology = await ToolAsync("import", "--bootstrap", $"{machines[0].Host}:{BrokerPort}", "--same-site", "none");
        await File.WriteAllTextAsync(today, topology);
        var imported = ScenarioReader.ReadTopology(today).Topology!;
        var zone = $"{{ {(isKRaft ? "controllers" : "zookeeper")}: 1, kafka: 1 }}";
        await File.WriteAllTextAsync(wanted, $$"""
            zones: { a: {{zone}}, b: {{zone}}, c: {{zone}} }
            {{(isKRaft ? "" : $"zookeeper: {{ version: {imported.ZooKeeper!.Version} }}")}}
            kafka: { version: {{imported.Kafka!.Version}}, metadata: {{(isKRaft ? "kraft" : "zookeeper")}} }
            topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """);
        var page = await ToolAsync("plan", today, "--move-to", wanted, "--files", cluster.Folder);
        var runbook = JsonNode.Parse(await ToolAsync("plan", today, "--move-to", wanted, "--format", "json"))!;
        foreach (var group in runbook["variables"]!.AsArray())
        {
            foreach (var name in RunbookReader.Texts(group!["names"]).Except(["CONFIG", "UNIT"]))
            {
                cluster.Variables[name] = name switch
                {
                    "THROTTLE" => "10000000",
                    "SUPER_PASSWORD" => NodeConfiguration.SuperPassword,
                    "CLUSTER_ID" => (await cluster.RunAsync(null, (string)group["command"]!)).Split(' ')[^1],
                    _ when $"{group["text"]}".StartsWith("Of the new nodes", StringComparison.Ordinal) => NewHost,
                    _ => throw new AssertionException($"The cluster could have told {name}."),
                };
            }
        }

        return (runbook, new(cluster, NodeNamed, page));

        ForeignNode NodeNamed(string name) => new(
            imported.Nodes.FirstOrDefault(node => node.Name == name)?.Address.Host ?? NewHost,
            imported.Nodes.FirstOrDefault(node => node.Name == name)?.IsBroker ?? name.StartsWith("kafka", StringComparison.Ordinal));
    }

    private async Task<ForeignCluster> StartAsync(Machine[] machines, bool isKRaft)
    {
        var cluster = await ForeignCluster.CreateAsync(Runs, isKRaft);
        try
        {
            foreach (var (index, machine) in machines.Index())
            {
                var voter = new ForeignNode(machine.Host, IsBroker: false);
                await InstallAsync(voter, isKRaft ? Controller(machine, machines) : Member(machine, machines));
                await cluster.RunAsync(voter, isKRaft ? "" : $"mkdir /tmp/{voter.Name}; echo {machine.VoterId} >/tmp/{voter.Name}/myid");
                await InstallAsync(voter with { IsBroker = true }, Broker(machine, machines, isKRaft ? 1001 + index : null));
            }

            await Task.WhenAll(machines.Select(machine => cluster.StartAsync(new(machine.Host, IsBroker: false))));
            await Task.WhenAll(machines.Select(machine => cluster.StartAsync(new(machine.Host, IsBroker: true))));
            await CreateTopicsAsync(machines);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }

        async Task InstallAsync(ForeignNode node, string settings)
        {
            await File.WriteAllTextAsync(cluster.ConfigOf(node), $"{settings}\n");
            await cluster.RunAsync(node, isKRaft ? "kafka-storage.sh format -t foreign00000000000000A -c $CONFIG" : "");
        }
    }

    private async Task CreateTopicsAsync(Machine[] machines)
    {
        var config = new AdminClientConfig { BootstrapServers = $"{machines[0].Host}:{BrokerPort}", ReconnectBackoffMaxMs = 200 };
        using var admin = new AdminClientBuilder(config).SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();
        await UntilAsync("all brokers", metadata => metadata.Brokers.Count == machines.Length);
        string[] topics = [CountingLoad.Topic, "__consumer_offsets"];
        await admin.CreateTopicsAsync(topics.Select(topic => new Confluent.Kafka.Admin.TopicSpecification
        {
            Name = topic, NumPartitions = CountingLoad.Partitions, ReplicationFactor = (short)machines.Length,
        }));
        await UntilAsync("the topics", metadata => metadata.Topics.Count == topics.Length);

        Task UntilAsync(string condition, Func<Metadata, bool> holds) => Wait.UntilAsync(
            condition,
            TimeSpan.FromSeconds(90),
            _ => Task.FromResult(new Look(holds(admin.GetMetadata(TimeSpan.FromSeconds(5))), "too few")),
            CancellationToken.None);
    }

    private string Member(Machine own, Machine[] all) => $"""
        tickTime=1000
        initLimit=10
        syncLimit=5
        dataDir=/tmp/voter-{own.Host}
        admin.enableServer=false
        reconfigEnabled=true
        DigestAuthenticationProvider.superDigest=super:{NodeConfiguration.SuperDigest}
        {string.Join('\n', all.Select(other => $"server.{other.VoterId}={other.Host}:{_ports[2]}:{_ports[3]};{other.Host}:{VoterPort}"))}
        """;

    private string Controller(Machine own, Machine[] all) => $"""
        node.id={own.VoterId}
        process.roles=controller
        listeners=RAFT://{own.Host}:{VoterPort}
        advertised.listeners=RAFT://{own.Advertised ?? own.Host}:{VoterPort}
        log.dirs=/tmp/voter-{own.Host}
        {Quorum(all)}
        """;

    // On ZooKeeper, Kafka generates the ids, from 1001 on.
    private string Broker(Machine own, Machine[] all, int? kraftId) => $"""
        listeners=PLAINTEXT://{own.Host}:{BrokerPort}
        log.dirs=/tmp/broker-{own.Host}
        broker.rack={own.Zone}
        log.cleaner.dedupe.buffer.size=2097152
        {(kraftId is null ? Connect(all) : $"node.id={kraftId}\nprocess.roles=broker\n{Quorum(all)}")}
        """;

    private string Connect(Machine[] all) => $"""
        zookeeper.connect={string.Join(',', all.Select(machine => $"{machine.Host}:{VoterPort}"))}/teams/prod
        zookeeper.session.timeout.ms=8000
        zookeeper.connection.timeout.ms=60000
        min.insync.replicas=2
        """;

    private string Quorum(Machine[] all) => $"""
        controller.listener.names=RAFT
        listener.security.protocol.map=RAFT:PLAINTEXT,PLAINTEXT:PLAINTEXT
        controller.quorum.voters={string.Join(',', all.Select(machine => $"{machine.VoterId}@{machine.Host}:{VoterPort}"))}
        min.insync.replicas={Math.Min(2, all.Length)}
        """;

    private sealed record Machine(string Host, string Zone, int VoterId, string? Advertised = null);
}
