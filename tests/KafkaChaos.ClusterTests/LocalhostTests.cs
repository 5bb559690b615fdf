using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Confluent.Kafka;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The ports of <c>up</c>, and the services of a Compose file beside its cluster.</summary>
public sealed partial class LocalhostTests : ClusterTest
{
    private static readonly HttpClient Client = new(new SocketsHttpHandler { UseProxy = false });

    [Test]
    public async Task Port_Taken_IsRefusedBeforeAnythingStarts()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;

        var (code, output) = await ToolProcess.RunAsync("up", "--port", $"{port}", "--runs", Runs);

        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.StartWith($"Port {port} is taken"));
        Assert.That(Directory.GetFileSystemEntries(Runs), Is.Empty);
    }

    [Test]
    public async Task ComposeFile_WithBrokerAndService_AnswersAtItsPortsWhicheverBrokerIsDown()
    {
        var variables = new Dictionary<string, string>(await PlantedService.Variables.Value);
        var (kafka, web) = (MetricsServer.FreePort(), MetricsServer.FreePort());
        (variables["KAFKA_PORT"], variables["WEB_PORT"]) = ($"{kafka}", $"{web}");
        using var tool = ToolProcess.Start(variables, "up", PlantedService.PathOf("stack.yml"), "--runs", Runs);
        await tool.PrintedAsync("KAFKACHAOS_URL=");
        var url = Url().Match(tool.Output).Groups[1].Value;

        Assert.That(tool.Output, Does.Contain("Kafka 3.9.2 on ZooKeeper replaces queue, zookeeper"));
        Assert.That(tool.Output, Does.Contain($"KAFKA_BOOTSTRAP_SERVERS=localhost:{kafka}\n"));
        Assert.That(await Client.GetStringAsync(new Uri($"http://localhost:{web}/")), Does.Contain("Directory listing"));
        Assert.That(ReplicasOfGreetings(kafka), Has.Length.EqualTo(3));
        foreach (var (fault, node) in new[] { ("pause", "kafka-a-1"), ("isolate", "kafka-b-1"), ("power-off", "kafka-c-1") })
        {
            await PostAsync($"{url}/steps", $$$"""{"{{{fault}}}": {"node": "{{{node}}}"}}""");

            // Each client begins with another broker.
            Assert.That(Enumerable.Range(0, 3).Select(_ => ReplicasOfGreetings(kafka)), Has.All.Not.Empty, fault);
            await PostAsync($"{url}/reset", "{}");
        }

        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.Zero, tool.Output);
        var log = await File.ReadAllTextAsync(Path.Combine(RunFolder, "logs", "services", "web.log"));
        Assert.That(log, Does.Contain("token:").And.Not.Contain("not-for-the-logs"));
        await NothingIsLeftAsync((await HistoryAsync()).Of<RunStarted>().Single().Run);
    }

    [TestCase("three-zones")]
    [TestCase("three-zones-kraft")]
    [OnlyWithAll]
    public async Task ComposeFile_WithUsersAndAuthorizer_KeepsThem(string topology)
    {
        var port = MetricsServer.FreePort();
        using var tool = ToolProcess.Start(
            await PlantedService.Variables.Value,
            ["up", PlantedService.PathOf("sasl.yml"), "--topology", topology, "--port", $"{port}", "--runs", Runs]);
        await tool.PrintedAsync("KAFKACHAOS_URL=");

        using (var admin = new AdminClientBuilder(Login(port, SaslMechanism.Plain, "ann", "anns-secret")).Build())
        {
            var metadata = admin.GetMetadata(TimeSpan.FromSeconds(30));
            Assert.That(metadata.Brokers.Select(broker => broker.BrokerId), Is.EquivalentTo([0, 1, 2]));
            Assert.That(metadata.Topics.Single(topic => topic.Topic == "greetings").Partitions, Has.Count.EqualTo(4));
        }

        Assert.That(await WriteAsync(port, SaslMechanism.Plain, "ann", "anns-secret"), Is.EqualTo(ErrorCode.NoError));
        Assert.That(await WriteAsync(port, SaslMechanism.ScramSha512, "bob", "bobs-secret"), Is.EqualTo(ErrorCode.NoError));
        Assert.That(await WriteAsync(port, SaslMechanism.Plain, "e@x", "it's \"odd\";"), Is.EqualTo(ErrorCode.TopicAuthorizationFailed));
        Assert.That(await WriteAsync(port, SaslMechanism.Plain, "ann", "wrong"), Is.EqualTo(ErrorCode.Local_Authentication));
        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.Zero, tool.Output);
        Assert.That(tool.Output, Does.Contain("Your tests asked for no fault").And.Not.Contain("INCONCLUSIVE"));
        var files = Directory.EnumerateFiles(RunFolder, "*", SearchOption.AllDirectories);
        Assert.That(files.Where(file => File.ReadAllText(file).Contains("s-secret", StringComparison.Ordinal)), Is.Empty);
    }

    [Test]
    [OnlyWithAll]
    public async Task SaslPort_ThatRequiresALogin_TakesOnlyTheUsersOfItsListener()
    {
        var port = MetricsServer.FreePort();
        using var tool = ToolProcess.Start(
            await PlantedService.Variables.Value,
            ["up", PlantedService.PathOf("sasl.yml"), "--require-login", "--port", $"{port}", "--runs", Runs]);
        await tool.PrintedAsync("KAFKACHAOS_URL=");

        Assert.That(await WriteAsync(port, SaslMechanism.Plain, "ann", "anns-secret"), Is.EqualTo(ErrorCode.NoError));
        Assert.That(await WriteAsync(port, SaslMechanism.Plain, "job", "jobs-secret"), Is.EqualTo(ErrorCode.Local_Authentication));
        Assert.Throws<KafkaException>(() => ReplicasOfGreetings(port), "a client without a login");
        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.Zero, tool.Output);
    }

    [Test]
    public async Task Ports_ByDefault_AskForALoginWhereTheReplacedBrokerDoes()
    {
        var (open, sasl, oauth) = (MetricsServer.FreePort(), MetricsServer.FreePort(), MetricsServer.FreePort());
        var file = Path.Combine(Runs, "compose.yml");
        await File.WriteAllTextAsync(file, $$"""
            services:
              kafka:
                image: apache/kafka:3.9.2
                ports: ["{{open}}:{{open}}", "{{sasl}}:{{sasl}}", "{{oauth}}:{{oauth}}"]
                environment:
                  KAFKA_ADVERTISED_LISTENERS: OPEN://localhost:{{open}},SHOP://localhost:{{sasl}},SSO://localhost:{{oauth}}
                  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: OPEN:PLAINTEXT,SHOP:SASL_PLAINTEXT,SSO:SASL_PLAINTEXT
                  KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
                  KAFKA_LISTENER_NAME_SSO_SASL_ENABLED_MECHANISMS: OAUTHBEARER
                  KAFKA_LISTENER_NAME_SHOP_PLAIN_SASL_JAAS_CONFIG: >
                    org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="anns-secret";
            """);
        using var tool = ToolProcess.Start(await PlantedService.Variables.Value, "up", file, "--runs", Runs);
        await tool.PrintedAsync("KAFKACHAOS_URL=");

        Assert.That(await WriteAsync(sasl, SaslMechanism.Plain, "ann", "anns-secret"), Is.EqualTo(ErrorCode.NoError));
        using (Assert.EnterMultipleScope())
        {
            Assert.That(ReplicasOfGreetings(open), Has.Length.EqualTo(3));
            Assert.Throws<KafkaException>(() => ReplicasOfGreetings(sasl), "no login");
            Assert.Throws<KafkaException>(() => ReplicasOfGreetings(oauth), "no login, where the cluster can't check one");
        }

        tool.Signal(Signal.Interrupt);
        Assert.That(await tool.ExitAsync(), Is.Zero, tool.Output);
    }

    private static ClientConfig Login(int port, SaslMechanism mechanism, string user, string password) => new()
    {
        BootstrapServers = $"127.0.0.1:{port}",
        SecurityProtocol = SecurityProtocol.SaslPlaintext,
        SaslMechanism = mechanism,
        SaslUsername = user,
        SaslPassword = password,
    };

    private static async Task<ErrorCode> WriteAsync(int port, SaslMechanism mechanism, string user, string password)
    {
        var config = new ProducerConfig(Login(port, mechanism, user, password)) { MessageTimeoutMs = 30_000 };
        var outcome = new TaskCompletionSource<ErrorCode>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var producer = new ProducerBuilder<Null, string>(config)
            .SetErrorHandler((_, error) => outcome.TrySetResult(error.Code))
            .Build();
        producer.Produce("greetings", new() { Value = user }, report => outcome.TrySetResult(report.Error.Code));
        return await outcome.Task;
    }

    // The timeout is shorter than the client's own, so its first connection must be a good one.
    private static int[] ReplicasOfGreetings(int port)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = $"localhost:{port}" }).Build();
        var topics = admin.GetMetadata(TimeSpan.FromSeconds(8)).Topics;
        return topics.Single(topic => topic.Topic == "greetings").Partitions.Single().Replicas;
    }

    private static async Task PostAsync(string url, string json)
    {
        using var content = new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await Client.PostAsync(new Uri(url), content);
        Assert.That(response.StatusCode, Is.EqualTo(HttpStatusCode.OK), await response.Content.ReadAsStringAsync());
    }

    [GeneratedRegex(@"KAFKACHAOS_URL=(\S+)")]
    private static partial Regex Url();
}
