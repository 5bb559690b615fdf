using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Services.ComposeProjects;

namespace KafkaChaos.Tests.Commands;

/// <summary>Which services of a file start, and what the user is told of that.</summary>
internal sealed class ServiceChoiceTests
{
    private const string Infrastructure = $$"""
        {{Broker}},
        "db": { "image": "postgres", "ports": [{ "target": 5432, "published": "5433" }] },
        "cache": { "image": "redis", "depends_on": { "seed": { "condition": "service_completed_successfully" } } },
        "seed": { "image": "busybox" },
        "topics": { "image": "apache/kafka", "command": ["sh", "/topics.sh"] },
        "ui": { "image": "provectuslabs/kafka-ui:latest", "privileged": true },
        "tools": { "image": "confluentinc/cp-kcat", "network_mode": "host" },
        "load": { "image": "redis", "profiles": ["test"] }
        """;

    [TestCase("""  "image": "apache/kafka", "command": ["sh", "/topics.sh"]""", true)]
    [TestCase("""  "image": "team/tools", "command": ["sh", "-c", "kafka-topics --topic a --create"]""", true)]
    [TestCase("""  "image": "redpandadata/redpanda", "command": ["topic", "create", "a"]""", true)]
    [TestCase("""  "image": "apache/kafka", "command": ["sleep", "infinity"]""", false)]
    [TestCase("""  "image": "confluentinc/cp-kafka-connect", "command": ["/etc/confluent/docker/run"]""", false)]
    [TestCase("""  "image": "team/other", "command": ["sh", "-c", "kafka-topics --list && serve"]""", false)]
    [TestCase("""  "image": "apache/kafka", "command": ["kafka-run-class.sh", "tools.TransactionalMessageCopier"]""", false)]
    [TestCase("""  "image": "apache/kafka", "command": ["kafka-run-class.sh", "tools.consumer.ConsoleConsumer"]""", false)]
    public void Service_ThatNobodyDependsOn_StartsOnlyIfItCreatesTopics(string other, bool isJob)
    {
        var project = Read($$""" "app": { "image": "app" }, "other": { {{other}} }, {{Broker}}""");

        Assert.That(NamesOf(project.Started), Is.EqualTo(isJob ? "app other" : "app"));
        Assert.That(NamesOf(project.SetUpJobs), Is.EqualTo(isJob ? "other" : ""));
        Assert.That(project.MereJobs, Is.EqualTo(project.SetUpJobs));
        Assert.That(NamesOf(project.Replaced), Is.EqualTo("kafka"));
        Assert.That(project.Databases, Is.Empty);
    }

    [Test]
    public void Services_ThatAreLeftOut_DoNotStartUnlessAnOptionNeedsThem()
    {
        var service = OnHost with { Without = ["seed", "topics", "db", "load"] };

        Assert.That(NamesOf(Read(Infrastructure, service).Started), Is.EqualTo("cache"));
        Assert.That(() => Read(Infrastructure, service with { OutputContainer = "db" }), Throws.TypeOf<EnvironmentException>());
    }

    [Test]
    public void Broker_WithItsOwnStartScript_IsKnownByItsAddress()
    {
        var project = Read("""
            "app": { "image": "app", "environment": { "BUS": "bus:29092" } },
            "bus": { "image": "apache/kafka", "command": ["/start.sh"] }
            """);

        Assert.That(NamesOf(project.Replaced), Is.EqualTo("bus"));
    }

    [TestCase("apache/kafka")]
    [TestCase("team/own-broker")]
    public void Services_ThatShareTheBrokersEnvFile_AreNoBrokers(string image)
    {
        const string Shared = """ "environment": { "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://bus:9092" } """;

        var project = Read($$"""
            "app": { "image": "app", "depends_on": { "db": {} }, {{Shared}} }, "db": { "image": "postgres", {{Shared}} },
            "bus": { "image": "{{image}}", {{Shared}} },
            "topics": { "image": "apache/kafka", "command": ["kafka-topics.sh", "--create"], {{Shared}} }
            """);

        Assert.That((NamesOf(project.Started), NamesOf(project.Replaced)), Is.EqualTo(("app db topics", "bus")));
    }

    [Test]
    public void Overview_OfACommandOnTheHost_NamesEveryServiceAndPort()
    {
        var project = new ServiceProject(OnHost with { OutputTopics = [] }, ModelOf(Infrastructure) with { Inactive = ["load"] });

        Assert.That(new ServiceOverview(project, LongOutage.Of(project)).Lines(), Is.EqualTo(
        [
            "Starts:   app (on your machine), db, cache, seed and the job topics",
            "Replaces: kafka, by the run's cluster",
            "Drops:    ui (a dashboard), tools (it could touch something outside the run), "
                + "load (its profile isn't active); --with NAME starts one",
            "Topics:   those that the job creates, with as many replicas as the others",
            "Ports:    Kafka at localhost:19092, db at localhost:5433",
            "Output:   the log of app, because no output is named",
            "Outage:   360s in long-outage, to outlast the default timeouts of librdkafka (300 s) and Java (120 s)",
        ]));
    }

    [TestCase("""  "image": "team/shop", "environment": { "BUS": "kafka:9092" }""", false)]
    [TestCase("""  "image": "team/shop", "depends_on": { "kafka": {} }""", false)]
    [TestCase("""  "image": "team/shop", "environment": { "SPRING_KAFKA_BOOTSTRAP_SERVERS": "x:1" }""", false)]
    [TestCase("""  "image": "team/prices" """, true)]
    [TestCase("""  "image": "debezium/connect", "depends_on": { "kafka": {} }""", true)]
    public void Service_BesideACommandOnTheHost_StartsOnlyIfItCanBeNoCopyOfThat(string other, bool starts)
    {
        var services = $$""" "other": { {{other}} }, {{Broker}}""";

        Assert.That(NamesOf(Read(services, OnHost).Started), Is.EqualTo(starts ? "other" : ""));
        Assert.That(NamesOf(Read(services, OnHost with { With = ["other"] }).Started), Is.EqualTo("other"));
    }

    [Test]
    public void Dashboard_ThatIsNamed_Starts() => Assert.That(
        NamesOf(Read(Infrastructure, OnHost with { With = ["ui"], Allowed = [ServiceConsent.Privileged] }).Started),
        Does.Contain("ui"));

    [TestCase(null, "db")]
    [TestCase("cache", "cache")]
    public void Databases_OfAnOutsideService_AreTheNamedOrThoseWithAPort(string? container, string databases) => Assert.That(
        NamesOf(Read(Infrastructure, OnHost with { OutputCommand = "ids", OutputContainer = container }).Databases),
        Is.EqualTo(databases));

    [TestCase(Infrastructure, "This file has only infrastructure.")]
    [TestCase(""" "api": { "image": "team/api" }, "db": { "image": "postgres" } """, "Did you mean api?")]
    public void Service_ThatTheFileLacks_GetsTheWaysToAddIt(string services, string hint)
    {
        var refusal = Assert.Throws<EnvironmentException>(() => Read(services))!;

        Assert.That(refusal.What, Is.EqualTo($"There is no service app. {hint}"));
        Assert.That(refusal.Remedy, Does.Contain("after --").And.Contain("--image").And.Contain("app: { build: ."));
    }

    [Test]
    public void Image_BesideAFile_FindsThePublishedPortsAndIsNotStartedByCompose()
    {
        var project = Read(
            $$"""{{Infrastructure}}, "web": { "image": "nginx", "depends_on": { "app": {} } }""", App with { Image = "app" });

        Assert.That(project.PortsForImage.Select(port => (port.Number, port.Target)), Is.EqualTo([(5433, 5432)]));
        Assert.That(new ExpectedAddresses(project).KafkaPorts, Is.EquivalentTo([9092, 19092]));
        Assert.That(Written(project).ToJsonString(), Does.Contain("\"web\"").And.Not.Contain("\"app\""));
    }

    [Test]
    public void Image_WhosePortAnotherServicePublishes_IsRefused() => Assert.That(
        () => Read(Infrastructure, App with { Image = "app", Input = new(null, "http://localhost:5433/") }),
        Throws.Exception.Message.Contains("db publishes it"));
}
