using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Security.Cryptography;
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

    /// <summary>Makes the clone, and a package source in which ZooKeeperNetEx has a strong name.</summary>
    /// <remarks>
    /// Unless this machine has the real package, that is the stand-in, signed with a throwaway key. It is restored
    /// only into this user's own NUGET_PACKAGES, so it never takes the real one's place in another cache.
    /// </remarks>
    public async Task PrepareAsync()
    {
        Directory.CreateDirectory(home);
        await SourceSnapshot.CreateAsync(Path.Combine(home, "origin"));
        using var key = new RSACryptoServiceProvider(2048);
        await File.WriteAllBytesAsync(Path.Combine(home, "key.snk"), key.ExportCspBlob(includePrivateParameters: true));
        await Bash.RunAsync(home, """
            git clone --quiet --depth 1 "file://$PWD/origin" kafkachaos
            mkdir -p feed .nuget/NuGet
            find "$cache" -maxdepth 3 -name '*.nupkg' ! -name 'zookeepernetex.3.4.12.????*.nupkg' -exec cp -t feed {} +
            if [ ! -e feed/zookeepernetex.3.4.12.4.nupkg ]; then
              cp -R kafkachaos/offline/packages/ZooKeeperNetEx imitation
              cp kafkachaos/Directory.Build.props imitation
              NUGET_PACKAGES=$PWD/packages dotnet pack imitation --output feed --disable-build-servers \
                -p:Revision=4 -p:SignAssembly=true -p:AssemblyOriginatorKeyFile="$PWD/key.snk" \
                -p:RestoreAdditionalProjectSources= -p:RunAnalyzers=false
            fi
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
