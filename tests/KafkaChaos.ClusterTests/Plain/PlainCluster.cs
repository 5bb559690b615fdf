using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Brokers k1 to k3 in zones a to c, as processes of this machine that no supervisor starts again.</summary>
/// <remarks>With ZooKeeper, there is one, z1. Sessions are short, so that tests are quick.</remarks>
internal sealed class PlainCluster : IAsyncDisposable
{
    private const string Version = "3.9.2";

    // A test can hold a command back: while the file hold-VERB exists, it waits, and held-VERB says so.
    // While fail-VERB exists, it fails and prints its arguments.
    // The guard removes the nodes if the test's process ends before it could.
    private const string Script = """
        cd "$(dirname "$0")" || exit
        while [ -e "hold-$1" ]; do touch "held-$1"; sleep 0.1; done
        if [ -e "fail-$1" ]; then echo "refused: $*"; exit 1; fi
        case $1 in guard | outlive) ;; *) echo "$1 $2" >> commands.log ;; esac
        alive() { for id in $(cat "$1.pids"); do grep -qsF "$PWD/$1.properties" "/proc/$id/cmdline" && echo "$id"; done; }
        case $1 in
          start)
            case $2 in z*) main=org.apache.zookeeper.server.ZooKeeperServerMain ;; *) main=kafka.Kafka ;; esac
            setsid java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlog4j.configuration=file:log4j.properties \
              -cp 'libs/*' $main "$PWD/$2.properties" >> "$2.log" 2>&1 < /dev/null &
            echo $! >> "$2.pids" ;;
          kill) kill -KILL $(alive "$2") ;;
          stop) kill -TERM $(alive "$2") && while [ -n "$(alive "$2")" ]; do sleep 0.1; done ;;
          pause) kill -STOP $(alive "$2") ;;
          resume) kill -CONT $(alive "$2") ;;
          guard) setsid sh "$0" outlive "$2" > /dev/null 2>&1 < /dev/null & ;;
          outlive)
            while [ -e "$0" ] && kill -0 "$2"; do sleep 1; done
            [ -e "$0" ] || exit 0
            for pids in *.pids; do kill -KILL $(alive "${pids%.pids}"); done
            rm -rf "$PWD" ;;
        esac
        """;

    private const string Logging = """
        log4j.rootLogger=WARN, out
        log4j.appender.out=org.apache.log4j.ConsoleAppender
        log4j.appender.out.layout=org.apache.log4j.SimpleLayout
        """;

    private static readonly int[] Ids = [1, 2, 3];

    private static readonly string[] Verbs = ["kill", "stop", "start", "pause", "resume"];

    // Three of brokers, three of controllers, and ZooKeeper's.
    private readonly List<int> _ports = FreePorts(7);
    private readonly MetadataMode _mode;

    private PlainCluster(MetadataMode mode) => _mode = mode;

    /// <summary>Has the nodes' settings, data and logs.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("kafkachaos-plain-").FullName;

    public string Bootstrap => string.Join(',', Ids.Select(Address));

    /// <summary>The section <c>cluster</c> of a scenario.</summary>
    public string Section => $$"""
        cluster:
          bootstrap: [{{string.Join(", ", Ids.Select(Address))}}]
          {{(IsKRaft ? "" : $"zookeeper: [127.0.0.1:{_ports[6]}]")}}
          nodes: { k1: { zone: a, id: 1 }, k2: { zone: b, id: 2 }, k3: { zone: c, id: 3 } }
          faults:
        {{string.Join('\n', Verbs.Select(verb => $"    {verb}: sh {Folder}/node {verb} {{node}}"))}}
        """;

    public Dictionary<string, string> Login { get; private init; } = [];

    private bool IsKRaft => _mode == MetadataMode.KRaft;

    private IEnumerable<string> Nodes => Ids.Select(id => $"k{id}").Concat(IsKRaft ? [] : ["z1"]);

    /// <param name="mode">Where the metadata is kept.</param>
    /// <param name="settings">More lines for each broker; they override the others.</param>
    /// <param name="login">How a test's own clients authenticate, if these settings ask for it.</param>
    public static async Task<PlainCluster> StartAsync(MetadataMode mode, string settings = "", Dictionary<string, string>? login = null)
    {
        var cluster = new PlainCluster(mode) { Login = login ?? [] };
        try
        {
            await cluster.InstallAsync(settings);
            await cluster.DoAsync("guard", $"{Environment.ProcessId}");
            await Task.WhenAll(cluster.Nodes.Select(node => cluster.DoAsync("start", node)));
            await cluster.WaitUntilHealthyAsync();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    public string Address(int broker) => $"127.0.0.1:{_ports[broker - 1]}";

    /// <summary>Does what the scenario's command does, such as <c>kill k1</c>.</summary>
    public Task DoAsync(string verb, string node) => Command.TryAsync("", Folder, "sh", $"{Folder}/node", verb, node);

    /// <summary>What one broker says of the cluster.</summary>
    public Metadata Ask(int broker)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig(new Dictionary<string, string>(Login)) { BootstrapServers = Address(broker) })
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .Build();
        return admin.GetMetadata(TimeSpan.FromSeconds(5));
    }

    /// <summary>Whether every broker answers, and knows of all brokers and of no replica that is out of sync.</summary>
    public bool IsHealthy() => Ids.Select(Ask).All(metadata => metadata.Brokers.Count == Ids.Length
        && metadata.Topics.SelectMany(topic => topic.Partitions)
            .All(partition => partition.InSyncReplicas.Length == partition.Replicas.Length));

    public Task WaitUntilHealthyAsync() => Wait.UntilAsync(
        "a healthy cluster",
        TimeSpan.FromMinutes(2),
        _ => Task.FromResult(new Look(IsHealthy(), "it isn't")),
        CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        Array.ForEach(Directory.GetFiles(Folder, "hold-*"), File.Delete);
        await Task.WhenAll(Nodes.Select(node => DoAsync("kill", node)));
        Directory.Delete(Folder, recursive: true);
    }

    private async Task InstallAsync(string settings)
    {
        var images = new ImageSource(Shared.Engine, ToolProcess.Home, TestContext.Out.WriteLine);
        var image = await images.GetAsync(NodeKind.Kafka, Version, ImageFlavour.Any, CancellationToken.None);
        var container = (await Command.DockerAsync("", "create", image.Reference, "true")).Trim();
        await Command.DockerAsync("", "cp", "--follow-link", $"{container}:/opt/kafka/libs", $"{Folder}/libs");
        await Command.DockerAsync("", "rm", "--volumes", container);
        await File.WriteAllTextAsync($"{Folder}/node", Script);
        await File.WriteAllTextAsync($"{Folder}/log4j.properties", Logging);
        await File.WriteAllTextAsync($"{Folder}/z1.properties", $"""
            dataDir={Folder}/z1
            clientPortAddress=127.0.0.1
            clientPort={_ports[6]}
            tickTime=500
            maxSessionTimeout=60000
            admin.enableServer=false
            """);
        await Task.WhenAll(Ids.Select(id => InstallBrokerAsync(id, settings)));
    }

    private async Task InstallBrokerAsync(int id, string settings)
    {
        var file = $"{Folder}/k{id}.properties";
        await File.WriteAllTextAsync(file, $"""
            log.dirs={Folder}/k{id}
            broker.rack={"abc"[id - 1]}
            default.replication.factor=3
            min.insync.replicas=2
            log.cleaner.enable=false
            {(IsKRaft ? KRaftSettings(id) : ZooKeeperSettings(id))}
            {settings}
            """);
        if (IsKRaft)
        {
            string[] format = ["kafka.tools.StorageTool", "format", "-t", "plain00000000000000000", "-c", file];
            var (code, output) = await Command.TryAsync("", Folder, "java", ["-cp", "libs/*", .. format]);
            Assert.That(code, Is.Zero, output);
        }
    }

    private string ZooKeeperSettings(int id) => $"""
        broker.id={id}
        listeners=PLAINTEXT://{Address(id)}
        zookeeper.connect=127.0.0.1:{_ports[6]}
        zookeeper.session.timeout.ms=6000
        zookeeper.connection.timeout.ms=30000
        """;

    private string KRaftSettings(int id) => $"""
        node.id={id}
        process.roles=broker,controller
        listeners=PLAINTEXT://{Address(id)},CONTROLLER://127.0.0.1:{_ports[id + 2]}
        controller.listener.names=CONTROLLER
        controller.quorum.voters={string.Join(',', Ids.Select(voter => $"{voter}@127.0.0.1:{_ports[voter + 2]}"))}
        broker.session.timeout.ms=4000
        broker.heartbeat.interval.ms=500
        """;

    public static List<int> FreePorts(int count)
    {
        var sockets = Enumerable.Range(0, count).Select(_ => new Socket(SocketType.Stream, ProtocolType.Tcp)).ToList();
        sockets.ForEach(socket => socket.Bind(new IPEndPoint(IPAddress.Loopback, 0)));
        var ports = sockets.ConvertAll(socket => ((IPEndPoint)socket.LocalEndPoint!).Port);
        sockets.ForEach(socket => socket.Dispose());
        return ports;
    }
}
