using System.Net;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>To which listener of the brokers a port leads.</summary>
/// <param name="Listener">Null if the port asks for no login.</param>
/// <param name="IsClosed">Whether it leads nowhere, because the cluster can't check the login that it must ask for.</param>
internal sealed record KafkaRoute(LoginListener? Listener, bool IsClosed = false)
{
    /// <param name="findListener">Picks the port's listener.</param>
    /// <param name="ofFiles">The logins of the replaced brokers.</param>
    /// <param name="topology">As it was launched. One with its own security asks for its own logins.</param>
    public static KafkaRoute To(Func<ClientLogins?, LoginListener?> findListener, ClientLogins? ofFiles, Topology topology)
    {
        var offered = findListener(topology.ClientLogins);
        return new(offered, IsClosed: offered is null && topology.Security is null && findListener(ofFiles) is not null);
    }

    /// <summary>Where clients are connected, given the brokers' listeners in plaintext.</summary>
    public IEnumerable<IPEndPoint> From(IEnumerable<IPEndPoint> plaintext) =>
        IsClosed ? [] : plaintext.Select(broker => new IPEndPoint(broker.Address, broker.Port + (Listener?.PortOffset ?? 0)));
}
