using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Services.ComposeProjects;

namespace KafkaChaos.Tests.Services;

/// <summary>A file that <c>docker compose up</c> accepts is accepted, and its containers can't change the user's files.</summary>
internal sealed class ComposeKeyTests
{
    private string _folder = "";

    [SetUp]
    public void CreateFolder()
    {
        _folder = Directory.CreateTempSubdirectory().FullName;
        Directory.CreateDirectory(Path.Combine(_folder, "empty"));
        Directory.CreateDirectory(Path.Combine(_folder, "full"));
        File.WriteAllText(Path.Combine(_folder, "full", "Dockerfile"), "FROM scratch");
    }

    [TearDown]
    public void DeleteFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("\"cap_add\": [\"CAP_NET_RAW\", \"sys_nice\"]")]
    [TestCase("\"ipc\": \"shareable\"")]
    [TestCase("\"post_start\": [{ \"command\": [\"true\"] }]")]
    [TestCase("\"pid\": \"service:kafka\", \"volumes_from\": [\"kafka:ro\"], \"depends_on\": { \"kafka\": {} }")]
    public void Key_ThatStaysWithinTheRun_NeedsNoConsent(string setting) => Assert.That(
        Written(Read($$""" "app": { "image": "app", {{setting}} }, {{Broker}}""")).ToJsonString(), Does.Not.Match("kafka\\b"));

    [Test]
    public void UnlimitedSwap_PrintedAsText_IsWrittenAsNumber() => Assert.That(
        Written(Read(""" "app": { "image": "app", "memswap_limit": "-1" } """))["app"]!["memswap_limit"]!.ToJsonString(),
        Is.EqualTo("-1"));

    [TestCase("full/Dockerfile", "/docker-entrypoint-initdb.d/init.sql", "bind")]
    [TestCase("full", "/docker-entrypoint-initdb.d", "bind")]
    [TestCase("full", "/var/lib/postgresql/data", "volume")]
    [TestCase("empty", "/out", "volume")]
    [TestCase("missing", "/out", "volume")]
    public void WritableMount_WithoutConsent_IsReadOnlyOrAVolume(string source, string target, string type)
    {
        var path = Path.Combine(_folder, source);
        var services = $$"""
            "app": { "image": "postgres", "volumes": [{ "type": "bind", "source": "{{path}}", "target": "{{target}}" }] }
            """;

        var (project, allowed) = (Read(services), Read(services, App with { Allowed = [ServiceConsent.HostFolders] }));

        Assert.That(MountOf(project), Is.EqualTo((type, type == "bind")));
        Assert.That(project.Changes, Has.One.Contains(path));
        Assert.That(MountOf(allowed), Is.EqualTo(("bind", false)));

        static (string, bool) MountOf(ComposeProject read) =>
            Written(read)["app"]!["volumes"]![0] is { } mount ? ($"{mount["type"]}", (bool?)mount["read_only"] == true) : default;
    }

    [Test]
    public void Build_WithoutItsDockerfile_IsRefusedUnlessItsImageHasAName()
    {
        var build = $$""" "build": { "context": "{{_folder}}/empty" } """;

        Assert.That(() => Read($$""" "app": { {{build}} }"""), Throws.Exception.Message.Contains("empty/Dockerfile"));
        Assert.That(Read($$""" "app": { "image": "app", {{build}} }""").Builds, Is.Empty);
    }

    [Test]
    public void Build_OnTheImageOfAnotherService_BuildsThatWithoutStartingIt()
    {
        var project = Read($$"""
            "app": { "platform": "linux/arm64",
                     "build": { "context": "{{_folder}}/full", "additional_contexts": { "b": "service:base" } } },
            "base": { "build": { "context": "{{_folder}}/full" } }
            """);

        var builds = Isolate(project).WriteBuilds()["services"]!.AsObject();

        Assert.That(builds.Select(service => service.Key), Is.EqualTo(["app", "base"]));
        Assert.That((string?)builds["app"]!["platform"], Is.EqualTo("linux/arm64"));
        Assert.That(Written(project).ToJsonString(), Does.Not.Contain("base"));
    }

    [Test]
    public async Task Model_FromAnotherMachine_IsJudgedByWhatWasFoundThere()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "token"), "open-sesame");
        var model = ComposeModel.Survey(JsonNode.Parse($$"""
            {
              "secrets": { "token": { "file": "{{_folder}}/token" } },
              "services": { "app": {
                "build": { "context": "{{_folder}}/full" }, "secrets": [{ "source": "token" }],
                "volumes": [{ "type": "bind", "source": "{{_folder}}/full", "target": "/app" }]
              } }
            }
            """)!.AsObject());
        var sent = JsonSerializer.Serialize(model);
        Directory.Delete(_folder, recursive: true);
        Directory.CreateDirectory(_folder);

        var project = new ServiceProject(App, JsonSerializer.Deserialize<ComposeModel>(sent)!);

        Assert.That(project.Secrets.Hide("open-sesame"), Is.EqualTo(Harmless.Hidden));
        Assert.That(project.Changes, Has.One.StartsWith("Mounted read-only"));
    }
}
