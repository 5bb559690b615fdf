using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class SecurityConfigurationTests
{
    private const string Properties = "/kafkachaos/server.properties";

    private static readonly ClusterSecurity Scram = new("SASL_SSL", "SCRAM-SHA-512", Acls: true);

    private static readonly Topology KRaft = KRaftConfigurationTests.KRaft(
        new("kafka-a-1", NodeKind.Kafka, 1, "a"), KRaftConfigurationTests.Node("combined-a-1", 2, NodeRole.Combined), KRaftConfigurationTests.Node("controller-b-1", 3, NodeRole.Controller));

    private static readonly Topology ZooKeeper = new(
        [new("a", "a")], [new("zookeeper-a-1", NodeKind.ZooKeeper, 1, "a"), new("kafka-a-1", NodeKind.Kafka, 1, "a")],
        new("3.9.4", new Dictionary<string, string>()), new("3.9.2", MetadataMode.ZooKeeper, new Dictionary<string, string>()), []);

    [Test]
    public void ABrokerTakesOnlyWhoLogsIn()
    {
        var lines = Lines(ZooKeeper with { Security = Scram }, "kafka-a-1");
        Assert.That(lines, Is.SupersetOf((string[])
        [
            "listeners=SASL_SSL://0.0.0.0:9092", "advertised.listeners=SASL_SSL://10.1.2.3:9092", "inter.broker.listener.name=SASL_SSL", "sasl.enabled.mechanisms=SCRAM-SHA-512",
            "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512", "ssl.keystore.type=PEM", "ssl.client.auth=none", "authorizer.class.name=kafka.security.authorizer.AclAuthorizer", "super.users=User:CN=kafka-a-1;User:CN=combined-a-1;User:CN=controller-b-1;User:all_brokers;User:kafka_chaos",
        ]));
        Assert.That(lines, Has.None.Contains("PLAINTEXT"));
    }

    [Test]
    public void Key_OfAnOldKafka_ComesFromAProviderAndStaysSecret()
    {
        var topology = ZooKeeper with { Security = Scram };
        var image = NodeImage.Built(NodeKind.Kafka, "2.8.2");

        var made = NodeConfiguration.Of(topology.NodeNamed("kafka-a-1"), topology, image, "10.1.2.3", Logins(Scram));

        Assert.That(made.Files[Properties], Does.Contain("ssl.keystore.key=${keys:/kafkachaos/tls:key.pem}"));
        Assert.That(made.Files[Properties], Does.Not.Contain("ssl.keystore.location").And.Not.Contain("PRIVATE KEY"));
        Assert.That(made.Secrets["/kafkachaos/tls/key.pem"], Does.Contain("PRIVATE KEY"));
    }

    [Test]
    public void WithoutASaslMechanismTheCertificateIsTheLogin()
    {
        var lines = Lines(ZooKeeper with { Security = new("SSL", null, Acls: true) }, "kafka-a-1");
        Assert.That(lines, Is.SupersetOf((string[])["ssl.client.auth=required", "super.users=User:CN=kafka-a-1;User:CN=combined-a-1;User:CN=controller-b-1;User:CN=kafka_chaos"]));
        Assert.That(lines, Has.None.StartsWith("sasl."));
    }

    [Test]
    public void InKRaftNodesSpeakEncryptedToControllersThatKeepAnOpenPort()
    {
        var secured = KRaft with { Security = Scram };
        string[] common =
        [
            "controller.listener.names=QUORUM,CONTROLLER", "listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT,QUORUM:SSL", "listener.name.quorum.ssl.client.auth=required",
            "controller.quorum.voters=2@combined-a-1:9094,3@controller-b-1:9094", "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer", "ssl.keystore.type=PEM",
        ];
        Assert.That(Lines(secured, "kafka-a-1"), Is.SupersetOf(common.Append("listeners=SASL_SSL://0.0.0.0:9092")));
        Assert.That(Lines(secured, "controller-b-1"), Is.SupersetOf(common.Append("listeners=CONTROLLER://:9093,QUORUM://:9094")).And.Some.EndsWith("User:kafka_chaos;User:ANONYMOUS").And.None.StartsWith("sasl."));
        Assert.That(Of(secured, "controller-b-1").Secrets.Keys, Is.EquivalentTo((string[])["/kafkachaos/certificate.pem", "/kafkachaos/authority.pem"]));
    }

    [TestCase("SASL_SSL", "SCRAM-SHA-512", "controller-b-1", true)]
    [TestCase("SSL", null, "kafka-a-1", true)]
    [TestCase("SASL_PLAINTEXT", "PLAIN", "kafka-a-1", false)]
    public void ANodeWithAKeySpendsNoTimeOnLockingItInMemory(string protocol, string? mechanism, string node, bool hasKey) =>
        Assert.That(string.Join(' ', Of(KRaft with { Security = new(protocol, mechanism, Acls: false) }, node).Command).Contains("-Dkeystore.pkcs12.keyPbeIterationCount=1", StringComparison.Ordinal), Is.EqualTo(hasKey));

    [Test]
    public void WithoutEncryptionTheQuorumIsAsEver() =>
        Assert.That(Lines(KRaft with { Security = new("SASL_PLAINTEXT", "PLAIN", Acls: false) }, "controller-b-1"), Does.Contain("listeners=CONTROLLER://:9093").And.Contain("controller.listener.names=CONTROLLER").And.None.StartsWith("ssl."));

    [Test]
    public void WhileAClusterMigratesControllersLogInToBrokers()
    {
        var migrating = ZooKeeper with { Nodes = [.. ZooKeeper.Nodes, KRaftConfigurationTests.Node("controller-b-1", 3, NodeRole.Controller)], Zones = KRaft.Zones, Security = Scram };
        Assert.That(Lines(migrating, "controller-b-1"), Is.SupersetOf((string[])
        [
            "inter.broker.listener.name=SASL_SSL", "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512", "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer", "zookeeper.metadata.migration.enable=true",
        ]));
        var controller = Of(migrating, "controller-b-1");
        Assert.That(controller.Secrets, Does.ContainKey("/kafkachaos/logins.conf"));
        Assert.That(controller.First!.Command, Has.None.EqualTo("--add-scram"), "ZooKeeper has the users");
        Assert.That(Lines(migrating, "kafka-a-1"), Does.Contain("authorizer.class.name=kafka.security.authorizer.AclAuthorizer").And.None.StartsWith("controller.listener."));
    }

    [Test]
    public void ANewKRaftClusterHasItsUsersFromTheBeginning()
    {
        var logins = Logins(Scram);
        var secured = KRaft with { Security = Scram };
        var format = NodeConfiguration.Of(secured.NodeNamed("combined-a-1"), secured, Image, "10.1.2.3", logins).First!.Command;
        Assert.That(format.Where((_, place) => place > 0 && format[place - 1] == "--add-scram"), Is.EqualTo(logins.Passwords.Select(user => $"SCRAM-SHA-512=[name={user.Key},password={user.Value}]")));
        Assert.That(Of(KRaft with { Security = new("SASL_SSL", "PLAIN", Acls: false) }, "combined-a-1").First, Is.Null, "PLAIN keeps no users in the metadata");
    }

    [Test]
    public void ZooKeeperGetsItsUsersAsKafkaWritesThem()
    {
        var znodes = ZooKeeperUsers.Znodes("SCRAM-SHA-512", new Dictionary<string, string> { ["app"] = "secret" });
        Assert.That(znodes.Select(znode => znode.Path), Is.EqualTo((string[])["/config", "/config/users", "/config/users/app"]), "parents first");
        using var json = JsonDocument.Parse(znodes[^1].Data);
        Assert.That(json.RootElement.GetProperty("version").GetInt32(), Is.EqualTo(1));
        Assert.That(json.RootElement.GetProperty("config").GetProperty("SCRAM-SHA-512").GetString(), Does.StartWith("salt=").And.EndWith("iterations=4096"));
    }

    [TestCase("SSL", null)]
    [TestCase("SASL_PLAINTEXT", "PLAIN")]
    [TestCase("SASL_SSL", "SCRAM-SHA-256")]
    public void NoSecretIsInTheRunFolder(string protocol, string? mechanism)
    {
        var security = new ClusterSecurity(protocol, mechanism, Acls: true);
        var logins = Logins(security);
        var secured = ZooKeeper with { Security = security };
        var configuration = NodeConfiguration.Of(secured.NodeNamed("kafka-a-1"), secured, Image, "10.1.2.3", logins);
        var folder = Directory.CreateTempSubdirectory("kafkachaos-secrets-").FullName;
        try
        {
            configuration.WriteTo(folder, new());
            var kept = string.Concat(Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Select(File.ReadAllText));
            Assert.That(kept, Does.Contain($"{protocol}://"));
            Assert.That(logins.Passwords.Values.Where(kept.Contains).Append(kept.Contains("PRIVATE KEY", StringComparison.Ordinal) ? "a key" : null).OfType<string>(), Is.Empty);
            Assert.That(string.Concat(configuration.Entrypoint), Does.Contain(mechanism is null ? "PRIVATE KEY" : logins.Passwords["all_brokers"]), "the node has them");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [TestCase("SSL", null)]
    [TestCase("SASL_PLAINTEXT", "PLAIN")]
    [TestCase("SASL_SSL", "SCRAM-SHA-512")]
    public void KafkasToolsLogInAsKafkaChaosDoes(string protocol, string? mechanism)
    {
        var security = Logins(new(protocol, mechanism, Acls: false)).Access("kafka:9092").Security;
        var read = ClientProperties.Of(JavaProperties.Parse(JavaLogin.Text(security)));
        Assert.That(read.Where(setting => setting.Key is not ("ssl.truststore.type" or "ssl.keystore.type")), Is.EquivalentTo(security.Select(setting =>
            setting.Key == "security.protocol" ? KeyValuePair.Create(setting.Key, protocol) : setting)));
    }

    [Test]
    public void WithoutLoginsNoSecuredBrokerIsMade() =>
        Assert.That(() => NodeConfiguration.Of(KRaft.NodeNamed("kafka-a-1"), KRaft with { Security = Scram }, Image, "10.1.2.3"), Throws.InvalidOperationException);

    private static NodeImage Image { get; } = NodeImage.Built(NodeKind.Kafka, "3.9.2");

    private static ClusterLogins Logins(ClusterSecurity security) => new(security, KRaft.Nodes.Select(node => KeyValuePair.Create(node.Name, "10.1.2.3")));

    private static NodeConfiguration Of(Topology topology, string name) => NodeConfiguration.Of(topology.NodeNamed(name), topology, Image, "10.1.2.3", Logins(topology.Security!));

    private static string[] Lines(Topology topology, string name) => Of(topology, name).Files[Properties].Split('\n');
}
