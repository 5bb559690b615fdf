using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

/// <summary>Against a broker on loopback that names itself as the coordinator, and then denies it.</summary>
internal sealed class GroupOffsetsTests
{
    private const short Metadata = 3;
    private const short OffsetFetch = 9;
    private const short FindCoordinator = 10;
    private const short ApiVersions = 18;

    // With a plain admin client, librdkafka 2.16 ends the process of the tests here.
    [Test]
    public async Task Read_FromABrokerThatNoLongerCoordinates_Throws()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ = AcceptAsync(listener);
        using var offsets = new GroupOffsets(new($"{listener.LocalEndpoint}"));

        var error = await Assert.CatchAsync<KafkaException>(
            () => offsets.ReadAsync("billing", [new("orders", 0)], new() { RequestTimeout = TimeSpan.FromMinutes(1) }));

        Assert.That(error!.Error.Code, Is.EqualTo(ErrorCode.NotCoordinatorForGroup));
    }

    private static async Task AcceptAsync(TcpListener listener)
    {
        while (true)
        {
            _ = ServeAsync(await listener.AcceptTcpClientAsync(), ((IPEndPoint)listener.LocalEndpoint).Port);
        }
    }

    private static async Task ServeAsync(TcpClient client, int port)
    {
        using var stream = new NetworkStream(client.Client, ownsSocket: true);
        var size = new byte[sizeof(int)];
        while (true)
        {
            await stream.ReadExactlyAsync(size);
            var request = new byte[BinaryPrimitives.ReadInt32BigEndian(size)];
            await stream.ReadExactlyAsync(request);
            var key = BinaryPrimitives.ReadInt16BigEndian(request);
            byte[] response = [.. request[4..8], .. AnswerTo(key, isVersion0: request[3] == 0, port)];
            await stream.WriteAsync((byte[])[.. Int32(response.Length), .. response]);
        }
    }

    private static byte[] AnswerTo(short key, bool isVersion0, int port)
    {
        byte[] self = [.. Int32(1), .. Int16(9), .. "127.0.0.1"u8, .. Int32(port)];
        (short Key, short Newest)[] versions = [(ApiVersions, 0), (Metadata, 1), (FindCoordinator, 0), (OffsetFetch, 2)];
        return key switch
        {
            ApiVersions =>
            [
                .. Int16(isVersion0 ? (short)0 : (short)ErrorCode.UnsupportedVersion),
                .. Int32(versions.Length),
                .. versions.SelectMany(IEnumerable<byte> (api) => [.. Int16(api.Key), .. Int16(0), .. Int16(api.Newest)]),
            ],
            Metadata => [.. Int32(1), .. self, .. Int16(-1), .. Int32(1), .. Int32(0)],
            FindCoordinator => [.. Int16(0), .. self],
            _ => [.. Int32(0), .. Int16((short)ErrorCode.NotCoordinatorForGroup)],
        };
    }

    private static byte[] Int16(short value) => [(byte)(value >> 8), (byte)value];

    private static byte[] Int32(int value) => [.. Int16((short)(value >> 16)), .. Int16((short)value)];
}
