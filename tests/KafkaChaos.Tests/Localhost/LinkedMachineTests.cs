using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using NUnit.Framework;

namespace KafkaChaos.Tests.Localhost;

internal sealed class LinkedMachineTests
{
    [Test]
    [CancelAfter(60_000)]
    public async Task Relay_ToAPortOfTheUsersMachine_CarriesRequestAndAnswer(CancellationToken cancellationToken)
    {
        var (toUser, fromUser) = (new Pipe(), new Pipe());
        var server = new LinkServer(null, (_, _) => throw new NotSupportedException());
        var serving = server.RunAsync(toUser.Reader.AsStream(), frame => fromUser.Writer.WriteAsync(frame).AsTask());
        using var service = new EchoServer();
        using var relay = new LinkedMachine(fromUser.Reader.AsStream(), toUser.Writer.AsStream()).RelayTo(service.Address.Port);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, relay.Port, cancellationToken);
        using var answer = new StreamReader(client.GetStream());

        await client.Client.SendAsync("order"u8.ToArray(), cancellationToken);
        client.Client.Shutdown(SocketShutdown.Send);

        Assert.That(await answer.ReadToEndAsync(cancellationToken), Is.EqualTo("order"));
        await toUser.Writer.CompleteAsync();
        await serving;
    }
}
