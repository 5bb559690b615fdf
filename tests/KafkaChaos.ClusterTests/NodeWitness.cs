using System.Diagnostics;
using System.Globalization;
using KafkaChaos.Clusters;

namespace KafkaChaos.ClusterTests;

/// <summary>Sees the faults of a node in the kernel and in what the node can do. It asks neither the history nor the agent.</summary>
/// <remarks>What needs a process is null while the node has none.</remarks>
internal sealed class NodeWitness(string run, string node)
{
    // Nothing listens there, so the answer comes from the kernel, at once.
    private const string Connect = """
        start=$EPOCHREALTIME; timeout 1 bash -c "</dev/tcp/$0/1" 2>/dev/null
        [ $? = 124 ] || echo $(( ${EPOCHREALTIME/[.,]/} - ${start/[.,]/} ))
        """;

    public async Task<bool> RunsAsync() => await ProcessAsync() is not null;

    public async Task<bool?> IsFrozenAsync() => await ProcessAsync() is { } process
        && ReadGroupFile(process, "freezer", "freezer.state", "cgroup.freeze") is not (null or "THAWED" or "0");

    /// <summary>The time until the kernel at an address refuses a connection from a node; null if no answer comes.</summary>
    public async Task<TimeSpan?> RoundTripAsync(string from, string to) =>
        long.TryParse(await InSandboxAsync(from, "bash", "-c", Connect, to), CultureInfo.InvariantCulture, out var microseconds)
            ? TimeSpan.FromMicroseconds(microseconds)
            : null;

    // The official images have no tc, so this machine's enters the node's network.
    public async Task<bool> IsRateLimitedAsync()
    {
        var sandbox = await Command.DockerAsync("", "inspect", "--format", "{{.State.Pid}}", await SandboxOfAsync(node));
        var classes = await Tests.Bash.RunAsync("/", $"nsenter --target {sandbox.Trim()} --net tc class show dev eth0");
        return classes.Contains("rate 10Mbit", StringComparison.Ordinal);
    }

    /// <summary>What the node's name resolves to on another node; empty for nothing.</summary>
    public async Task<string> AddressOnAsync(string other) => (await InSandboxAsync(other, "getent", "ahostsv4", node)).Split(' ')[0];

    /// <summary>Reads the hosts file as the node's process sees it.</summary>
    public async Task<bool?> KnowsItsNameAsync() =>
        await ProcessAsync() is { } process ? TryRead($"/proc/{process}/root/etc/hosts")?.Contains(node, StringComparison.Ordinal) : null;

    public async Task<bool?> IsDiskFullAsync()
    {
        if (await ProcessAsync() is not { } process)
        {
            return null;
        }

        // A node may give a few blocks back, such as those of a file that it could not finish.
        var (code, blocks) = await Command.TryAsync("", "/", "stat", "-f", "-c", "%a", DiskOf(process));
        return code == 0 ? long.Parse(blocks, CultureInfo.InvariantCulture) < 16 : null;
    }

    /// <summary>Whether a write waits. Such a write ends when the disk is released.</summary>
    public async Task<bool?> IsDiskFrozenAsync()
    {
        if (await ProcessAsync() is not { } process)
        {
            return null;
        }

        using var write = Process.Start(new ProcessStartInfo("touch", [DiskOf(process)]) { RedirectStandardError = true })!;
        return !write.WaitForExit(TimeSpan.FromSeconds(1));
    }

    /// <param name="unit"><c>bps</c> or <c>iops</c>.</param>
    /// <param name="limit">Of writes.</param>
    public async Task<bool?> HasWriteLimitAsync(string unit, int limit) => await ProcessAsync() is { } process
        ? ReadGroupFile(process, "blkio", $"blkio.throttle.write_{unit}_device", "io.max")?.Split(' ')
            .Any(word => word == $"{limit}" || word == $"w{unit}={limit}")
        : null;

    public async Task<bool> HasEmptyLogAsync()
    {
        var container = (await ContainersAsync("--all", "--latest")).Single();
        var image = (await Command.DockerAsync("", "inspect", "--format", "{{.Image}}", container)).Trim();
        var script = $"for log in {NodeConfiguration.Data}/version-2/log.*; do [ ! -f $log ] || [ -s $log ] || echo $log; done";
        string[] options = ["--rm", "--network=none", "--user=0", "--volumes-from", container, "--entrypoint=sh"];
        return (await Command.DockerAsync("", ["run", .. options, image, "-c", script])).Length > 0;
    }

    private static string DiskOf(int process) => $"/proc/{process}/root{NodeConfiguration.Disk}";

    private static string? ReadGroupFile(int process, string controller, string ofVersion1, string ofVersion2)
    {
        var groups = (TryRead($"/proc/{process}/cgroup") ?? "").Split('\n').Select(line => line.Split(':', 3)).ToList();
        var file = groups.Find(group => group is [_, var name, _] && name == controller) is { } own
            ? $"{ControlGroups.Root}/{controller}{own[2]}/{ofVersion1}"
            : $"{ControlGroups.Root}{groups[0][^1]}/{ofVersion2}";
        return TryRead(file)?.Trim();
    }

    private static string? TryRead(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        // The process has exited meanwhile.
        catch (IOException)
        {
            return null;
        }
    }

    private async Task<int?> ProcessAsync()
    {
        if (await ContainersAsync() is not [var container])
        {
            return null;
        }

        var id = await Command.DockerAsync("", "inspect", "--format", "{{.State.Pid}}", container);
        var process = int.Parse(id, CultureInfo.InvariantCulture);
        return process == 0 ? null : process;
    }

    // A node gets a new container with each version, and its name a number.
    private async Task<string[]> ContainersAsync(params string[] options) =>
        (await Command.DockerAsync("", ["ps", "--quiet", "--filter", $"name=kafkachaos-{run}-{node}(-[0-9]+)?$", .. options]))
        .Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private async Task<string> SandboxOfAsync(string of)
    {
        var network = await Command.DockerAsync("", "inspect", "--format", "{{.HostConfig.NetworkMode}}", $"kafkachaos-{run}-{of}");
        return network.Trim()["container:".Length..];
    }

    private async Task<string> InSandboxAsync(string of, params string[] command)
    {
        var (code, output) = await Command.TryAsync("", "/", "docker", ["exec", await SandboxOfAsync(of), .. command]);

        // A lookup that finds nothing ends with 2.
        return code is 0 or 2 ? output.Trim() : throw new InvalidOperationException($"{command[0]} failed on {of}: {output}");
    }
}
