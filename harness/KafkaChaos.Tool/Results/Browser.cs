using System.ComponentModel;
using CliWrap;
using CliWrap.Exceptions;

namespace KafkaChaos.Tool;

/// <summary>The browser of whoever sits at this machine.</summary>
internal static class Browser
{
    // It ends when the browser has the page; some browsers keep it until they are closed.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <returns>Why it can't be opened, in a sentence; null where it was.</returns>
    public static async Task<string?> OpenAsync(string page, CancellationToken token)
    {
        if (Obstacle(Environment.GetEnvironmentVariable, OperatingSystem.IsLinux()) is { } obstacle)
        {
            return obstacle;
        }

        try
        {
            var opening = Opener(page).ExecuteAsync(token).Task;
            if (await Task.WhenAny(opening, Task.Delay(Patience, token)) == opening)
            {
                await opening;
            }

            return null;
        }
        catch (Exception problem) when (problem is Win32Exception or CommandExecutionException)
        {
            return "No browser could be started.";
        }
    }

    private static Command Opener(string page) => OperatingSystem.IsWindows()
        ? Cli.Wrap("rundll32").WithArguments(["url.dll,FileProtocolHandler", page])
        : Cli.Wrap(OperatingSystem.IsMacOS() ? "open" : "xdg-open").WithArguments([page]);

    /// <param name="variable">Of the environment, by its name.</param>
    /// <param name="isLinux">Only there does a variable name the desktop.</param>
    /// <returns>Why nobody would see a browser that is started here; null where somebody may.</returns>
    internal static string? Obstacle(Func<string, string?> variable, bool isLinux = true)
    {
        return CiVariables.IsJob(variable) ? "This is a CI job."
            : Has("SSH_CONNECTION") || Has("SSH_TTY") ? "This is an SSH session."
            : isLinux && !Has("DISPLAY") && !Has("WAYLAND_DISPLAY") ? "There is no desktop here."
            : null;

        bool Has(string name) => variable(name) is { Length: > 0 };
    }
}
