using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>What the containers of a service printed, without its secrets.</summary>
internal sealed class ServiceLogs(DockerEngine engine, ServiceLaunch launch)
{
    // Docker stamps the lines of the two streams apart, so one may be stored after a later one of the other.
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<(string Container, bool IsError), string> _lastStamps = [];

    /// <returns>Its recent error, or else its last message; null if it had printed none by then.</returns>
    public async Task<string?> LastLineAsync(string container, DateTimeOffset until, CancellationToken cancellationToken)
    {
        var line = ExitMessage.ErrorIn(await TailAsync(Seconds(until - ExitMessage.Recently)))
            ?? ExitMessage.LastIn(await TailAsync(null));
        return line is null ? null : launch.Project.Secrets.Excerpt(line);

        async Task<List<string>> TailAsync(string? since)
        {
            var part = new ContainerLogsParameters { Tail = $"{ExitMessage.TailLines}", Since = since, Until = Seconds(until) };
            using var log = await OpenAsync(container, part, cancellationToken);
            return await log.LinesAsync(cancellationToken).Select(line => line.Text).ToListAsync(cancellationToken);
        }
    }

    /// <summary>Passes on the lines since the last call, with their secrets. They include those of earlier starts.</summary>
    public async Task ReadNewAsync(string container, Action<string> onLine, CancellationToken cancellationToken)
    {
        var read = _lastStamps.Where(last => last.Key.Container == container)
            .ToDictionary(last => last.Key.IsError, last => last.Value);
        var since = read.Values.Max(StringComparer.Ordinal) is { } latest
            ? Seconds(DateTimeOffset.Parse(latest, CultureInfo.InvariantCulture) - Overlap)
            : null;
        using var log = await OpenAsync(container, new() { Timestamps = true, Since = since }, cancellationToken);
        await foreach (var (text, isError) in log.LinesAsync(cancellationToken))
        {
            // The stamps have a fixed width, so they compare as text. Only the first piece of an endless line has one.
            var stamp = Stamp.Match(text).Value;
            if (string.CompareOrdinal(stamp, read.GetValueOrDefault(isError, "")) > 0)
            {
                _lastStamps[(container, isError)] = stamp;
                onLine(text[stamp.Length..].TrimStart());
            }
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
            var filter = new LogFilter(launch.Project.Secrets);
            await foreach (var (text, _) in log.LinesAsync(cancellationToken))
            {
                await file.WriteLineAsync(filter.Hide(text));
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

    private static Regex Stamp => field ??= new(@"^\d{4}-\d\d-\d\dT[\d:.]+Z");
}
