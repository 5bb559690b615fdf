using System.Globalization;
using System.Net;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Opens an HTTP listener that only this machine reaches.</summary>
internal static class LoopbackHttp
{
    public const string Host = "127.0.0.1";

    // Between the search for a free port and its use, another program may take it.
    private const int Tries = 5;

    /// <param name="path">Begins and ends with a slash.</param>
    /// <param name="port">Null for any that is free.</param>
    /// <param name="refusal">Makes the error for the last port that was tried.</param>
    public static (HttpListener Listener, int Port) Listen(
        string path, int? port, Func<int, HttpListenerException, Exception> refusal)
    {
        for (var left = port is null ? Tries : 1; ; left--)
        {
            var chosen = port ?? MetricsServer.FreePort();
            var prefix = string.Create(CultureInfo.InvariantCulture, $"http://{Host}:{chosen}{path}");
            var listener = new HttpListener { Prefixes = { prefix } };
            try
            {
                listener.Start();
                return (listener, chosen);
            }
            catch (HttpListenerException) when (left > 1)
            {
                // The next turn takes another port.
            }
            catch (HttpListenerException taken)
            {
                throw refusal(chosen, taken);
            }
        }
    }
}
