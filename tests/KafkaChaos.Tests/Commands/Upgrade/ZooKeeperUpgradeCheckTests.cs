using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.TeamEnsemble;

namespace KafkaChaos.Tests.Commands;

/// <summary>Takes an ensemble's files through the import to what stands in the way of its upgrade.</summary>
internal sealed class ZooKeeperUpgradeCheckTests
{
    [TestCase("3.8.6", QuorumLogin)]
    [TestCase("3.4.14", QuorumLogin)]
    [TestCase("3.4.14", "electionAlg=0")]
    [TestCase("3.4.14", "maxSessionTimeout=3000")]
    [TestCase("3.6.4", "syncEnabled=yes")]
    [TestCase("3.6.4", "syncEnabled=true # as it was")]
    public void Obstacle_AfterItsPrintedFixInEitherFile_IsGone(string version, string lines)
    {
        var ensemble = new TeamEnsemble(lines) { Version = version, Files = [("zookeeper_jaas.conf", Jaas)] };
        var fix = Regex.Match(ensemble.Obstacles()[0].Do, @"^Set (\S+)=(\w+)").Groups;
        var inTopology = ensemble with
        {
            Edit = text => Regex.Replace(text, $"    {fix[1]}:.*\n", "")
                .Replace("  settings:\n", $"  settings:\n    {fix[1]}: {fix[2]}\n", StringComparison.Ordinal),
        };

        Assert.That(ensemble.InTheWay(), Is.EqualTo("MustChange zoo.cfg:9"));
        Assert.That((ensemble with { Lines = [lines, $"{fix[1]}={fix[2]}"] }).InTheWay(), Is.Empty);
        Assert.That(inTopology.InTheWay(), Is.Empty);
    }

    [TestCase("3.4.14", "3.9.4", "", ExpectedResult = "")]
    [TestCase("3.4.5", "3.9.4", "", ExpectedResult = "MustChange")]
    [TestCase(null, "3.9.5", "", ExpectedResult = "Unknown")]
    [TestCase("3.9.4", "3.10.0", "", ExpectedResult = "Unknown")]
    [TestCase("3.8.6", "3.9.4", QuorumLogin, ExpectedResult = "Unknown zoo.cfg:9")]
    [TestCase("3.8.6", "3.9.3", QuorumLogin, ExpectedResult = "")]
    [TestCase("3.6.4", "3.8.6", QuorumLogin, ExpectedResult = "")]
    [TestCase("3.8.6", "3.9.4", "quorum.auth.enableSasl=true", ExpectedResult = "")]
    [TestCase("3.5.10", "3.6.4", "multiAddress.enabled=true", ExpectedResult = "MustChange zoo.cfg:9")]
    [TestCase("3.4.14", "3.5.7", "server.1=0.0.0.0:2888:3888", ExpectedResult = "MustChange zoo.cfg:9")]
    [TestCase("3.4.14", "3.9.4", "electionAlg=${ALGORITHM}", ExpectedResult = "Unknown zoo.cfg:9")]
    [TestCase("3.8.6", "3.9.4", "authProvider.1=com.example.Ldap", ExpectedResult = "Unknown zoo.cfg:9")]
    [TestCase("3.8.6", "3.9.4", $"authProvider.1={ZooKeeperKeys.SaslProvider}", ExpectedResult = "")]
    public string Upgrade_WithSomeLines_HasThisInTheWay(string? from, string to, string lines) =>
        new TeamEnsemble(lines) { Version = from }.InTheWay(to);

    [TestCase("jaas.conf", "QuorumLearner {\n com.sun.security.auth.module.Krb5LoginModule required;\n};")]
    [TestCase("java.env", "SERVER_JVMFLAGS=-Dzookeeper.fips-mode=false")]
    public void QuorumLogin_WithKerberosOrWithoutFips_IsReady(string name, string text) =>
        Assert.That(new TeamEnsemble(QuorumLogin) { Files = [(name, text)] }.InTheWay(), Is.Empty);

    [TestCase("-Djava.security.auth.login.config=/etc/peers.conf", ExpectedResult = "MustChange zoo.cfg:9")]
    [TestCase("$JVMFLAGS -Dzookeeper.fips-mode=false", ExpectedResult = "")]
    [TestCase("-Dzookeeper.fips-mode=false $SITE_FLAGS", ExpectedResult = "Unknown")]
    public string QuorumLogin_WithSomeOptions_HasThisInTheWay(string options) =>
        new TeamEnsemble(QuorumLogin) { Files = [("java.env", $"JVMFLAGS=\"{options}\""), ("peers.conf", Jaas)] }
            .InTheWay();

    [TestCase("zookeeper.service", "[Service]\nEnvironment=\"JVMFLAGS=-Dzookeeper.forceSync=no\"")]
    [TestCase("zk.service", "[Service]\nExecStart=/usr/bin/java -Dzookeeper.forceSync=no Main")]
    [TestCase("zookeeper", "# Defaults\r\nJAVA_OPTS=\"-Dzookeeper.forceSync=no\"\r\n")]
    [TestCase("zookeeper-env.sh", "A=1\ntest -d /fast && JVMFLAGS=-Dzookeeper.forceSync=no")]
    public void Option_InAnotherStartFile_IsUnknownUntilJavaEnvHasIt(string name, string text)
    {
        var copy = ("java.env", "SERVER_JVMFLAGS=-Dzookeeper.forceSync=no");

        Assert.That(new TeamEnsemble { Files = [(name, text)] }.InTheWay(), Is.EqualTo($"Unknown {name}:2"));
        Assert.That(new TeamEnsemble { Files = [(name, text), copy] }.InTheWay(), Is.Empty);
    }

    [TestCase("kafka.service", "[Service]\nEnvironment=KAFKA_OPTS=-Djute.maxbuffer=4000000")]
    [TestCase("zookeeper", "# JAVA_OPTS=-Dzookeeper.forceSync=no\nJAVA_OPTS=-Dzookeeper.log.dir=/logs")]
    public void Option_OfBrokersOrLogs_IsNoDoubt(string name, string text) =>
        Assert.That(new TeamEnsemble { Files = [(name, text)] }.InTheWay(), Is.Empty);

    [TestCase("3.5.10", "3.9.4", $"serverCnxnFactory={ZooKeeperKeys.Netty}", "maxClientCnxns=0", "With Netty")]
    [TestCase("3.5.10", "3.9.4", "ssl.keyStore.password=x", "admin.enableServer=false", "their passwords")]
    [TestCase("3.5.6", "3.5.10", "secureClientPort=2281\nssl.clientAuth=none", "ssl.clientAuth=need", "lets clients")]
    public void Line_WithANewEffect_IsNamedUntilItsFix(string from, string to, string line, string fix, string words)
    {
        Assert.That(Told(line), Does.Contain(words));
        Assert.That(Told(line, fix), Does.Not.Contain(words));

        string Told(params string[] lines) =>
            string.Concat(new TeamEnsemble(lines) { Version = from }.Obstacles(to).Select(obstacle => obstacle.What));
    }

    [TestCase(true, "3.5.6", ExpectedResult = "ZOOKEEPER-3644")]
    [TestCase(true, "3.5.7", ExpectedResult = null)]
    [TestCase(false, "3.6.3", ExpectedResult = "ZOOKEEPER-3781")]
    [TestCase(false, "3.5.10", ExpectedResult = null)]
    public string? Upgrade_From34_NamesTheBugOfTheFirstSnapshot(bool isAlone, string to)
    {
        var three = new TeamEnsemble { Version = "3.4.14" };
        var compose = ("compose.yaml", "services:\n  zk:\n    image: zookeeper:3.4.14");
        var one = three with { HasConfiguration = false, Files = [compose] };
        return (isAlone ? one : three).Obstacles(to)
            .Find(obstacle => obstacle.Do.StartsWith("Go to 3.5.10", StringComparison.Ordinal))?.Source;
    }

    [Test]
    public void Import_KeyOfALaterRelease_SaysThatUpgradesDiffer() => Assert.That(
        new TeamEnsemble("fips-mode=false") { Version = "3.4.14" }.Imported(),
        Does.Contain("(upgrades go by original-settings), because ZooKeeper 3.4.14"));

    [Test]
    public void QuorumLogin_OfBitnamiAndFixedOnOneServer_IsStillInTheWay()
    {
        const string Image = "bitnami/zookeeper:3.8.4";
        const string Login = "ZOO_ENABLE_QUORUM_AUTH: 'yes'";
        const string Fixed = $"{Login}, JVMFLAGS: -Dzookeeper.fips-mode=false";

        Assert.That(Compose(Image, id => id == 1 ? Fixed : Login).InTheWay(), Does.StartWith("MustChange"));
        Assert.That(Compose(Image, _ => Fixed).InTheWay(), Is.Empty);
    }

    [Test]
    public void OfficialImage_From34_NamesHealthCheckAdminPortAndClientPort()
    {
        const string Agent = "SERVER_JVMFLAGS: '-javaagent:/opt/exporter.jar=8080:/opt/zk.yaml'";
        const string Fixes =
            "ZOO_4LW_COMMANDS_WHITELIST: 'srvr,ruok', ZOO_CFG_EXTRA: clientPort=2181 admin.enableServer=false";

        var before = Compose("zookeeper:3.4.14", _ => Agent).Obstacles().FindAll(obstacle => !obstacle.IsDetail);
        var after = Compose("zookeeper:3.4.14", _ => $"{Agent}, {Fixes}").Obstacles();

        Assert.That(string.Concat(before.Select(obstacle => obstacle.What)),
            Does.Match("send ruok.*8080, which you use.*ZOO_SERVERS"));
        Assert.That(before[1].Place, Is.EqualTo("compose.yaml:4, compose.yaml:8, compose.yaml:12"));
        Assert.That(after.Where(obstacle => !obstacle.IsDetail), Is.Empty);
    }

    [Test]
    public void Ensemble_OfWhichOnlyBrokersTell_IsUnknown() => Assert.That(
        ZooKeeperUpgradeChecks.Of(new TeamCluster().Topology(), "3.9.5").First().What, Does.Contain("did not see"));

    [TestCase("export SERVER_JVMFLAGS=\"-Xss1m \\\n  -Xmx2g -Dzookeeper.forceSync=no\"")]
    [TestCase("export SERVER_JVMFLAGS=\"-Xss1m \\\r\n  -Xmx2g -Dzookeeper.forceSync=no\"\r\n")]
    [TestCase("JVMFLAGS=-Xmx2g\nJVMFLAGS+=\" -Dzookeeper.forceSync=no\"\n# JVMFLAGS=-Dzookeeper.forceSync=yes")]
    [TestCase("JVMFLAGS=-Xmx2g\nFAST='-Dzookeeper.forceSync=no -Dzookeeper.tickTime=1'\nJVMFLAGS=\"$JVMFLAGS $FAST\"")]
    public void Import_OptionInJavaEnv_CountsAsInZooCfg(string script)
    {
        var ensemble = new TeamEnsemble { Files = [("java.env", script)] };
        var topology = ensemble.Topology();

        Assert.That(topology.ZooKeeper!.Settings["forceSync"], Is.EqualTo("no"));
        Assert.That(EnsembleSettings.Of(topology).Find("forceSync").Single().Place, Is.EqualTo("java.env:2"));
        Assert.That(ensemble.Imported(), Does.Match("heap: 2"));
    }

    [Test]
    public void Import_SecretsAndUnknownKeys_KeepsOnlyTheirNames()
    {
        string[] keys = ["DigestAuthenticationProvider.superDigest", "ssl.keyStore.password", "ssl.pin", "ldap.bind"];
        var options = string.Join(' ', keys.Select(key => $"-Dzookeeper.{key}={Password}"));
        var ensemble = new TeamEnsemble([.. keys.Select(key => $"{key}={Password}"), $"syncEnabled=true # {Password}"])
        {
            Files = [("java.env", $"JVMFLAGS=\"{options}\""), ("jaas.conf", Jaas)],
        };

        Assert.That(ensemble.Imported(), Does.Not.Contain(Password));
        Assert.That(ensemble.Topology().Original!.OfZooKeeper.Count(setting => setting.Value is null), Is.EqualTo(8));
        Assert.That(
            ensemble.Obstacles().Select(obstacle => obstacle.What), Has.One.Match("Not judged.*: ssl.pin, ldap.bind"));
    }

    private static TeamEnsemble Compose(string image, Func<int, string> variables)
    {
        const string Servers = "server.1=zk1:2888:3888 server.2=zk2:2888:3888 server.3=zk3:2888:3888";
        var services = Enumerable.Range(1, 3).Select(id => $$"""
              zk{{id}}:
                image: {{image}}
                environment: { ZOO_MY_ID: {{id}}, ZOO_SERVERS: "{{Servers}}", {{variables(id)}} }
                healthcheck: { test: "echo ruok | nc localhost 2181" }
            """);
        var text = string.Join('\n', services.Prepend("services:"));
        return new() { HasConfiguration = false, Version = null, Files = [("compose.yaml", text)] };
    }
}
