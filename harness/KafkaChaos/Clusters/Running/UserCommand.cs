using System.Diagnostics;
using System.Globalization;

namespace KafkaChaos.Clusters;

/// <summary>Runs commands of the user's own, such as those that break and heal a node. No shell reads them.</summary>
internal static class UserCommand
{
    // What it printed last says why it failed.
    private const int MostSaid = 500;

    // Of a command that is under way when the run is cancelled.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    // Of a program that has ended: one that it left behind may hold its output open for ever.
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(1);

    private const string OwnSession = "setsid";

    /// <summary>Looks whether programs can be started.</summary>
    /// <param name="programs">By their names or paths.</param>
    /// <param name="what">What they are there for, such as <c>breaks or heals nodes</c>.</param>
    /// <param name="where">The key that names them.</param>
    /// <exception cref="EnvironmentException">One can't.</exception>
    public static void Require(IEnumerable<string> programs, string what, string where)
    {
        var missing = programs.Append(OwnSession).Where(program => !IsProgram(program)).Distinct().ToList();
        if (missing.Count > 0)
        {
            throw new EnvironmentException($"A command that {what} can't be started.", where, $"no program {string.Join(", ", missing)}", "programs on this machine", "install it, or give its full path");
        }
    }

    /// <param name="words">Program and arguments.</param>
    /// <param name="purpose">What it should do, such as <c>kill kafka-1</c>.</param>
    /// <param name="patience">How long it may take.</param>
    /// <param name="token">The run was cancelled: what is under way may come to its end.</param>
    /// <exception cref="EnvironmentException">It failed, or took too long.</exception>
    public static async Task RunAsync(IReadOnlyList<string> words, string purpose, TimeSpan patience, CancellationToken token)
    {
        // Ctrl-C reaches all that belongs to the terminal, and would end the command that heals: so it gets a session of its own.
        var start = new ProcessStartInfo(OwnSession, words) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true };
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        var printed = Task.WhenAll(process.StandardOutput.ReadToEndAsync(CancellationToken.None), process.StandardError.ReadToEndAsync(CancellationToken.None));
        using var limit = new CancellationTokenSource(patience);
        await using var cancelled = token.Register(() => limit.CancelAfter(Grace));
        try
        {
            await process.WaitForExitAsync(limit.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw Failed(token.IsCancellationRequested ? "it was given up when the run was cancelled" : string.Create(CultureInfo.InvariantCulture, $"it had not ended after {patience.TotalSeconds:0} s"));
        }

        if (process.ExitCode != 0)
        {
            await Task.WhenAny(printed, Task.Delay(LastWords, CancellationToken.None));
            var said = printed.IsCompletedSuccessfully ? string.Join(' ', printed.Result).Trim() : "";
            throw Failed(string.Create(CultureInfo.InvariantCulture, $"exit code {process.ExitCode}: {(said.Length > MostSaid ? said[^MostSaid..] : said)}"));
        }

        EnvironmentException Failed(string seen) => new($"The command that should {purpose} failed.", Text(words), seen, "exit code 0", "run it yourself to see why");
    }

    /// <summary>As a person pastes it into a shell.</summary>
    public static string Text(IEnumerable<string> words) => string.Join(' ', words.Select(Quoted));

    /// <summary>Whether a program can be started by that name.</summary>
    public static bool IsProgram(string name)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var paths = Path.GetFileName(name) == name ? folders.Select(folder => Path.Combine(folder, name)) : [name];
        return paths.Any(path => File.Exists(path) || (OperatingSystem.IsWindows() && File.Exists($"{path}.exe")));
    }

    public static string Quoted(string word) => word.Length > 0 && word.All(letter => char.IsAsciiLetterOrDigit(letter) || "._-/:=@%+,".Contains(letter, StringComparison.Ordinal))
        ? word
        : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
