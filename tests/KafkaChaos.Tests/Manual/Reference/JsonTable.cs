using System.Reflection;
using System.Text.Json.Serialization.Metadata;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Tests.Manual.ReferencePage;

namespace KafkaChaos.Tests.Manual;

/// <summary>Lists the keys that the serializer writes for a type, those of nested objects included.</summary>
/// <param name="describe">Gives the meaning of a key of an object; null if it has no row.</param>
internal sealed class JsonTable(Func<Type, JsonPropertyInfo, string?> describe)
{
    /// <summary>Takes each meaning from the comment on its property.</summary>
    public static JsonTable FromComments { get; } =
        new((owner, key) => Comments.Find(owner, PropertyOf(key)) ?? Comments.Lacking(PropertyOf(key)));

    public static PropertyInfo PropertyOf(JsonPropertyInfo key) => (PropertyInfo)key.AttributeProvider!;

    public string Of(Type type) => Table(["Key", "Type", "Meaning"], Rows(type, ""));

    // An object's own keys come first, so that the top of a table is an overview.
    private IEnumerable<string[]> Rows(Type type, string path)
    {
        var keys =
            InfoOf(type).Properties.Where(key => key.Get is not null && describe(type, key) is not null).ToList();
        var own = keys.Select(key => new[]
        {
            Code(path + key.Name) + (key.IsGetNullable ? "?" : ""),
            NameOf(key.PropertyType),
            string.Join('\n', [describe(type, key), .. ValuesOf(Innermost(key.PropertyType).Type)]),
        });
        var nested = from key in keys
                     let inner = Innermost(key.PropertyType)
                     where InfoOf(inner.Type) is { Kind: JsonTypeInfoKind.Object } && !inner.Type.IsAbstract
                     from row in Rows(inner.Type, $"{path}{key.Name}{inner.Path}.")
                     select row;
        return own.Concat(nested);
    }

    private static JsonTypeInfo InfoOf(Type type) =>
        HistoryFormat.Options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);

    private static (Type Type, string Path) Innermost(Type type)
    {
        var info = InfoOf(type);
        if (info.Kind is not (JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary))
        {
            return (info.Type, "");
        }

        var inner = Innermost(info.ElementType!);
        return (inner.Type, (info.Kind == JsonTypeInfoKind.Enumerable ? "[]" : ".*") + inner.Path);
    }

    private static string NameOf(Type type, string plural = "") => InfoOf(type) switch
    {
        { Kind: JsonTypeInfoKind.Enumerable } list => $"list{plural} of {NameOf(list.ElementType!, "s")}",
        { Kind: JsonTypeInfoKind.Dictionary } map => $"map{plural} of {NameOf(map.ElementType!, "s")}",
        { Kind: JsonTypeInfoKind.Object } => $"object{plural}",
        var value => ScalarNameOf(value.Type) + plural,
    };

    private static string ScalarNameOf(Type type) => type switch
    {
        _ when type == typeof(TimeSpan) => "time",
        _ when type == typeof(DateTimeOffset) => "ISO 8601 date",
        _ when type == typeof(bool) => "boolean",
        _ when type == typeof(int) || type == typeof(long) => "integer",
        _ when type == typeof(double) => "number",
        _ => "text",
    };

    private static IEnumerable<string> ValuesOf(Type type)
    {
        // The faults are too many for a cell, and have their own page.
        if (!type.IsEnum || type == typeof(Fault))
        {
            return [];
        }

        var values = type.GetFields(BindingFlags.Public | BindingFlags.Static).OrderBy(value => value.MetadataToken)
            .Select(value => (Name: Code(Comments.JsonNameOf(value)), Meaning: Comments.Find(value)))
            .ToList();
        return values.TrueForAll(value => value.Meaning is null)
            ? [$"Values: {string.Join(", ", values.Select(value => value.Name))}."]
            : values.Select(value => value.Meaning is null ? value.Name : $"{value.Name}: {value.Meaning}");
    }
}
