using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.Tool;

/// <summary>An address that leads this user's browser to the live page, once.</summary>
/// <remarks>
/// Every user can read a browser's command line, so the page's own address must not stand there. A private file won't
/// do instead: a confined browser, such as Ubuntu's Firefox, can't read it.
/// </remarks>
internal sealed class PageTicket : IDisposable
{
    private const string Root = "0";

    private static readonly string[] SocketTables = ["/proc/net/tcp", "/proc/net/tcp6"];

    private readonly HttpListener _listener;
    private readonly string _page;

    private PageTicket(HttpListener listener, string page)
    {
        (_listener, _page) = (listener, page);
        Url = listener.Prefixes.Single();
        _ = ServeAsync();
    }

    public string Url { get; }

    /// <summary>The ticket holds until it is used or disposed of, or this program ends.</summary>
    /// <exception cref="EnvironmentException">No port can be had.</exception>
    public static PageTicket Issue(string page)
    {
        var path = $"/{RandomNumberGenerator.GetHexString(32, lowercase: true)}/";
        var (listener, _) = LoopbackHttp.Listen(path, port: null, (_, refused) => new EnvironmentException(
            "The page can't be opened.", LoopbackHttp.Host, refused.Message, "a free port", "leave out --open", refused));
        return new(listener, page);
    }

    public void Dispose() => _listener.Close();

    private async Task ServeAsync()
    {
        while (_listener.IsListening)
        {
            try
            {
                var context = await _listener.GetContextAsync();
                context.Response.KeepAlive = false;
                context.Response.Headers["Cache-Control"] = "no-store";
                if (OperatingSystem.IsLinux() && !IsOfThisUser(context.Request))
                {
                    context.Response.StatusCode = (int)HttpStatusCode.Forbidden;
                    context.Response.Close("This link is for whoever started up. Open KAFKACHAOS_URL instead."u8.ToArray(), true);
                    continue;
                }

                context.Response.Redirect(_page);
                context.Response.Close();
                Dispose();
            }
            catch (Exception gone) when (gone is HttpListenerException or InvalidOperationException or IOException)
            {
                // The client has left, or the ticket is disposed of.
            }
        }
    }

    // Another user could be faster than the browser. Linux tells who owns each end of a connection on its loopback.
    private static bool IsOfThisUser(HttpListenerRequest request)
    {
        var sockets = SocketTables.Where(File.Exists)
            .SelectMany(table => File.ReadLines(table).Skip(1))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToList();
        var client = OwnerOf(request.RemoteEndPoint, request.LocalEndPoint);
        return client is not null && (client == Root || client == OwnerOf(request.LocalEndPoint, request.RemoteEndPoint));

        // A socket that nobody holds anymore has no inode, and seems to be root's.
        string? OwnerOf(IPEndPoint local, IPEndPoint remote) => sockets
            .Find(columns => Shows(columns[1], local) && Shows(columns[2], remote) && columns[9] != "0")?[7];
    }

    // A socket of IPv6 shows an address of IPv4 at the end of its own.
    private static bool Shows(string column, IPEndPoint end)
    {
        var address = BitConverter.ToUInt32(end.Address.MapToIPv4().GetAddressBytes());
        return column.EndsWith(string.Create(CultureInfo.InvariantCulture, $"{address:X8}:{end.Port:X4}"), StringComparison.Ordinal);
    }
}
