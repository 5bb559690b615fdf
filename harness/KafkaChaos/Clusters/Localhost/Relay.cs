using System.Net.Sockets;

namespace KafkaChaos.Clusters;

/// <summary>Joins two connections, so that each peer sees what the other does: its bytes, its end, a reset, or silence.</summary>
internal static class Relay
{
    /// <summary>Returns when both peers have ended, or one has broken off. There is no timeout, for it would end a silence.</summary>
    public static async Task JoinAsync(IRelayEnd near, IRelayEnd far)
    {
        try
        {
            await foreach (var direction in Task.WhenEach(CopyAsync(near, far), CopyAsync(far, near)))
            {
                await direction;
            }
        }
        catch (Exception broken) when (broken is IOException or SocketException or ObjectDisposedException)
        {
            near.Reset();
            far.Reset();
        }
        finally
        {
            near.Dispose();
            far.Dispose();
        }
    }

    private static async Task CopyAsync(IRelayEnd source, IRelayEnd target)
    {
        while (await source.ReadAsync() is { IsEmpty: false } bytes)
        {
            await target.WriteAsync(bytes);
        }

        target.EndWriting();
    }
}
