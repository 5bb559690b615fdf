using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

internal sealed class TeamNameTests
{
    private const string Region = "ap-northeast-";
    private const string LongSite = $"{Region}2a-{Region}2b";

    internal const string Named = """
        sites: { seoul: [ap-2a, ap-2b], busan: [ap-2c] }
        zones: { ap-2a: { zookeeper: 1, kafka: 2 }, ap-2b: { zookeeper: 1, kafka: 1 }, ap-2c: { zookeeper: 1, kafka: 1 } }
        names:
          ap-2a: { zookeeper: [team-zk1], kafka: [team-k1, team-k4] }
          ap-2b: { zookeeper: [team-zk2], kafka: [team-k2] }
          ap-2c: { zookeeper: [team-zk3], kafka: [team-k3] }
        zookeeper: { version: 3.8.4 }
        kafka: { version: 3.9.2, metadata: zookeeper }
        topics: { orders: { partitions: 1, replication: 3, min.insync.replicas: 2 } }

        """;

    [TestCase("k1.prod.example k2.prod.example k3.prod.example", "k1 k2 k3")]
    [TestCase("k1.seoul.example k1.busan.example k3.seoul.example", "k1.seoul k1.busan k3")]
    [TestCase("10.0.1.5 10.0.2.5 192.168.0.1", "10.0.1.5 10.0.2.5 192.168.0.1")]
    [TestCase("z1.example.test k2 k3", "z1-broker k2 k3", Description = "It runs ZooKeeper, too.")]
    [TestCase("east clients controller", "east-broker clients-broker controller")]
    [TestCase("kafka-east-1 k2 kafka-south-1", "kafka-east-1-broker k2 kafka-south-1")]
    [TestCase("Bus_1 bus-1 true", "Bus_1 bus-1-broker true")]
    public void Brokers_OfAnInventory_HaveTheShortestNamesThatTellThemApart(string hosts, string expected)
    {
        var topology = Inventory(hosts.Split(' '), ["none"]).Topology;

        var brokers = topology.Brokers.OrderBy(broker => broker.ExistingId).ToList();
        Assert.That(brokers.Select(broker => broker.Name), Is.EqualTo(expected.Split(' ')));
        Assert.That(brokers.Select(broker => broker.HostName), Is.EqualTo(["kafka-north-1", "kafka-east-1", "kafka-south-1"]));
    }

    [Test]
    public void Nodes_ThatOnlyAnOptionCounts_KeepTheirGeneratedNames()
    {
        var found = Imported.Of(Imported.ThreeSites with { Brokers = 4, Controllers = 3 }, ("compose.yaml", Commands.TeamRepository.Combined()));

        Assert.That(found.Topology.Nodes.Select(node => node.Name), Is.EquivalentTo(["bus1", "bus2", "bus3", "kafka-a-1"]));
    }

    [TestCase("", "bus-small-3")]
    [TestCase("status: { nodeIds: [7] }", "bus-small-7")]
    public void Pods_OfNodePools_EndWithTheirNodeIds(string status, string expected)
    {
        const string Head = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka";
        const string Label = "labels: { strimzi.io/cluster: bus }";
        var found = Imported.Of(Imported.ThreeSites, ("kafka.yaml", $$"""
            {{Head}}
            metadata: { name: bus }
            spec: { kafka: { version: 3.9.2 } }
            ---
            {{Head}}NodePool
            metadata: { name: small, {{Label}} }
            spec: { replicas: 1, roles: [broker] }
            {{status}}
            ---
            {{Head}}NodePool
            metadata: { name: dual, {{Label}} }
            spec: { replicas: 3, roles: [broker, controller] }
            """));

        Assert.That(found.Topology.Nodes.Select(node => node.Name), Is.EquivalentTo(["bus-dual-0", "bus-dual-1", "bus-dual-2", expected]));
    }

    [TestCase("kill: { node: kafka-ap-2a-2 }", "team-k4")]
    [TestCase("kill: { node: team-k4 }", "team-k4")]
    [TestCase("kill: { machine: kafka-ap-2a-2 }", "team-k4")]
    [TestCase("kill: { site: ap-2a-ap-2b }", "seoul")]
    public void Target_ByAnyName_IsReadAsTheOneThatOutputHas(string step, string expected)
    {
        var target = Read(Named, step).Required.Steps[0].Target;

        var names = target switch { Target.Nodes nodes => nodes.Names, Target.Machines all => all.Names, _ => ((Target.Domains)target!).Names };
        Assert.That(names, Is.EqualTo([expected]));
    }

    [Test]
    public void Topology_WithGeneratedNamesInItsOtherKeys_MeansTheSameNodes()
    {
        var text = Named.Replace("partitions: 1, replication: 3", "placement: [kafka-ap-2a-2 team-k2 kafka-ap-2c-1]", StringComparison.Ordinal)
            + "machines: { m1: [kafka-ap-2a-2, team-zk1] }\ndeployment: { nodes: { kafka-ap-2a-2: { id: 44 } } }\n"
            + "distance: { ap-2a-ap-2b-busan: 2ms }";

        var topology = ScenarioReader.ReadOwnTopology(text, "named.yaml").Topology!;

        Assert.That(topology.Topics[0].Placement![0], Is.EqualTo(["team-k4", "team-k2", "team-k3"]));
        Assert.That(topology.NodeNamed("team-k4"), Has.Property(nameof(Node.Zone)).EqualTo("ap-2a"));
        Assert.That((topology.NodeNamed("team-k4").Machine, topology.NodeNamed("team-k4").ExistingId), Is.EqualTo(("m1", 44)));
        Assert.That(topology.Distances.Single().One, Is.EqualTo("seoul"));
    }

    [TestCase("team-k1")]
    [TestCase("TEAM_K1")]
    [TestCase("kafka-ap-2b-1")]
    [TestCase("ap-2c")]
    [TestCase("'../x'")]
    [TestCase("'a;b'")]
    [TestCase("7")]
    public void Name_ThatCouldMeanSomethingElse_IsRefused(string name)
    {
        var read = ScenarioReader.ReadOwnTopology(Named.Replace("team-k3", name, StringComparison.Ordinal), "named.yaml");

        Assert.That(read.Problems.Where(problem => problem.Severity == Severity.Error).Select(problem => problem.Key), Has.Some.StartsWith("names"));
    }

    [TestCase(false)]
    [TestCase(true)]
    public void Configuration_OfAnyNode_HasNoNameOfTheTeam(bool isKRaft)
    {
        var text = !isKRaft ? Named : Named
            .Replace("zookeeper: { version: 3.8.4 }\n", "", StringComparison.Ordinal)
            .Replace("metadata: zookeeper", "metadata: kraft", StringComparison.Ordinal)
            .Replace("zookeeper:", "controllers:", StringComparison.Ordinal);
        var topology = Read(text, "kill: { node: team-k1 }").Required.Topology;
        var image = new NodeImage("image", "Kafka", ["-cp", "libs/*"], null);

        var files = topology.Nodes.Select(node => string.Concat(NodeConfiguration.Of(node, topology, image, "10.0.0.1").Files.Values)).ToList();

        Assert.That(files, Has.None.Contains("team-").And.All.Contains(isKRaft ? "controller-ap-2b-1:" : "zookeeper-ap-2b-1:"));
    }

    [Test]
    public void Error_OfANode_HasTheNamesOfTheTeam() => Assert.That(
        ExitError.Excerpt("no route to kafka-ap-2a-1:9092 or kafka-ap-2a-12", ScenarioReader.ReadOwnTopology(Named, "named.yaml").Topology!),
        Is.EqualTo("no route to team-k1:9092 or kafka-ap-2a-12"));

    [Test]
    public void SmallerCopy_OfANamedTopology_KeepsTheNamesOfItsNodes()
    {
        var read = Read(Named + "deployment: { nodes: { team-k1: { id: 11 }, team-k4: { id: 44 } } }\n", "kill: { node: team-k1 }");
        var whole = read.Required.Topology;
        var copy = whole with { Nodes = [.. whole.Nodes.Where(node => node.Name != "team-k4")] };

        var smaller = ScenarioVariant.OnCopy(read, copy, "A broker is left out.", idle: null);

        Assert.That(smaller.Problems, Is.Empty);
        Assert.That(smaller.Required.Topology.Nodes.Select(node => node.Name), Is.EqualTo(copy.Nodes.Select(node => node.Name)));
    }

    [Test]
    public void Move_ToAnotherHostInTheSamePlace_RehearsesItUnderAHostNameOfOurs()
    {
        var today = LayoutOf(Named + "deployment: { nodes: { team-k3: { host: team-k3.example.test } } }");
        var wanted = LayoutOf(Named.Replace("team-k3", "192.0.2.9", StringComparison.Ordinal) + "deployment: { nodes: { 192.0.2.9: { host: 192.0.2.9 } } }");

        var layout = MoveLayout.Of(today, wanted, new(today.Read(), wanted.Read()));
        var both = Read(YamlText.Of(layout), "kill: { node: team-k1 }").Required.Topology;

        Assert.That(
            both.Brokers.Where(broker => broker.Zone == "ap-2c").Select(broker => (broker.Name, broker.HostName, broker.IsSpare)),
            Is.EqualTo([("team-k3", "kafka-ap-2c-1", false), ("192.0.2.9", "kafka-ap-2c-1-new", true)]));

        static Layout LayoutOf(string text) => Layout.Read(new SourceFile("layout.yaml", text), out _)!;
    }

    [TestCase($"{Region}2a,{Region}2b", "2a-2b")]
    [TestCase($"seoul={Region}2a,{Region}2b", "seoul")]
    public void Site_OfAnImport_HasAShortName_AndLinesMayHaveItsOthers(string answer, string expected)
    {
        var topology = InSeoul(answer).Topology;

        Assert.That(topology.Zones.Select(zone => zone.Domain), Is.EqualTo([expected, expected, $"{Region}2c"]));
        foreach (var word in new[] { expected, "2a-2b", LongSite })
        {
            var line = new AcceptedHarm(Unit.Domain, word, PlaceHarm.Outage);
            Assert.That(line.IsLossOf(["z1", "z2", "k1", "k2"], topology), Is.True, word);
            Assert.That(line.IsLossOf(["z3", "k3"], topology), Is.False, word);
        }
    }

    [TestCase($"{Region}2c={Region}2a,{Region}2b")]
    [TestCase($"={Region}2a,{Region}2b")]
    [TestCase("seoul=")]
    [TestCase($"seoul={Region}2a seoul={Region}2b")]
    [TestCase($"{Region}2a,{Region}2b 2a-2b={Region}2c")]
    public void SiteName_ThatIsEmptyOrMeansOtherZones_IsRefused(string answers) =>
        Assert.That(() => InSeoul(answers.Split(' ')), Throws.TypeOf<ScenarioException>().With.Message.Contains("NAME=ZONES"));

    [TestCase("ap-northeast-2a ap-northeast-2b ap-northeast-2c", "ap-northeast-2a, 2b and 2c")]
    [TestCase("us-central1-a us-central1-f", "us-central1-a and f")]
    [TestCase("eu-west-1a eu-west-1b us-east-1a us-east-1b", "eu-west-1a, 1b, us-east-1a and 1b")]
    [TestCase("eu-west-1a eu-west-2a", "eu-west-1a and eu-west-2a")]
    [TestCase("germanywestcentral-1 germanywestcentral-2", "germanywestcentral-1 and 2")]
    [TestCase("hall-1 hall-2 a", "hall-1, hall-2 and a")]
    public void List_OfZones_DoesNotRepeatARegion(string zones, string expected) =>
        Assert.That(Names.Zones(zones.Split(' ')), Is.EqualTo(expected));

    private static Imported InSeoul(params string[] sites) =>
        Inventory(["k1", "k2", "k3"], sites, ("east", $"{Region}2b"), ("=north", $"={Region}2a"), ("south", $"{Region}2c"));

    private static Imported Inventory(string[] brokers, string[] sites, params (string Old, string New)[] zones)
    {
        var edits = brokers.Select((host, index) => ($"b{index + 1}.example.test", host)).Concat(zones).ToList();
        var files = RoleRepository.Files.Select(file => file.Name != RoleRepository.Hosts ? file
            : (file.Name, edits.Aggregate(file.Text, (text, edit) => text.Replace(edit.Item1, edit.Item2, StringComparison.Ordinal))));
        return Imported.OfFolder(new ImportAnswers { SameSite = sites }, [.. files]);
    }

    internal static ReadResult Read(string topology, string step) => ScenarioReader.ReadText(
        $"question: Does it survive?\ntopology:\n  {topology.Replace("\n", "\n  ", StringComparison.Ordinal)}\n"
        + $"load: {{ rate: 10/s }}\nsteps:\n  - {{ after: 1s, {step} }}\n",
        "named.yaml");
}
