using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>Hides secrets in an event before it is recorded, so that a run judges what <c>check</c> will read.</summary>
internal sealed class EventRedaction(KnownSecrets secrets)
{
    private static readonly byte[] Hidden = System.Text.Encoding.UTF8.GetBytes(Harmless.Hidden);

    // These quote a program or a command. Other texts are names, by which checks match events.
    private static readonly string[] Quotes =
    [
        "because", "command", "commands", "condition", "dead", "detail", "error", "expression", "lastLine", "line",
        "notJudged", "proof", "reason", "remedy", "seen", "text", "unseenEnd",
    ];

    private JsonSerializerOptions Options => field ??= new(HistoryFormat.Options)
    {
        TypeInfoResolver = HistoryFormat.Options.TypeInfoResolver!.WithAddedModifier(HideQuotes),
    };

    /// <summary>Whether a field is a quote, or a map such as that of settings.</summary>
    public static bool MayHaveSecrets(JsonPropertyInfo field) =>
        Quotes.Contains(field.Name) || field.PropertyType == typeof(IReadOnlyDictionary<string, string>);

    public HistoryEvent Of(HistoryEvent recorded)
    {
        recorded = recorded switch
        {
            ClientStarted client => client with { Settings = Harmless.Settings(client.Settings) },
            ClusterDescribed cluster => cluster with
            {
                ZooKeeper = Harmless.Settings(cluster.ZooKeeper),
                Kafka = Harmless.Settings(cluster.Kafka),
                Producer = Harmless.Settings(cluster.Producer),
            },
            _ => recorded,
        };
        if (secrets.IsEmpty || recorded is ReadRecord or ConsumedRecord)
        {
            return recorded;
        }

        var json = JsonSerializer.SerializeToUtf8Bytes(recorded, Options);
        return json.AsSpan().IndexOf(Hidden) < 0 ? recorded : JsonSerializer.Deserialize<HistoryEvent>(json, HistoryFormat.Options)!;
    }

    private void HideQuotes(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(MayHaveSecrets))
        {
            var get = property.Get!;
            property.Get = owner => Hide(get(owner));
        }
    }

    private object? Hide(object? value) => value switch
    {
        string text => secrets.Hide(text),
        IReadOnlyList<string> texts => texts.Select(secrets.Hide).ToList(),
        IReadOnlyDictionary<string, string> settings =>
            settings.ToDictionary(setting => setting.Key, setting => secrets.Hide(setting.Key, setting.Value)),
        _ => value,
    };
}
