using System.Diagnostics;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Secrets.MarkedScenarios;

namespace KafkaChaos.Tests.Secrets;

/// <summary>What commands print and write if a plain word is in every option that can hold a secret.</summary>
[SecondTier]
internal sealed class SecretOptionTests
{
    public const string Repository = "--tool-repository";

    private const string Topology = """
        zones: { a: { zookeeper: 2, kafka: 1 }, b: { zookeeper: 1, kafka: 1 }, c: { kafka: 1 } }
        zookeeper: { version: 3.9.4, settings: { ssl.keyStore.password: zebra } }
        kafka:
          version: 3.9.2
          metadata: zookeeper
          settings: { plugin.mode: zebra, delegation.token.master.key: zebra }
          image: { name: "team/kafka:{version}", env: { VENDOR: zebra } }
        topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
        """;

    private string _folder = "";

    public static IReadOnlyList<(string Name, string Value)> Marked { get; } =
    [
        ("--topology", "given.yaml"),
        ("--env", "MODE=zebra"),
        ("--header", "Mode=zebra"),
        ("--key", "{id}-zebra"),
        ("--template", """{"id": "{id}", "mode": "zebra"}"""),
        ("--set-up", "true zebra"),
        ("--output-command", "echo zebra"),
        ("--input", "orders"),
    ];

    [SetUp]
    public void WriteTopology()
    {
        _folder = Directory.CreateTempSubdirectory("kafkachaos-secrets-").FullName;
        File.WriteAllText(Path.Combine(_folder, "given.yaml"), Topology);
    }

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task RunService_WithMarkedOptions_NeitherPrintsNorStoresThem()
    {
        var options = Marked.SelectMany(option => new[] { option.Name, option.Value });

        var (code, output) = await RunAsync(["run", "service", "--runs", "runs", .. options, "--", "true", Marker]);

        Assert.That(code, Is.EqualTo(ExitCode.Environment), output);
        Assert.That(output, Does.Contain("MODE=*** true ***").And.Not.Contain(Marker));
        Assert.That(Written(), Has.Some.Contains("${KAFKACHAOS_SECRET_MODE}").And.None.Contains(Marker));
    }

    [TestCase("run|service|--input|orders|--template|zebra|--|true")]
    [TestCase("run|service|--input|orders|--template|{zebra}|--key|zebra|--|true")]
    [TestCase("run|service|--input|localhost:8080/zebra|--|true")]
    [TestCase("run|service|--input|http://ann:zebra@localhost:8080/|--|true")]
    [TestCase("run|service|--input|orders|--header|Mode: zebra=|--header|Size=zebra\u00e4|--|true")]
    [TestCase("run|service|--input|orders|--|MODE=zebra|true")]
    [TestCase("run|service|--input|orders|--|true zebra")]
    [TestCase("run|service|--input|orders|--set-up|./login.sh|zebra|--|true")]
    [TestCase("watch|given.yaml|--|true zebra")]
    [TestCase("up|--|true zebra")]
    public async Task Command_WithARefusedOption_DoesNotQuoteIt(string command)
    {
        var (code, output) = await RunAsync(command.Split('|'));

        Assert.That(code, Is.EqualTo(ExitCode.BadInput), output);
        Assert.That(Written().Append(output), Has.None.Contains(Marker));
    }

    [TestCase("validate given.yaml", "plugin.mode")]
    [TestCase("plan given.yaml --to 4.3 --verbose", "delegation.token.master.key")]
    [TestCase("plan given.yaml --to 4.3 --format json", "delegation.token.master.key")]
    [TestCase("advise given.yaml --brokers 3 --write wanted.yaml", "KAFKACHAOS_SECRET_PLUGIN_MODE")]
    [TestCase("run service --image app:1 --input orders --topology given.yaml --write written", "KAFKACHAOS_SECRET_VENDOR")]
    public async Task Command_OnAMarkedTopology_HasOnlyTheNames(string command, string name)
    {
        var (_, output) = await RunAsync(command.Split(' '));

        Assert.That(output, Does.Contain(name));
        Assert.That(Written().Append(output), Has.None.Contains(Marker));
    }

    [TestCase($"--accept-harm --ci github {Repository} https://ann:giraffe@github.com/team/kafkachaos")]
    [TestCase($"--ci github {Repository}=https://giraffe@github.com/team/kafkachaos")]
    public async Task Init_WithATopologyOfTheTeam_KeepsAllButItsPasswords(string options)
    {
        var (code, output) = await RunAsync(["init", "given.yaml", .. options.Split(' ')]);

        Assert.That(code, Is.Zero, output);
        Assert.That(Written().Append(output), Has.None.Contains("giraffe").And.None.Contains("password: zebra"));
        Assert.That(Written(), Has.Some.Contains("plugin.mode: zebra").And.Some.Contains("${KAFKACHAOS_SECRET_SSL_KEYSTORE_PASSWORD}"));
    }

    [Test]
    public async Task Write_WithTypedSecrets_LeavesThoseOut()
    {
        string[] variables =
        [
            "KAFKA_OPTS=-Dsasl.jaas.config=a.b.ScramLoginModule required username = \"u\" password = \"zebra\";",
            "JAVA_TOOL_OPTIONS=-Dspring.kafka.properties.basic.auth.user.info=user:zebra",
            "OTEL_EXPORTER_OTLP_HEADERS=Authorization=Basic zebra",
            "MYSQL_URL=shop:zebra@tcp(db:3306)/shop",
            "SSL_KEYSTORE=-----BEGIN PRIVATE KEY-----\nzebra\n-----END PRIVATE KEY-----",
            "API_KEY_PROD=zebra",
        ];

        await WriteAsync(variables, "--set-up", """curl db -d '{"connection.password"    : "zebra", "b.password":   "zebra"}'""");

        Assert.That(Written(), Has.All.Contains("shop:${KAFKACHAOS_SECRET_MYSQL_URL}@tcp").And.None.Contains(Marker));
    }

    [Test]
    public async Task Write_WithHarmlessSettings_NeedsNoVariable()
    {
        string[] variables =
        [
            "DEDUP_KEY=orderId", "KAFKA_SSL_CLIENT_AUTH=none", "LOG_FILTER=none", "AUTH_TOPIC=logins", "CACHE_SECONDS=3600",
            "TOKEN_LIFETIME_SECONDS=3600", "KAFKA_GROUP_ID=BillingService2ConsumerGroup",
        ];

        await WriteAsync(variables, "--template", """{"orderId":"{id}"}""");

        Assert.That(Written(), Has.All.Contains("LOG_FILTER: none").And.None.Contains("KAFKACHAOS_SECRET"));
    }

    [Test]
    public async Task Write_WithATemplateFileAndAVariable_CopiesNeither()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "given.json"), "{id} zebra");

        await WriteAsync(["MODE=${KAFKACHAOS_SECRET_LOGIN}"], "--template", "given.json");

        var input = ScenarioReader.Read(Directory.GetFiles(Path.Combine(_folder, "written"))[0]).Required.Service!.Input;
        Assert.That(input.Value.Reveal(), Is.EqualTo("{id} zebra"));
        Assert.That(Written(), Has.None.Contains(Marker));
    }

    private async Task WriteAsync(string[] variables, params string[] more)
    {
        var options = variables.SelectMany(variable => new[] { "--env", variable });
        var (code, output) = await RunAsync(
            ["run", "service", "--input", "orders", "--output", "invoices", "--write", "written", .. options, .. more, "--", "true"]);
        Assert.That(code, Is.Zero, output);
    }

    private List<string> Written() =>
    [
        .. from file in Directory.GetFiles(_folder, "*", SearchOption.AllDirectories)
           where Path.GetFileNameWithoutExtension(file) != "given"
           select File.ReadAllText(file),
    ];

    private async Task<(int Code, string Output)> RunAsync(string[] arguments)
    {
        var tool = await Process.RunAndCaptureTextAsync(new ProcessStartInfo("dotnet", [typeof(Home).Assembly.Location, .. arguments])
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOCKER_HOST"] = $"unix://{_folder}/no.sock", ["KAFKACHAOS_SECRET_LOGIN"] = Marker },
        });
        return (tool.ExitStatus.ExitCode, tool.StandardOutput + tool.StandardError);
    }
}
