using System.Security.Cryptography;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The Java agent that tells a node's metrics, as its makers publish it: from a folder of this machine, else by a download.</summary>
/// <param name="folder">May hold it; null where none is known.</param>
internal sealed class JmxExporter(string? folder)
{
    private const string Version = "1.0.1";

    private const string Name = $"jmx_prometheus_javaagent-{Version}.jar";

    private const string Address = $"https://repo1.maven.org/maven2/io/prometheus/jmx/jmx_prometheus_javaagent/{Version}/{Name}";

    /// <summary>The published file's SHA-256: nobody gets another one.</summary>
    public const string Sum = "7d61f737fd661610ccc14aea79764faa1ea94a340cbc8f0029b3d2edea3d80c1";

    private static readonly HttpClient Client = new() { Timeout = TimeSpan.FromMinutes(1) };

    /// <summary>Where it is on this machine; null where it must be downloaded.</summary>
    public string? Path => folder is null ? null : new[] { Name, $"jmx-exporter/{Name}" }.Select(name => System.IO.Path.Combine(folder, name)).FirstOrDefault(File.Exists);

    /// <exception cref="EnvironmentException">It can't be had, or is another file than the published one.</exception>
    public async Task<byte[]> GetAsync(Action<string> say, CancellationToken token)
    {
        var (place, bytes) = Path is { } path ? (path, await File.ReadAllBytesAsync(path, token)) : (Address, await DownloadAsync(say, token));
        return Convert.ToHexStringLower(SHA256.HashData(bytes)) is var seen && seen == Sum ? bytes : throw new EnvironmentException(
            "The JMX exporter is not the one that was published.", place, $"SHA-256 {seen}", Sum, "get it again. If the checksum stays wrong, don't use this file");
    }

    private static async Task<byte[]> DownloadAsync(Action<string> say, CancellationToken token)
    {
        say($"JMX exporter: downloading {Address}");
        try
        {
            return await Client.GetByteArrayAsync(Address, token);
        }
        catch (Exception refused) when (refused is HttpRequestException || (refused is OperationCanceledException && !token.IsCancellationRequested))
        {
            throw new EnvironmentException(
                "The JMX exporter can't be downloaded.", Address, refused.Message, Name, $"save {Name} in a folder, and name that in {Distributions.Variable}", refused);
        }
    }
}
