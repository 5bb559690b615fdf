using System.Diagnostics;
using System.Globalization;
using Docker.DotNet.Models;

namespace KafkaChaos.Clusters;

/// <summary>The container of a <see cref="SubnetFence"/>, as the cleanup sees it.</summary>
/// <param name="Run">The id of the run whose subnet it closes.</param>
/// <param name="Container">Its name.</param>
/// <param name="Holder">The process with which it ends, in words.</param>
/// <param name="IsAbandoned">Whether it was never started, or has missed the end of that process.</param>
internal sealed record FenceTrace(string Run, string Container, string Holder, bool IsAbandoned)
{
    // With the run's own label, it would be removed with the run.
    private const string Label = "kafkachaos.fence";

    /// <summary>For a fence that this process holds.</summary>
    public static Dictionary<string, string> LabelsOf(string run) => new()
    {
        [Label] = run,
        [RunIdentity.OwnerLabel] = FormattableString.Invariant($"{RunIdentity.Place()}:{Environment.ProcessId}"),
        [RunIdentity.MachineLabel] = Environment.MachineName,
    };

    /// <summary>Leaves out those that have ended, which Docker is removing.</summary>
    /// <param name="engine">Has them.</param>
    /// <param name="run">The run's id; null for every run's.</param>
    /// <param name="token">Ends the question.</param>
    public static async Task<IReadOnlyList<FenceTrace>> FindAsync(DockerEngine engine, string? run, CancellationToken token)
    {
        var filter = new Dictionary<string, IDictionary<string, bool>>
        {
            ["label"] = new Dictionary<string, bool> { [run is null ? Label : $"{Label}={run}"] = true },
        };
        var containers = await engine.Client.Containers.ListContainersAsync(new() { All = true, Filters = filter }, token);
        return [.. containers.Where(container => container.State is "created" or "running" or "paused").Select(Of)];
    }

    private static FenceTrace Of(ContainerListResponse container)
    {
        var owner = container.Labels[RunIdentity.OwnerLabel];
        var process = owner.Split(':')[^1];
        var hasEnded = owner == $"{RunIdentity.Place()}:{process}" && !Exists(int.Parse(process, CultureInfo.InvariantCulture));
        return new(
            container.Labels[Label],
            container.Names.FirstOrDefault()?.TrimStart('/') ?? container.ID,
            $"process {process} on {container.Labels[RunIdentity.MachineLabel]}",
            container.State == "created" || hasEnded);
    }

    // This also finds another user's process, which /proc may hide.
    private static bool Exists(int process)
    {
        try
        {
            Process.GetProcessById(process).Dispose();
            return true;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
