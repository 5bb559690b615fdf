using System.Diagnostics;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Commands;

/// <summary>A folder in which the commands of the docs can be typed as they stand: the checkout's files, and a <c>./kafkachaos</c> that is the tool as it is built here.</summary>
internal sealed partial class ReadersFolder : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kafkachaos-reader-").FullName;
    private readonly string _home = Directory.CreateTempSubdirectory("kafkachaos-home-").FullName;
    private readonly string _keptRun;
    private readonly Dictionary<string, string?> _variables;
    private string _current;

    /// <param name="checkout">Nothing is written there.</param>
    public ReadersFolder(string checkout)
    {
        _current = _folder;
        _keptRun = Path.Combine(checkout, "tests", "KafkaChaos.Tests", "Promises", "d881f7e", "run");
        foreach (var file in Directory.EnumerateFiles(Path.Combine(checkout, "scenarios"), "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(_folder, Path.GetRelativePath(checkout, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        foreach (var kept in new[] { "offline", "docs", "README.md" })
        {
            File.CreateSymbolicLink(Path.Combine(_folder, kept), Path.Combine(checkout, kept));
        }

        // What a reader has: a cluster's own files, and the topology that comes of them.
        File.Copy(Path.Combine(checkout, "tests", "KafkaChaos.Tests", "Importing", "Samples", "compose-anchors", "docker-compose.yml"), Path.Combine(_folder, "docker-compose.yml"));
        File.Copy(Path.Combine(checkout, "scenarios", "topologies", "three-zones.yaml"), Path.Combine(_folder, "my-cluster.yaml"));

        // The guide has its reader save its first example.
        var guide = File.ReadAllText(Path.Combine(checkout, "docs", "write-a-scenario.md"));
        File.WriteAllText(Path.Combine(_folder, "my-scenario.yaml"), guide.Split("```yaml\n")[1].Split("```")[0]);

        // A script that was just written can't be started while a process that another test forked has it open.
        var launcher = Path.Combine(checkout, "tests", "KafkaChaos.Tests", "Commands", "readers-launcher");
        File.CreateSymbolicLink(Path.Combine(_folder, "kafkachaos"), launcher);
        _variables = new()
        {
            ["READER_TOOL"] = Path.Combine(AppContext.BaseDirectory, "KafkaChaos.Tool.dll"),
            ["READER_CHECKOUT"] = checkout,
            ["READER_FOLDER"] = _folder,

            // Without a display, open starts no browser.
            ["DISPLAY"] = null,
            ["WAYLAND_DISPLAY"] = null,
        };
    }

    /// <summary>Types a line, and waits for its end.</summary>
    /// <returns>Its exit code, and what it printed on either stream.</returns>
    public async Task<(int Code, string Output)> TypeAsync(string line)
    {
        // A page speaks of a run that its reader has: it is the one that is kept among the tests.
        foreach (var run in StoredRun().Matches(line).Select(found => Path.Combine(_folder, found.Value)).Where(run => !Path.Exists(run)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(run)!);
            File.CreateSymbolicLink(run, _keptRun);
        }

        var start = new ProcessStartInfo("bash", ["-o", "pipefail", "-c", line]) { WorkingDirectory = _current };
        foreach (var (name, value) in _variables)
        {
            start.Environment[name] = value;
        }

        var ended = await ChildProcess.RunAsync(start, "", CancellationToken.None);
        return (ended.ExitStatus.ExitCode, ended.StandardOutput + ended.StandardError);
    }

    /// <summary>Types the next command of a page, whose reader has this folder as <c>~/kafkachaos</c>.</summary>
    public Task<(int Code, string Output)> FollowAsync(DocumentedCommand command)
    {
        var line = command.Text
            .Replace("~/kafkachaos/", $"{_folder}/", StringComparison.Ordinal)
            .Replace("~/", $"{_home}/", StringComparison.Ordinal);

        // Each line has a shell of its own, which would forget the folder.
        if (line.Split(' ') is ["cd", var folder])
        {
            _current = Path.GetFullPath(folder, _current);
            return TypeAsync("pwd");
        }

        return TypeAsync(line);
    }

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        Directory.Delete(_home, recursive: true);
    }

    [GeneratedRegex(@"\bruns/[\w-]+")]
    private static partial Regex StoredRun();
}
