using System.ComponentModel;
using System.Diagnostics;
using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Asks Git which files no pull request can have, such as a developer's own <c>.env</c>.</summary>
internal static class GitIgnored
{
    /// <param name="root">The repository's top folder.</param>
    /// <param name="paths">Full paths.</param>
    /// <returns>None without Git.</returns>
    public static HashSet<string> Among(string root, IEnumerable<string> paths)
    {
        if (!Path.Exists(Path.Combine(root, ".git")))
        {
            return [];
        }

        var git = new ProcessStartInfo("git", ["-C", root, "-c", "core.fsmonitor=false", "check-ignore", "-z", "--stdin"]);
        try
        {
            var asking = ChildProcess.RunAsync(git, string.Join('\0', paths), CancellationToken.None);
            return [.. asking.GetAwaiter().GetResult().StandardOutput.Split('\0')];
        }
        catch (Win32Exception)
        {
            return [];
        }
    }
}
