using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Commands;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>Small repositories in <c>Pitfalls</c>, and files beside them, that invite a wrong answer.</summary>
internal sealed class PitfallTests
{
    private const string Gate = "kafkachaos plan . --same-site none --must-survive site";
    private const string Zones = $"{Gate} --zones a,b,c";
    private const string Topic = "--topics orders:6:3:2";
    private const string Three = "variable \"azs\" { default = [\"x\", \"y\", \"z\"] }\n";
    private const string Subnets = Three + "resource \"aws_subnet\" \"own\" {\n  for_each = toset(var.azs)\n}\n";
    private const string Network = Three + "module \"net\" {\n  source = \"./net\"\n  availability_zones = var.azs\n";

    [TestCase("ansible-template-is-not-enough", $"{Zones} {Topic} -v", 0, "server.properties.j2:3")]
    [TestCase("ansible-variable-that-nothing-uses", $"{Zones} --topics orders:6:3", 2, "these settings in server.properties.j2")]
    [TestCase("compose-file-renamed",
        $"kafkachaos init --cluster docker-compose.yaml --same-site none {Topic} --ci none; "
        + $"mv docker-compose.yaml compose.yaml; {TeamRepository.Gate} -v", 0, @"survives(?s:.*) compose\.yaml")]
    [TestCase("hint-names-a-refused-option", $"kafkachaos plan . --cluster production --controllers 3 {Topic}", 0, "KRaft is assumed")]
    [TestCase("render-hint-mixes-releases", "kafkachaos plan . --cluster production", 0, @"CHART -f \S*production.yaml \|")]
    [TestCase("own-topics-file", $"{Gate} {Topic}", 1, "config/topics.yaml")]
    [TestCase("password-in-an-error", "kafkachaos plan compose.yaml", 64, "above this alias; if it is a value .* in quotes")]
    [TestCase("pods-without-a-volume-are-ready", $"kafkachaos plan . {Topic} --to 3.9.2 --must-be-ready", 1, "Not ready")]
    [TestCase("strimzi-ephemeral-is-ready", "kafkachaos plan . --to 3.9.1 --must-be-ready", 1, "Not ready")]
    [TestCase("strimzi-in-terraform", "kafkachaos plan main.tf", 64, "^main.tf: Strimzi's resources in main.tf .* kubectl get")]
    [TestCase("strimzi-in-terraform", "kafkachaos plan shown.json", 64, "^shown.json: Strimzi's resources .* kubectl get")]
    [TestCase("topic-in-source-code", Zones, 0, "app/setup.py:5 are left out")]
    [TestCase("two-brokers-on-one-volume", $"{Gate} {Topic}", 1, @"\(compose.yaml:32, compose.yaml:47\), so they count as one")]
    [TestCase("two-brokers-on-one-volume", $"kafkachaos plan . {Topic} --to 3.9.2 --must-be-ready", 1, "same data folder")]
    [TestCase("voter-name-of-no-service", Zones, 2, "zk3")]
    [TestCase("ansible-template-is-not-enough", "kafkachaos plan . --to 3.9.2 --must-be-ready", 2, "Can't tell(?s:.*)--version")]
    [TestCase("ansible-template-is-not-enough", "kafkachaos plan . --to zookeeper:3.8.3 --format json", 0, "--zookeeper-version")]
    [SecondTier]
    public async Task Command_InARepository_HasThisAnswer(string folder, string command, int code, string pattern)
    {
        using var team = new TeamRepository();

        var (found, output) = await team.TryAsync($"cp -r \"$samples/../Pitfalls/{folder}/.\" .; {command}");

        Assert.That(found, Is.EqualTo(code), output);
        Assert.That(output, Does.Match(pattern));
    }

    [TestCase(Subnets, "[for subnet in aws_subnet.own : subnet.id]", ExpectedResult = true)]
    [TestCase(Subnets + "locals { ids = values(aws_subnet.own)[*].id }\n", "local.ids", ExpectedResult = true)]
    [TestCase(Subnets, "[for subnet in aws_subnet.own : subnet.id if subnet.public]", ExpectedResult = false)]
    [TestCase(Network + "}\n", "module.net.subnet_ids", ExpectedResult = true)]
    [TestCase(Network + "  subnet_ranges = [\"a\", \"b\"]\n}\n", "module.net.subnet_ids", ExpectedResult = false)]
    [TestCase(Three, "data.aws_subnets.some.ids", ExpectedResult = false)]
    public bool Msk_WithSixBrokers_HasKnownZonesOnlyIfItsSubnetsTellThem(string network, string subnets)
    {
        var cluster = "resource \"aws_msk_cluster\" \"shop\" {\n  number_of_broker_nodes = 6\n"
            + $"  broker_node_group_info {{\n    client_subnets = {subnets}\n  }}\n}}\n";

        var topology = Of(("main.tf", network + cluster)).Topology;

        return topology.Zones.Count == 3 && !topology.Unknown.Contains(Unit.Zone);
    }

    [Test]
    public void Inventory_WithAHugeRange_IsRefusedOnlyForNodesOfTheCluster()
    {
        Assert.That(
            () => Of(("hosts", "[kafka]\nkafka[1:3000000]\n")),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("kafka[1:3000000]: more than 2000 nodes"));
        Assert.That(Of(("hosts", "[web]\nweb[1:3000000]\n[kafka]\nkafka[1:3]\n")).Topology.Brokers.Count(), Is.EqualTo(3));
    }

    [Test]
    public void Manifest_AfterASchema_IsReadWithItsOwnLinesAndWithoutThatSchema()
    {
        const string Schema = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\n"
            + "metadata:\n  name: kafkas.kafka.strimzi.io\nspec:\n  never: [parsed\n\n  replicas: 1\n---\n";

        var found = Of(ThreeSites, ("all.yaml", Schema + TeamFiles.StrimziPool()));

        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(found.Result.Origins[Deciding.Minimum].Source, Is.EqualTo("all.yaml:14"));
    }

    [Test]
    public void Description_OfTooManyPartitions_IsRefusedWithoutReadingTheirLines()
    {
        const string Text = "Topic: a\tPartitionCount: 252000\tReplicationFactor: 1\tConfigs:\n\tTopic: a\tPartition: 0\tReplicas: 1";

        Assert.That(TopicDescriptions.LinesOf(Text)[1], Is.Empty);
        Assert.That(() => Of(("topics.txt", Text)), Throws.TypeOf<ScenarioException>().With.Message.Contains("252000 partitions"));
    }
}
