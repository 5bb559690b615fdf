using System.ComponentModel;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Finds the shared libraries of this machine that native programs are linked against.</summary>
internal static class SystemLibraries
{
    /// <summary>The name given to the dynamic loader, whose own differs by C library and architecture.</summary>
    public const string Loader = "loader";

    /// <returns>Each library's path by the name that it is loaded by; empty on a machine without <c>ldd</c>.</returns>
    public static async Task<IReadOnlyDictionary<string, string>> FindAsync(
        IEnumerable<string> binaries, CancellationToken cancellationToken)
    {
        var listings = new List<string>();
        try
        {
            // The ldd of musl takes one file at a time.
            foreach (var binary in binaries)
            {
                var ldd = await ChildProcess.RunAsync("ldd", [binary], cancellationToken);
                listings.Add(ldd.StandardOutput);
            }
        }
        catch (Win32Exception)
        {
            // Most runtimes need none of them. The build of the image reports one that does.
        }

        return Parse(string.Join('\n', listings));
    }

    internal static Dictionary<string, string> Parse(string listing)
    {
        var libraries = new Dictionary<string, string>();
        foreach (Match line in Library.Matches(listing))
        {
            var path = line.Groups["path"].Value;
            var name = Path.GetFileName(line.Groups["name"].Success ? line.Groups["name"].Value : path);
            libraries.TryAdd(name.StartsWith("ld-", StringComparison.Ordinal) ? Loader : name, path);
        }

        return libraries;
    }

    private static Regex Library => field ??= new(@"^\s*((?<name>\S+) => )?(?<path>/.*) \(0x", RegexOptions.Multiline);
}
