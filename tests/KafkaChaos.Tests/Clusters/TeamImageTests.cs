using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class TeamImageTests
{
    private const string Digest = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    [TestCase("kafka:3.9.2")]
    [TestCase("bitnami/kafka:3.9.2-debian-12-r4")]
    [TestCase("registry.example.com:5000/platform/kafka:stable")]
    [TestCase($"registry.example.com:5000/kafka@{Digest}")]
    [TestCase($"team/kafka:3.9.2@{Digest}")]
    public void Image_ByTagOrDigest_IsTheImageOfTheFirstRelease(string name)
    {
        var topology = Read($"version: 3.9.2, image: '{name}'").Scenario!.Topology;

        Assert.That(TeamImage.Of(topology, new(NodeKind.Kafka, "3.9.2"))?.Name, Is.EqualTo(name));
        Assert.That(TeamImage.Of(topology, new(NodeKind.Kafka, "4.3.1")), Is.Null);
    }

    [Test]
    public void Image_WithVersionInItsTag_ServesEveryRelease()
    {
        const string image = "{ name: 'team/kafka:{version}-7', java: /jdk/bin/java, jars: [/app/], env: { A: b } }";
        var topology = Read($"version: 3.9.2, image: {image}").Scenario!.Topology;

        var later = TeamImage.Of(topology, new(NodeKind.Kafka, "4.3.1"))!;

        Assert.That((later.Name, later.Java), Is.EqualTo(("team/kafka:4.3.1-7", "/jdk/bin/java")));
        Assert.That((later.Jars.Single(), later.Environment["A"].Reveal()), Is.EqualTo(("/app", "b")));
    }

    [TestCase("version: 7.9.2")]
    [TestCase("version: 7.9.2, image: confluent")]
    public void Version_OfConfluentPlatform_RunsFromConfluentsImage(string software)
    {
        var topology = Read(software).Scenario!.Topology;

        Assert.That(TeamImage.Of(topology, topology.Releases.Single())?.Name, Is.EqualTo("confluentinc/cp-kafka:7.9.2"));
    }

    [Test]
    public void Java_OfAnImageThatOthersBuilt_DoesNotReadItsCgroups() => Assert.That(
        NodeConfiguration.Java(new NodeImage("confluentinc/cp-kafka:7.3.0", "Kafka", [], Archive: null), []),
        Has.Member("-XX:-UseContainerSupport"));

    [TestCase("team/kafka", "with its tag or digest")]
    [TestCase("'team/kafka:1; reboot'", "with its tag or digest")]
    [TestCase("{ name: 'a:1', java: '/x/$(id)/java' }", "ends in /java")]
    [TestCase("{ name: 'a:1', jars: ['/a b'] }", "a folder such as")]
    [TestCase("{ java: /bin/java }", "image.name: missing")]
    public void Image_Malformed_IsRefused(string image, string expected) =>
        Assert.That(Read($"version: 3.9.2, image: {image}").Problems.Single().ToString(), Does.Contain(expected));

    [TestCase("team/kafka:1", "mirror.example.com/hub/team/kafka:1")]
    [TestCase("kafka:1", "mirror.example.com/hub/kafka:1")]
    [TestCase("quay.io/strimzi/kafka:1", "quay.io/strimzi/kafka:1")]
    [TestCase("localhost/kafka:1", "localhost/kafka:1")]
    public void Mirror_ImageNamesItsRegistry_IsNotUsed(string name, string expected) =>
        Assert.That(ImageMirror.Parse("mirror.example.com/hub").Serving(name), Is.EqualTo(expected));

    [TestCase(NodeKind.Kafka, "3.9.2", "/opt/kafka/libs/kafka_2.13-3.9.2.jar", "/opt/kafka/libs/*")]
    [TestCase(NodeKind.Kafka, "3.7.0", "/opt/kafka/libs/kafka_2.13-3.7.0.redhat-00004.jar", "/opt/kafka/libs/*")]
    [TestCase(NodeKind.Kafka, "3.5.2", "/usr/share/java/kafka/kafka_2.13-7.5.1-ccs.jar", "/usr/share/java/kafka/*")]
    [TestCase(NodeKind.ZooKeeper, "7.5.1", "/usr/share/java/kafka/zookeeper-3.6.4.jar", "/usr/share/java/kafka/*")]
    [TestCase(NodeKind.ZooKeeper, "3.4.14", "/zk/zookeeper-3.4.14.jar", "/zk/*:/zk/lib/*")]
    public void Describe_VendorsLayout_GivesItsClassPathAndJava(NodeKind kind, string version, string jar, string expected)
    {
        var output = $"path /bin\njava /jdk/bin/java\njar {jar[..^4]}-test.jar\njar {jar}\n";

        var image = TeamImageSource.Describe(new(kind, version), new("team/a:1"), ImageContents.Parse(output), "");

        Assert.That(string.Join(' ', image.ClassPath), Is.EqualTo($"-cp {expected}"));
        Assert.That(image.Environment["PATH"], Is.EqualTo("/jdk/bin:/bin"));
    }

    [TestCase("jar /l/kafka_2.13-3.9.2.jar", "java: /opt/jdk/bin/java")]
    [TestCase("java /bin/java", "jars: [/app/libs]")]
    [TestCase("missing grep\njava /bin/java\njar /l/kafka_2.13-3.9.2.jar", "add grep to the image")]
    [TestCase("java /bin/java\njar /l/kafka_2.13-3.9.0.jar", "set the version to 3.9.0")]
    [TestCase("java /bin/java\njar /l/kafka_2.13-7.5.1-ccs.jar", "set the version to 7.5.1")]
    public void Describe_ImageCannotRunTheRelease_SaysWhatToDo(string output, string expected)
    {
        var refusal = Assert.Throws<EnvironmentException>(() =>
            TeamImageSource.Describe(new(NodeKind.Kafka, "3.9.2"), new("team/a:1"), ImageContents.Parse(output), ""));

        Assert.That(refusal.Remedy, Does.Contain(expected));
    }

    [TestCase("3.4.14", "/zookeeper-3.4.14/*:/zookeeper-3.4.14/lib/*")]
    [TestCase("3.5.10", "/apache-zookeeper-3.5.10-bin/lib/*")]
    public void OfficialZooKeeper_OfAnyRelease_HasItsOwnClassPath(string version, string expected) =>
        Assert.That(NodeImage.Official(NodeKind.ZooKeeper, version).ClassPath[^1], Is.EqualTo(expected));

    private static ReadResult Read(string software) => ScenarioReader.ReadText(
        $$"""
        question: Does it run?
        topology:
          zones: { east: { combined: 1 } }
          kafka: { metadata: kraft, {{software}} }
          topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        load: { rate: 10/s }
        steps: [ { after: 1s, restart: { zone: east } } ]
        """,
        "own-image.yaml");
}
