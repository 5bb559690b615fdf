using System.Collections.Concurrent;
using System.Formats.Tar;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace KafkaChaos.ClusterTests;

/// <summary>A registry whose images have one layer of filler. The first part of an image's name says what goes wrong.</summary>
internal sealed class FaultyRegistry : IDisposable
{
    public const string Login = "team:let-me-pull";

    private const string ManifestType = "application/vnd.oci.image.manifest.v1+json";
    private const byte TlsHandshake = 0x16;

    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _end = new();
    private readonly ConcurrentDictionary<string, FillerImage> _images = new();

    public FaultyRegistry(TcpListener listener)
    {
        _listener = listener;
        _ = AcceptAsync();
    }

    public string Address => _listener.LocalEndpoint.ToString()!;

    /// <summary>Whether the images below <c>busy</c> get a 503.</summary>
    public bool IsBusy { get; set; } = true;

    public static string Encode(string login) => Convert.ToBase64String(Encoding.UTF8.GetBytes(login));

    public void Dispose()
    {
        _end.Cancel();
        _listener.Dispose();
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = ServeAsync(await _listener.AcceptTcpClientAsync(_end.Token));
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using var connection = client;
        var stream = client.GetStream();
        using var reader = new StreamReader(stream, Encoding.Latin1);

        // Docker tries TLS first, and does without it after an answer in plain text.
        var first = new char[1];
        await reader.ReadBlockAsync(first);
        if (first[0] == TlsHandshake)
        {
            await stream.WriteAsync("HTTP/1.1 400 Bad Request\r\n\r\n"u8.ToArray());
            return;
        }

        var request = (first[0] + await reader.ReadLineAsync()).Split(' ');
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while ((await reader.ReadLineAsync())?.Split(": ", 2) is [var name, var value])
        {
            headers[name] = value;
        }

        var path = request[1].Split('?')[0].Split('/');
        var (status, body) = Answer(request[0], path, headers.GetValueOrDefault("Authorization"));
        var isManifest = status == HttpStatusCode.OK && path[^2] == "manifests";
        await stream.WriteAsync(Encoding.Latin1.GetBytes($"""
            HTTP/1.1 {(int)status} {new HttpResponseMessage(status).ReasonPhrase}
            Content-Type: {(isManifest ? ManifestType : "application/json")}
            Content-Length: {body.Length}
            Docker-Content-Digest: {DigestOf(body)}
            WWW-Authenticate: Bearer realm="http://{Address}/token",service="faulty"
            Connection: close


            """.ReplaceLineEndings("\r\n")));
        if (request[0] != "HEAD")
        {
            var isLayer = _images.Values.Any(image => image.Layer == body);
            await SendAsync(stream, body, isLayer ? path[2] : "");
        }
    }

    private (HttpStatusCode Status, byte[] Body) Answer(string method, string[] path, string? authorization)
    {
        var isLoggedIn = authorization == "Bearer team";
        return path switch
        {
            _ when method == "POST" => Error(HttpStatusCode.NotFound, "UNSUPPORTED"),
            [_, "token"] when authorization is null => Token("anybody"),
            [_, "token"] when authorization == $"Basic {Encode(Login)}" => Token("team"),
            [_, "token"] => Error(HttpStatusCode.Unauthorized, "UNAUTHORIZED"),
            _ when authorization is null => Error(HttpStatusCode.Unauthorized, "UNAUTHORIZED"),
            [_, _, "private", ..] when !isLoggedIn => Error(HttpStatusCode.Forbidden, "DENIED"),
            [_, _, "limited", ..] when !isLoggedIn => Error(HttpStatusCode.TooManyRequests, "TOOMANYREQUESTS"),
            [_, _, "busy", ..] when IsBusy => (HttpStatusCode.ServiceUnavailable, []),
            [_, _, not "missing", .., "manifests", _] => (HttpStatusCode.OK, ImageOf(path).Manifest),
            [.., "blobs", var digest] => (HttpStatusCode.OK, ImageOf(path).Blob(digest)),
            _ => Error(HttpStatusCode.NotFound, "MANIFEST_UNKNOWN"),
        };
    }

    private async Task SendAsync(NetworkStream stream, byte[] body, string fault)
    {
        var sent = fault is "cut" or "stalled" ? body[..(body.Length / 2)] : body;
        foreach (var part in sent.Chunk(128 * 1024))
        {
            await stream.WriteAsync(part, _end.Token);
            await Task.Delay(fault == "slow" ? TimeSpan.FromSeconds(0.25) : TimeSpan.Zero, _end.Token);
        }

        await Task.Delay(fault == "stalled" ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, _end.Token);
    }

    private FillerImage ImageOf(string[] path) => _images.GetOrAdd(string.Join('/', path[2..^2]), _ => FillerImage.Create());

    private static (HttpStatusCode, byte[]) Token(string token) => (HttpStatusCode.OK, Json(new { token }));

    private static (HttpStatusCode, byte[]) Error(HttpStatusCode status, string code) =>
        (status, Json(new { errors = new[] { new { code, message = "as the test wants it" } } }));

    private static byte[] Json(object value) => JsonSerializer.SerializeToUtf8Bytes(value);

    private static string DigestOf(byte[] content) => $"sha256:{Convert.ToHexStringLower(SHA256.HashData(content))}";

    private sealed record FillerImage(byte[] Configuration, byte[] Layer)
    {
        public byte[] Manifest => Json(new
        {
            schemaVersion = 2,
            mediaType = ManifestType,
            config = Describe("config.v1+json", Configuration),
            layers = new[] { Describe("layer.v1.tar", Layer) },
        });

        public static FillerImage Create()
        {
            using var layer = new MemoryStream();
            using (var archive = new TarWriter(layer))
            {
                var filler = new MemoryStream(RandomNumberGenerator.GetBytes(4 * 1024 * 1024));
                archive.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, "filler") { DataStream = filler });
            }

            var architecture = RuntimeInformation.OSArchitecture == Architecture.Arm64 ? "arm64" : "amd64";
            var rootfs = new { type = "layers", diff_ids = new[] { DigestOf(layer.ToArray()) } };
            return new(Json(new { architecture, os = "linux", rootfs }), layer.ToArray());
        }

        public byte[] Blob(string digest) => digest == DigestOf(Layer) ? Layer : Configuration;

        private static object Describe(string kind, byte[] content) =>
            new { mediaType = $"application/vnd.oci.image.{kind}", size = content.Length, digest = DigestOf(content) };
    }
}
