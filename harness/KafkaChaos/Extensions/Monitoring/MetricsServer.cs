using System.Net;
using System.Net.Sockets;
using System.Text;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Serves metrics to Prometheus, at <c>/metrics</c> on this machine's loopback.</summary>
internal sealed class MetricsServer : IDisposable
{
    private readonly HttpListener _listener;
    private readonly Func<IReadOnlyList<MetricFamily>> _read;

    private MetricsServer(HttpListener listener, int port, Func<IReadOnlyList<MetricFamily>> read)
    {
        (_listener, _read, Port) = (listener, read, port);
        _ = ServeAsync();
    }

    public int Port { get; }

    /// <param name="read">Called for every request.</param>
    /// <param name="port">Null for any that is free.</param>
    /// <exception cref="EnvironmentException">The port can't be had.</exception>
    public static MetricsServer Start(Func<IReadOnlyList<MetricFamily>> read, int? port = null)
    {
        var (listener, chosen) = LoopbackHttp.Listen("/metrics/", port, Refusal);
        return new(listener, chosen, read);

        static EnvironmentException Refusal(int tried, HttpListenerException taken) => new(
            "Metrics can't be served.", $"{LoopbackHttp.Host}:{tried}", taken.Message, "a free port", "end what listens there", taken);
    }

    /// <summary>A port of the loopback that nobody listens on now.</summary>
    public static int FreePort()
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    public void Dispose() => _listener.Close();

    private async Task ServeAsync()
    {
        while (_listener.IsListening)
        {
            try
            {
                var context = await _listener.GetContextAsync();
                using var answer = context.Response;
                // A browser shows what it is told to be text.
                answer.ContentType = context.Request.Headers["Accept"]?.Contains("openmetrics", StringComparison.Ordinal) == true ? "application/openmetrics-text; version=1.0.0; charset=utf-8" : "text/plain; charset=utf-8";
                await answer.OutputStream.WriteAsync(Encoding.UTF8.GetBytes(MetricFamily.Text(_read())));
            }
            // Who asked is gone, or this server is.
            catch (Exception ended) when (ended is HttpListenerException or ObjectDisposedException or IOException)
            {
            }
        }
    }
}
