using System.ComponentModel;
using System.Diagnostics;
using KafkaChaos.Model;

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

        const string Failure = "No browser could be started.";
        try
        {
            var opening = RunOpenerAsync(page, token);
            var hasEnded = await Task.WhenAny(opening, Task.Delay(Patience, token)) == opening;
            return hasEnded && (await opening).ExitStatus.ExitCode != 0 ? Failure : null;
        }
        catch (Win32Exception)
        {
            return Failure;
        }
    }

    private static Task<ProcessTextOutput> RunOpenerAsync(string page, CancellationToken token) => OperatingSystem.IsWindows()
        ? ChildProcess.RunAsync("rundll32", ["url.dll,FileProtocolHandler", page], token)
        : ChildProcess.RunAsync(OperatingSystem.IsMacOS() ? "open" : "xdg-open", [page], token);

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
