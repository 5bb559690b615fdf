using System.Collections.Concurrent;
using NJsonSchema;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>JSON schemas, each parsed once for all tests.</summary>
internal static class ParsedSchemas
{
    private static readonly ConcurrentDictionary<string, Task<JsonSchema>> ByText = new();

    public static Task<JsonSchema> OfAsync(string text) => ByText.GetOrAdd(text, json => JsonSchema.FromJsonAsync(json));
}
