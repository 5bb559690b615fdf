using System.Text.RegularExpressions;

namespace KafkaChaos.Clusters;

/// <summary>Finds and removes the machine's ends of the links that a run's sandboxes made.</summary>
/// <remarks>
/// Such an end lives as long as the sandbox's namespace, which a connection without an answer keeps for minutes.
/// Docker removes the links that it made itself.
/// </remarks>
internal static class InterfaceSweep
{
    private const string Interfaces = "/proc/sys/net/ipv4/conf";

    /// <summary>For the sandbox with that address. It has at most the 15 characters that Linux allows.</summary>
    public static string NameOf(RunIdentity run, string address) => $"kc-{run.Id}-{address.Split('.')[^1]}";

    /// <param name="run">The run's id; null for every run's.</param>
    /// <returns>The run of each that this program sees, and its kind and name.</returns>
    public static IReadOnlyList<(string Run, string Name)> Of(string? run) =>
    [
        .. from path in Directory.Exists(Interfaces) ? Directory.GetDirectories(Interfaces) : []
           let name = Name.Match(Path.GetFileName(path))
           let owner = name.Groups[1].Value
           where name.Success && owner == (run ?? owner)
           select (owner, $"interface {name.Value}"),
    ];

    /// <returns>Kind and name of each that is still there, or else why it could not be tried.</returns>
    public static async Task<(string[] Left, string? Failure)> RemoveAsync(DockerEngine engine, string run, CancellationToken token)
    {
        var script = $$"""
            for path in {{Interfaces}}/kc-{{run}}-*; do
              case ${path##*-} in '' | *[!0-9]*) continue;; esac
              ip link delete "${path##*/}"
              [ -e "$path" ] && echo "interface ${path##*/}"
            done
            """;
        var (output, failure) = await EngineShell.RunInNetworkAsync(engine, run, script, token);
        return (output.Split('\n', StringSplitOptions.RemoveEmptyEntries), failure);
    }

    private static Regex Name => field ??= new("^kc-([0-9a-f]{8})-[0-9]+$");
}
