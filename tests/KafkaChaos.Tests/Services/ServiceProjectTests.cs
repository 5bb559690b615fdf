using System.Text.Json.Nodes;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

/// <summary>The projects have the form that <c>docker compose config</c> prints.</summary>
internal sealed class ServiceProjectTests
{
    private const string Shop = """
        {
          "services": {
            "app": {
              "image": "registry.example.com/app:prod", "container_name": "app-prod",
              "build": { "context": "/src", "tags": ["app:prod"], "cache_to": ["type=registry,ref=prod"] },
              "ports": [{ "target": 80, "published": "80" }], "labels": { "route": "prod" },
              "logging": { "driver": "syslog", "options": { "syslog-address": "tcp://prod:514" } },
              "extra_hosts": ["prod=192.0.2.1"], "networks": { "prod": null }, "links": ["bus:events"],
              "volumes": [{ "type": "volume", "source": "data", "target": "/data" }],
              "depends_on": { "bus": {}, "db": {} },
              "environment": {
                "CACHE": "redis://:pa$$word@cache:6379", "OTHER": "events:39093,b-1.example.com:9094",
                "METRICS": "0.0.0.0:9095", "KAFKA_SCHEMAS": "http://schemas.example.com:9096", "MODE": "ui"
              }
            },
            "bus": { "image": "team/bus", "environment": { "KAFKA_CFG_ADVERTISED_LISTENERS": "A://bus:29092" }, "depends_on": { "zk": {} } },
            "zk": { "image": "bitnami/zookeeper:3.9" },
            "db": { "image": "postgres", "environment": { "POSTGRES_PASSWORD": "open-sesame" } },
            "cache": { "image": "redis", "command": ["--requirepass", "let-me-in"] },
            "ui": { "image": "provectuslabs/kafka-ui", "privileged": true }
          },
          "networks": { "prod": { "external": true } },
          "volumes": { "data": { "name": "prod-data", "external": true, "driver_opts": { "device": "/srv/prod" } } }
        }
        """;

    private static readonly TeamService App = new("app", new("orders", null));

    [Test]
    public void Project_WithBrokerAndDatabases_StartsWhatTheServiceUses()
    {
        var project = Read(Shop, App);

        Assert.That(project.Started.Select(entry => entry.Name), Is.EqualTo(["app", "db", "cache"]));
        Assert.That(project.Replaced.Select(entry => entry.Name), Is.EqualTo(["bus", "zk"]));
    }

    [Test]
    public void Addresses_UnderAnyVariable_LeadToTheCluster()
    {
        var expected = new ExpectedAddresses(Read(Shop, App));

        Assert.That(expected.Hosts, Is.EquivalentTo(["bus", "events", "kafka", "zk", "b-1.example.com"]));
        Assert.That(expected.KafkaPorts, Is.EquivalentTo([9092, 9094, 29092, 39093]));
        Assert.That(expected.ZooKeeperPorts, Is.EqualTo([2181]));
    }

    [Test]
    public void IsolatedProject_OfAFileForProduction_NamesNothingOfIt()
    {
        var isolated = new IsolatedProject(
            Read(Shop, App with { Instances = 2 }), "0badcafe", new Dictionary<string, string> { ["run"] = "1" });

        var model = isolated.Write(name =>
            $"container:{name}", new Dictionary<string, string> { ["postgres"] = "p", ["redis"] = "r" });

        Assert.That(model.ToJsonString(), Does.Not.Match("prod|ports|external|\"bus\""));
        Assert.That(isolated.WriteBuilds().ToJsonString(), Does.Contain("/src").And.Not.Contain("prod"));
        Assert.That((string?)model["services"]!["app.2"]!["image"], Is.EqualTo("kafkachaos-service/app:0badcafe"));
        Assert.That((string?)model["services"]!["db"]!["network_mode"], Is.EqualTo("container:db"));
        Assert.That((string?)model["volumes"]!["data"]!["labels"]!["run"], Is.EqualTo("1"));
    }

    [Test]
    public void Secrets_OfAnyStartedService_AreHidden() =>
        Assert.That(Read(Shop, App).Secrets.Hide("pa$word open-sesame let-me-in events"), Is.EqualTo("*** *** *** events"));

    [Test]
    public void Secrets_OfADatabase_LeaveItsUserButNotItsConnectionString()
    {
        const string Compose = """
            { "services": { "app": { "image": "app", "environment": {
              "DB_USER": "shop", "DB_PASSWORD": "shop", "ORDERS_DB": "Server=db;Pwd=sesame;" } } } }
            """;

        Assert.That(Read(Compose, App).Secrets.HideInLog("shop at Server=db;Pwd=sesame;"), Is.EqualTo("shop at Server=db;Pwd=***;"));
    }

    [TestCase("\"privileged\": true", "privileged")]
    [TestCase("\"pid\": \"host\"", "privileged")]
    [TestCase("\"cap_add\": [\"NET_ADMIN\"]", "privileged")]
    [TestCase("\"key_of_a_later_release\": 1", "privileged")]
    [TestCase("\"ipc\": \"container:prod\"", "privileged")]
    [TestCase("""  "post_start": [{ "command": ["id"], "privileged": true }]""", "privileged")]
    [TestCase("""  "volumes": [{ "type": "bind", "source": "/var/run/docker.sock", "read_only": true }]""", "docker-socket")]
    [TestCase("""  "volumes": [{ "type": "bind", "source": "/", "read_only": true }]""", "docker-socket")]
    public void Risk_WithoutItsOwnConsent_IsRefused(string setting, string word)
    {
        var consents = TeamService.ConsentWords.ToLookup(known => known.Word == word, known => known.Consent);

        Assert.That(
            () => Read(Only(setting), App with { Allowed = [.. consents[false]] }),
        Throws.Exception.Message.Contains($"--allow {word}"));
        Assert.That(Read(Only(setting), App with { Allowed = [.. consents[true]] }).Started, Has.Count.EqualTo(1));
    }

    [TestCase("\"network_mode\": \"host\"")]
    [TestCase("\"network_mode\": \"container:vpn\"")]
    [TestCase("\"volumes_from\": [\"container:prod\"]")]
    [TestCase("\"provider\": { \"type\": \"cloud\" }")]
    public void WayOut_WithEveryConsent_IsRefused(string setting) => Assert.That(
        () => Read(Only(setting), App with { Allowed = Enum.GetValues<ServiceConsent>() }),
        Throws.Exception.Message.Contains("never allowed"));

    [Test]
    public void InputUrl_OfAHostOutsideTheProject_IsRefused() => Assert.That(
        () => Read(Shop, App with { Input = new(null, "http://shop.example.com/orders") }),
        Throws.Exception.Message.Contains("stay within the run"));

    private static string Only(string setting) => $$"""{ "services": { "app": { "image": "app", {{setting}} } } }""";

    private static ServiceProject Read(string json, TeamService service) =>
        new(service, ComposeModel.Survey(JsonNode.Parse(json)!.AsObject()) with { MissingDockerfiles = [] });
}
