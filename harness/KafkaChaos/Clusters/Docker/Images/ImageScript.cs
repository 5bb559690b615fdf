using System.Diagnostics;
using System.Runtime.InteropServices;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Runs <c>offline/images/build</c>, which makes an image unless it is up to date.</summary>
internal static class ImageScript
{
    /// <param name="endpoint">The engine that gets the image.</param>
    /// <param name="home">The project's folder; null where it is not at hand.</param>
    /// <param name="begins">Called before the script starts.</param>
    /// <param name="arguments">Of the script.</param>
    /// <param name="token">Has the script remove what it has half made.</param>
    /// <returns>Whether there is an image, and what the script said: last the image's name.</returns>
    public static async Task<(bool Done, string Output)> RunAsync(DockerEndpoint endpoint, string? home, Action begins, IReadOnlyList<string> arguments, CancellationToken token)
    {
        if (home is not null && Path.Combine(home, "offline", "images", "build") is var script && File.Exists(script))
        {
            return await RunScriptAsync(script, endpoint, begins, arguments, token);
        }

        // In the tool's container, the user's machine does the builds.
        if (ToolImage.IsThis || Distributions.Of(home: null).Folder is null)
        {
            return (false, $"nothing is built here unless {Distributions.Variable} is set");
        }

        using var embedded = new EmbeddedImageScripts();
        return await RunScriptAsync(embedded.Build, endpoint, begins, arguments, token);
    }

    private static async Task<(bool Done, string Output)> RunScriptAsync(
        string script, DockerEndpoint endpoint, Action begins, IReadOnlyList<string> arguments, CancellationToken token)
    {
        begins();
        var start = new ProcessStartInfo("bash", [script, .. arguments]);
        start.Environment[endpoint.Variable.Name] = endpoint.Variable.Value;
        using var build = ChildProcess.Start(start, "");

        // Also when cancelled it is waited for: it removes what it has half made.
        await using var end = token.Register(() => build.Signal(PosixSignal.SIGTERM));
        var (output, errors) = await build.ReadAllTextAsync(CancellationToken.None);
        var ended = await build.WaitForExitStatusAsync(CancellationToken.None);
        token.ThrowIfCancellationRequested();
        var text = $"{errors.TrimEnd()}\n{output.TrimEnd()}".Trim();
        return (ended.ExitCode == 0, text.Length > 0 ? text : $"offline/images/build ended with {ended.ExitCode}");
    }
}
