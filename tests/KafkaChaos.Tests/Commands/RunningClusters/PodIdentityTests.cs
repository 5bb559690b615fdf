using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A fault hits only a pod that was identified, and healing deletes only what a run made.</summary>
[SecondTier]
public sealed class PodIdentityTests
{
    private const string Ours = "kafkachaos-kafka-0";

    private static readonly ControlledNode Node = new("a", NodeKind.Kafka, 0, "kafka-0", "kafka") { Endpoint = "kafka-0:9092" };

    private static readonly ClusterIdentity Cluster = new("staging", "kafkachaos-0badcafe");

    private static readonly Fault[] Faults = [Fault.Kill, Fault.Stop, Fault.Pause, Fault.Isolate];

    private PlayedKubernetes Server { get; set; } = null!;

    private KubernetesControl Control { get; set; } = null!;

    [SetUp]
    public async Task FindPod()
    {
        Server = new() { HasMesh = true };
        Server.Run("kafka-0");
        Control = Connect();
        await Control.FindAsync([Node], CancellationToken.None);
    }

    [TearDown]
    public void Disconnect()
    {
        Control.Dispose();
        Server.Dispose();
    }

    [TestCase("", "no process in it")]
    [TestCase("node.id=0 partition=kafkachaos-0badcafe-0", "no process in it")]
    [TestCase("cluster.id=production node.id=0 partition=kafkachaos-*", "node 0 of cluster production")]
    [TestCase("cluster.id=staging node.id=1 partition=kafkachaos-0badcafe-0", "node 1 of cluster staging")]
    [TestCase("cluster.id=staging node.id=0 node.id=1 partition=kafkachaos-0badcafe-0", "node 0 and 1 of")]
    [TestCase("cluster.id=staging node.id=0 partition=kafkachaos-0123abcd-0", "another cluster with the same id")]
    public void Pod_IsSomethingElse_GetsNoFault(string inside, string seen)
    {
        Server.Inside = _ => inside.Replace(' ', '\n');

        Assert.That(() => IdentifyAsync(Cluster), Throws.TypeOf<EnvironmentException>().With.Message.Contains(seen));
        AssertNoFaultIsPossible();
    }

    [Test]
    public async Task Pod_HasOnlyShownTheIds_GetsNoFault()
    {
        await IdentifyAsync(Cluster with { Topic = null });

        AssertNoFaultIsPossible();
    }

    [Test]
    public async Task Pod_WasReplaced_GetsNoFaultUntilItIsIdentifiedAgain()
    {
        await IdentifyAsync(Cluster);
        Server.Run("kafka-0");
        Server.Inside = _ => "";

        Assert.That(() => IdentifyAsync(Cluster), Throws.TypeOf<EnvironmentException>());
        AssertNoFaultIsPossible();

        Server.Inside = _ => "cluster.id=staging\nbroker.id=0\npartition=kafkachaos-0badcafe-2\n";
        await IdentifyAsync(Cluster);
        await DoAsync(Fault.Kill);
        Assert.That(Server.Changes, Does.Contain("delete kafka-0 after 1 s"));
    }

    [Test]
    public void Login_MayNotExec_IsToldTheRight()
    {
        Server.Denied.Add("get pods/exec");

        Assert.That(
            () => Control.FindAsync([Node], CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("kubectl auth can-i get pods --subresource=exec -n kafka"));
    }

    [Test]
    public async Task ZooKeeperPod_CountsTheRequestsToItsAddressOrNot_IsIdentifiedOnlyIfItDoes([Values] bool isSame)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var (received, ofTwin) = (100, 100);
        var server = Node with { Kind = NodeKind.ZooKeeper, Endpoint = listener.LocalEndpoint.ToString() };
        Server.SpecOf("kafka-0")!["containers"]![0]!["ports"] = JsonNode.Parse("""[{"containerPort":3888},{"containerPort":2181}]""");

        // The twin's first count fits between those of the other server.
        Server.Inside = _ => Srvr(isSame ? Interlocked.Increment(ref received) : ofTwin += 3);
        _ = AnswerAsync(listener, () => Srvr(Interlocked.Add(ref received, 2)));

        var identifying = Control.IdentifyAsync([server], Cluster, CancellationToken.None);
        await identifying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        Assert.That(identifying.Exception?.Message, isSame ? Is.Null : Does.Contain("doesn't count the requests"));
        Assert.That(Server.Forwarded, Is.EqualTo("2181"));
    }

    [Test]
    public async Task Pause_AContainerHasNoId_FreezesNothing()
    {
        using var api = Api();
        var pod = (await api.PodAsync("kafka-0", CancellationToken.None))!;
        pod.Status.ContainerStatuses.Add(new() { Name = "sidecar" });

        Assert.That(() => new PodFreezer(api, _ => "").FreezeAsync(Node, pod), Throws.Exception.With.Message.Contains("has no id"));
        Assert.That(Server.Changes, Is.Empty);
    }

    [Test]
    public async Task Heal_TheTeamsObjectsHaveOurNames_DeletesNothing()
    {
        Server.Run(Ours);
        Server.AddFault("podchaos", FaultOf("pod-failure", "5m"));
        Server.AddFault("networkchaos", FaultOf("delay", "24h"));

        await HealAsync(Fault.Heal, Fault.Resume, Fault.Start);

        Assert.That(Server.Changes, Is.Empty);
        Assert.That(() => Control.FindAsync([Node], CancellationToken.None), Throws.Exception.With.Message.Contains("needs the name"));
    }

    [TestCase(Fault.Kill, Fault.Start)]
    [TestCase(Fault.Pause, Fault.Resume)]
    [TestCase(Fault.Isolate, Fault.Heal)]
    public async Task Heal_ByAnotherProgram_DeletesWhatTheRunMade(Fault fault, Fault undo)
    {
        await IdentifyAsync(Cluster);
        await DoAsync(fault);

        await HealAsync(undo);

        Assert.That(Server.Changes, Has.One.StartsWith($"delete {Ours}"));
    }

    [Test]
    public async Task Heal_FreezerOfAnEarlierRelease_IsDeleted()
    {
        const string Script = """
            processes() { for file in $(grep -lE "$0" /proc/[0-9]*/cgroup 2>/dev/null); do file=${file%/cgroup}; \
            echo "${file#/proc/}"; done; }
            trap 'kill -CONT $(processes)' EXIT
            trap exit TERM
            kill -STOP $(processes) && echo >/tmp/frozen || exit
            sleep 86400 &
            wait
            """;
        Server.Run(Ours);
        var container = Server.SpecOf(Ours)!["containers"]![0]!;
        container["name"] = "freezer";
        container["command"] = new JsonArray("sh", "-c", Script.Replace("\\\n", "", StringComparison.Ordinal), "uid-1");

        await HealAsync(Fault.Resume);

        Assert.That(Server.Changes, Is.EqualTo((string[])[$"delete {Ours} after 60 s"]));
    }

    [Test]
    public async Task Heal_TheFaultHasExpired_LeavesThePodThatRunsAgain()
    {
        Server.AddFault("podchaos", FaultOf("pod-failure", "24h"));
        Server.Expire("kafka-0");

        await HealAsync(Fault.Start);

        Assert.That(Server.Changes, Is.EqualTo((string[])[$"delete {Ours}"]));
    }

    private static string FaultOf(string action, string duration) => $$"""
        { "metadata": { "name": "{{Ours}}" },
          "spec": { "action": "{{action}}", "mode": "all", "duration": "{{duration}}", "selector": { "pods": { "kafka": ["kafka-0"] } } } }
        """;

    private static string Srvr(int received) => $"Received: {received}\nSent: 7\nZxid: 0x100000002\nMode: follower\n";

    private static async Task AnswerAsync(TcpListener listener, Func<string> answer)
    {
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync();
            await client.GetStream().ReadExactlyAsync(new byte[4]);
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(answer()));
        }
    }

    private void AssertNoFaultIsPossible()
    {
        foreach (var fault in Faults)
        {
            Assert.That(() => DoAsync(fault), Throws.TypeOf<EnvironmentException>().With.Message.Contains("is not proved"));
        }

        Assert.That(Server.Changes, Is.Empty);
    }

    private KubernetesApi Api() => new(new(PlayedKubernetes.Place, null, null), new() { Host = Server.Address });

    private KubernetesControl Connect()
    {
        var api = Api();
        return new(api, new(api, ChaosMesh.Pods), new(api, ChaosMesh.Networks));
    }

    private Task IdentifyAsync(ClusterIdentity cluster) => Control.IdentifyAsync([Node], cluster, CancellationToken.None);

    private Task DoAsync(Fault fault) => fault == Fault.Isolate
        ? Control.Network!.CutAsync(Node, [])
        : Control.DoAsync(fault, Node, TimeSpan.FromMinutes(1), CancellationToken.None);

    private async Task HealAsync(params Fault[] undos)
    {
        using var healer = Connect();
        await healer.FindBrokenAsync([Node], CancellationToken.None);
        foreach (var undo in undos)
        {
            await healer.DoAsync(undo, Node, TimeSpan.FromMinutes(1), CancellationToken.None);
        }
    }
}
