using System.Globalization;

namespace KafkaChaos.Scenarios;

/// <summary>Two settings of Kafka of which one must not exceed the other, or else no broker starts.</summary>
/// <remarks>The rules are those of Kafka's <c>KafkaConfig</c> and <c>GroupCoordinatorConfig</c>.</remarks>
internal sealed record SettingOrder(SettingOrder.Side Lower, SettingOrder.Side Upper, bool MayBeEqual = true)
{
    private static readonly Side FetchWait = new("replica.fetch.wait.max.ms", 500);

    private static readonly SettingOrder[] All =
    [
        new(FetchWait, new("replica.lag.time.max.ms", 30_000)),
        new(FetchWait, new("replica.socket.timeout.ms", 30_000)),
        .. OfGroups("consumer"),
        .. OfGroups("share"),
        .. OfGroups("streams"),
    ];

    /// <summary>Why brokers would not start with these settings.</summary>
    /// <param name="settings">Those that a topology states.</param>
    /// <param name="version">As the topology calls it.</param>
    public static IEnumerable<string> Objections(IReadOnlyDictionary<string, string> settings, string version) => All
        .Where(order => KnownSettings.Kafka.IsIn(order.Lower.Name, version))
        .Select(order => order.Objection(settings))
        .OfType<string>();

    private static SettingOrder[] OfGroups(string kind)
    {
        var session = new Side($"group.{kind}.session.timeout.ms", 45_000);
        var heartbeat = new Side($"group.{kind}.heartbeat.interval.ms", 5_000);
        return
        [
            new(new($"group.{kind}.min.session.timeout.ms", 45_000), session),
            new(session, new($"group.{kind}.max.session.timeout.ms", 60_000)),
            new(new($"group.{kind}.min.heartbeat.interval.ms", 5_000), heartbeat),
            new(heartbeat, new($"group.{kind}.max.heartbeat.interval.ms", 15_000)),
            new(heartbeat, session, MayBeEqual: false),
        ];
    }

    // The advice changes the setting that is left out, because the other one is what its author wants.
    private string? Objection(IReadOnlyDictionary<string, string> settings)
    {
        if (Lower.In(settings) is not { } lower || Upper.In(settings) is not { } upper
            || lower < upper || (MayBeEqual && lower == upper))
        {
            return null;
        }

        var gap = MayBeEqual ? 0 : 1;
        var advice = settings.ContainsKey(Upper.Name)
            ? FormattableString.Invariant($"set {Lower.Name} to {upper - gap} or less")
            : FormattableString.Invariant($"set {Upper.Name} to {lower + gap} or more");
        var relation = MayBeEqual ? "is above" : "is not below";
        return FormattableString.Invariant(
            $"Kafka would not start, because {Lower.Name} ({lower}) {relation} {Upper.Name} ({upper}); {advice}");
    }

    /// <param name="Name">Of the setting.</param>
    /// <param name="Stock">Kafka's default.</param>
    internal sealed record Side(string Name, long Stock)
    {
        /// <returns>Null if it is no number, which is an error of its own.</returns>
        public long? In(IReadOnlyDictionary<string, string> settings)
        {
            if (!settings.TryGetValue(Name, out var text))
            {
                return Stock;
            }

            return long.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value : null;
        }
    }
}
