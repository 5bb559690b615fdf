using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Clusters;

/// <summary>An IPv4 route or address of this machine, in any of its routing tables.</summary>
/// <param name="Table">As <c>ip route show table</c> calls it.</param>
internal sealed record MachineRoute(IPNetwork Destination, string Table)
{
    private const string Main = "main";

    // /proc/net/route has only the main table, and VPNs keep their routes in others.
    private const string AllTables = "/proc/net/fib_trie";

    // Unlike that file, this one names the interfaces.
    private const string MainTable = "/proc/net/route";

    /// <summary>Whether only a <see cref="SubnetFence"/> has it, which yields to any other route.</summary>
    public bool IsFence { get; init; }

    /// <summary>Whether it stands for all the world. Some VPNs split such a route into two halves.</summary>
    public bool IsDefault => Destination.PrefixLength <= 1;

    /// <summary>Whether it can win against the route of a bridge, which is in the main table, even if it is wider.</summary>
    public bool MayOverrule => Table != Main;

    /// <summary>Needs no rights. The list is empty where the kernel doesn't tell.</summary>
    public static IReadOnlyList<MachineRoute> ReadAll() =>
        File.Exists(AllTables) ? MarkFences(Parse(File.ReadLines(AllTables)), File.ReadLines(MainTable)) : [];

    /// <param name="routes">Of all tables.</param>
    /// <param name="mainTable">A heading, and a line for each route that begins with its interface and destination.</param>
    public static IReadOnlyList<MachineRoute> MarkFences(IEnumerable<MachineRoute> routes, IEnumerable<string> mainTable)
    {
        var rows = mainTable.Skip(1).Select(line => line.Split('\t'));
        var fenced = rows.GroupBy(row => row[1], row => row[0])
            .Where(interfaces => interfaces.All(SubnetFence.IsInterface))
            .Select(interfaces => new IPAddress(Convert.ToUInt32(interfaces.Key, fromBase: 16)))
            .ToHashSet();
        return [.. routes.Select(route => route with { IsFence = route.Table == Main && fenced.Contains(route.Destination.BaseAddress) })];
    }

    /// <param name="lines">A heading for each table, a leaf for each address, and below that a line for each length.</param>
    public static IReadOnlyList<MachineRoute> Parse(IEnumerable<string> lines)
    {
        var routes = new List<MachineRoute>();
        var (table, address) = (Main, "");
        foreach (var line in lines)
        {
            switch (line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                // Until the machine has a rule, these two are one table that is shown twice.
                case ["Main:" or "Local:"]:
                    table = Main;
                    break;
                case ["Id", var number]:
                    table = number.TrimEnd(':');
                    break;
                case ["|--", var leaf]:
                    address = leaf;
                    break;
                case [var length, _, not "THROW", ..] when IPNetwork.TryParse(address + length, out var destination):
                    routes.Add(new(destination, table));
                    break;
            }
        }

        return [.. routes.Distinct()];
    }

    /// <summary>Asks the kernel whether it would send this user's packets for a node to the bridge. None is sent.</summary>
    /// <param name="gateway">The bridge's own address, from which such packets come.</param>
    /// <returns>Also true if the kernel can't be asked.</returns>
    public static bool LeadsTo(string bridge, string gateway, string node)
    {
        // Such a kernel doesn't use a bridge's route before the first node is linked.
        if (!RunNetwork.HasInterface(bridge) || IgnoresIdleLinks(bridge) || IgnoresIdleLinks("all"))
        {
            return true;
        }

        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Connect(IPAddress.Parse(node), port: 1);
            return socket.LocalEndPoint is IPEndPoint source && source.Address.Equals(IPAddress.Parse(gateway));
        }
        // The route discards packets, as the kill switch of a VPN does.
        catch (SocketException)
        {
            return false;
        }
    }

    public bool Overlaps(IPNetwork subnet) => Destination.Contains(subnet.BaseAddress) || subnet.Contains(Destination.BaseAddress);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"the route to {Destination} in table {Table}");

    private static bool IgnoresIdleLinks(string name)
    {
        var setting = $"/proc/sys/net/ipv4/conf/{name}/ignore_routes_with_linkdown";
        return File.Exists(setting) && File.ReadAllText(setting).Trim() != "0";
    }
}
