using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.NodeFactTests;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>A hint has only what works for the files. <c>HelmHintTests</c> follows those that need Helm.</summary>
internal sealed class HintTests
{
    private const string Install = "helm upgrade --install kafka bitnami/kafka -n";

    private const int MostRounds = 4;

    private static readonly ClusterInFormats Sound = new(3, "bus");

    // A user fills in the words in capitals.
    private static readonly (string Name, string Value)[] Blanks =
        [("NAME:PARTITIONS:REPLICAS:MIN_INSYNC", "orders:6:3:2"), ("NUMBER", "3"), ("VERSION", "3.9.2"), ("=ZONE", "=c")];

    private static readonly (string, string)[] Releases =
    [
        ("values/production.yaml", "kafka:\n  replicaCount: 3\n  heapOpts: -Xmx1g\nkraft: { enabled: true }\n"),
        ("values/tiny.yaml", "controller:\n  replicaCount: 1\nbroker:\n  replicaCount: 0\nkraft: { enabled: true }\n"),
        ("deploy-tiny.sh", $"{Install} tiny --values values/tiny.yaml\n"),
    ];

    [TestCase("", ExpectedResult = false)]
    [TestCase(" --values values/tiny.yaml", ExpectedResult = true)]
    public bool RenderCommand_HasFurtherValues_OnlyIfTheyAreOfTheSameRelease(string more)
    {
        var script = ("deploy.sh", $"{Install} production --values values/production.yaml{more}\n");
        var layer = ("values/tiny.yaml", $"kafka:\n  heapOpts: -Xmx256m\n{Releases[1].Item2}");

        var next = OfFolder(ThreeSites with { Cluster = "production" }, [.. Releases, layer, script]).Result.Next!;

        Assert.That(next, Does.Match("helm template .*production.yaml"));
        return next.Contains("tiny.yaml", StringComparison.Ordinal);
    }

    [Test]
    public void Options_ForAClusterOnZooKeeper_HaveNoControllers()
    {
        var production = (Releases[0].Item1, Releases[0].Item2.Replace("true", "false", StringComparison.Ordinal));

        var remarks = OfFolder(new(), [.. Releases, production]).Result.Remarks
            .Where(remark => remark.Text.Contains("0 KRaft voters", StringComparison.Ordinal));

        Assert.That(remarks.Select(remark => remark.Option), Is.Not.Empty.And.All.Null);
    }

    [TestCaseSource(nameof(OfOptions))]
    [SecondTier]
    public async Task Options_TypedAsPrinted_LeadToTheGatesAnswer(string wanted, string place, (string, string)[] files)
    {
        using var team = new TeamRepository().With(files);
        var command = $"kafkachaos plan . --must-survive {place}{(wanted == "--controllers" ? " --zones a,b,c" : "")}";
        var (code, output) = await team.TryAsync(command);
        for (var round = 0; code == 2 && round < MostRounds; round++)
        {
            var hint = Regex.Match(output, "(?m)^Next, .* with (--.*?)( or --.*)?$");
            Assert.That(hint.Success, $"{command}\n{output}");
            command += $" {hint.Groups[1].Value}";
            (code, output) = await team.TryAsync(Blanks.Aggregate(command, (text, blank) => Regex.Replace(text, blank.Name, blank.Value)));
        }

        Assert.That(command, Does.Contain(wanted));
        Assert.That(code, Is.AnyOf(0, 1), $"{command}\n{output}");
    }

    [TestCaseSource(nameof(OfChanges))]
    public void Change_MadeAsDescribed_LeadsToTheGatesAnswer(string hint, string pattern, string changed, (string Name, string Text)[] files)
    {
        var answers = files[0].Name == "pools.yaml" ? ThreeSites with { Zones = [] } : ThreeSites;
        var before = OfFolder(answers, files);
        var after = OfFolder(answers, [.. files.Select(file => (file.Name, Regex.Replace(file.Text, pattern, changed)))]);

        Assert.That(string.Join('\n', before.Result.Remarks.Select(remark => remark.Option)), Does.Contain(hint), string.Join('\n', before.Remarks));
        Assert.That(before.Survival.Answer, Is.Not.EqualTo(Answer.Yes));
        Assert.That(after.Survival.Answer, Is.EqualTo(Answer.Yes), string.Join('\n', after.Survival.Reasons.Concat(after.Unconfirmed)));
    }

    [Test]
    [SecondTier]
    public async Task Image_AddedAsTheRemarkSays_OutlastsInitAccept()
    {
        using var team = new TeamRepository().With(("values.yaml", TextOf(Sound, "Helm")));
        var said = await team.TypeAsync($"kafkachaos init {TeamRepository.Places} --topics orders:6:3:2 --ci none");
        var line = Regex.Match(said, "add (image: \\S+) under kafka").Groups[1].Value;
        await team.TypeAsync($"sed -i 's|^kafka:$|&\\n  {line}|' resilience/my-cluster.yaml");

        said = await team.TypeAsync("sed -i 's/replicaCount: 3/replicaCount: 5/' values.yaml; kafkachaos init --accept");

        var saved = ScenarioReader.ReadOwnTopology(team.TextOf("resilience/my-cluster.yaml"), "my-cluster.yaml").Topology!;
        Assert.That(saved.Brokers.Count(), Is.EqualTo(5));
        Assert.That(saved.Kafka!.TeamImage?.Name, Is.EqualTo("bitnami/kafka:3.8.1"));
        Assert.That(said, Does.Contain("keeps the image"));
    }

    [Test]
    [SecondTier]
    public async Task Plan_OfAPipeWhoseCommandFailed_SaysThatItIsEmpty()
    {
        using var repository = new TeamRepository();

        var (code, output) = await repository.TryAsync("true | kafkachaos plan - --same-site none");

        Assert.That((code, output.Trim()), Is.EqualTo((64, "-: the input is empty; see what the command before the pipe printed")));
    }

    private static IEnumerable<TestCaseData> OfOptions()
    {
        var compose = ("compose.yaml", TextOf(Sound, "Compose"));
        var withRacks = TextOf(Sound with { HasRacks = true }, "Compose");
        var pool = StrimziPool(ZoneSpread("kafka"), nodes: "$NODES");
        var separate = TextOf(Sound with { Quorum = NodeRole.Controller }, "Strimzi");
        var unclean = TextOf(Sound, "Compose").Replace("3.8.1", "latest", StringComparison.Ordinal)
            .Replace("'false'", "'true'", StringComparison.Ordinal);
        (string Wanted, string Place, (string, string)[] Files)[] cases =
        [
            ("--zones a,b,c", "zone", [compose]),
            ("=ZONE", "zone", [("compose.yaml", Regex.Replace(withRacks, ".*RACK: 'c'", ""))]),
            ("--same-site", "site", [compose]),
            ("--machines", "machine", [compose]),
            ("--topics", "zone", [("compose.yaml", withRacks)]),
            ("--cluster", "zone", [("eu/compose.yaml", withRacks), ("us/compose.yaml", withRacks)]),
            ("--acks", "zone", [compose, ("send.py", "Producer({'bootstrap.servers': 'bus-1:9092', 'acks': 1})")]),
            ("--version", "zone", [("compose.yaml", unclean)]),
            ("--brokers", "zone", [("kafka.yaml", pool)]),
            ("--zookeepers", "zone", [("kafka.yaml", Regex.Replace(SpreadStrimzi(), @"(zookeeper:\s+replicas:) 3", "$1 $$NODES"))]),
            ("--controllers", "zone", [("kafka.yaml", Regex.Replace(separate, @"3(\s+roles: .controller)", "$$NODES$1"))]),
        ];
        return cases.Select(hint => new TestCaseData(hint.Wanted, hint.Place, hint.Files).SetArgDisplayNames(hint.Wanted));
    }

    private static IEnumerable<TestCaseData> OfChanges()
    {
        const string Hosts = "zookeeper: { hosts: { m1: {}, m2: {}, m3: {} } }\nkafka: { hosts: { m1: {}, m2: {}, m3: {} } }\n";
        const string Template = "roles/kafka/templates/server.properties.j2";
        const string Safe = $"broker.id={{{{ id }}}}\nzookeeper.connect={{{{ all }}}}\n{Offsets}=3\n{Unclean}=false\n";
        const string Minimum = "min.insync.replicas=2\n";
        const string OnOneMachine = "[zookeeper]\nm[1:3]\n[kafka_broker]\nb1 broker_rack=a\n"
            + "b2 ansible_host=b1 broker_rack=b\nb3 broker_rack=c\n[all:vars]\nconfluent_package_version=7.8.0\n";
        const string Confluent = """
            apiVersion: platform.confluent.io/v1beta1
            kind: Zookeeper
            metadata: { name: keeper }
            spec: { replicas: 3 }
            ---
            apiVersion: platform.confluent.io/v1beta1
            kind: Kafka
            metadata: { name: bus }
            spec: { replicas: 3, dependencies: { zookeeper: { endpoint: "keeper:2181" } } }
            """;
        var compose = TextOf(Sound with { Quorum = NodeRole.Voter }, "Compose");
        var own = TextOf(Sound, "Compose").Replace("apache/kafka", "team/kafka", StringComparison.Ordinal);
        var rule = ZoneSpread("kafka");
        var observer = Hosts.Replace("m3: {} } }\nkafka", "m3: {}, m4: { observer: true } } }\nkafka", StringComparison.Ordinal);
        (string Hint, string Pattern, string Changed, (string, string)[] Files)[] cases =
        [
            ("a data folder of its own", @"(bus-\d)(:\n.*\n.*)'data:", "$1$2'$1:",
                [("compose.yaml", TextOf(Sound with { SharesDataFolder = true }, "Compose"))]),
            ("the name of its node", "other-1", "bus-1", [("compose.yaml", TextOf(Sound with { HasMisspelledVoter = true }, "Compose"))]),
            ("all ZooKeepers in zookeeper.connect", "0:2181'", "0:2181,bus-zookeeper-1:2181,bus-zookeeper-2:2181'",
                [("compose.yaml", Regex.Replace(compose, "0:2181,.*", "0:2181'"))]),
            ("these settings in your files", "# KAFKA", "KAFKA", [("compose.yaml", Regex.Replace(own, "KAFKA_MIN", "# $0"))]),
            ("these settings in server.properties.j2", "broker.id", $"{Minimum}broker.id", [("hosts.yml", Hosts), (Template, Safe)]),
            ("the server line as a variable", "observer: true", "zookeeper_properties: { server.4: 'm4:2888:3888:observer' }",
                [("hosts.yml", observer), (Template, Safe + Minimum)]),
            ("a machine for each", "b2 ansible_host=b1", "b2", [("hosts", OnOneMachine)]),
            ("configOverrides", "dependencies", "configOverrides: { server: [min.insync.replicas=2] }, dependencies", [("kafka.yaml", Confluent)]),
            ("the same rules in the template of each pool", "priorityClassName: high", rule,
                [("pools.yaml", StrimziPool("priorityClassName: high", kafka: $", template: {{ pod: {{ {rule} }} }}"))]),
        ];
        return cases.Select(change =>
            new TestCaseData(change.Hint, change.Pattern, change.Changed, change.Files).SetArgDisplayNames(change.Hint));
    }
}
