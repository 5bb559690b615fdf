using System.Collections.Frozen;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace KafkaChaos.Histories;

/// <summary>JSON as histories and verdicts are written: camel case, kebab-case names of values, times in whole nanoseconds.</summary>
internal static class HistoryFormat
{
    /// <summary>What this version writes.</summary>
    public const int Version = 29;

    private static readonly FrozenDictionary<Type, string> Names = typeof(HistoryEvent).GetCustomAttributes<JsonDerivedTypeAttribute>()
        .ToFrozenDictionary(type => type.DerivedType, type => (string)type.TypeDiscriminator!);

    private static readonly FrozenDictionary<string, Type> Types = Names.ToFrozenDictionary(type => type.Value, type => type.Key);

    public static JsonSerializerOptions Options { get; } = Create();

    /// <summary>The first line of a history that this version records.</summary>
    internal static RunStarted Stamp(RunStarted start) => start with { Format = Version };

    /// <summary>The type of an event's line.</summary>
    internal static string TypeOf(HistoryEvent one) => one is UnknownEvent { Type: var type } ? type : Names[one.GetType()];

    /// <summary>What an event of that type has; null where there is no such type.</summary>
    internal static JsonTypeInfo? FieldsOf(string type) => Types.TryGetValue(type, out var known) ? Options.GetTypeInfo(known) : null;

    /// <summary>For a file that holds one <typeparamref name="T"/> for people and programs to read, and begins with the number of its format.</summary>
    internal static JsonSerializerOptions FileOf<T>() => new(Options)
    {
        WriteIndented = true,
        NewLine = "\n",
        TypeInfoResolver = Options.TypeInfoResolver!.WithAddedModifier(type =>
        {
            if (type.Type == typeof(T))
            {
                var number = type.CreateJsonPropertyInfo(typeof(int), "format");
                (number.Get, number.Order) = (_ => Version, -1);
                type.Properties.Add(number);
            }
        }),
    };

    /// <summary>Rounded down to the 100 nanoseconds of the clock, so that what is negative stays so.</summary>
    internal static TimeSpan Time(long nanoseconds) =>
        TimeSpan.FromTicks((nanoseconds / TimeSpan.NanosecondsPerTick) - (nanoseconds % TimeSpan.NanosecondsPerTick < 0 ? 1 : 0));

    private static JsonSerializerOptions Create()
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            AllowDuplicateProperties = false,
            AllowOutOfOrderMetadataProperties = true,
            RespectRequiredConstructorParameters = true,
            RespectNullableAnnotations = true,
            NumberHandling = JsonNumberHandling.Strict,
            TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { AllowAbsentNulls } },
            Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
        options.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false));
        options.Converters.Add(new NanosecondsConverter());
        options.Converters.Add(new WallTimeConverter());
        options.MakeReadOnly();
        return options;
    }

    // What may be null is left out on writing, so it must not be asked for on reading.
    private static void AllowAbsentNulls(JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
        {
            property.IsRequired &= !property.IsGetNullable;
        }
    }

    /// <summary>Written by ISO 8601. Other programs put a space between day and time, or leave the colon out of the offset.</summary>
    private sealed class WallTimeConverter : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            DateTimeOffset.TryParse(reader.GetString(), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) => writer.WriteStringValue(value);
    }

    private sealed class NanosecondsConverter : JsonConverter<TimeSpan>
    {
        public override TimeSpan Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            Time(reader.GetInt64());

        public override void Write(Utf8JsonWriter writer, TimeSpan value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.Ticks * TimeSpan.NanosecondsPerTick);
    }
}
