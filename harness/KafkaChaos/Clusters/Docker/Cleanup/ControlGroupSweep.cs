using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Thaws a run's control groups, and removes them when they are empty. They belong to root: others do it in a container, where whoever may use the engine is root.</summary>
internal static class ControlGroupSweep
{
    // In the place of the first process, which is systemd: there its command and its socket are.
    private static readonly string[] BesideSystemd = ["nsenter", "-t", "1", "-m"];

    // Control groups of another machine are found there, innermost first, by a shell: some images have nothing else.
    private static string EachGroup(string run, string act) => $$"""
        each() { for group in "$1"/*/; do [ -d "$group" ] && each "${group%/}"; done; echo "$1"; }
        for top in {{ControlGroups.Root}}/kafkachaos[-_]{{run}}* {{ControlGroups.Root}}/*/kafkachaos[-_]{{run}}*; do [ -d "$top" ] && each "$top"; done | while read -r group; do {{act}}; done

        """;

    /// <summary>What another machine's kernel still holds of a run: kind and name of each.</summary>
    public static async Task<IReadOnlyList<string>> TracesAsync(DockerEngine engine, string run, CancellationToken token)
    {
        var script = EachGroup(run, "echo \"control group $group\"") + $$"""
            for file in /sys/block/loop*/loop/backing_file; do
              [ -e "$file" ] && read -r name <"$file" && case $name in */kafkachaos-{{run}}-*) echo "loop device $name";; esac
            done
            """;
        var (output, failure) = await EngineShell.RunAsync(engine, run, script, token);

        // A host on which no node ran may have no image yet.
        return failure is not null && engine.NodeImageOfRun.ContainsKey(run)
            ? ["control groups that could not be listed"]
            : output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Thaws processes and releases disks. To be done before the engine is asked for any container: it hangs on these.</summary>
    public static async Task ThawAsync(DockerEngine engine, string run, CancellationToken token)
    {
        const string Thaw = """
            echo "$group"; [ -e "$group/freezer.state" ] && echo THAWED >"$group/freezer.state"; [ -e "$group/cgroup.freeze" ] && echo 0 >"$group/cgroup.freeze"
            """;
        var groups = engine.IsElsewhere
            ? (await EngineShell.RunAsync(engine, run, EachGroup(run, Thaw), token)).Output.Split('\n')
            : ControlGroups.Of(run);
        if (!engine.IsElsewhere && ControlGroups.Frozen(run) is { Count: > 0 } frozen)
        {
            await RunAsync(engine, run, string.Join("; ", frozen.Select(one => $"echo {one.Word} >'{one.File}'")), token);
        }

        if (groups.Any(DiskRelease.IsMarker))
        {
            await DiskRelease.RunAsync(engine, run, token);
        }
    }

    /// <summary>What is still in use stays, which the next look finds.</summary>
    /// <returns>Why it could not be tried; null if it was, or if nothing is there.</returns>
    public static async Task<string?> RemoveAsync(DockerEngine engine, string run, CancellationToken token)
    {
        if (engine.IsElsewhere)
        {
            var script = Stop(run, engine.SystemdDriver) + EachGroup(run, "rmdir \"$group\"");
            return (await EngineShell.RunAsync(engine, run, script, token)).Failure;
        }

        return Removable(run) is { Count: > 0 } groups
            ? await RunAsync(engine, run, Removal(run, groups, engine.SystemdDriver), token)
            : null;
    }

    /// <summary>systemd keeps a slice whose control group somebody else removes, and makes the group again later: it has to remove it itself. In version 1 it knows only some of the hierarchies.</summary>
    internal static string Removal(string run, IReadOnlyList<string> groups, bool systemd) =>
        $"{Stop(run, systemd)}rmdir -- {string.Join(' ', groups.Select(group => $"'{group}'"))} 2>/dev/null";

    // While a disk of the run is left, it may still be held, and the marker has the next attempt release it.
    private static List<string> Removable(string run) =>
        [.. ControlGroups.Of(run).Where(group => !DiskRelease.IsMarker(group) || DiskTraces.Of(run).Count == 0)];

    private static string Stop(string run, bool systemd) => systemd ? $"systemctl stop {ControlGroups.SliceOf(run)}; " : "";

    private static async Task<string?> RunAsync(DockerEngine engine, string run, string script, CancellationToken token)
    {
        if (!Environment.IsPrivilegedProcess || ToolImage.IsThis)
        {
            return (await EngineShell.RunAsync(engine, run, script, token)).Failure;
        }

        await ChildProcess.RunAsync("sh", ["-c", script], token);
        return null;
    }

    internal static CreateContainerParameters Parameters(string image, string run, string script, bool systemd) => new()
    {
        Image = image,
        User = "0:0",
        Entrypoint = [.. systemd ? BesideSystemd : [], "sh", "-c"],
        Cmd = [script],
        Labels = new Dictionary<string, string> { [RunIdentity.RunLabel] = run },
        HostConfig = new HostConfig
        {
            NetworkMode = "none",
            PidMode = systemd ? "host" : "",
            Binds = [$"{ControlGroups.Root}:{ControlGroups.Root}"],
            CapDrop = ["ALL"],
            CapAdd = ["DAC_OVERRIDE", .. systemd ? new[] { "SYS_ADMIN", "SYS_CHROOT", "SYS_PTRACE" } : []],
            // Profiles of AppArmor and labels of SELinux keep containers from what is not theirs.
            SecurityOpt = ["no-new-privileges", "label=disable", .. systemd ? new[] { "apparmor=unconfined" } : []],
        },
    };
}
