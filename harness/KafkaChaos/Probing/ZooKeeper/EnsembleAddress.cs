using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Probing;

/// <summary>The parts of a connect string such as <c>a:2181,b:2181/kafka</c>.</summary>
/// <param name="Servers">In the order given.</param>
/// <param name="Chroot">Empty if there is none.</param>
internal sealed record EnsembleAddress(IReadOnlyList<DnsEndPoint> Servers, string Chroot)
{
    private const ushort DefaultPort = 2181;

    public static EnsembleAddress Parse(string connect)
    {
        var list = connect.Split('/')[0];
        var servers = list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return new([.. servers.Select(ParseServer)], connect[list.Length..].TrimEnd('/'));
    }

    /// <summary>The distinct IP addresses with their ports. A name may have several, or none.</summary>
    public async Task<IReadOnlyList<string>> ResolveAsync() =>
        [.. (await Task.WhenAll(Servers.Select(ResolveAsync))).SelectMany(addresses => addresses).Distinct()];

    private static DnsEndPoint ParseServer(string server)
    {
        var colon = server.LastIndexOf(':');
        return colon > 0 && ushort.TryParse(server.AsSpan(colon + 1), CultureInfo.InvariantCulture, out var port)
            ? new(server[..colon], port)
            : new(server, DefaultPort);
    }

    private static async Task<IEnumerable<string>> ResolveAsync(DnsEndPoint server)
    {
        try
        {
            var addresses = await Dns.GetHostAddressesAsync(server.Host);
            return addresses.Select(address => new IPEndPoint(address, server.Port).ToString());
        }
        catch (Exception unknown) when (unknown is SocketException or ArgumentException)
        {
            return [];
        }
    }
}
