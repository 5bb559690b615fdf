using KafkaChaos.Importing;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>What is asked, what is assumed and said, and what is never copied.</summary>
public sealed class ImportTests
{
    private const string OneNode = "process.roles=broker,controller\nnode.id=1\n";
    private const string Secret = "hunter2";

    private static readonly (string, string) Three = ("compose.yaml", """
        services:
          kafka:
            image: apache/kafka:4.1.0
            deploy: { replicas: 3 }
            environment: { KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_DEFAULT_REPLICATION_FACTOR: 3, KAFKA_MIN_INSYNC_REPLICAS: 2 }
        """);

    [Test]
    public void WhoAnswersAllIsToldOfNoAssumption()
    {
        var found = Imported.Of(
            new ImportAnswers { Zones = ["kafka-1=east", "kafka-2=east", "kafka-3=west 2"], SameSite = ["none"],
            Topics = ["orders:12:3:2"], Machines = ["separate"] }, Three);
        Assert.That(found.Zones, Is.EqualTo((string[])["east: combined 2", "west 2: combined 1"]));
        Assert.That(found.Topology.Unknown, Is.Empty);
        Assert.That(found.Topology.Topics.Single(), Is.EqualTo(new TopicLayout("orders", 12, 3, 2)));
        Assert.That(found.Remarks, Is.Empty);
    }

    [Test]
    public void ZonesOfOneBuildingBecomeADomain()
    {
        var found = Imported.Of(new ImportAnswers { Zones = ["a", "b", "c"], SameSite = ["a,b"] }, Three);
        Assert.That(found.Topology.Zones, Is.EqualTo(new[] { new Zone("a", "a-b"), new Zone("b", "a-b"), new Zone("c", "c") }));
    }

    [Test]
    public void Import_WithOpenValues_AsksForEachOptionAndAssumesTheRest()
    {
        var asked = new List<string>();
        var withoutRelease = Three.Item2.Replace(":4.1.0", "", StringComparison.Ordinal);

        var found = Imported.Of(new ImportAnswers { Ask = question => asked.Add(question.Option) }, ("compose.yaml", withoutRelease));

        Assert.That(asked, Is.EqualTo(["--zones", "--version", "--topics", "--same-site"]));
        Assert.That(found.Topology.Unknown, Is.Not.Empty);
    }

    [TestCase("--zones", "the cluster has no such node; given kafka-7")]
    [TestCase("--same-site", "no node is in such a zone; given d")]
    [TestCase("--version", "no version; give one such as 3.9.2; given latest")]
    [TestCase("--topics", "expected NAME:PARTITIONS:REPLICAS:MIN_INSYNC, such as orders:12:3:2; given orders")]
    [TestCase("--zookeepers", "this cluster keeps its metadata in KRaft")]
    public void AWrongAnswerIsRefusedByItsOption(string option, string message)
    {
        var answers = option switch
        {
            "--zones" => new ImportAnswers { Zones = ["kafka-7=a"] },
            "--same-site" => new ImportAnswers { SameSite = ["a,d"] },
            "--version" => new ImportAnswers { Version = "latest" },
            "--topics" => new ImportAnswers { Topics = ["orders"] },
            _ => new ImportAnswers { ZooKeepers = 3 },
        };
        Assert.That(() => Imported.Of(answers, Three), Throws.Exception.Message.StartsWith($"{option}: {message}"));
    }

    [TestCase("compose.yaml", "services: { kafka: { image: 'apache/kafka:4.0.0', environment: { KAFKA_PROCESS_ROLES: 'broker,controller', KAFKA_SASL_JAAS_CONFIG: '{0}', KAFKA_SSL_KEYSTORE_PASSWORD: '{0}', KAFKA_MY_TOKEN: '{0}', KAFKA_NUM_PARTITIONS: '{0}', DB_PASSWORD: '{0}' } } }")]
    [TestCase("kafka.yaml", "{ apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: { name: x }, spec: { kafka: { replicas: 1, config: { ssl.truststore.password: '{0}', plugin.key: '{0}', listener.name.a.sasl.jaas.config: '{0}' } }, zookeeper: { replicas: 1, config: { ssl.keyStore.password: '{0}', DigestAuthenticationProvider.superDigest: '{0}' } } } }")]
    [TestCase("server.properties", OneNode + "password.encoder.secret={0}\nconfluent.license={0}\nanything={0}\n")]
    [TestCase("server.properties", OneNode + "super.users={0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:admin:{0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:admin # {0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:admin // {0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:CN=admin // {0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:CN=admin,password={0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:admin\\\nssl.key.password={0}\n")]
    [TestCase("server.properties", OneNode + "super.users=User:CN=admin\\\nconfluent.license={0}\n")]
    [TestCase("hosts.yml", "kafka_broker:\n  vars: { sasl_password: '{0}', kafka_version: '{0}', kafka_num_partitions: '{0}', kafka_broker_custom_properties: { ldap.java.naming.security.credentials: '{0}' } }\n  hosts: { k1: }")]
    [TestCase("values.yaml", "kraft: { enabled: true }\nsasl: { client: { passwords: '{0}' } }\nextraConfig: |\n  sasl.jaas.config={0}\n  num.partitions={0}\n")]
    public void NoPasswordIsCopied(string name, string text)
    {
        var found = Imported.Of((name, text.Replace("{0}", Secret, StringComparison.Ordinal)));
        Assert.That(string.Join('\n', found.Remarks.Append(found.Result.Text).Concat(found.Result.Problems.Select(problem => problem.ToString()))), Does.Not.Contain(Secret));
    }

    [TestCase("User:admin; User:kafka/east.example@EXAMPLE.COM;")]
    [TestCase("User:CN=*.example,OU=Data Platform, O=Shop,C=DE;User:ANONYMOUS")]
    public void SuperUsers_ThatAreOnlyNames_AreKept(string users) => Assert.That(
        Imported.Of(("server.properties", $"{OneNode}super.users={users}\n")).Result.Text, Does.Contain(users));

    [TestCase("values.yaml", "{{- if .Values.kafka }}\nkind: Kafka\n{{- end }}\n", "values.yaml:1:1: a template, and no YAML yet; render it first")]
    [TestCase("compose.yaml", "services:\n<<<<<<< HEAD\n  kafka: {}\n", "compose.yaml:3:")]
    [TestCase("main.tf", "resource \"aws_msk_cluster\" \"x\" {\n  kafka_version = \"3.5.1\"\n", "main.tf:3:1: not Terraform: a bracket above is never closed")]
    [TestCase("notes.yaml", "shopping: [milk, bread]\n", "no Kafka or ZooKeeper cluster is described here")]
    public void WhatCannotBeReadIsSaidWithItsPlace(string name, string text, string message) =>
        Assert.That(() => Imported.Read(new ImportAnswers(), (name, text)), Throws.Exception.Message.Contains(message).And.Message.Not.Contains("   at "));

    [TestCase("7.5.3", "3.5.2")]
    [TestCase("2.13-2.6.0", "2.6.0")]
    [TestCase("0.45.0-kafka-3.9.0", "3.9.0")]
    [TestCase("3.7.x.kraft", "3.7.2")]
    [TestCase("2.8.2.tiered", "2.8.2")]
    [TestCase("8.1.0", "4.1.2")]
    [TestCase("3.9", "3.9.2")]
    [TestCase("2.3.0-debian-9-r4", "2.3.0")]
    [TestCase("latest", null)]
    public void TagsNameReleases(string tag, string? kafka) => Assert.That(ReleaseNames.Kafka(tag)?.Version, Is.EqualTo(kafka));
}
