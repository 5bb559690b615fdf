using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A run on three fake brokers with ZooKeeper, which has claimed the cluster and made its topic.</summary>
public abstract class HealingFixture
{
    private protected const string Run = "0badcafe";

    private protected const string Topic = "kafkachaos-0badcafe";

    private const string Text = """
        question: Does it live?
        topology:
          unknown: [voters]
          zones: { a: { kafka: [1] }, b: { kafka: [2] }, c: { kafka: [3] } }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { kafkachaos-0badcafe: { partitions: 1, replication: 3, min.insync.replicas: 2 } }
        load: { rate: 10/s, acks: all }
        steps: [{ after: 1s, kill: { node: kafka-1 } }]
        """;

    private readonly List<IAsyncDisposable> _opened = [];
    private Dictionary<string, string> _endpoints = [];

    private protected static Scenario Scenario { get; } = ScenarioReader.ReadWatched(Text, "test.yaml").Required;

    private protected string Folder { get; private set; } = "";

    private protected PaperControl Control { get; private set; } = null!;

    private protected FakeClusterAdmin Admin { get; private set; } = null!;

    private protected Recorder Recorder => _opened.OfType<Recorder>().Single();

    [SetUp]
    public void MakeCluster()
    {
        Folder = Directory.CreateTempSubdirectory("kafkachaos-").FullName;
        Control = new() { Faults = new HashSet<Fault> { Fault.Kill, Fault.Stop, Fault.Start, Fault.Pause, Fault.Resume } };
        _endpoints = Scenario.Topology.Nodes.ToDictionary(node => node.Name, node => Control.Run(node.Name));
        Admin = new(Scenario.Topology, _endpoints);
    }

    [TearDown]
    public async Task RemoveCluster()
    {
        foreach (var opened in _opened)
        {
            await opened.DisposeAsync();
        }

        _opened.Clear();
        Control.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private protected async Task<(RunningPlatform Platform, ICluster Cluster)> OpenAsync(HealingTimes? times = null)
    {
        var nodes = Scenario.Topology.Nodes
            .Select(node => new ControlledNode(node.Name, node.Kind, node.Id, "host", "kafka"))
            .ToList();
        var safeguards = new Safeguards(Admin, "test.yaml", Text) { Times = times ?? FakeClusterAdmin.Times };
        var options = new RunningOptions(Run, "127.0.0.1:1", _endpoints, safeguards) { Breaking = new(Control, nodes, 3) };
        var platform = new RunningPlatform(options, _ => { });
        _opened.AddRange([platform, new Recorder(Path.Combine(Folder, "history.jsonl"))]);
        var files = new PlatformFiles(Folder, Path.Combine(Folder, "watcher.log"));
        var cluster = await platform.OpenAsync(Scenario, files, Recorder, CancellationToken.None);
        await Admin.CreateAsync(new() { Name = Topic });
        return (platform, cluster);
    }

    /// <summary>Heals as another program does, from the journal alone.</summary>
    private protected async Task<bool> HealFromJournalAsync(HealingTimes? times = null)
    {
        using var journal = UndoJournal.TryOpen(Folder)!;
        foreach (var broken in journal.State.Broken.Values)
        {
            await new NodeHealer(broken.Node, Control, Admin, journal, times ?? FakeClusterAdmin.Times).HealAsync(_ => { });
        }

        await new RunTopics(journal, Admin, FakeClusterAdmin.Times).RemoveAsync();
        return journal.State.IsClosed;
    }
}
