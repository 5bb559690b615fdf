using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>Clusters with two voters in zone a, and the layouts with one in each of three zones.</summary>
internal static class TeamLayouts
{
    public const string ZooKeeper = "zookeeper: { version: 3.9.4 }\nkafka: { version: 3.9.2, metadata: zookeeper }\n" + Topics;
    public const string KRaft = "kafka: { version: 4.3.1, metadata: kraft }\n" + Topics;

    private const string Topics = "topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }\n";

    /// <summary>The files in the folder <c>today</c>: a dynamic ensemble, a chroot, and brokers from 1001.</summary>
    public static Layout Imported()
    {
        var answers = new ImportAnswers
        {
            Zones = ["zk1=a", "zk2=b", "zk3=a"], SameSite = ["none"], Topics = ["orders:3:3:2"], Version = "3.9.2", ZooKeeperVersion = "3.9.4",
        };
        var folder = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Commands", "Move", "today");
        return Parse(Import.Read([folder], answers, _ => null).Text);
    }

    public static Layout Today(string software, string deployment = "") => Parse(
        $"zones: {{ a: {Zone(software, 2)}, b: {Zone(software, 1)} }}\n{software}deployment: {{ {deployment} }}");

    public static Layout Wanted(string software, string deployment = "") => Parse(
        $"zones: {{ a: {Zone(software, 1)}, b: {Zone(software, 1)}, c: {Zone(software, 1)} }}\n{software}deployment: {{ {deployment} }}");

    public static Layout Parse(string text) =>
        Layout.Read(new SourceFile("layout.yaml", text), out var problems) ?? throw new ScenarioException(problems);

    public static Runbook RunbookOf(Layout today, Layout wanted, VoterMethod? method = null) =>
        MovePlanner.Of("today", "wanted", new(today.Read(), wanted.Read()) { Method = method });

    public static List<string> LinesOf(IEnumerable<Instruction> instructions) =>
        [.. instructions.SelectMany(instruction => instruction.WithAllParts()).SelectMany(instruction => instruction.Lines)];

    public static IEnumerable<Instruction> Forward(Runbook runbook) =>
        runbook.Checks.Concat(runbook.Stages.SelectMany(stage => stage.Do.Concat(stage.Verify)));

    private static string Zone(string software, int count) =>
        $"{{ {(software == KRaft ? "controllers" : "zookeeper")}: {count}, kafka: {count} }}";
}
