using System.Globalization;
using System.Net.Sockets;

namespace KafkaChaos.Tool;

/// <summary>Looks whether somebody listens.</summary>
internal static class Port
{
    // A machine without power refuses nothing.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private const string Silence = "doesn't answer";

    private static readonly TimeSpan Standing = TimeSpan.FromMilliseconds(50);

    /// <returns>Null where a connection stands; else what happened, in words that follow "it".</returns>
    public static async Task<string?> RefusalAsync(string endpoint, CancellationToken token)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        return await RefusalAsync(socket, endpoint, token);
    }

    /// <summary>Whether a connection is neither taken nor refused.</summary>
    public static async Task<bool> IsSilentAsync(string endpoint, CancellationToken token) => await RefusalAsync(endpoint, token) == Silence;

    /// <inheritdoc cref="RefusalAsync(string, CancellationToken)"/>
    public static async Task<string?> RefusalAsync(Socket socket, string endpoint, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Patience);
        var colon = endpoint.LastIndexOf(':');
        try
        {
            await socket.ConnectAsync(endpoint[..colon].Trim('[', ']'), int.Parse(endpoint.AsSpan(colon + 1), CultureInfo.InvariantCulture), limit.Token);

            // A published port of a container takes connections before its process does, and closes them.
            await Task.Delay(Standing, limit.Token);
            return socket.Poll(TimeSpan.Zero, SelectMode.SelectRead) && socket.Available == 0 ? "closes connections at once" : null;
        }
        catch (SocketException refused)
        {
            return refused.SocketErrorCode == SocketError.ConnectionRefused ? "refuses connections" : $"can't be reached: {refused.Message}";
        }
        catch (OperationCanceledException) when (!token.IsCancellationRequested)
        {
            return Silence;
        }
    }
}
