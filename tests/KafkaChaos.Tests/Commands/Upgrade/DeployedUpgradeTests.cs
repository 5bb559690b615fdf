using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.UpgradeReadinessTests;

namespace KafkaChaos.Tests.Commands;

/// <summary>What images, volumes, charts and differences between nodes mean for an upgrade.</summary>
internal sealed class DeployedUpgradeTests
{
    private const string Apache = "image: 'apache/kafka:3.9.1'";
    private const string Protocol = "inter.broker.protocol.version=";

    [TestCase("3.5.9", "ZooKeeper 3.5.9 and 3.8.4")]
    [TestCase("latest", "ZooKeeper 3.8.4 and an unnamed release")]
    public void ZooKeepers_OnDifferentReleases_AreUnknown(string other, string mix)
    {
        var team = Ensemble("3.8.4", other);

        var plan = PlanOf(team, "zookeeper:3.9.4");

        Assert.That(plan.Readiness, Is.EqualTo(UpgradeReadiness.Unknown));
        Assert.That(TextOf(plan), Does.Contain(mix));
        Assert.That((team with { Version = "3.8.4" }).Rehearsal().Required.Topology.Rehearsal!.Missing,
            Has.One.EqualTo($"your mix of {mix}"));
    }

    [Test]
    public void Brokers_OnDifferentReleases_AreUnknown()
    {
        var (name, text) = TeamFiles.Compose(Apache);
        var mixed = string.Join("3.7.0", text.Split("3.9.1", 2));

        Assert.That(TextOf(PlanOf(Team((name, mixed)))), Does.Contain("run Kafka 3.7.0 and 3.9.1"));
    }

    [TestCase(Apache, "/data", ExpectedResult = FactNames.NoVolume)]
    [TestCase(Apache, "/var/lib/kafka/data/a", ExpectedResult = FactNames.AnonymousVolume)]
    [TestCase(Apache + ", volumes: ['a:/var/lib/kafka/data']", "", ExpectedResult = FactNames.NoVolume)]
    [TestCase(Apache + ", volumes: ['a:/data/:rw']", "/data/a", ExpectedResult = null)]
    [TestCase(Apache + ", volumes: [{ source: a, target: /data }]", "/data", ExpectedResult = null)]
    [TestCase(Apache + ", volumes: ['a:/data']", "/data,/data2", ExpectedResult = FactNames.NoVolume)]
    [TestCase(Apache + ", volumes: [/data]", "/data", ExpectedResult = FactNames.AnonymousVolume)]
    [TestCase(Apache + ", volumes_from: [disk]", "/data", ExpectedResult = FactNames.UnknownVolume)]
    [TestCase(Apache + ", tmpfs: /data", "/data", ExpectedResult = FactNames.NoDisk)]
    [TestCase("image: 'team/kafka:3.9.1'", "/data", ExpectedResult = FactNames.UnknownVolume)]
    public string? DataFolder_OfAService_HasThisRisk(string service, string folders)
    {
        var team = Team(TeamFiles.Compose(service, $", KAFKA_LOG_DIRS: '{folders}'"));

        var risk = team.Topology().Original!.Facts.FirstOrDefault(fact => fact.Value == "Kafka")?.Name;

        var isLost = risk is FactNames.NoVolume or FactNames.NoDisk;
        Assert.That(PlanOf(team).Readiness == UpgradeReadiness.NotReady, Is.EqualTo(isLost));
        return risk;
    }

    [TestCase("With 1 voter, ZooKeeper has no quorum")]
    [TestCase("With 1 voter, KRaft has no quorum")]
    [TestCase("1 new controller beside")]
    [TestCase("Add 1 broker and then give")]
    public void Migration_OfSingleNodes_Warns(string warning)
    {
        const string Services = """
            services:
              zookeeper: { image: "zookeeper:3.8.4" }
              kafka:
                image: confluentinc/cp-kafka:7.4.0
                environment: { KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1 }
            """;

        Assert.That(TextOf(PlanOf(Team(("compose.yaml", Services)), "4.3.1,zookeeper:3.9.4")), Does.Contain(warning));
    }

    [TestCase(2, "", "KRaft has no quorum", ExpectedResult = true)]
    [TestCase(3, "", "KRaft has no quorum", ExpectedResult = false)]
    [TestCase(3, "", "chart 32", ExpectedResult = true)]
    [TestCase(3, "kraftVersion: 0", "chart 32", ExpectedResult = false)]
    [Slow]
    public bool BitnamiChart_ToKafka4_Warns(int voters, string line, string warning) =>
        TextOf(PlanOf(Team(("values.yaml", $"kraft:\n  enabled: true\ncontroller:\n  replicaCount: {voters}\n{line}"))))
            .Contains(warning, StringComparison.Ordinal);

    [Test]
    public void OfficialImage_WithoutItsVariableForExtraLines_NeedsThePortInTheList() => Assert.That(
        Ensemble("3.4.14", "3.4.14").Obstacles("3.5.6").Single(Decides).Do, Does.Contain("in the same edit"));

    [TestCase("3.9.99", ExpectedResult = true)]
    [TestCase("zookeeper:3.9.99", ExpectedResult = true)]
    [TestCase("3.9.1", ExpectedResult = false)]
    [TestCase("7.9.5", ExpectedResult = false)]
    public bool Target_LaterThanItsLine_IsNotKnownToExist(string to) =>
        new TeamCluster { Version = "3.6.0" }.Plan(to).Answer[1].Contains("known to exist", StringComparison.Ordinal);

    [TestCase("3.4.11", "dataLogDir=/log", ExpectedResult = "MustChange zoo.cfg:9")]
    [TestCase("3.4.11", "dataLogDir=/data", ExpectedResult = "")]
    [TestCase("3.4.12", "dataLogDir=/log", ExpectedResult = "")]
    [TestCase("3.8.4", "ssl.context.supplier.class=com.example.Keys", ExpectedResult = "MustChange zoo.cfg:9")]
    public string Ensemble_WithALine_HasThisInTheWay(string version, string line) =>
        new TeamEnsemble(line) { Version = version }.InTheWay();

    [Test]
    public void Settings_OfKafkasAuthorizers_AreNotCalledUndeclared() => Assert.That(
        TextOf(new TeamCluster("super.users=User:a", "allow.everyone.if.no.acl.found=true").Plan()),
        Does.Not.Contain("declares"));

    [TestCase(Protocol + "2.8", "3.3", "3.3")]
    [TestCase("", "3.3", "3.6")]
    [TestCase("", "3.6", "3.6")]
    public void Protocol_ThatIsUneven_MustRiseToTheHighest(string ofOthers, string ofLast, string highest)
    {
        var team = new TeamCluster(ofOthers) { Version = "3.6.0", OnlyOnLast = Protocol + ofLast };

        Assert.That(team.Plan().Obstacles.Single(Decides).Do, Does.StartWith($"First set it to {highest} "));
        Assert.That(new RehearsedFiles(team.Topology(), _ => true).Missing, Has.One.Contains("has which inter.broker"));
    }

    private static TeamEnsemble Team((string, string) file) =>
        new() { Version = null, HasConfiguration = false, Files = [file] };

    private static TeamEnsemble Ensemble(string first, string others) =>
        Team(("compose.yaml", "services:\n" + TeamFiles.ForEachNode((id, _) => $"""
              z{id}:
                image: zookeeper:{(id == 1 ? first : others)}
                environment:
                  ZOO_MY_ID: {id}
                  ZOO_SERVERS: server.1=z1:2888:3888 server.2=z2:2888:3888 server.3=z3:2888:3888
                  ZOO_CFG_EXTRA: clientPort=2181

            """)));

    private static UpgradePlan PlanOf(TeamEnsemble team, string to = "4.3.1") =>
        UpgradePlan.Of("team", team.Topology(), to, UpgradePlatform.Kafka);
}
