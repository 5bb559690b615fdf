using System.Diagnostics;
using System.Globalization;
using System.Text;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Runs commands of the user's own, such as those that break and heal a node. No shell reads them.</summary>
internal static class UserCommand
{
    // What it printed last says why it failed.
    private const int MostSaid = 500;

    // A command that stays in the foreground may print a broker's whole log.
    private const int MostKept = 64 * 1024;

    // Of a command that is under way when the run is cancelled.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(20);

    // Of a program that has ended: one that it left behind may hold its output open for ever.
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(1);

    // The command begins only after a line on its input, so it can't begin before its process id is on disk.
    private static readonly string[] AfterSignal = ["sh", "-c", "read -r go && exec \"$@\" 2>&1", "sh"];

    /// <summary>Looks whether commands can be started.</summary>
    /// <param name="commands">As the file has them.</param>
    /// <param name="what">What they are there for, such as <c>breaks or heals nodes</c>.</param>
    /// <param name="where">The key that names them.</param>
    /// <exception cref="EnvironmentException">One can't.</exception>
    public static void Require(IReadOnlyCollection<CommandTemplate> commands, string what, string where)
    {
        var problem = $"A command that {what} can't be started.";
        if (OperatingSystem.IsWindows())
        {
            throw new EnvironmentException(problem, where, "Windows", "Linux or macOS", "run KafkaChaos for Linux in WSL 2");
        }

        var programs = commands.Select(command => command.Program).Distinct();
        if (programs.Where(program => !IsProgram(program)).ToList() is { Count: > 0 } missing)
        {
            var seen = $"no program {string.Join(", ", missing)}";
            throw new EnvironmentException(problem, where, seen, "programs on this machine", "install it, or give its full path");
        }

        var needed = commands.SelectMany(command => UnsetVariables(command).Where(name => !command.LeavesToShell(name)));
        if (needed.Distinct().ToList() is { Count: > 0 } unset)
        {
            throw new EnvironmentException(
                problem,
                where,
                $"the environment has no variable {string.Join(", ", unset)}",
                "a value for each ${NAME}",
                "set it before you start. If it is meant for a shell that the command starts, put it in single quotes");
        }
    }

    /// <summary>The variables of a command that have no value on this machine.</summary>
    public static IEnumerable<string> UnsetVariables(CommandTemplate command) =>
        command.Variables.Where(name => Environment.GetEnvironmentVariable(name) is null);

    /// <param name="command">Program and arguments.</param>
    /// <param name="purpose">What it should do, such as <c>kill kafka-1</c>.</param>
    /// <param name="patience">How long it may take.</param>
    /// <param name="token">The run was cancelled: what is under way may come to its end.</param>
    /// <exception cref="EnvironmentException">It failed, or took too long.</exception>
    public static Task RunAsync(FilledCommand command, string purpose, TimeSpan patience, CancellationToken token) =>
        RunAsync(command, purpose, new CommandLimits(patience), token);

    /// <inheritdoc cref="RunAsync(FilledCommand, string, TimeSpan, CancellationToken)"/>
    public static async Task RunAsync(FilledCommand command, string purpose, CommandLimits limits, CancellationToken token)
    {
        // Only the process is awaited, because a broker that the command starts may keep its output open.
        string[] words = [.. AfterSignal, .. command.Words];
        using var process = Process.Start(new ProcessStartInfo(words[0], words[1..])
        {
            // Ctrl-C in our terminal must not end the command that heals.
            StartDetached = true,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var printed = new StringBuilder();
        var reading = KeepTailAsync(process.StandardOutput, printed);
        limits.Starting(process.Id);
        await process.StandardInput.WriteLineAsync();
        process.StandardInput.Close();

        using var limit = new CancellationTokenSource(limits.Timeout);
        await using var cancelled = token.Register(() => limit.CancelAfter(Grace));
        try
        {
            await process.WaitForExitAsync(limit.Token);
        }
        catch (OperationCanceledException) when (limits.MayStay)
        {
            return;
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw Failed(token.IsCancellationRequested
                ? "it was given up when the run was cancelled"
                : $"it had not ended after {Durations.WholeSeconds(limits.Timeout)}");
        }

        if (process.ExitCode != 0)
        {
            await Task.WhenAny(reading, Task.Delay(LastWords, CancellationToken.None));
            throw Failed(string.Create(CultureInfo.InvariantCulture, $"exit code {process.ExitCode}: {LastOf(printed, command)}"));
        }

        EnvironmentException Failed(string seen) =>
            new($"The command that should {purpose} failed.", $"{command}", seen, "exit code 0", "run it yourself to see why");
    }

    /// <summary>As a person pastes it into a shell.</summary>
    public static string Text(IEnumerable<string> words) => string.Join(' ', words.Select(ShellText.Quoted));

    /// <summary>Whether a program can be started by that name.</summary>
    public static bool IsProgram(string name)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var paths = Path.GetFileName(name) == name ? folders.Select(folder => Path.Combine(folder, name)) : [name];
        return paths.Any(path => File.Exists(path) || (OperatingSystem.IsWindows() && File.Exists($"{path}.exe")));
    }

    private static async Task KeepTailAsync(StreamReader output, StringBuilder tail)
    {
        using (output)
        {
            var buffer = new char[4096];
            while (await output.ReadAsync(buffer) is > 0 and var length)
            {
                lock (tail)
                {
                    tail.Append(buffer, 0, length);
                    tail.Remove(0, Math.Max(0, tail.Length - MostKept));
                }
            }
        }
    }

    // Secrets are hidden before the text is cut, because half of one would not be found.
    private static string LastOf(StringBuilder printed, FilledCommand command)
    {
        lock (printed)
        {
            var said = command.HideSecrets(printed.ToString()).Trim();
            return said.Length > MostSaid ? said[^MostSaid..] : said;
        }
    }
}

/// <summary>How a user's command is supervised.</summary>
/// <param name="Timeout">How long it may take.</param>
internal sealed record CommandLimits(TimeSpan Timeout)
{
    /// <summary>Whether it is left running after that, because it may be the node itself. Otherwise it is killed.</summary>
    public bool MayStay { get; init; }

    /// <summary>Told the id of its process, before it begins.</summary>
    public Action<int> Starting { get; init; } = _ => { };
}
