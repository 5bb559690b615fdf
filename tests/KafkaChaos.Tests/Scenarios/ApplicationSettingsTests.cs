using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>Clients' settings as Spring Boot and .NET applications have them.</summary>
public sealed class ApplicationSettingsTests
{
    private const string Profiles = """
        spring.kafka.producer: { acks: all, retries: 5 }
        ---
        spring: { config.activate.on-profile: "fast | test", kafka.producer.acks: 1 }
        """;

    private const string Producers = "spring: { kafka: { producer: { acks: 1 } } }\naudit: { producer: { acks: all } }";

    private string _folder = "";

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-application-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("application.properties", """
        spring.kafka.producer.acks=${SHOP_ACKS_UNSET:${usual}}
        usual=1
        spring.kafka.producer.batch-size=32KB
        spring.kafka.producer.properties[request.timeout.ms]=8000
        spring.kafka.properties.request.timeout.ms=1
        spring.kafka.consumer.properties.request.timeout.ms=2
        spring.kafka.properties.sasl.jaas.config=hunter2
        """, "java Leader batch.size=32768 request.timeout.ms=8000")]
    [TestCase("application.yml", "version: @version@\nspring.kafka.producer: { properties: { acks: 1 }, acks: all }\nhttp.retries: 2", "java Leader")]
    [TestCase("application.yml#fast", Profiles, "java Leader retries=5")]
    [TestCase("application.yml#default", Profiles, "java All retries=5")]
    [TestCase("application.yml#spring.kafka.producer", Producers, "java Leader")]
    [TestCase("application.yml",
        "spring.kafka.producer.acks: 1\n---\nspring: { profiles: live, kafka.bootstrap-servers: k }", "java Leader")]
    [TestCase("appsettings.json", """
        { // The consumer's settings are not the producer's.
          "Kafka": { "SaslPassword": "hunter2", "SocketTimeoutMs": 9000, "Consumer": { "SocketTimeoutMs": 20 },
            "Producer": { "Acks": "Leader", "EnableIdempotence": false, "CompressionType": "Lz4", } } }
        """, "librdkafka Leader compression.type=lz4 socket.timeout.ms=9000")]
    [TestCase("appsettings.json", """{ "Bus": { "BootstrapServers": "k", "AcksSetting": "Leader" } }""", "librdkafka Leader")]
    [TestCase(
        "client.properties", "sasl.mechanisms=PLAIN\nsasl.password=hunter2\nlinger.ms=10", "librdkafka All linger.ms=10")]
    public void Config_OfAnApplication_BecomesItsProducer(string config, string text, string expected)
    {
        var read = Read(config, text);

        Assert.That(Describe(read), Is.EqualTo(expected));
        Assert.That(read.Text + string.Concat(read.Problems), Does.Not.Contain("hunter2"));
    }

    [TestCase("application.yml", Profiles, "application.yml#fast")]
    [TestCase("application.yml", Producers, "application.yml#audit.producer")]
    [TestCase("application.yml#fsat", Profiles, "no such profile")]
    [TestCase("application.yml", "spring.kafka.producer.acks: ${SHOP_ACKS_UNSET}", "leaves acks to a variable")]
    [TestCase("application.yml", "spring.cloud.stream.kafka.binder.configuration.retries: 1", "or to its framework")]
    [TestCase("appsettings.json", "{\n\"Acks\": }", "appsettings.json:2:9: not JSON")]
    public void Config_ThatLeavesTheProducerOpen_AsksForIt(string config, string text, string message)
    {
        var read = Read(config, text);

        Assert.That(read.Scenario, Is.Null);
        Assert.That(read.Problems.Single().ToString(), Does.Contain(message));
    }

    [Test]
    public void Config_VariableThatTheScenarioStates_IsNotNeeded() => Assert.That(
        Describe(Read("application.yml", "spring.kafka.producer.acks: ${SHOP_ACKS_UNSET}", ", acks: leader")),
        Is.EqualTo("java Leader"));

    [Test]
    public void Config_FileOfAProfile_LiesOverTheOneBesideIt()
    {
        const string Common = """{ "Kafka": { "Acks": "All", "LingerMs": 7 } }""";
        Assert.That(Describe(Read("appsettings.json", Common)), Is.EqualTo("librdkafka All linger.ms=7"));

        var live = Read("appsettings.Live.json", """{ "kafka": { "acks": 1 } }""");

        Assert.That(Describe(live), Is.EqualTo("librdkafka Leader linger.ms=7"));
        Assert.That(Read("appsettings.json", Common).Problems.Single().ToString(), Does.Contain("appsettings.json#Live"));
    }

    [TestCase("application.yml", "spring.kafka.consumer: { isolation-level: read_committed, heartbeat-interval: 2s }")]
    [TestCase("appsettings.json", """{ "Kafka": { "IsolationLevel": "ReadCommitted", "HeartbeatIntervalMs": 2000 } }""")]
    public void Config_OfAnApplication_BecomesItsConsumer(string config, string text)
    {
        File.WriteAllText(Path.Combine(_folder, config), text);

        var read = ReadLoad($"producers: {{ p: {{ rate: 9/s }} }}, consumers: {{ c: {{ config: {config} }} }}");

        Assert.That(read.Required.Load!.Consumers[0].Settings["heartbeat.interval.ms"], Is.EqualTo("2000"));
        Assert.That(read.Text, Does.Contain("isolation: read-committed"));
    }

    private static string Describe(ReadResult read)
    {
        var producer = read.Required.Load!.Producers[0];
        var settings = producer.Settings.Select(setting => $" {setting.Key}={setting.Value}")
            .Order(StringComparer.Ordinal);
        return $"{producer.Program!.Library!.Name} {producer.Acks}{string.Concat(settings)}";
    }

    private ReadResult Read(string config, string text, string more = "")
    {
        File.WriteAllText(Path.Combine(_folder, config.Split('#')[0]), text);
        return ReadLoad($"producers: {{ p: {{ rate: 9/s, config: {config}{more} }} }}");
    }

    private ReadResult ReadLoad(string load) => ScenarioReader.ReadText($$"""
        question: Is it read?
        topology:
          zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
          kafka: { version: 3.9.2, metadata: kraft }
          topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
        load: { {{load}} }
        steps: [{ after: 5s, kill: { zone: b } }]
        """, Path.Combine(_folder, "scenario.yaml"));
}
