using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Services;

/// <summary>Builds projects from services in the form that <c>docker compose config</c> prints.</summary>
internal static class ComposeProjects
{
    public const string Broker = """
        "kafka": {
          "image": "apache/kafka", "environment": { "KAFKA_ADVERTISED_LISTENERS": "IN://kafka:9092" },
          "ports": [{ "target": 9092, "published": "19092" }]
        }
        """;

    public static TeamService App { get; } = new("app", new("in", null)) { OutputTopics = ["out"] };

    public static TeamService OnHost { get; } = App with { HostCommand = ["run"] };

    public static ComposeModel ModelOf(string services) =>
        ComposeModel.Survey(JsonNode.Parse($$"""{ "services": { {{services}} } }""")!.AsObject());

    public static ServiceProject Read(string services, TeamService? service = null) => new(service ?? App, ModelOf(services));

    public static string NamesOf(IEnumerable<ComposeEntry> entries) => string.Join(' ', entries.Select(entry => entry.Name));

    public static IsolatedProject Isolate(ComposeProject project) => new(project, "run", new Dictionary<string, string>());

    /// <summary>The services that Compose gets to start.</summary>
    public static JsonObject Written(ComposeProject project)
    {
        var images = project.Started.Select(entry => entry.Image).OfType<string>().Distinct().ToDictionary(image => image);
        return Isolate(project).Write(name => name, images)["services"]!.AsObject();
    }
}
