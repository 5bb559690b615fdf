using System.Text.RegularExpressions;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>An edit that breaks a green cluster doesn't pass its gate, and a harmless one does.</summary>
internal sealed class PullRequestTests
{
    private const string Create = "kafka-topics.sh --bootstrap-server shop-kafka-bootstrap:9092 --create --topic refunds";
    private const string Vpc = "module \"vpc\" {\n  azs = ";
    private const string Eks = "module \"eks\" {\n  subnet_ids = module.vpc.private_subnets\n}\n";

    private static readonly ImportAnswers Plain = new() { SameSite = ["none"] };
    private static readonly ImportAnswers WithTopics = Plain with { Topics = ["carts:6:3:2"] };
    private static readonly (string, string) Carts = ("prod/carts.yaml", StrimziTopic("replicas: 3"));

    private static IEnumerable<TestCaseData> UnreadTexts =>
    [
        new("scripts/refunds.sh", $"kubectl apply -f - <<EOF\n{Refunds()}\nEOF"),
        new(".github/workflows/test.yml", $"steps:\n- run: |\n    kubectl apply -f - <<EOF\n{Indented(Refunds())}\n    EOF"),
        new("infra/topics.tf", $"resource \"kubectl_manifest\" \"a\" {{\n  yaml_body = <<EOF\n{Refunds()}\nEOF\n}}"),
        new("infra/local.tf", "locals {\n  a = { kind = \"KafkaTopic\", labels = { \"strimzi.io/cluster\" = var.name } }\n}"),
        new("prod/more.yaml", $"apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n{Indented(Refunds())}"),
        new("infra/index.ts", "make({ kind: 'KafkaTopic', labels: { 'strimzi.io/cluster': 'shop' }, replicas: 1 })"),
        new("dev-portal/templates/topic.yaml", Refunds("{{ .Values.replicas }}")),
        new("dev-portal/topic.yaml", Refunds("'{{ .Values.replicas }}'")),
        new("dev-portal/topics.sh", $"{Create} \\\n  --replication-factor 1"),
        new("dev-portal/topics.sh", $"{Create} --replication-factor $COPIES"),
        new("dev-portal/topics.sh", $"{Create} --replica-assignment 0"),
        new("dev-portal/topic.yaml", StrimziTopic("topicName: refunds", "'$CLUSTER'")
            .Replace("carts", "a", StringComparison.Ordinal)),
        new("dev-portal/topics.sh", Create),
        new("dev-portal/topics.sh",
            Create.Replace("bootstrap:", "tls-bootstrap.streams.svc.cluster.local:", StringComparison.Ordinal)),
        new("dev-portal/main.tf", "resource \"kafka_topic\" \"a\" {\n  replication_factor = 1\n}"),
        new("dev-portal/app.yml", "kafka: { servers: 'shop-kafka-bootstrap:9092', replication-factor: 1 }"),
        new("Setup.java", "admin(\"shop-kafka-bootstrap:9092\").add(new NewTopic(\"refunds\", 6, (short) 1));"),
    ];

    private static IEnumerable<TestCaseData> HarmlessTexts =>
    [
        new("docs/topics.md", Refunds()),
        new("bin/old.sh", Regex.Replace(Refunds(), "(?m)^", "# ")),
        new("bin/logs.sh", $"kubectl apply -f - <<EOF\n{Refunds().Replace("shop", "logs", StringComparison.Ordinal)}\nEOF"),
        new("staging/refunds.yaml", Refunds().Replace("streams", "trial", StringComparison.Ordinal)),
        new("dev-portal/topics.sh", $"{Create} --replication-factor 3"),
        new("bin/local.sh", "kafka-topics --bootstrap-server localhost:9092 --create --topic a --replication-factor 1"),
        new("bin/list.sh", "kafka-topics.sh --bootstrap-server shop-kafka-bootstrap:9092 --list"),
        new("prod/all.yaml", Refunds("3") + "\n---\nkind: CustomResourceDefinition\nspec: { names: { kind: KafkaTopic } }"),
        new("metrics.yaml", "groupVersionKind: { group: kafka.strimzi.io, kind: KafkaTopic }\npath: [spec, replicas]"),
        new("argo.yaml", "apiVersion: argoproj.io/v1\nkind: AppProject\nspec: { allowed: [{ kind: KafkaTopic }] }"),
    ];

    [TestCase("zk1:2181/kafka", 1)]
    [TestCase("zk1:2181,zk2:2181,zk3:2181/kafka", 0)]
    public void Broker_ThatNamesOnlyOneZooKeeper_IsUnconfirmed(string connect, int doubts)
    {
        var found = Of(
            ("zoo.cfg", "clientPort=2181\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888"),
            ("server.properties", $"broker.id=1\nzookeeper.connect={connect}"));

        Assert.That(found.Topology.Unconfirmed, Has.Exactly(doubts).Contains("names only one ZooKeeper"));
    }

    [TestCase("topics/local-delivery.yaml")]
    [TestCase("dev-portal/topic.yaml")]
    [TestCase("lab-test-results/topic.yaml")]
    [TestCase("services/vendor/topic.yaml")]
    [TestCase("topics/changelog.yaml")]
    [TestCase("topics/audit.log.yaml")]
    [TestCase(".k8s/topic.yaml")]
    [Slow]
    public void MustSurvive_TopicUnderAnyWord_IsRead(string path)
    {
        var namesake = ("dev/cluster.yaml", SpreadStrimzi());

        Assert.That(After(Plain, (path, Refunds())).Survival.Answer, Is.EqualTo(Answer.No));
        Assert.That(After(WithTopics, (path, Refunds())).Survival.Answer, Is.EqualTo(Answer.No));
        Assert.That(
            After(Plain with { Cluster = "prod" }, (path, Refunds()), namesake).Survival.Answer, Is.EqualTo(Answer.No));
        Assert.That(After(Plain, (path, Refunds("3"))).Survival.Reasons, Is.Empty);
    }

    [TestCaseSource(nameof(UnreadTexts))]
    [Slow]
    public void MustSurvive_TopicThatNoReaderTakes_IsNamedUntilItIsExcluded(string path, string text)
    {
        var given = After(WithTopics, (path, text));

        Assert.That(After(Plain, (path, text)).Survival.Answer, Is.EqualTo(Answer.Conditional));
        Assert.That(given.Survival.Answer, Is.Not.EqualTo(Answer.Yes));
        Assert.That(given.Remarks, Has.Some.Contains($"{path}:"));
        Assert.That(After(Plain with { Excluded = [path] }, (path, text)).Survival.Reasons, Is.Empty);
    }

    [TestCaseSource(nameof(HarmlessTexts))]
    public void MustSurvive_TextWithoutAWeakTopicOfTheCluster_Passes(string path, string text) =>
        Assert.That(After(Plain, (path, text)).Unconfirmed, Is.Empty);

    [TestCase("apps/overlays/dev/refunds.yaml", "notes.md", "none")]
    [TestCase("apps/staging/refunds.yaml", "apps/staging/kustomization.yaml", "resources: [refunds.yaml]")]
    [TestCase("topics/dev/refunds.yaml", "topics/prod/notes.md", "none")]
    [TestCase("staging/carts.yaml", "notes.md", "none")]
    [TestCase("dev/refunds.yaml", "dev/cluster.yaml", null)]
    [TestCase("topics-dev.yaml", "dev/cluster.yaml", null)]
    public void MustSurvive_TopicOfAnotherEnvironment_PassesAndNamesIt(string path, string other, string? text)
    {
        var found = After(Plain with { Cluster = "prod" }, (path, Refunds()), (other, text ?? SpreadStrimzi()));

        Assert.That(found.Survival.Verdict("it", Unit.Zone), Does.StartWith("it survives").And.Contain(path));
    }

    [Test]
    public void Exclude_PathThatDoesNotExist_IsRefused() => Assert.That(
        () => After(Plain with { Excluded = ["gone"] }), Throws.TypeOf<ScenarioException>().With.Message.Contains("gone"));

    [TestCase("1", Answer.No)]
    [TestCase("3", Answer.Yes)]
    public void Hint_TemplateOfATopic_IsToRenderItsChart(string replicas, Answer answer)
    {
        (string, string)[] files =
        [
            ("repo/cluster.yaml", SpreadStrimzi()),
            ("repo/chart/Chart.yaml", "name: refunds"),
            ("repo/chart/templates/topic.yaml", Refunds("{{ .Values.replicas }}")),
            ("rendered", $"---\n# Source: refunds/templates/topic.yaml\n{Refunds(replicas)}"),
        ];

        Assert.That(OfPaths(WithTopics, ["repo"], files).Result.Steps.For(Deciding.OfTopics, "--must-survive zone"),
            Does.Match(@"with helm template \S+/repo/chart \| kafkachaos plan \S+/repo - --must-survive zone$"));
        Assert.That(OfPaths(WithTopics, ["repo", "rendered"], files).Survival.Answer, Is.EqualTo(answer));
    }

    [TestCase(", labelSelector: .* } }(?= }])", "", "has no labelSelector")]
    [TestCase("minDomains: 3, ", "", "lacks minDomains: 3")]
    [TestCase("maxSkew: 1", "maxSkew: 3", "lacks maxSkew: 1")]
    [TestCase("DoNotSchedule", "ScheduleAnyway", "lacks DoNotSchedule")]
    [TestCase(@"name: shop-\w+", "cluster: shop", "also counts other pods")]
    public void Hint_RuleThatDoesNotCount_SaysWhyAndWhatReplacesIt(string pattern, string weaker, string why)
    {
        var hint = Of(WithTopics, ("cluster.yaml", Regex.Replace(SpreadStrimzi(), pattern, weaker))).Result.Next;

        Assert.That(hint, Does.Contain($"for shop-kafka, in place of cluster.yaml:12, which {why}"));
        Assert.That(hint, Does.Contain(ZoneSpread("kafka")).And.Contain(ZoneSpread("zookeeper")));
    }

    [Test]
    public void Hint_PodsWithoutRules_WorksAsPrinted(
        [Values(
            "kraft: { enabled: true }\ncontroller: { replicaCount: 3, <controller> }",
            "cp-kafka: { brokers: 3, <cp-kafka> }\ncp-zookeeper: { <cp-zookeeper> }",
            "kraft: { enabled: true }\nbrokerRackAssignment: aws-az\n"
                + "controller: { <controller> }\nbroker: { replicaCount: 3, <broker> }")]
        string values,
        [Values(Unit.Zone, Unit.Machine)] Unit unit)
    {
        var before = Of(WithTopics, ("values.yaml", Regex.Replace(values, "<.*>", "priorityClassName: high")));
        var rules = Regex.Matches(before.Result.Steps.For(before.SurvivalOf(unit).Unknown)!, "\n  for (.*)\n +(.*)");

        var edited = Regex.Replace(values, "<(.*)>", set => string.Join(", ", rules
            .Where(rule => rule.Groups[1].Value.Contains(set.Groups[1].Value, StringComparison.Ordinal))
            .Select(rule => rule.Groups[2].Value)));

        Assert.That(Of(WithTopics, ("values.yaml", edited)).SurvivalOf(unit).Reasons, Is.Empty, edited);
    }

    [Test]
    public void MustSurvive_ZonesOfAnOptionWithoutARule_SaysSo()
    {
        Assert.That(Of(ThreeSites, ("cluster.yaml", SpreadStrimzi())).Survival.Caveats, Is.Empty);
        Assert.That(Of(ThreeSites, Strimzi()).Survival.Verdict("it", Unit.Zone), Does.Contain("no rule spreads the pods"));
    }

    [TestCase(Vpc + "[ZONES]\n}")]
    [TestCase(Eks + Vpc + "local.azs\n}\nlocals { azs = slice(data.aws_availability_zones.all.names, 0, COUNT) }")]
    [TestCase(Eks + Vpc + "var.azs\n}\nvariable \"azs\" { default = [ZONES] }\nmodule \"db_vpc\" { azs = [1, 2, 3] }")]
    [TestCase("resource \"aws_subnet\" \"own\" {\n  count = COUNT\n  availability_zone = data.all.names[count.index]\n}\n"
        + "resource \"aws_eks_node_group\" \"all\" {\n  subnet_ids = aws_subnet.own[*].id\n}")]
    [TestCase("resource \"aws_subnet\" \"own\" {\n  for_each = toset([ZONES])\n  availability_zone = each.key\n}")]
    public void MustSurvive_NetworkOfTerraform_LimitsTheZones(string text)
    {
        Assert.That(With("2", "\"a\", \"b\"").Unconfirmed.Single(),
            Does.StartWith("infra/main.tf may keep some nodes in 2 zones"));
        Assert.That(With("3", "\"a\", \"b\", \"c\"").Unconfirmed, Is.Empty);

        Imported With(string count, string zones) =>
            After(OnlySites,
                ("infra/main.tf", Regex.Replace(text, "COUNT|ZONES", word => word.Value == "COUNT" ? count : zones)));
    }

    [Test]
    public void MustSurvive_SoundMsk_PassesAndNamesWhomItTrusts() => Assert.That(
        OfFolder(WithTopics, PlantedValueTests.Sound["MSK by Terraform"]).Survival.Verdict("it", Unit.Zone),
        Is.EqualTo("it survives the loss of any one zone. Amazon runs the voters, and is trusted to keep their quorum."));

    [TestCase("BROKERS=\"10 11 12\"", Answer.Yes)]
    [TestCase("BROKERS=0,1,2", Answer.Yes)]
    [TestCase("DRAINED_BROKERS=10", Answer.Yes)]
    [TestCase("BROKERS=1", Answer.Conditional)]
    public void MustSurvive_IdsOfBrokersInAScript_AreNoCount(string line, Answer answer) => Assert.That(
        After(Plain, ("check.sh", $"{line}\nkubectl apply -f prod/cluster.yaml")).Survival.Answer, Is.EqualTo(answer));

    [Test]
    public void Import_SettingsThatStrimziMakes_NameTheirLines()
    {
        var found = After(Plain);

        Assert.That(found.Result.Text, Does.Contain("PLAINTEXT\", at: \"prod/cluster.yaml:7\""));
        Assert.That(found.Result.Text, Does.Contain("AclAuthorizer\", at: \"prod/cluster.yaml:8\""));
    }

    [Test]
    public void Fill_VariablesThatNestOrDouble_StayExpressions()
    {
        var variables = new ComposeVariables(_ => null);
        variables.Add(new(".env", "B=x\n" + string.Concat(Enumerable.Repeat("B=$B$B\n", 60))));

        Assert.That(variables.Fill(Nested(10)), Is.EqualTo("1g"));
        Assert.That(variables.Fill(Nested(50_000)), Is.EqualTo(Expressions.Unknown));
        Assert.That(variables.ValueOf("B"), Does.StartWith(Expressions.Unknown));

        static string Nested(int depth) => $"{string.Concat(Enumerable.Repeat("${A:-", depth))}1g{new string('}', depth)}";
    }

    private static Imported After(ImportAnswers answers, params (string, string)[] added) =>
        OfFolder(answers, [("prod/cluster.yaml", SpreadStrimzi()), Carts, .. added]);

    private static string Indented(string text) => Regex.Replace(text, "(?m)^", "    ");

    private static string Refunds(string replicas = "1") => $$"""
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaTopic
        metadata: { name: refunds, namespace: streams, labels: { strimzi.io/cluster: shop } }
        spec:
          replicas: {{replicas}}
        """;
}
