using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>This machine has no Docker Compose.</summary>
internal sealed class ComposeMissingException() : EnvironmentException(
    "Docker Compose is missing.",
    "docker compose and docker-compose, in PATH",
    "neither of them, or only Compose 1",
    "Compose 2.20 or later",
    "install it (https://docs.docker.com/compose/install/); run service also takes an image in place of the file");

/// <summary>Runs Docker Compose, as Docker's plugin or as a program of its own.</summary>
internal static class ComposeProgram
{
    private const int NotInstalled = 127;
    private const int MaxErrorLines = 12;

    // The project comes through a pipe, so its secrets reach no disk. That pipe breaks however this program ends.
    // Compose then ends, too, and creates nothing after the cleanup has looked.
    private const string Script = """
        if docker compose version >/dev/null 2>&1; then set -- docker compose "$@"
        elif docker-compose version --short 2>/dev/null | grep -qv '^1\.'; then set -- docker-compose "$@"
        else exit 127; fi
        IFS= read -r project
        exec 3<&0
        printf %s "$project" | "$@" &
        compose=$!
        { read -r _ <&3; kill -KILL "$compose"; } >/dev/null 2>&1 &
        guard=$!
        wait "$compose"
        code=$?
        kill "$guard" 2>/dev/null
        exit "$code"
        """;

    /// <param name="arguments">Of Compose.</param>
    /// <param name="input">One line for its standard input.</param>
    /// <param name="dockerHost">Null if it needs no engine.</param>
    /// <param name="cancellationToken">Ends Compose.</param>
    /// <returns>What it printed, and its last lines if it failed.</returns>
    /// <remarks>It is always the user's own, because only that has their files, variables and logins.</remarks>
    public static Task<(string Output, string? Error)> RunAsync(
        IReadOnlyList<string> arguments, string input, string? dockerHost, CancellationToken cancellationToken) =>
        LinkedMachine.Current?.ComposeAsync(arguments, input, cancellationToken)
            ?? RunHereAsync(arguments, input, dockerHost, cancellationToken);

    /// <inheritdoc cref="RunAsync"/>
    public static async Task<(string Output, string? Error)> RunHereAsync(
        IReadOnlyList<string> arguments, string input, string? dockerHost, CancellationToken cancellationToken)
    {
        // Windows has no sh. There, Compose comes with Docker Desktop, as a program of its own, too.
        var isDirect = OperatingSystem.IsWindows();
        string[] words = isDirect ? ["docker-compose"] : ["sh", "-c", Script, "sh"];
        var start = new ProcessStartInfo(words[0], [.. words[1..], "--ansi=never", .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        if (dockerHost is not null)
        {
            start.Environment["DOCKER_HOST"] = dockerHost;
            start.Environment.Remove("DOCKER_CONTEXT");
        }

        using var compose = Start(start);
        var output = compose.StandardOutput.ReadToEndAsync(cancellationToken);
        var errors = compose.StandardError.ReadToEndAsync(cancellationToken);
        await using (var pipe = compose.StandardInput.BaseStream)
        {
            // Without Compose nobody reads it, which the exit code tells.
            await pipe.WriteAsync(Encoding.UTF8.GetBytes($"{input}\n"), cancellationToken).AsTask()
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (isDirect)
            {
                pipe.Close();
            }

            await compose.WaitForExitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (isDirect)
        {
            compose.Kill(entireProcessTree: true);
        }

        await compose.WaitForExitAsync(CancellationToken.None);
        cancellationToken.ThrowIfCancellationRequested();
        return compose.ExitCode switch
        {
            0 => (await output, null),
            NotInstalled => throw new ComposeMissingException(),
            _ => ("", Summary($"{await output}\n{await errors}")),
        };
    }

    private static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception)
        {
            throw new ComposeMissingException();
        }
    }

    // The last line says what failed, so it comes first.
    private static string Summary(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => !line.Contains("level=warning", StringComparison.Ordinal))
            .TakeLast(MaxErrorLines)
            .ToList();
        return string.Join("\n            ", lines.TakeLast(1).Concat(lines.SkipLast(1)));
    }
}
