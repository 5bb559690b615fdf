using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>The settings that each client library has, and what it does without them.</summary>
internal static class LibrarySettings
{
    /// <summary>Those of Java's producer and consumer.</summary>
    public static IEnumerable<string> OfJava => ClientSettingNames.OfBoth(ClientLibrary.Java);

    /// <summary>Whether Java's or librdkafka's client has a setting that a scenario may give it.</summary>
    public static bool Has(ClientLibrary library, bool isProducer, string name) => library == ClientLibrary.Librdkafka
        ? Known(isProducer).Find(name) is { } known
            && known.Only.All(role => role == (isProducer ? "P" : "C"))
            && OwnedSettings.Reason(isProducer ? OwnedClientSettings.Producer : OwnedClientSettings.Consumer, name) is null
        : ClientSettingNames.Of(library, isProducer).Contains(name);

    /// <summary>Reports what the client's library would refuse or ignore.</summary>
    /// <returns>The settings by the names that the library takes.</returns>
    public static IReadOnlyDictionary<string, string> Check(
        ClientProgram? program, bool isProducer, Placed<IReadOnlyDictionary<string, string>> settings, string key, Problems problems)
    {
        if (program is null || program.Library == ClientLibrary.Librdkafka)
        {
            Known(isProducer).Check(settings, key, null, problems);
        }
        else if (program.Library == ClientLibrary.Java || program.Library == ClientLibrary.KafkaJs)
        {
            CheckNames(program.Library, isProducer, (YamlMap)settings.Node, settings.Value, key, problems);
        }

        // kafka-python refuses unknown names itself. Its own are Java's, with underscores.
        return program?.Library == ClientLibrary.KafkaPython
            ? settings.Value.GroupBy(setting => setting.Key.Replace('.', '_')).ToDictionary(same => same.Key, same => same.Last().Value)
            : settings.Value;
    }

    /// <summary>What a producer asks for if the scenario doesn't say.</summary>
    public static Acks StockAcks(ClientProgram? program) =>
        program?.Library == ClientLibrary.KafkaPython || IsOldStockJava(program) ? Acks.Leader : Acks.All;

    /// <summary>Whether a producer with <c>acks: all</c> is idempotent if the scenario doesn't say.</summary>
    public static bool IsIdempotent(ClientProgram? program, IReadOnlyDictionary<string, string>? settings)
    {
        if (program is null or { IsTuned: true })
        {
            return true;
        }

        // Java's client silently does without if its other settings conflict with it.
        var inFlight = settings?.GetValueOrDefault("max.in.flight.requests.per.connection");
        var conflicts = settings?.GetValueOrDefault("retries") == "0"
            || (int.TryParse(inFlight, CultureInfo.InvariantCulture, out var requests) && requests > 5);
        return program.Library == ClientLibrary.Java && !IsOldStockJava(program) && !conflicts;
    }

    private static bool IsOldStockJava(ClientProgram? program) =>
        program is { IsTuned: false, JavaRelease: { } release } && !VersionRule.StrongClientDefaults.Holds(release);

    private static KnownSettings Known(bool isProducer) => isProducer ? KnownSettings.Producer : KnownSettings.Consumer;

    // Both libraries ignore a name that they don't know, and the run would test the stock value.
    private static void CheckNames(
        ClientLibrary library, bool isProducer, YamlMap written, IReadOnlyDictionary<string, string> read, string key, Problems problems)
    {
        var names = ClientSettingNames.Of(library, isProducer);
        var subject = $"the {(isProducer ? "producer" : "consumer")} of {library.Name}";
        foreach (var name in written.Entries.Select(entry => entry.Key).Where(name => read.ContainsKey(name.Value) && !names.Contains(name.Value)))
        {
            var meant = NearMiss.Of(name.Value, names);
            if (meant is null && library == ClientLibrary.Java)
            {
                problems.Warning(name.At, $"{key}.{name.Value}", $"KafkaChaos knows no such setting of {subject}, which may ignore it");
            }
            else
            {
                problems.Misspelled(name.At, $"{key}.{name.Value}", $"{subject} has no such setting, and would ignore it", name.Value, meant);
            }
        }
    }
}
