using System.Text.Json.Nodes;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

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

    private static readonly string[] HarmlessCapabilities =
        ["CHOWN", "IPC_LOCK", "NET_BIND_SERVICE", "SETGID", "SETUID", "SYS_NICE"];

    /// <exception cref="EnvironmentException">It names every risk at once.</exception>
    public static void Require(ComposeProject project)
    {
        var open = project.Started
            .SelectMany(entry =>
                Of(entry, project.Model), (entry, risk) => risk with { Text = $"{entry.Name} {risk.Text}" })
            .Where(risk => risk.Consent is not { } consent || !project.Allowed.Contains(consent))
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

    private static IEnumerable<Risk> Of(ComposeEntry entry, JsonObject model)
    {
        var binds = entry.Items("volumes").Where(volume => (string?)volume["type"] == "bind")
            .Select(volume => OfMount(volume["source"], isWritable: (bool?)volume["read_only"] != true));
        var files = IsolatedProject.FileKinds.SelectMany(
            entry.Items, (kind, use) => OfMount(model[kind]?[$"{use["source"]}"]?["file"], isWritable: false));
        return entry.Definition.Select(setting => OfKey(entry, setting.Key)).Concat(binds).Concat(files).OfType<Risk>();
    }

    private static Risk? OfKey(ComposeEntry entry, string key) => key switch
    {
        "network_mode" when entry.Text(key) is { } mode && (mode == "host" || IsOtherContainer(mode)) =>
            new($"has {key}: {mode}", null),
        "volumes_from" =>
            entry.Texts(key).Any(IsOtherContainer) ? new("uses the volumes of another container", null) : null,
        "provider" or "models" => new($"has {key}", null),
        "use_api_socket" => new($"has {key}", ServiceConsent.DockerSocket),
        "cap_add" when !entry.Texts(key).Except(HarmlessCapabilities).Any() => null,
        "security_opt" when entry.Texts(key).All(option =>
            option.StartsWith("no-new-privileges", StringComparison.Ordinal)) => null,
        "build" when entry.Map(key).Any(option => option.Key is "privileged" or "entitlements") =>
            new("has a privileged build", ServiceConsent.Privileged),
        _ when Harmless.Contains(key) || IsolatedProject.Drops(key) => null,
        _ => new($"has {key}", ServiceConsent.Privileged),
    };

    private static Risk? OfMount(JsonNode? source, bool isWritable)
    {
        if (source is null)
        {
            return null;
        }

        var path = Path.GetFullPath(ComposeEntry.Unescape(source));
        var target = Path.Exists(path) && path != "/"
            ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName
            : null;
        // A socket takes requests even through a read-only mount.
        return MayHoldSocket(path) || MayHoldSocket(target ?? path)
            ? new($"reaches a socket in {path}", ServiceConsent.DockerSocket)
            : isWritable ? new($"can write to {path}, which lacks :ro", ServiceConsent.HostFolders)
            : null;
    }

    private static bool MayHoldSocket(string path) => path.EndsWith(".sock", StringComparison.Ordinal)
        || path.Split('/', StringSplitOptions.RemoveEmptyEntries) is [] or ["var"] or ["run", ..] or ["var", "run", ..]
        || Path.Exists(Path.Combine(path, "docker.sock"));

    private static bool IsOtherContainer(string value) => value.StartsWith("container:", StringComparison.Ordinal);

    /// <param name="Text">Follows the service's name.</param>
    /// <param name="Consent">Null if none allows it.</param>
    private sealed record Risk(string Text, ServiceConsent? Consent);
}
