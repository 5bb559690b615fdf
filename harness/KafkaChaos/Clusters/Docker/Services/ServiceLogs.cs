using System.Globalization;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>What the containers of a service printed, without its secrets.</summary>
internal sealed class ServiceLogs(DockerEngine engine, ServiceLaunch launch)
{
    // A Java stack trace can be this long.
    private const string TailLines = "200";

    /// <returns>Null if it had printed no message by then.</returns>
    public async Task<string?> LastLineAsync(string container, DateTimeOffset until, CancellationToken cancellationToken)
    {
        var seconds = (until.ToUnixTimeMilliseconds() / 1000m).ToString("0.000", CultureInfo.InvariantCulture);
        using var log = await OpenAsync(container, new() { Tail = TailLines, Until = seconds }, cancellationToken);
        // Stack frames are indented.
        var last = await log.LinesAsync(cancellationToken)
            .LastOrDefaultAsync(line =>
                line.Text.Any(char.IsLetter) && !char.IsWhiteSpace(line.Text[0]), cancellationToken);
        return last.Text is null ? null : launch.Project.Secrets.Excerpt(last.Text);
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

    private Task<MultiplexedStream> OpenAsync(
        string container, ContainerLogsParameters part, CancellationToken cancellationToken)
    {
        (part.ShowStdout, part.ShowStderr) = (true, true);
        return engine.Client.Containers.GetContainerLogsAsync(
            launch.Isolated.ContainerOf(container), part, cancellationToken);
    }
}
