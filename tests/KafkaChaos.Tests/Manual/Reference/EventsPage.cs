using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using KafkaChaos.Histories;
using static KafkaChaos.Tests.Manual.ReferencePage;

namespace KafkaChaos.Tests.Manual;

/// <summary>Writes every event of a history with its fields.</summary>
internal static class EventsPage
{
    private static readonly Dictionary<string, string> CommonFields = Comments.TermsOf(typeof(HistoryEvent));

    public static string Write()
    {
        var page = new ReferencePage("History events", "the comments of the records that derive from `HistoryEvent`");
        page.Add($"A history records what one run tried and saw. This is format {HistoryFormat.Version}. "
            + "[Recordings of other tools](history-format.md) has the rules of the file, and an example.");
        page.Add("Every event has its `type`, and in `at` the time when it happened or was seen. "
            + "A *time* is nanoseconds on the run's clock. A `?` marks a field that may be absent or null.");
        var events = typeof(HistoryEvent).GetCustomAttributes<JsonDerivedTypeAttribute>()
            .OrderBy(kind => (string)kind.TypeDiscriminator!, StringComparer.Ordinal);
        foreach (var kind in events)
        {
            page.Add($"## {Code((string)kind.TypeDiscriminator!)}");
            page.Add(Comments.Of(kind.DerivedType));
            page.Add(new JsonTable(MeaningOf).Of(kind.DerivedType));
        }

        return page.ToString();
    }

    private static string? MeaningOf(Type record, JsonPropertyInfo field)
    {
        var property = JsonTable.PropertyOf(field);
        return property.DeclaringType == typeof(HistoryEvent)
            ? null
            : Comments.Find(record, property) ?? CommonFields.GetValueOrDefault(field.Name)
                ?? Comments.Lacking(property);
    }
}
