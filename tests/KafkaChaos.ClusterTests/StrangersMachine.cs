using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using KafkaChaos.Tests;
using KafkaChaos.Tests.Packages;

namespace KafkaChaos.ClusterTests;

/// <summary>A new user: not root, with a fresh clone, an empty NuGet cache, and none of our variables.</summary>
/// <remarks>The user's commands run in the network namespace of the engine, which has no way out.</remarks>
[SupportedOSPlatform("linux")]
internal sealed class StrangersMachine(string home, OwnEngine engine, OrdinaryUser user)
{
    private static readonly string DotnetRoot =
        Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));

    public string Clone => Path.Combine(home, "kafkachaos");

    /// <summary>Makes the clone, and a package source with the packages that this machine has restored.</summary>
    public async Task PrepareAsync()
    {
        Directory.CreateDirectory(home);
        await SourceSnapshot.CreateAsync(Path.Combine(home, "origin"));
        await Bash.RunAsync(home, """
            git clone --quiet --depth 1 "file://$PWD/origin" kafkachaos
            mkdir -p feed .nuget/NuGet
            find "$cache" -maxdepth 3 -name '*.nupkg' -exec cp -t feed {} +
            cat >.nuget/NuGet/NuGet.Config <<END
            <configuration><packageSources><clear /><add key="feed" value="$PWD/feed" /></packageSources></configuration>
            END
            chown -R nobody .
            """, ("cache", InstalledTool.PackagesOfThisUser));
    }

    /// <summary>Runs a line of the shell in the clone.</summary>
    public Task<(int Code, string Output)> TypeAsync(string line) => Command.TryAsync("", Clone, "env",
    [
        "--ignore-environment",
        $"PATH=/usr/local/bin:/usr/bin:/bin:{DotnetRoot}",
        .. engine.Inside,
        .. user.As,
        "env", $"HOME={home}", $"NUGET_PACKAGES={home}/packages", $"DOCKER_HOST={engine.Address}",
        "bash", "-c", line,
    ]);
}
