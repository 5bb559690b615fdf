using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Refuses what would let a service touch anything outside the run, unless the user has agreed to it.</summary>
internal static class ServiceRisks
{
    // Any other key needs consent, so a new one of Compose's opens no way out.
    private static readonly string[] Harmless =
    [
        "annotations", "blkio_config", "build", "cap_drop", "command", "configs", "cpu_count", "cpu_percent", "cpu_period",
        "cpu_quota", "cpu_shares", "cpus", "cpuset", "depends_on", "deploy", "entrypoint", "environment", "group_add",
        "healthcheck", "image", "init", "mem_limit", "mem_reservation", "mem_swappiness", "memswap_limit", "oom_kill_disable",
        "oom_score_adj", "pids_limit", "platform", "read_only", "restart", "secrets", "shm_size", "stdin_open",
        "stop_grace_period", "stop_signal", "storage_opt", "sysctls", "tmpfs", "ulimits", "user", "volumes", "working_dir",
    ];

    // Every container has all but two of them anyway.
    private static readonly string[] HarmlessCapabilities =
    [
        "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "IPC_LOCK", "KILL", "MKNOD", "NET_BIND_SERVICE", "NET_RAW",
        "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT", "SYS_NICE",
    ];

    /// <exception cref="EnvironmentException">It names every risk at once.</exception>
    public static void Require(ComposeProject project)
    {
        var ofBuilds = project.Builds.Where(entry => entry.Map("build").Any(option => option.Key is "privileged" or "entitlements"))
            .Select(entry => new Risk($"{entry.Name} has a privileged build", ServiceConsent.Privileged));
        var open = project.Started
            .SelectMany(entry => Of(entry, project), (entry, risk) => risk with { Text = $"{entry.Name} {risk.Text}" })
            .Concat(ofBuilds)
            .Where(risk => risk.IsOpenIn(project))
            .ToList();
        if (open.Count == 0)
        {
            return;
        }

        var words = TeamService.ConsentWords
            .Where(known => open.Exists(risk => risk.Consent == known.Consent))
            .Select(known => known.Word);
        var remedy = open.Exists(risk => risk.Consent is null)
            ? "take that out, as an override file can; the host's network, providers and other containers are never allowed"
            : $"take that out, or agree with {string.Join(' ', words.Select(word => $"--allow {word}"))} (in a scenario: allow)";
        throw new EnvironmentException(
            "The service could touch something outside the run.",
            project.Source,
            string.Join("; ", open.Select(risk => risk.Text)),
            "containers that reach only each other and the run's cluster",
            remedy);
    }

    /// <summary>Whether a project that starts this service is refused.</summary>
    public static bool AreOpen(ComposeEntry entry, ComposeProject project) => Of(entry, project).Any(risk => risk.IsOpenIn(project));

    private static IEnumerable<Risk> Of(ComposeEntry entry, ComposeProject project)
    {
        // A socket takes requests even through a read-only mount.
        var sockets = HostMounts.PathsOf(entry, project.Model).Where(path => project.Paths[path] == HostPath.Socket)
            .Select(path => new Risk($"reaches a socket in {path}", ServiceConsent.DockerSocket));
        return entry.Definition.Select(setting => OfKey(entry, setting.Key)).OfType<Risk>().Concat(sockets);
    }

    private static Risk? OfKey(ComposeEntry entry, string key) => key switch
    {
        "network_mode" when entry.Text(key) is { } mode && (mode == "host" || IsOtherContainer(mode)) =>
            new($"has {key}: {mode}", null),
        "volumes_from" =>
            entry.Texts(key).Any(IsOtherContainer) ? new("uses the volumes of another container", null) : null,
        "provider" or "models" => new($"has {key}", null),
        "use_api_socket" => new($"has {key}", ServiceConsent.DockerSocket),
        "cap_add" when entry.Texts(key).All(IsHarmlessCapability) => null,
        "ipc" or "pid" or "cgroup" when entry.Text(key)?.Split(':')[0] is "private" or "shareable" or "none" or "service" => null,
        "post_start" or "pre_stop" when entry.Items(key).All(hook => (bool?)hook["privileged"] != true) => null,
        "privileged" when entry.Text(key) == "false" => null,
        "runtime" when entry.Text(key) == "runc" => null,
        "isolation" when entry.Text(key) == "default" => null,
        "security_opt" when entry.Texts(key).All(option =>
            option.StartsWith("no-new-privileges", StringComparison.Ordinal)) => null,
        _ when Harmless.Contains(key) || IsolatedProject.Drops(key) => null,
        _ => new($"has {key}", ServiceConsent.Privileged),
    };

    private static bool IsHarmlessCapability(string name) =>
        HarmlessCapabilities.Contains(name.ToUpperInvariant().Replace("CAP_", "", StringComparison.Ordinal));

    private static bool IsOtherContainer(string value) => value.StartsWith("container:", StringComparison.Ordinal);

    /// <param name="Text">Follows the service's name.</param>
    /// <param name="Consent">Null if none allows it.</param>
    private sealed record Risk(string Text, ServiceConsent? Consent)
    {
        public bool IsOpenIn(ComposeProject project) => Consent is not { } consent || !project.Allowed.Contains(consent);
    }
}
