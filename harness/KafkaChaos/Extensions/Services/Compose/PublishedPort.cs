using System.Globalization;
using System.Text.Json.Nodes;

namespace KafkaChaos.Extensions.Services;

/// <summary>A port that a Compose file publishes.</summary>
/// <param name="Service">Whose it is.</param>
/// <param name="Number">On the user's machine; 0 for any that is free.</param>
/// <param name="Target">In the container.</param>
/// <param name="IsTcp">Only such a port can be passed on.</param>
internal sealed record PublishedPort(ComposeEntry Service, int Number, int Target, bool IsTcp)
{
    /// <summary>A file may publish one port on several addresses, which here are all the loopback's.</summary>
    public static IEnumerable<PublishedPort> Of(ComposeEntry service) => service.Items("ports")
        .Select(port => new PublishedPort(
            service, FirstOf(port["published"]), FirstOf(port["target"]), (string?)port["protocol"] is null or "tcp"))
        .Distinct();

    // Docker takes any port of a range such as 8000-8010.
    private static int FirstOf(JsonNode? range) =>
        int.TryParse(range?.ToString().Split('-')[0], CultureInfo.InvariantCulture, out var number) ? number : 0;
}
