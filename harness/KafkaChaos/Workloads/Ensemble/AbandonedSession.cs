using System.Globalization;
using System.Net.Sockets;
using KafkaChaos.Probing;

namespace KafkaChaos.Workloads;

/// <summary>A session whose client has died: it has an ephemeral znode, and nobody keeps it alive or closes it.</summary>
/// <remarks>
/// ZooKeeper's client can't fall silent, and a closed session does not expire. So this sends the two requests itself.
/// </remarks>
/// <param name="Id">As ZooKeeper logs it.</param>
/// <param name="Timeout">As ZooKeeper granted it.</param>
internal sealed record AbandonedSession(string Id, TimeSpan Timeout)
{
    private const int AllPermissions = 31;
    private const int Ephemeral = 1;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <returns>Null if the server did not acknowledge the znode.</returns>
    public static async Task<AbandonedSession?> TryLeaveAsync(string endpoint, TimeSpan sessionTimeout)
    {
        using var limit = new CancellationTokenSource(AnswerTimeout);
        using var client = new TcpClient();
        try
        {
            var colon = endpoint.LastIndexOf(':');
            await client.ConnectAsync(
                endpoint[..colon], int.Parse(endpoint[(colon + 1)..], CultureInfo.InvariantCulture), limit.Token);

            var stream = client.GetStream();
            var granted = await ZooKeeperWire.ConnectAsync(stream, SessionGrant.None, lastZxid: 0, sessionTimeout, limit.Token);
            var session = new AbandonedSession(LockZnodes.NameOf(granted.Id), granted.Timeout);
            await stream.WriteAsync(Create(LockZnodes.Of(session.Id)), limit.Token);
            return (await ZooKeeperWire.ReceiveAsync(stream, limit.Token)).Error == 0 ? session : null;
        }
        catch (Exception unanswered) when (unanswered is SocketException or IOException or OperationCanceledException)
        {
            return null;
        }
    }

    // The request has the path, no data, one ACL, and the flags.
    private static byte[] Create(string path) => ZooKeeperWire.Request(1, ZooKeeperWire.Create, new KafkaWriter()
        .Bytes(ZooKeeperWire.Text(path)).Bytes(ZooKeeperWire.Sized([]))
        .Int32(1).Int32(AllPermissions).Bytes(ZooKeeperWire.Text("world")).Bytes(ZooKeeperWire.Text("anyone"))
        .Int32(Ephemeral).Written);
}
