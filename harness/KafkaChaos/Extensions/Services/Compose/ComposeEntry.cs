using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Services;

/// <summary>One service in the output of <c>docker compose config</c>.</summary>
internal sealed record ComposeEntry(string Name, JsonObject Definition)
{
    public string? Image => Text("image");

    public IEnumerable<(string Name, string Value)> Variables => Pairs(Definition["environment"]);

    /// <summary>Its variables, and the words of its command with the option that each belongs to.</summary>
    public IEnumerable<(string Name, string Value)> Settings
    {
        get
        {
            List<string> words = [.. Texts("entrypoint"), .. Texts("command")];
            var arguments = words.Zip(words.Prepend(""), (word, before) => word.Split('=', 2) is [['-', ..] option, var value]
                ? (option, value)
                : (before.StartsWith('-') && !before.Contains('=', StringComparison.Ordinal) ? before : "", word));
            return Variables.Concat(arguments);
        }
    }

    /// <summary>The names by which others reach it.</summary>
    public IEnumerable<string> HostNames => new[] { Name, Text("hostname"), Text("container_name") }
        .OfType<string>()
        .Concat(Map("networks").SelectMany(network => Texts(network.Value?["aliases"])));

    /// <summary>Compose lists linked services here, too, and those whose volumes or network it shares.</summary>
    public IEnumerable<string> Dependencies => Map("depends_on").Select(dependency => dependency.Key);

    /// <summary>The service whose network namespace it joins; null if it has its own.</summary>
    public string? NetworkOwner => Text("network_mode")?.Split(':', 2) is ["service", var owner] ? owner : null;

    /// <summary>Its entrypoint and command, in one text.</summary>
    public string CommandLine => string.Join(' ', Texts("entrypoint").Concat(Texts("command")));

    /// <summary>The services whose images its build uses.</summary>
    public IEnumerable<string> BuildDependencies =>
        from context in Pairs(Map("build")["additional_contexts"])
        let parts = context.Value.Split(':', 2)
        where parts is ["service", _]
        select parts[1];

    /// <summary>Also true of a job that uses only the tools in it.</summary>
    public bool HasBrokerImage => BrokerImage.IsMatch(Image ?? "");

    public bool HasBrokerSettings => Variables.Any(variable => BrokerVariable.IsMatch(variable.Name));

    public bool IsZooKeeper => ZooKeeperImage.IsMatch(Image ?? "")
        || Texts("command").Any(word => word.Contains("zookeeper-server-start", StringComparison.Ordinal));

    public bool HasReplicas => $"{Map("deploy")["replicas"] ?? Text("scale")}" != "0";

    public static List<ComposeEntry> AllIn(JsonObject project) =>
        [.. (project["services"] as JsonObject ?? []).Select(entry => new ComposeEntry(entry.Key, entry.Value!.AsObject()))];

    /// <summary>Compose doubles each dollar sign in what it prints, and reads it back that way.</summary>
    public static string Escape(string text) => text.Replace("$", "$$", StringComparison.Ordinal);

    public static string Unescape(JsonNode text) => text.ToString().Replace("$$", "$", StringComparison.Ordinal);

    public static IEnumerable<(string Name, string Value)> Pairs(JsonNode? map) =>
        (map as JsonObject ?? []).Where(pair => pair.Value is not null).Select(pair => (pair.Key, Unescape(pair.Value!)));

    public static IEnumerable<string> Texts(JsonNode? list) =>
        (list as JsonArray ?? []).OfType<JsonNode>().Select(Unescape);

    public string? Text(string key) => Definition[key] is { } value ? Unescape(value) : null;

    public IEnumerable<string> Texts(string key) => Texts(Definition[key]);

    public JsonObject Map(string key) => Definition[key] as JsonObject ?? [];

    public IEnumerable<JsonObject> Items(string key) => (Definition[key] as JsonArray ?? []).OfType<JsonObject>();

    /// <summary>Whether its settings have the name as a host. Many files leave <c>depends_on</c> out.</summary>
    public bool Addresses(string host)
    {
        var name = Regex.Escape(host);
        var address = new Regex($@"(//|@|\b(host|server)=){name}(?![\w.-])|(?<![\w.-]){name}:\d", RegexOptions.IgnoreCase);
        return Settings.Any(setting =>
            address.IsMatch(setting.Value) || (setting.Value == host && HostKey.IsMatch(setting.Name)));
    }

    private static Regex BrokerVariable => field ??= new(
        "^KAFKA_(CFG_)?(ADVERTISED_LISTENERS|ADVERTISED_HOST_NAME|PROCESS_ROLES)$");

    private static Regex BrokerImage => field ??= new(
        "(^|/)(kafka|kafka-native|cp-kafka|cp-server|cp-enterprise-kafka|"
        + "confluent-local|redpanda|fast-data-dev)([:@][^/]*)?$");

    private static Regex ZooKeeperImage => field ??= new("(^|/)(cp-)?zookeeper([:@][^/]*)?$");

    private static Regex HostKey => field ??= new("host|server|addr|ur[il]|endpoint", RegexOptions.IgnoreCase);
}
