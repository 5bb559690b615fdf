using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

/// <summary>Against two brokers on loopback. They name the first as the coordinator, until that has denied it.</summary>
internal sealed class GroupOffsetsTests
{
    private const short Metadata = 3;
    private const short OffsetFetch = 9;
    private const short FindCoordinator = 10;
    private const short ApiVersions = 18;
    private const int Committed = 42;

    private readonly List<int> _ports = [];
    private volatile int _named;

    // With a plain admin client, librdkafka 2.16 ends the process of the tests at the first read.
    [Test]
    public async Task Read_AfterTheCoordinatorHasMoved_FailsOnceAndThenAsksTheNewOne()
    {
        using var former = Listen();
        using var current = Listen();
        using var offsets = new GroupOffsets(new($"{former.LocalEndpoint}"));

        var error = await Assert.CatchAsync<KafkaException>(ReadAsync);
        var read = await ReadAsync();

        Assert.That(error!.Error.Code, Is.EqualTo(ErrorCode.NotCoordinatorForGroup));
        Assert.That(read.Single(), Is.EqualTo(Committed));

        Task<List<long?>> ReadAsync() =>
            offsets.ReadAsync("billing", [new("t", 0)], new() { RequestTimeout = TimeSpan.FromMinutes(1) });
    }

    private TcpListener Listen()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ports.Add(((IPEndPoint)listener.LocalEndpoint).Port);
        _ = AcceptAsync(listener, broker: _ports.Count - 1);
        return listener;
    }

    private async Task AcceptAsync(TcpListener listener, int broker)
    {
        while (true)
        {
            _ = ServeAsync(await listener.AcceptSocketAsync(), broker);
        }
    }

    private async Task ServeAsync(Socket client, int broker)
    {
        using var stream = new NetworkStream(client, ownsSocket: true);
        var size = new byte[sizeof(int)];
        while (true)
        {
            await stream.ReadExactlyAsync(size);
            var request = new byte[BinaryPrimitives.ReadInt32BigEndian(size)];
            await stream.ReadExactlyAsync(request);
            var key = BinaryPrimitives.ReadInt16BigEndian(request);
            byte[] response = [.. request[4..8], .. AnswerTo(key, isVersion0: request[3] == 0, broker)];
            await stream.WriteAsync((byte[])[.. Int32(response.Length), .. response]);
        }
    }

    private byte[] AnswerTo(short key, bool isVersion0, int broker)
    {
        (short Key, short Newest)[] versions = [(ApiVersions, 0), (Metadata, 1), (FindCoordinator, 0), (OffsetFetch, 2)];
        byte[] offset = [.. Int32(0), .. Int32(0), .. Int32(Committed), .. Int16(0), .. Int16(0)];
        _named = key == OffsetFetch ? 1 : _named;
        return key switch
        {
            ApiVersions =>
            [
                .. Int16(isVersion0 ? (short)0 : (short)ErrorCode.UnsupportedVersion),
                .. Int32(versions.Length),
                .. versions.SelectMany(IEnumerable<byte> (api) => [.. Int16(api.Key), .. Int16(0), .. Int16(api.Newest)]),
            ],
            Metadata => [.. Int32(2), .. AddressOf(0), .. Int16(-1), .. AddressOf(1), .. Int16(-1), .. Int32(1), .. Int32(0)],
            FindCoordinator => [.. Int16(0), .. AddressOf(_named)],
            _ when broker == 0 => [.. Int32(0), .. Int16((short)ErrorCode.NotCoordinatorForGroup)],
            _ => [.. Int32(1), .. Int16(1), .. "t"u8, .. Int32(1), .. offset, .. Int16(0)],
        };
    }

    private byte[] AddressOf(int broker) => [.. Int32(broker), .. Int16(9), .. "127.0.0.1"u8, .. Int32(_ports[broker])];

    private static byte[] Int16(short value) => [(byte)(value >> 8), (byte)value];

    private static byte[] Int32(int value) => [.. Int16((short)(value >> 16)), .. Int16((short)value)];
}
