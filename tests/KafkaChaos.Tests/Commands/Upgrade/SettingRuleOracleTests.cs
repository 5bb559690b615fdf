using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Generates whole files that one release takes, and holds the plan against a later release's KafkaConfig.</summary>
[SecondTier]
internal sealed class SettingRuleOracleTests
{
    private const string Accepted = "accepted";
    private const int Seed = 1;

    // Each key of Kafka's rules that are not about the order of two numbers.
    private static readonly string[] Lines =
    [
        "inter.broker.listener.name=VOTES", "inter.broker.listener.name=votes", "inter.broker.listener.name=PLAINTEXT",
        "inter.broker.listener.name=OTHER", "security.inter.broker.protocol=PLAINTEXT", "security.inter.broker.protocol=SSL",
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,VOTES:PLAINTEXT,OTHER:PLAINTEXT",
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,VOTES:SSL", "listener.security.protocol.map=PLAINTEXT:PLAINTEXT",
        "listeners=PLAINTEXT://0.0.0.0:9092", "listeners=VOTES://0.0.0.0:9093", "listeners=VOTES://:9093",
        "listeners=PLAINTEXT://:9092,VOTES://0.0.0.0:9093", "listeners=PLAINTEXT://:9092,OTHER://:9094",
        "advertised.listeners=PLAINTEXT://:9092", "advertised.listeners=PLAINTEXT://:9092,OTHER://:9094",
        "advertised.listeners=PLAINTEXT://:9092,VOTES://:9093", "advertised.listeners=VOTES://:9093",
        "controller.listener.names=VOTES", "controller.listener.names=VOTES,OTHER", "controller.listener.names=votes",
        "control.plane.listener.name=OTHER", "early.start.listeners=VOTES", "early.start.listeners=OTHER",
        "controller.quorum.auto.join.enable=true", "controller.quorum.bootstrap.servers=vote-east:9093",
        "controller.quorum.bootstrap.servers=vote-east", "node.id=5", "broker.id=5",
        "log.dirs=/one,/two", "log.dir=/three", "cordoned.log.dirs=/one", "cordoned.log.dirs=*", "cordoned.log.dirs=*,/one",
        "group.coordinator.rebalance.protocols=consumer", "group.coordinator.rebalance.protocols=classic,consumer",
        "group.coordinator.rebalance.protocols=classic,share", "group.share.assignors=simple,simple",
        "inter.broker.protocol.version=2.8", "log.message.format.version=2.8", "sasl.enabled.mechanisms=PLAIN",
        "max.connections.per.ip=0", "max.connections.per.ip.overrides=east:5", "offsets.topic.compression.codec=4",
        "log.local.retention.ms=1000", "log.retention.ms=10", "log.cleanup.policy=compact",
    ];

    // Each takes over a minute, so without --all there is one for each metadata mode.
    private static IEnumerable<string[]> Upgrades => ((string[][])
    [
        ["2.8.2", "3.9.2", "zookeeper"],
        ["3.9.2", "4.3.1", "combined"],
        ["2.8.2", "3.6.0", "zookeeper"],
        ["3.6.0", "3.9.2", "controller"],
        ["3.6.0", "4.4.0", "broker"],
        ["3.9.2", "4.3.1", "controller"],
        ["4.3.1", "4.4.0", "combined"],
    ]).Take(RandomCases.AreAll ? int.MaxValue : 2);

    [TestCaseSource(nameof(Upgrades))]
    public async Task Plan_ForFilesThatTheOldReleaseTakes_IsNotReadyIfTheNewOneRefusesThem(string from, string to, string role)
    {
        var random = new Random(Seed);
        var drawn = Additions(random).Select(lines => ClusterOf(role, lines) with { Version = from }).ToList();
        var running = drawn.Zip(await AskAsync(from, drawn)).Where(pair => pair.Second == Accepted)
            .Select(pair => pair.First).ToList();
        var answers = running.Zip(await AskAsync(to, running), (cluster, answer) => (Cluster: cluster, Answer: answer))
            .Where(pair => !pair.Answer.Contains("NoClassDefFoundError", StringComparison.Ordinal))
            .OrderBy(_ => random.Next())
            .ToLookup(pair => pair.Answer == Accepted);

        // A plan takes far longer than Kafka's answer, so each kind of refusal has only some.
        var refused = answers[false].GroupBy(pair => string.Concat(pair.Answer.Where(char.IsLetter)))
            .SelectMany(alike => alike.Take(3)).ToList();
        var missed = refused.Where(pair => !RefusalsOf(pair.Cluster, to).Any())
            .Select(pair => $"missed: {Describe(pair.Cluster)}: {pair.Answer}");
        var invented =
            from pair in answers[true].Take(150)
            from obstacle in RefusalsOf(pair.Cluster, to)
            select $"invented: {Describe(pair.Cluster)}: {obstacle.What}";
        var disagreements = missed.Concat(invented).ToList();

        await TestContext.Out.WriteLineAsync($"{running.Count} files ran, and {answers[false].Count()} were then refused.");
        Assert.That(disagreements, Is.Empty, string.Join('\n', disagreements));
        Assert.That(refused, Is.Not.Empty);
    }

    private static IEnumerable<UpgradeObstacle> RefusalsOf(TeamCluster cluster, string to) => cluster.Plan(to).Obstacles.Where(
        obstacle => obstacle.Urgency == UpgradeUrgency.MustChange
            && obstacle.What.Contains("doesn't start", StringComparison.Ordinal));

    private static string Describe(TeamCluster cluster) => string.Join(' ', cluster.Lines.Concat(cluster.OfControllers ?? []));

    private static TeamCluster ClusterOf(string role, string[] lines) => role switch
    {
        "zookeeper" => new(lines),
        "combined" => new(lines) { IsKRaft = true },
        "broker" => new(lines) { IsKRaft = true, OfControllers = [] },
        _ => new() { IsKRaft = true, OfControllers = lines },
    };

    // Every number is moved alone, and with a neighbor of the same name. The other lines meet in twos and threes.
    private static List<string[]> Additions(Random random)
    {
        var numbers = (
            from name in SettingTable.Brokers.Names
            let known = SettingTable.Brokers.Find(name)!
            where known.Kind is "int" or "long" or "short" && !name.EndsWith(".id", StringComparison.Ordinal)
            let usual = long.TryParse(known.Default, CultureInfo.InvariantCulture, out var stock) ? stock : 1000
            from value in (Int128[])[1, usual / 10, usual / 2, (Int128)usual * 2, (Int128)usual * 20, 50_000]
            let line = $"{name}={value}"
            where known.Expected($"{value}") is null
            select line).Distinct().ToList();
        var families = numbers.GroupBy(line => string.Join('.', line.Split('.').Take(2))).Select(family => family.ToArray());
        return
        [
            .. numbers.Concat(Lines).Select(line => new[] { line }),
            .. families.SelectMany(family => family.Select(line => new[] { line, family[random.Next(family.Length)] })),
            .. Lines.SelectMany((line, index) => Lines.Skip(index + 1).Select(other => new[] { line, other })),
            .. Enumerable.Range(0, 1000).Select(_ => random.GetItems(Lines, 3)),
        ];
    }

    /// <returns>For each cluster, the first refusal of one of its files.</returns>
    private static async Task<IEnumerable<string>> AskAsync(string release, List<TeamCluster> clusters)
    {
        var files = clusters.SelectMany(cluster => cluster.FileOfEachRole()).ToList();
        var input = string.Concat(files.Select(file => $"{string.Join('\t', file)}\n"));
        var answers = (await SettingOracleTests.RunOracleAsync(release, "files", input))
            .Where(line => line.StartsWith("file\t", StringComparison.Ordinal)).Select(line => line.Split('\t')[1]).ToList();
        Assert.That(answers, Has.Count.EqualTo(files.Count));
        return answers.Chunk(files.Count / clusters.Count)
            .Select(ofCluster => ofCluster.FirstOrDefault(answer => answer != Accepted, Accepted));
    }
}
