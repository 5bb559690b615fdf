using System.ComponentModel;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Tool;

/// <summary>The address of a Git repository, as a CI job can fetch it.</summary>
internal static class GitRemote
{
    /// <returns>Null if the folder is no clone of a server's repository, or git is missing.</returns>
    public static async Task<Uri?> OriginAsync(string? folder, CancellationToken token)
    {
        if (folder is null || !Path.Exists(Path.Combine(folder, ".git")))
        {
            return null;
        }

        try
        {
            var ended = await ChildProcess.RunAsync("git", ["-C", folder, "config", "--get", "remote.origin.url"], token);
            return Parse(ended.StandardOutput.Trim());
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    /// <summary>
    /// Drops the user and the password, which must not be committed. SSH becomes HTTPS, because a job has no key.
    /// </summary>
    /// <returns>Null for a local path, and for what is no address.</returns>
    public static Uri? Parse(string address)
    {
        if (!Uri.TryCreate(ScpStyle.Replace(address, "ssh://$1/"), UriKind.Absolute, out var uri))
        {
            return null;
        }

        var server = uri.Scheme switch
        {
            "http" or "https" => $"{uri.Scheme}://{uri.Authority}",
            "ssh" or "git" => $"https://{uri.Host}",
            _ => null,
        };

        // CI systems expand what follows a dollar sign.
        var path = uri.AbsolutePath.TrimEnd('/').Replace("$", "%24", StringComparison.Ordinal);
        return server is not null && path.Length > 0 && Uri.TryCreate(server + path, UriKind.Absolute, out var clean)
            ? clean
            : null;
    }

    private static Regex ScpStyle => field ??= new(@"^[\w.-]+@([\w.-]+):/?");
}
