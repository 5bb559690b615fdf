using System.Diagnostics;
using System.Reflection;
using KafkaChaos.Model;

namespace KafkaChaos.Tests.Packages;

/// <summary>The tool as someone has it who has no checkout: packed, installed, and started in an empty folder.</summary>
internal sealed class InstalledTool : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkachaos-installed-");
    private readonly string _checkout;

    private InstalledTool(string checkout) => _checkout = checkout;

    /// <summary>Where <c>dotnet pack</c> left its packages.</summary>
    public string Packages => _folder.CreateSubdirectory("packages").FullName;

    /// <summary>Where the tool runs.</summary>
    public string Folder => _folder.CreateSubdirectory("empty").FullName;

    /// <summary>What NuGet has fetched already.</summary>
    public static string PackagesOfThisUser { get; } = Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } named
        ? named
        : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");

    // The launcher builds Release, and plain dotnet test builds Debug.
    private static string Configuration { get; } =
        typeof(InstalledTool).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;

    private string Tools => Path.Combine(_folder.FullName, "tools");

    /// <summary>Packs what is built in a checkout, and installs the tool from there.</summary>
    public static async Task<InstalledTool> InstallAsync(string checkout)
    {
        var installed = new InstalledTool(checkout);
        try
        {
            var harness = Path.Combine(checkout, "harness");
            await installed.DotnetAsync("pack", harness, "--no-build", "-c", Configuration, "-o", installed.Packages);
            await installed.DotnetAsync("tool", "install", "KafkaChaos.Tool", "--tool-path", installed.Tools, "--source", installed.Packages);
            return installed;
        }
        catch
        {
            installed.Dispose();
            throw;
        }
    }

    /// <returns>The tool's exit code, and what it printed on either stream.</returns>
    public async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        // The distributions of Kafka that a checkout has beside it, for machines without a registry of images.
        var distributions = Environment.GetEnvironmentVariable("KAFKACHAOS_DIST") is { Length: > 0 } named ? named : Path.Combine(_checkout, "..", "shared", "dist");
        var runtime = Path.GetFullPath(Path.Combine(typeof(object).Assembly.Location, "..", "..", "..", ".."));
        var start = new ProcessStartInfo(Path.Combine(Tools, "kafkachaos"), arguments)
        {
            WorkingDirectory = Folder,
            Environment = { ["KAFKACHAOS_HOME"] = null, ["KAFKACHAOS_DIST"] = distributions, ["DOTNET_ROOT"] = runtime },
        };
        var ended = await ChildProcess.RunAsync(start, "", CancellationToken.None);
        return (ended.ExitStatus.ExitCode, ended.StandardOutput + ended.StandardError);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private async Task DotnetAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", arguments) { WorkingDirectory = _folder.FullName };
        var ended = await ChildProcess.RunAsync(start, "", CancellationToken.None);
        if (ended.ExitStatus.ExitCode != 0)
        {
            throw new InvalidOperationException($"dotnet {string.Join(' ', arguments)}\n{ended.StandardOutput}{ended.StandardError}");
        }
    }
}
