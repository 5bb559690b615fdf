using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A compose project that wasn't prepared for KafkaChaos, and loses a zone to it.</summary>
public sealed class BreakTests : ClusterTest
{
    private const string Version = "3.9.2";

    private readonly string _project = $"shop-{Guid.NewGuid().ToString("N")[..8]}";

    // As a compose file would have it: other brokers by the names of services, clients by published ports.
    private const string Start = """
        [ -e /tmp/server.properties ] || printf '%s\n' process.roles=broker,controller node.id=$1 controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093 \
          listeners=INSIDE://:9092,CONTROLLER://:9093,OUTSIDE://:9094 advertised.listeners=INSIDE://kafka-$1:9092,OUTSIDE://localhost:$2 \
          controller.listener.names=CONTROLLER inter.broker.listener.name=INSIDE listener.security.protocol.map=INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT \
          log.dirs=/tmp/data default.replication.factor=3 min.insync.replicas=2 offsets.topic.replication.factor=3 > /tmp/server.properties
        [ -e /tmp/data/meta.properties ] || java -cp '/opt/kafka/libs/*' kafka.tools.StorageTool format -t compose000000000000000 -c /tmp/server.properties
        exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.Kafka /tmp/server.properties
        """;

    [TearDown]
    public async Task RemoveTheProject()
    {
        var containers = (await Command.DockerAsync("", "ps", "--all", "--quiet", "--filter", $"label=com.docker.compose.project={_project}")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        if (containers.Length > 0)
        {
            await Command.DockerAsync("", ["rm", "--force", "--volumes", .. containers]);
        }

        await Command.TryAsync("", Path.GetTempPath(), "docker", "network", "rm", _project);
    }

    [Test, OnlyWithAll]
    public async Task ItLosesAZoneAndGetsItsVerdict()
    {
        var ports = await StartAsync();
        var file = Scenario(Text(ports, "{ after: 20s, start: { zone: a } }"));
        var said = await PassesAsync(() => ToolProcess.RunAsync("run", file, "--yes", "--runs", Runs));
        Assert.That(said, Does.Contain("kill kafka-1").And.Contain("KafkaChaos removed its topic").And.Contain("from outside"));
        Assert.That(await RunningAsync(), Is.EqualTo(3));
        var run = await RecordedRun.ReadAsync(RunFolder, CancellationToken.None);
        Assert.That(run.Judge().Verdict, Is.EqualTo(Verdict.Passed), "judged again");
        Assert.That(run.History.Of<BrokerRegistration>().Any(one => one is { Broker: 1, Registered: false }), Is.True, "the cluster itself said that the broker was gone");

        // What is broken when somebody has enough of it is healed at once.
        Directory.Delete(RunFolder, recursive: true);
        using var tool = ToolProcess.Start("run", Scenario(Text(ports, "{ after: 10m, start: { zone: a } }")), "--yes", "--runs", Runs);
        await InEffectAsync(tool, 0);
        Assert.That(await RunningAsync(), Is.EqualTo(2));
        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(130), tool.Output);
        Assert.That(tool.Output, Does.Contain("healing kafka-1").And.Not.Contain("COULD NOT BE HEALED"));
        Assert.That(await RunningAsync(), Is.EqualTo(3));
    }

    [Test, OnlyWithAll]
    public async Task ItsNetworkIsBrokenAndHealed()
    {
        var ports = await StartAsync();
        var said = await PassesAsync(() => ToolProcess.RunAsync("run", Scenario(Isolating("{ after: 30s, heal: { zone: a } }")), "--yes", "--runs", Runs));
        Assert.That(said, Does.Contain("isolate kafka-1"));
        var history = (await RecordedRun.ReadAsync(RunFolder, CancellationToken.None)).History;
        Assert.That(history.Of<FaultApplied>().Single(one => one.Fault == Fault.Isolate).Packets, Is.GreaterThan(0));
        Assert.That(history.Of<BrokerRegistration>().Any(one => one is { Broker: 1, Registered: false }), Is.True, "the cluster itself said that the broker was gone");

        // After Ctrl-C, it answers at once.
        Directory.Delete(RunFolder, recursive: true);
        using var tool = ToolProcess.Start("run", Scenario(Isolating("{ after: 10m, heal: { zone: a } }")), "--yes", "--runs", Runs);
        await InEffectAsync(tool, 0);
        Assert.That(() => Ask(ports[0]), Throws.TypeOf<KafkaException>());
        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.EqualTo(130), tool.Output);
        Assert.That(tool.Output, Does.Contain("healing kafka-1").And.Not.Contain("COULD NOT BE HEALED"));
        Assert.That(Ask(ports[0]), Is.EqualTo(3));

        string Isolating(string undo) => Text(ports, undo).Replace("kill", "isolate", StringComparison.Ordinal);
    }

    // By one broker alone.
    private static int Ask(int port)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = $"localhost:{port}" }).SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();
        return admin.GetMetadata(TimeSpan.FromSeconds(5)).Brokers.Count;
    }

    private async Task<int> RunningAsync() =>
        (await Command.DockerAsync("", "ps", "--quiet", "--filter", $"label=com.docker.compose.project={_project}")).Split('\n', StringSplitOptions.RemoveEmptyEntries).Length;

    private string Text(IReadOnlyList<int> ports, string undo) => $$"""
        question: Does the shop survive the loss of a zone?
        cluster:
          bootstrap: [{{string.Join(", ", ports.Select(port => $"localhost:{port}"))}}]
          compose: {{_project}}
          nodes: { kafka-1: { zone: a, id: 1 }, kafka-2: { zone: b, id: 2 }, kafka-3: { zone: c, id: 3 } }
        load: { rate: 30/s, acks: all }
        steps:
          - { after: 5s, kill: { zone: a } }
          - {{undo}}
        """;

    private async Task<IReadOnlyList<int>> StartAsync()
    {
        var image = await new ImageSource(Engine, ToolProcess.Home, TestContext.Out.WriteLine).GetAsync(NodeKind.Kafka, Version, ImageFlavour.Any, CancellationToken.None);
        var ports = FreePorts(3);
        await Command.DockerAsync("", "network", "create", _project);
        foreach (var (port, id) in ports.Select((port, place) => (port, (place + 1).ToString(CultureInfo.InvariantCulture))))
        {
            await Command.DockerAsync(
                "", "run", "--detach", "--name", $"{_project}-kafka-{id}", "--network", _project, "--network-alias", $"kafka-{id}", "--publish", $"127.0.0.1:{port}:9094",
                "--label", $"com.docker.compose.project={_project}", "--label", $"com.docker.compose.service=kafka-{id}", image.Reference,
                "sh", "-c", Start, "sh", id, port.ToString(CultureInfo.InvariantCulture));
        }

        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = string.Join(',', ports.Select(port => $"localhost:{port}")) }).SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();
        await Wait.UntilAsync("every broker to serve", TimeSpan.FromMinutes(2), _ =>
        {
            var brokers = admin.GetMetadata(TimeSpan.FromSeconds(2)).Brokers.Count;
            return Task.FromResult(new Look(brokers == ports.Count, $"{brokers} brokers"));
        }, CancellationToken.None);
        return ports;
    }

    private static List<int> FreePorts(int count)
    {
        var sockets = Enumerable.Range(0, count).Select(_ => new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)).ToList();
        sockets.ForEach(socket => socket.Bind(new IPEndPoint(IPAddress.Loopback, 0)));
        var ports = sockets.ConvertAll(socket => ((IPEndPoint)socket.LocalEndPoint!).Port);
        sockets.ForEach(socket => socket.Dispose());
        return ports;
    }
}
