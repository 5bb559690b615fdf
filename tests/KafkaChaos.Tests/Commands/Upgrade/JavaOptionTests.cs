using System.Diagnostics;
using System.Text.RegularExpressions;
using KafkaChaos.Tests.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class JavaOptionTests
{
    [TestCase("KAFKA_OPTS=\"-server \\\n -XX:+UseConcMarkSweepGC\"", "4.3.1", UpgradeUrgency.MustChange)]
    [TestCase("KAFKA_OPTS=${EXTRA:--XX:MaxPermSize=48m}", "4.3.1", UpgradeUrgency.MustChange)]
    [TestCase("export KAFKA_OPTS='-server -d64'", "4.3.1", UpgradeUrgency.MustChange)]
    [TestCase("KAFKA_OPTS=-XX:+UseConcMarkSweepGC", "3.9.2", UpgradeUrgency.Unknown)]
    [TestCase("KAFKA_OPTS=-XX:-UseBiasedLocking", "4.3.1", UpgradeUrgency.Unknown)]
    [TestCase("KAFKA_OPTS=-XX:Unheard=hunter2", "4.3.1", UpgradeUrgency.Check)]
    [TestCase("KAFKA_OPTS=-XX:+UseG1GC -Dkey=hunter2\n# -XX:+UseParNewGC", "4.3.1", null)]
    [TestCase("KAFKA_OPTS=-XX:+IgnoreUnrecognizedVMOptions -XX:+UseParNewGC", "4.3.1", null)]
    [TestCase("KAFKA_CONNECT_OPTS=-XX:+UseParNewGC\nSERVER_JVMFLAGS=-XX:+UseParNewGC", "4.3.1", null)]
    [Slow]
    public void Option_InAScript_IsJudgedByItsName(string text, string to, UpgradeUrgency? urgency)
    {
        var team = UpgradeReadinessTests.With("kafka-env.sh", text);

        Assert.That(JavaChecks.OfKafka(team.Topology(), to).SingleOrDefault()?.Urgency, Is.EqualTo(urgency));
        Assert.That(team.Imported(), Does.Not.Contain("hunter2"));
    }

    [TestCase("""
        x-options: &options { KAFKA_JVM_PERFORMANCE_OPTS: -server -XX:+UseParNewGC }
        services:
          one: { image: "confluentinc/cp-zookeeper:6.2.4", environment: ["KAFKA_OPTS=-XX:+AggressiveOpts"] }
          two: { image: "confluentinc/cp-kafka:6.2.4", environment: { <<: *options, KAFKA_ZOOKEEPER_CONNECT: "one:2181" } }
          shop: { image: shop, environment: { JAVA_OPTS: "-XX:+PrintGCCause" } }
        """)]
    [TestCase("""
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        spec:
          kafka: { version: 3.9.0, replicas: 3, jvmOptions: { "-XX": { UseParNewGC: true } } }
          zookeeper: { replicas: 3, jvmOptions: { "-XX": { AggressiveOpts: true } } }
          cruiseControl: { jvmOptions: { "-XX": { PrintGCCause: true } } }
        """)]
    [TestCase("""
        image: { repository: bitnami/kafka, tag: 3.4.0 }
        replicaCount: 3
        extraEnvVars: [{ name: KAFKA_OPTS, value: "-XX:+UseParNewGC" }]
        zookeeper: { enabled: true, replicaCount: 3, jvmFlags: "-XX:+AggressiveOpts" }
        """)]
    public void Option_InAnyFormat_CountsForItsOwnProgram(string text)
    {
        var topology = Imported.Of(("kafka.yaml", text)).Topology;

        Assert.That(JavaChecks.OfKafka(topology, "4.3.1").Single().What, Does.Match(@"with \S+UseParNewGC\.$"));
        Assert.That(JavaChecks.OfZooKeeper(topology, "3.9.4").Single().What,
            Does.Match(@"with \S+AggressiveOpts, and Zoo"));
    }

    [Test]
    public void Ensemble_WithoutBrokers_HasItsOptionsAndUnreadFiles()
    {
        var topology = Imported.Of(
            ("zoo.cfg", "dataDir=/data\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888"),
            ("java.env", "SERVER_JVMFLAGS=\"-XX:+UseParNewGC -Djava.security.auth.login.config=/conf/jaas.conf\""),
            ("jaas.conf", "Server {\n  org.apache.zookeeper.server.auth.DigestLoginModule required user_a=\"b\";\n};"),
            ("notes.txt", "ticks are short")).Topology;

        Assert.That(ZooKeeperUpgradeChecks.Of(topology, "3.9.4").Select(found => found.What), Has.One.Contains("ParNew"));
        Assert.That(UpgradeDoubts.Unread(topology).Single().Place, Is.EqualTo("notes.txt"));
    }

    [Test]
    [SecondTier]
    public async Task Tables_AgainstThisMachinesJava_Agree()
    {
        var flags = await Process.RunAndCaptureTextAsync("sh", ["-c", "java -XX:+PrintFlagsInitial"]);
        var known = Regex.Matches(flags.StandardOutput, @"\w+(?= +:?=)").Select(flag => flag.Value).ToList();

        // Java 17 added this flag.
        if (!known.Contains("AsyncLogBufferSize"))
        {
            Assert.Ignore("This needs Java 17 or later.");
        }

        Assert.That(JavaChecks.Accepted.Except(known), Has.All.StartsWith("Unlock"));
        foreach (var name in JavaChecks.RefusedBy17)
        {
            var option = name switch { ['-', 'D', ..] => $"{name}=x", ['-', ..] => name, _ => $"-XX:+{name}" };
            var ended = await Process.RunAsync("java", [option, "-version"], silent: true);
            Assert.That((ended.ExitCode == 0, known.Contains(name)), Is.EqualTo((false, false)), name);
        }
    }
}
