using System.Security.Cryptography;
using System.Text;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The image of what watches a run: Debian's Prometheus, and beside it the JMX exporter for the nodes. Made once: on a pulled Debian, else of Debian's packages alone.</summary>
/// <param name="engine">Has it, or makes it.</param>
/// <param name="home">The project's folder, which holds <c>offline/images/build</c>; null where it is not at hand.</param>
/// <param name="say">Told what takes time, a line each.</param>
internal sealed class MonitoringImage(DockerEngine engine, string? home, Action<string> say)
{
    private const string Kind = "kafkachaos.kind=monitoring";
    private const string Pulled = "debian:trixie-slim";
    private const string Program = $"COPY {NodeMetrics.AgentName} {NodeMetrics.Folder}/{NodeMetrics.AgentName}\nENTRYPOINT [\"/usr/bin/prometheus\"]\n";

    // One file of these libraries is loaded, and the others have 200 MB.
    private static readonly string Packages = OwnImage.Install("prometheus", "find /usr/share/javascript/moment-timezone ! -type d ! -name '*with-data.min.js' -delete; ");

    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Another for every other recipe.</summary>
    public static string Name { get; } = $"kafkachaos/monitoring:{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Pulled}\n{Packages}{Program}{JmxExporter.Sum}")))[..32]}";

    /// <summary>Whether it is at hand.</summary>
    public Task<bool> IsHereAsync(CancellationToken token) => ImageSource.IsHereAsync(engine, Name, token);

    /// <returns>Its name.</returns>
    /// <exception cref="EnvironmentException">It can be made in no way.</exception>
    public async Task<string> GetAsync(CancellationToken token)
    {
        await Turn.WaitAsync(token);
        try
        {
            if (!await IsHereAsync(token))
            {
                var exporter = await new JmxExporter(Distributions.Of(home).Folder).GetAsync(say, token);
                await MakeAsync(exporter, token);
                await OwnImage.RemoveOldAsync(engine, Kind, Name, token);
            }

            return Name;
        }
        finally
        {
            Turn.Release();
        }
    }

    private async Task MakeAsync(byte[] exporter, CancellationToken token)
    {
        var recipe = new ImageRecipe(Name, Pulled, Packages + Program, Program, Kind, context =>
        {
            using var data = new MemoryStream(exporter);
            OwnImage.Write(context, NodeMetrics.AgentName, data);
        })
        { Offline = ("kafkachaos/prometheus:bookworm", "prometheus") };
        if (await new OwnImage(engine, home, say).MakeAsync(recipe, token) is { } refusals)
        {
            throw new EnvironmentException(
                "The image of Prometheus can't be made.",
                Name,
                string.Join('\n', refusals).Replace("\n", "\n            ", StringComparison.Ordinal),
                "Debian's packages",
                $"make a mirror of Debian reachable, or name one in {OwnImage.DebianMirror}");
        }
    }
}
