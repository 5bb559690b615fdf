using System.CommandLine;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using KafkaChaos.Histories;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Secrets.MarkedScenarios;

namespace KafkaChaos.Tests.Secrets;

/// <summary>Every key, option and field of an event that takes text is classed, so that a new one can't leak unseen.</summary>
/// <remarks>If one can hold a secret, teach the product and give it a marker. If not, add it to no-secrets.txt.</remarks>
internal sealed class SecretClassTests
{
    private const string Any = "*";

    private static readonly ILookup<string, string> Harmless = (
        from line in File.ReadLines(Path.Combine(Repository.Root, "tests/KafkaChaos.Tests/Secrets/no-secrets.txt"))
        where line.Length > 0 && line[0] != '#'
        let words = line.Split(' ')
        from word in words.Skip(1)
        select (List: words[0], Word: word)).ToLookup(entry => entry.List, entry => entry.Word);

    [Test]
    public void Key_ThatTakesText_HasAMarkerOrIsKnownToHoldNoSecret()
    {
        var marked = new HashSet<string>();
        foreach (var scenario in All)
        {
            SecretKeys.Change(YamlDocument.Parse(scenario, "", new Problems())!, text =>
            {
                if (text.IsPrivate && text.Value.Contains(Marker, StringComparison.Ordinal))
                {
                    marked.UnionWith([$"{text.Section}:{text.Key}", $"{text.Section}:{text.Parent}"]);
                }

                return text.Value;
            });
        }

        var schema = JsonNode.Parse(Schemas.Scenario.Text)!.AsObject();
        var keys = schema["properties"]!.AsObject().SelectMany(section => TextKeysIn(schema, section.Key, section.Value!));

        // An entry of original-settings counts as the setting that it names.
        AssertAreListed(keys.Except(marked).Except(["topology:value"]), "keys");
    }

    [Test]
    public void Option_ThatTakesText_HasAMarkerOrIsKnownToHoldNoSecret()
    {
        var options = AllBelow(new CommandTree()).SelectMany(command => command.Options)
            .Where(option => option.ValueType == typeof(string) || option.ValueType == typeof(string[]))
            .Select(option => option.Name);
        var marked = SecretOptionTests.Marked.Select(option => option.Name).Append(SecretOptionTests.Repository);

        AssertAreListed(options.Except(marked), "options");

        static IEnumerable<Command> AllBelow(Command command) => command.Subcommands.SelectMany(AllBelow).Append(command);
    }

    [Test]
    public void FieldOfAnEvent_ThatHasText_IsRedactedOrIsKnownToHoldNoSecret()
    {
        var types = new Queue<Type>(typeof(HistoryEvent).GetCustomAttributes<JsonDerivedTypeAttribute>().Select(one => one.DerivedType));
        var (seen, fields) = (types.ToHashSet(), new SortedSet<string>());
        while (types.TryDequeue(out var type))
        {
            var properties = HistoryFormat.Options.GetTypeInfo(type).Properties;
            foreach (var property in properties.Where(field => !EventRedaction.MayHaveSecrets(field)))
            {
                var inner = InnermostOf(property.PropertyType);
                if (inner == typeof(string))
                {
                    fields.Add(property.Name);
                }
                else if (seen.Add(inner))
                {
                    types.Enqueue(inner);
                }
            }
        }

        AssertAreListed(fields, "fields");

        static Type InnermostOf(Type type) => HistoryFormat.Options.GetTypeInfo(type) is
            { Kind: JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary, ElementType: { } element }
            ? InnermostOf(element)
            : type;
    }

    private static void AssertAreListed(IEnumerable<string> unmarked, string list)
    {
        var found = unmarked.Order(StringComparer.Ordinal).ToList();
        Assert.That(found, Is.EquivalentTo(Harmless[list]), $"Not classed: {string.Join(' ', found.Except(Harmless[list]))}");
    }

    /// <summary>The keys below a section whose value may be any text. One of a map with free names is called as the map is.</summary>
    private static HashSet<string> TextKeysIn(JsonObject schema, string section, JsonNode top)
    {
        var (keys, seen) = (new HashSet<string>(), new HashSet<(string, string)>());
        Walk(top, section);
        return keys;

        void Walk(JsonNode? node, string key)
        {
            if (node is not JsonObject shape)
            {
                return;
            }

            if (shape["$ref"]?.GetValue<string>() is { } reference && seen.Add((reference, key)))
            {
                Walk(reference.Split('/').Skip(1).Aggregate((JsonNode?)schema, (outer, name) => outer![name]), key);
            }

            var takesText = $"{shape["type"]}".Contains("string", StringComparison.Ordinal) && shape["enum"] is null;
            if (takesText && !$"{shape["pattern"]}".StartsWith("^[0-9]", StringComparison.Ordinal))
            {
                keys.Add($"{section}:{key}");
            }

            foreach (var (name, inner) in InnerShapesOf(shape))
            {
                // Single settings have shapes of their own.
                Walk(inner, name == Any || key == "settings" ? key : name);
            }
        }
    }

    private static IEnumerable<(string Key, JsonNode? Shape)> InnerShapesOf(JsonObject shape) => shape.SelectMany(part => part switch
    {
        { Key: "properties", Value: JsonObject named } => named.Select(inner => (inner.Key, inner.Value)),
        { Key: "patternProperties", Value: JsonObject patterns } => patterns.Select(inner => (Any, inner.Value)),
        { Key: "anyOf" or "oneOf" or "allOf", Value: JsonArray ways } => ways.Select(way => (Any, way)),
        { Key: "additionalProperties" or "items" } => [(Any, part.Value)],
        _ => [],
    });
}
