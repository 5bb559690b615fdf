using System.Collections.Immutable;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Whether brokers have racks, and which where these are not their zones.</summary>
internal sealed record Racks(bool AreThere, IReadOnlyList<Named<IReadOnlyList<Placed<string>>>> Named);

/// <summary>Reads the racks of brokers: <c>true</c> for their zones, <c>false</c> for none, or names with the brokers of each.</summary>
internal sealed class RacksReader() : EitherReader<Racks>(Words.YesNo, Own)
{
    private static readonly Reader<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>> Own =
        Groups.Reader("the brokers in each rack", "a broker or a list of brokers", new PlaceNameReader(Unit.Node));

    internal override Placed<Racks>? Read(YamlNode node, string key, Reading reading) =>
        node is YamlMap ? Own.Read(node, key, reading) is { } named ? new(new Racks(true, named.Value), node) : null
        : Words.YesNo.Read(node, key, reading) is { } yes ? new(new Racks(yes.Value, []), node) : null;

    /// <summary>By broker, the rack that is not its zone.</summary>
    internal static IReadOnlyDictionary<string, string> Of(Racks? racks, Places? places, string key, Problems problems) => racks is null || places is not { Complete: true }
        ? ImmutableDictionary<string, string>.Empty
        : Groups.Of(racks.Named, [.. places.Brokers.Select(broker => broker.Name)], "broker", "a broker is in one rack, and this one is in", key, problems);
}
