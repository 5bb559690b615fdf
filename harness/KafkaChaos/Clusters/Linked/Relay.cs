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
        catch (Exception broken) when (IsBroken(broken))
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

    private static bool IsBroken(Exception problem) => problem is IOException or SocketException or ObjectDisposedException;

    private static async Task CopyAsync(IRelayEnd source, IRelayEnd target)
    {
        while (await source.ReadAsync() is { IsEmpty: false } bytes)
        {
            try
            {
                await target.WriteAsync(bytes);
            }
            catch (Exception broken) when (IsBroken(broken))
            {
                // The target may have answered before it hung up. The other direction passes that on, and then the end.
                return;
            }
        }

        target.EndWriting();
    }
}
