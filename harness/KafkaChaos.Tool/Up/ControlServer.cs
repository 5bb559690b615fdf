using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.Tool;

/// <summary>The HTTP interface of <c>up</c>. It keeps out other machines, other users, and the pages of a browser.</summary>
internal sealed class ControlServer : IDisposable
{
    public const int MaxBodyBytes = 64 * 1024;

    private const string Loopback = LoopbackHttp.Host;
    private const string Localhost = "localhost";

    private static readonly TimeSpan BodyTimeout = TimeSpan.FromSeconds(10);

    private readonly HttpListener _listener;
    private readonly ControlRoutes _routes;

    private ControlServer(HttpListener listener, int port, ControlRoutes routes)
    {
        (_listener, Port, _routes) = (listener, port, routes);
        _ = AcceptAsync();
    }

    public int Port { get; }

    /// <summary>The secret in every path. Nothing may write it into the run folder.</summary>
    public string Token { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <inheritdoc cref="ControlRoutes.ExpectsDamage"/>
    public bool ExpectsDamage => _routes.ExpectsDamage;

    /// <summary>The value of <c>KAFKACHAOS_URL</c>.</summary>
    public string Url => UrlAt(Port);

    /// <exception cref="EnvironmentException">No port can be had.</exception>
    public static ControlServer Start(IClusterControl cluster)
    {
        var (listener, port) = LoopbackHttp.Listen("/", port: null, (_, refused) => new EnvironmentException(
            "Steps can't be served.", Loopback, refused.Message, "a free port", "let programs listen on the loopback", refused));
        AddLocalhost(listener, port);
        return new(listener, port, new(cluster));
    }

    /// <summary>The address for somebody who reaches this server through another port of a loopback.</summary>
    public string UrlAt(int port) => string.Create(CultureInfo.InvariantCulture, $"http://{Loopback}:{port}/{Token}");

    public void Dispose() => _listener.Close();

    // The listener refuses a host name that it wasn't given, and binds each name's first address.
    private static void AddLocalhost(HttpListener listener, int port)
    {
        try
        {
            if (Dns.GetHostAddresses(Localhost).All(IPAddress.IsLoopback))
            {
                listener.Prefixes.Add($"http://{Localhost}:{port}/");
            }
        }
        catch (Exception refused) when (refused is HttpListenerException or SocketException)
        {
            // The URL that users get has the address, which works without it.
        }
    }

    private async Task AcceptAsync()
    {
        while (_listener.IsListening)
        {
            try
            {
                // A step may take minutes, in which other requests are answered.
                var context = await _listener.GetContextAsync();
                _ = Task.Run(() => ServeAsync(context));
            }
            catch (Exception closed) when (closed is HttpListenerException or InvalidOperationException)
            {
            }
        }
    }

    private async Task ServeAsync(HttpListenerContext context)
    {
        var response = context.Response;
        try
        {
            var reply = await AnswerAsync(context.Request);
            response.StatusCode = (int)reply.Status;
            response.ContentType = reply.ContentType;
            response.ContentLength64 = reply.Body.Length;
            response.Headers["Cache-Control"] = "no-store";
            response.Headers["X-Content-Type-Options"] = "nosniff";
            response.Headers["Content-Security-Policy"] = "frame-ancestors 'none'";
            response.Headers["X-Frame-Options"] = "DENY";
            response.Headers["Referrer-Policy"] = "no-referrer";

            // A refused body is not read, and an idle connection would be closed under a client that keeps it.
            response.KeepAlive = false;
            await response.OutputStream.WriteAsync(reply.Body);
            response.Close();
        }
        // The client is gone or too slow, or this server is closed.
        catch (Exception gone) when (gone is HttpListenerException or ObjectDisposedException or IOException or TimeoutException)
        {
            response.Abort();
        }
    }

    private async Task<ControlReply> AnswerAsync(HttpListenerRequest request)
    {
        var path = (request.RawUrl ?? "").Split('?')[0].Split('/', 3);
        if (Refusal(request, path.ElementAtOrDefault(1) ?? "") is { } refusal)
        {
            return refusal;
        }

        if ((request.HttpMethod == "POST" ? await ReadBodyAsync(request).WaitAsync(BodyTimeout) : []) is not { } body)
        {
            return ControlReply.Error(HttpStatusCode.RequestEntityTooLarge, $"a body has at most {MaxBodyBytes / 1024} KiB");
        }

        try
        {
            // Java's HttpURLConnection accepts text/html by default, but only a browser asks for XHTML.
            var wantsPage = request.Headers["Accept"]?.Contains("application/xhtml+xml", StringComparison.OrdinalIgnoreCase) == true;
            return await _routes.AnswerAsync(request.HttpMethod, (path.ElementAtOrDefault(2) ?? "").TrimEnd('/'), body, wantsPage);
        }
        // Without an answer, the client would wait forever.
        catch (Exception bug)
        {
            return ControlReply.Of(StepAnswer.OfBug(bug));
        }
    }

    private ControlReply? Refusal(HttpListenerRequest request, string token)
    {
        // A page can give its own name the loopback's address. Any port is right, because a tunnel may lead here.
        var host = request.Headers["Host"] ?? "";
        if (host.Split(':')[0] is not (Loopback or Localhost))
        {
            return ControlReply.Error(HttpStatusCode.Forbidden, $"the host must be {Loopback}");
        }

        if (request.Headers["Origin"] is { } origin && origin != $"http://{host}")
        {
            return ControlReply.Error(HttpStatusCode.Forbidden, "pages of another origin may not send requests");
        }

        if (!CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(token), Encoding.UTF8.GetBytes(Token)))
        {
            return ControlReply.Error(HttpStatusCode.NotFound, "the path must begin as KAFKACHAOS_URL does");
        }

        // A browser lets any page send a form, but asks the server before it sends JSON.
        var mediaType = request.ContentType?.Split(';')[0].Trim();
        return request.HttpMethod == "POST" && !"application/json".Equals(mediaType, StringComparison.OrdinalIgnoreCase)
            ? ControlReply.Error(HttpStatusCode.UnsupportedMediaType, "send Content-Type: application/json")
            : null;
    }

    /// <returns>Null if it is too long.</returns>
    private static async Task<byte[]?> ReadBodyAsync(HttpListenerRequest request)
    {
        var buffer = new byte[MaxBodyBytes + 1];
        var length = await request.InputStream.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false);
        return length > MaxBodyBytes ? null : buffer[..length];
    }
}
