using System.Globalization;
using System.Runtime.CompilerServices;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>The process of a container, as the engine ends and freezes it.</summary>
/// <param name="Engine">Runs it.</param>
/// <param name="Container">The container's id.</param>
internal readonly record struct ContainerProcess(DockerEngine Engine, string Container)
{
    /// <returns>Null where the container is gone.</returns>
    public async Task<ProcessState?> StateAsync(CancellationToken token)
    {
        var (engine, container) = this;
        return (await EngineFailure.ReportAsync(() => engine.InspectAsync(container, token)))?.State is { } state
            ? new ProcessState(state.Running, state.Paused, state.ExitCode, Time(state.StartedAt) ?? DateTimeOffset.MinValue, Time(state.FinishedAt))
            : null;
    }

    /// <inheritdoc cref="INode.ReadLogAsync"/>
    public async IAsyncEnumerable<StampedLine> ReadLogAsync(
        DateTimeOffset since, bool follows, [EnumeratorCancellation] CancellationToken token)
    {
        var (engine, container) = this;
        var part = new ContainerLogsParameters
        {
            ShowStdout = true,
            ShowStderr = true,
            Timestamps = true,
            Follow = follows,
            Since = (since.ToUnixTimeMilliseconds() / 1000m).ToString("0.000", CultureInfo.InvariantCulture),
        };
        using var log = await EngineFailure.ReportAsync(() => engine.Client.Containers.GetContainerLogsAsync(container, part, token));
        await foreach (var (text, _) in log.LinesAsync(token))
        {
            if (StampedLine.Read(text) is { } line)
            {
                yield return line;
            }
        }
    }

    /// <returns>Null if it doesn't run.</returns>
    public async Task<ProcessUsage?> UsageAsync(CancellationToken cancellationToken)
    {
        var (engine, container) = this;
        ContainerStatsResponse? stats = null;
        await EngineFailure.ReportAsync(() => engine.Client.Containers.GetContainerStatsAsync(
            container,
            new ContainerStatsParameters { Stream = false, OneShot = true },
            new Immediately<ContainerStatsResponse>(answer => stats = answer),
            cancellationToken));
        if (stats is not { CPUStats: { CPUUsage.TotalUsage: > 0 and var nanoseconds } cpu })
        {
            return null;
        }

        var throttled = (cpu.ThrottlingData?.ThrottledPeriods ?? 0) * NodeContainers.CpuPeriod;
        return new(stats.Read, TimeSpan.FromMicroseconds(nanoseconds / 1000.0), throttled, (long)(stats.MemoryStats?.Usage ?? 0));
    }

    public Task KillAsync(CancellationToken token)
    {
        var (engine, container) = this;
        return EngineFailure.ReportAsync(() => engine.Client.Containers.KillContainerAsync(container, new ContainerKillParameters { Signal = "KILL" }, token));
    }

    public Task StopAsync(TimeSpan patience, CancellationToken token)
    {
        var (engine, container) = this;
        return EngineFailure.ReportAsync(() => engine.Client.Containers.StopContainerAsync(container, new ContainerStopParameters { WaitBeforeKillSeconds = (uint)patience.TotalSeconds }, token));
    }

    /// <summary>The engine refuses other requests for it until <see cref="UnpauseAsync"/>.</summary>
    public Task PauseAsync(CancellationToken token)
    {
        var (engine, container) = this;
        return EngineFailure.ReportAsync(() => engine.Client.Containers.PauseContainerAsync(container, token));
    }

    public Task UnpauseAsync(CancellationToken token)
    {
        var (engine, container) = this;
        return EngineFailure.ReportAsync(() => engine.Client.Containers.UnpauseContainerAsync(container, token));
    }

    private DateTimeOffset? Time(string text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) && time.Year > 1 ? Engine.OnThisMachine(time) : null;
}
