using System.Globalization;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>What the containers of a service printed, without its secrets.</summary>
internal sealed class ServiceLogs(DockerEngine engine, ServiceLaunch launch)
{
    // A Java stack trace can be this long.
    private const string TailLines = "200";

    // An error from longer ago is not why the process ended.
    private static readonly TimeSpan Recently = TimeSpan.FromSeconds(5);

    /// <returns>Its recent error, or else its last message; null if it had printed none by then.</returns>
    public async Task<string?> LastLineAsync(string container, DateTimeOffset until, CancellationToken cancellationToken)
    {
        var line = ExitMessage.ErrorIn(await TailAsync(Seconds(until - Recently)))
            ?? ExitMessage.LastIn(await TailAsync(null));
        return line is null ? null : launch.Project.Secrets.Excerpt(line);

        async Task<List<string>> TailAsync(string? since)
        {
            var part = new ContainerLogsParameters { Tail = TailLines, Since = since, Until = Seconds(until) };
            using var log = await OpenAsync(container, part, cancellationToken);
            return await log.LinesAsync(cancellationToken).Select(line => line.Text).ToListAsync(cancellationToken);
        }
    }

    public async Task KeepAsync(string folder, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(folder);
        foreach (var (container, _) in launch.Project.Containers)
        {
            // Compose creates none after the first that fails.
            if (await engine.InspectAsync(launch.Isolated.ContainerOf(container), cancellationToken) is null)
            {
                continue;
            }

            using var log = await OpenAsync(container, new() { Timestamps = true }, cancellationToken);
            await using var file = File.CreateText(Path.Combine(folder, $"{container}.log"));
            await foreach (var (text, _) in log.LinesAsync(cancellationToken))
            {
                await file.WriteLineAsync(launch.Project.Secrets.Hide(text));
            }
        }
    }

    private static string Seconds(DateTimeOffset time) =>
        (time.ToUnixTimeMilliseconds() / 1000m).ToString("0.000", CultureInfo.InvariantCulture);

    private Task<MultiplexedStream> OpenAsync(
        string container, ContainerLogsParameters part, CancellationToken cancellationToken)
    {
        (part.ShowStdout, part.ShowStderr) = (true, true);
        return engine.Client.Containers.GetContainerLogsAsync(
            launch.Isolated.ContainerOf(container), part, cancellationToken);
    }
}
