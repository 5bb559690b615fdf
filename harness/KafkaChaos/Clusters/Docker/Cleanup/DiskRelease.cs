using KafkaChaos.Agents;

namespace KafkaChaos.Clusters;

/// <summary>Releases the disks that a run's agent left stalled or slow. Until then, nothing can end the processes that wait for them.</summary>
internal static class DiskRelease
{
    /// <summary>Whether a cgroup is the one by which an agent says that it holds disks.</summary>
    public static bool IsMarker(string group) => group.EndsWith(DiskHolds.Marker, StringComparison.Ordinal);

    /// <summary>Has the agent's program do it, in a short-lived container.</summary>
    public static async Task RunAsync(DockerEngine engine, string run, CancellationToken token)
    {
        // The run may be of another version of KafkaChaos, and this version's image may never have been built.
        var image = (await engine.InspectAsync($"kafkachaos-{run}-agent", token))?.Config?.Image ?? AgentImage.Name;
        if (await ImageSource.IsHereAsync(engine, image, token))
        {
            await EngineShell.RunContainerAsync(engine, Parameters(image), token);
        }

        Docker.DotNet.Models.CreateContainerParameters Parameters(string found)
        {
            var parameters = ControlGroupSweep.Parameters(found, run, script: "", systemd: false);
            (parameters.Entrypoint, parameters.Cmd) = (null!, [AbandonedDisks.Option, run]);
            parameters.HostConfig!.CapAdd = ["DAC_OVERRIDE", "SYS_ADMIN", "MKNOD"];
            parameters.HostConfig.DeviceCgroupRules = ["b 7:* rwm"];
            parameters.HostConfig.CgroupnsMode = "host";

            // Docker's profile forbids mounts.
            parameters.HostConfig.SecurityOpt!.Add("apparmor=unconfined");
            return parameters;
        }
    }
}
