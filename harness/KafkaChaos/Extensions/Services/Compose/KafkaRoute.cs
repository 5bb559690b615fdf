using System.Net;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>To which listener of the brokers a port leads.</summary>
/// <param name="Listener">Null if the port takes only plaintext.</param>
/// <param name="RequiresLogin">Whether clients without SASL go to that listener, too, which refuses them.</param>
internal sealed record KafkaRoute(LoginListener? Listener, bool RequiresLogin)
{
    /// <summary>Null unless the port must choose a listener for each client.</summary>
    public int? SwitchOffset => RequiresLogin ? null : Listener?.PortOffset;

    /// <summary>Where a client is connected first, given a broker's listener in plaintext.</summary>
    public IPEndPoint From(IPEndPoint plaintext) =>
        RequiresLogin && Listener is not null ? new(plaintext.Address, plaintext.Port + Listener.PortOffset) : plaintext;
}
