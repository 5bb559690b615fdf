using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Clusters;

/// <summary>The subnets that one network of a run may get, the best first.</summary>
/// <remarks>
/// The best is one that no route claims: it hides none of a company's hosts, and no VPN takes its packets. One below a
/// wider route is the second choice, because only the kernel knows whether that route wins. One that is fenced comes
/// last, because the clients of its earlier cluster would reach the new one.
/// </remarks>
/// <param name="ranges">In the order of preference.</param>
/// <param name="routes">Of this machine.</param>
internal sealed class SubnetChoice(IReadOnlyList<IPNetwork> ranges, IReadOnlyList<MachineRoute> routes)
{
    /// <summary>Names the range from which runs take their subnets.</summary>
    public const string Variable = "KAFKACHAOS_SUBNET";

    private const int Length = 24;
    private const int ShortestRange = 8;

    // It is reserved for tests, so few VPNs route it.
    private const string Example = "198.19.0.0/16";

    private static readonly IPNetwork[] PrivateRanges =
        [IPNetwork.Parse("10.128.0.0/9"), IPNetwork.Parse("172.16.0.0/12"), IPNetwork.Parse("192.168.0.0/16")];

    // A rule may exempt one range from a route, so each range gets its own try.
    private readonly HashSet<(IPNetwork Range, MachineRoute Route)> _detours = [];

    /// <exception cref="EnvironmentException">The variable names no range.</exception>
    public static SubnetChoice OfThisMachine() => Of(Environment.GetEnvironmentVariable(Variable), MachineRoute.ReadAll());

    /// <param name="named">The variable's value; null or empty for the private ranges.</param>
    /// <inheritdoc cref="OfThisMachine"/>
    public static SubnetChoice Of(string? named, IReadOnlyList<MachineRoute> routes)
    {
        if (string.IsNullOrEmpty(named))
        {
            return new(PrivateRanges, routes);
        }

        var isUsable = IPNetwork.TryParse(named, out var range)
            && range is { BaseAddress.AddressFamily: AddressFamily.InterNetwork, PrefixLength: >= ShortestRange and <= Length }
            && range.BaseAddress.GetAddressBytes()[0] is not (0 or 127 or >= 224);
        return isUsable ? new([range], routes) : throw new EnvironmentException(
            "The range of the runs' subnets can't be used.",
            $"the environment variable {Variable}",
            $"\"{named}\"",
            $"a range of IPv4 addresses for hosts, from /{ShortestRange} to /{Length}, such as {Example}",
            $"correct {Variable}, or unset it");
    }

    /// <summary>The choice for a second network. It stays in the range of an address that is known to work.</summary>
    public SubnetChoice Beside(IPAddress address) => new([.. ranges.Where(range => range.Contains(address))], routes);

    /// <summary>Each is a /24. Their order in a range is random, so that runs that start together seldom collide.</summary>
    public IEnumerable<IPNetwork> Candidates()
    {
        var unclaimed = ranges.SelectMany(Split).Where(subnet => !IsClaimed(subnet));
        var belowRoutes = ranges.SelectMany(Split).Where(subnet => IsClaimed(subnet) && FindOccupant(subnet) is null);
        return unclaimed.Concat(belowRoutes.OrderBy(IsFenced)).Where(subnet => !IsExcluded(subnet));
    }

    /// <summary>The route that may lead a subnet's packets away from its bridge; null if there is none.</summary>
    public MachineRoute? FindDetour(IPNetwork subnet) =>
        routes.Where(route => route.MayOverrule && route.Overlaps(subnet)).MaxBy(route => route.Destination.PrefixLength);

    /// <summary>Notes that a route has won against a subnet's bridge. Its neighbors below that route are not tried.</summary>
    public void Exclude(IPNetwork subnet, MachineRoute route) => _detours.Add((RangeOf(subnet), route));

    /// <summary>Says what is in the way, after all candidates have failed.</summary>
    /// <param name="overlaps">Those that Docker refused.</param>
    public EnvironmentException NoneIsFree(string network, IReadOnlyList<IPNetwork> overlaps)
    {
        var causes = _detours.Select(detour => $"{detour.Route} takes the nodes' packets, as a VPN does").Distinct().ToList();
        if (overlaps.Count > 0)
        {
            causes.Add($"the engine refused {string.Join(", ", overlaps)} as overlapping");
        }

        if (causes.Count == 0)
        {
            causes.Add($"every subnet is in use, such as by {FindOccupant(Split(ranges[0]).First())}");
        }

        var otherwise = _detours.Count > 0
            ? "exempt one from the VPN. This shows the routes: ip route show table all"
            : "remove networks that nobody uses, while no run goes on or is kept: docker network prune";
        return new(
            "No free subnet for the run's network.",
            network,
            string.Join("; ", causes),
            $"a free /{Length} in {string.Join(" or ", ranges)}",
            $"name a free range in {Variable}, such as {Example}; or {otherwise}");
    }

    private bool IsClaimed(IPNetwork subnet) => routes.Any(route => !route.IsDefault && route.Overlaps(subnet));

    private bool IsFenced(IPNetwork subnet) => routes.Any(route => route.IsFence && route.Overlaps(subnet));

    // An address of this machine, another bridge, or the route to a single host.
    private MachineRoute? FindOccupant(IPNetwork subnet) => routes
        .Where(route => !route.IsFence && route.Destination.PrefixLength >= Length && route.Overlaps(subnet))
        .MinBy(route => route.Destination.PrefixLength);

    private bool IsExcluded(IPNetwork subnet) => FindDetour(subnet) is { } route && _detours.Contains((RangeOf(subnet), route));

    private IPNetwork RangeOf(IPNetwork subnet) => ranges.First(range => range.Contains(subnet.BaseAddress));

    private static IEnumerable<IPNetwork> Split(IPNetwork range)
    {
        var first = BinaryPrimitives.ReadUInt32BigEndian(range.BaseAddress.GetAddressBytes());
        foreach (var index in Enumerable.Range(0, 1 << (Length - range.PrefixLength)).Shuffle())
        {
            var address = new byte[sizeof(uint)];
            BinaryPrimitives.WriteUInt32BigEndian(address, first + ((uint)index << (32 - Length)));
            yield return new(new IPAddress(address), Length);
        }
    }
}
