using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace KafkaChaos.Clusters;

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

    /// <summary>The files as Compose understands them, with their variables, includes and overrides resolved.</summary>
    /// <param name="files">Later ones override earlier ones.</param>
    /// <param name="allProfiles">Whether it also has the services of profiles that <c>COMPOSE_PROFILES</c> doesn't name.</param>
    /// <param name="cancellationToken">Ends Compose.</param>
    /// <exception cref="EnvironmentException">Compose is missing, or refuses them.</exception>
    public static async Task<JsonObject> ReadAsync(
        IReadOnlyList<string> files, bool allProfiles, CancellationToken cancellationToken)
    {
        string[] profiles = allProfiles ? ["--profile=*"] : [];
        string[] arguments = [.. files.Select(file => $"--file={file}"), .. profiles, "config", "--format=json"];
        var (output, error) = await RunAsync(arguments, "", null, cancellationToken);
        return error is null ? JsonNode.Parse(output)!.AsObject() : throw new EnvironmentException(
            "Docker Compose can't read the service's file.",
            string.Join(", ", files),
            error,
            "a file that `docker compose config` accepts",
            "correct the file, or set the variables that it needs");
    }

    /// <param name="arguments">Of Compose.</param>
    /// <param name="input">One line for its standard input.</param>
    /// <param name="dockerHost">Null if it needs no engine.</param>
    /// <param name="cancellationToken">Ends Compose.</param>
    /// <returns>What it printed, and its last lines if it failed.</returns>
    public static async Task<(string Output, string? Error)> RunAsync(
        IEnumerable<string> arguments, string input, string? dockerHost, CancellationToken cancellationToken)
    {
        // Only the user's own Compose has their files, variables and logins.
        if (LinkedMachine.Current is { } user)
        {
            return await user.ComposeAsync([.. arguments], input, cancellationToken);
        }

        var start = new ProcessStartInfo("sh", ["-c", Script, "sh", "--ansi=never", .. arguments])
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

        using var compose = Process.Start(start)!;
        var output = compose.StandardOutput.ReadToEndAsync(cancellationToken);
        var errors = compose.StandardError.ReadToEndAsync(cancellationToken);
        await using (var pipe = compose.StandardInput.BaseStream)
        {
            // Without Compose nobody reads it, which the exit code tells.
            await pipe.WriteAsync(Encoding.UTF8.GetBytes($"{input}\n"), cancellationToken).AsTask()
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await compose.WaitForExitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await compose.WaitForExitAsync(CancellationToken.None);
        cancellationToken.ThrowIfCancellationRequested();
        return compose.ExitCode switch
        {
            0 => (await output, null),
            NotInstalled => throw new EnvironmentException(
                "Docker Compose is missing.",
                "docker compose and docker-compose, in PATH",
                "neither of them, or only Compose 1",
                "Compose 2.20 or later",
                "install it (https://docs.docker.com/compose/install/); run service also takes an image in place of the file"),
            _ => ("", Summary($"{await output}\n{await errors}")),
        };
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
