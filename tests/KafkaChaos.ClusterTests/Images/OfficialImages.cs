using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tests;

namespace KafkaChaos.ClusterTests;

/// <summary>Images that look to the harness as the official ones do, in a registry and no longer in the engine.</summary>
internal static class OfficialImages
{
    /// <summary>Tells these images, and the containers that run from them, from every other; its value is the registry's address.</summary>
    public const string Label = "kafkachaos.test.registry";

    /// <summary>Pushes the look-alikes of these releases under their official names.</summary>
    /// <param name="registry">Gets them.</param>
    /// <param name="library">Stands before names without an owner; Docker Hub itself has <c>library/</c> there.</param>
    /// <param name="kafka">Releases of Kafka beside that of the default scenario.</param>
    public static async Task PushAsync(LoopbackRegistry registry, string library = "", params string[] kafka)
    {
        await PushAsync(registry, NodeKind.ZooKeeper, "3.9.4", library);
        foreach (var version in kafka.Prepend("3.9.2"))
        {
            await PushAsync(registry, NodeKind.Kafka, version, "");
        }
    }

    /// <summary>Pushes a minimal Debian for the agent. It carries its own package mirror, to work without a network.</summary>
    public static Task PushDebianAsync(LoopbackRegistry registry) => Bash.RunAsync(
        Path.GetTempPath(),
        """
        work=$(mktemp -d)
        trap 'rm -rf --one-file-system "$work"' EXIT
        chmod 755 "$work"
        mmdebstrap --variant=apt --customize-hook='chroot "$1" sh -ec "$mirror"' "$release" "$work/debian.tar"
        docker import "$work/debian.tar" "$name"
        docker push --quiet "$name"
        docker image rm "$name"
        """,
        ("name", $"{registry.Address}/library/{AgentImage.Pulled}"),
        ("release", AgentImage.Pulled.Split(':', '-')[1]),
        ("mirror", $"""
            mkdir /srv/mirror && cd /srv/mirror
            apt-get install --yes --download-only --no-install-recommends {AgentImage.DebianPackages}
            for package in /var/cache/apt/archives/*.deb; do
              sum=$(sha256sum "$package" | cut -c 1-64)
              mv "$package" "$sum.deb"
              dpkg-deb --field "$sum.deb"
              printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %s\n\n' "$sum" "$(wc -c <"$sum.deb")" "$sum"
            done >Packages
            rm -f /etc/apt/sources.list.d/*
            echo 'deb [trusted=yes] file:/srv/mirror ./' >/etc/apt/sources.list
            """));

    /// <summary>Every image that stands of a registry's, whatever it is called.</summary>
    public static async Task<IReadOnlyList<string>> AtHandAsync(LoopbackRegistry registry) =>
        (await Command.DockerAsync("", "image", "ls", "--quiet", "--no-trunc", "--filter", $"label={Label}={registry.Address}")).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Removes them from the engine.</summary>
    public static async Task RemoveAsync(LoopbackRegistry registry)
    {
        if (await AtHandAsync(registry) is { Count: > 0 } images)
        {
            await Command.DockerAsync("", ["image", "rm", "--force", .. images.Distinct()]);
        }
    }

    // The label makes it another image than the one that stays in the engine.
    private static async Task PushAsync(LoopbackRegistry registry, NodeKind kind, string version, string library)
    {
        var name = $"{registry.Address}/{library}{NodeImage.Official(kind, version).Reference}";
        var lookAlike = await TestImages.LookAlikeAsync(kind, version);
        await TestImages.BuildAsync(name, $"FROM {lookAlike}\nLABEL {Label}={registry.Address}\n");
        await Command.DockerAsync("", "push", "--quiet", name);
        await RemoveAsync(registry);
    }
}
