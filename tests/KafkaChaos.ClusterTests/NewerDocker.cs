using KafkaChaos.Clusters;
using KafkaChaos.Tests;

namespace KafkaChaos.ClusterTests;

/// <summary>Docker 28 or later, unpacked from Debian 14's packages and kept in the checkout. Nothing is installed.</summary>
internal static class NewerDocker
{
    // That release's runc needs newer libraries than Debian 12 has, so this machine's own is used.
    private const string Unpack = """
        [ ! -d programs ] || exit 0
        rm -rf download && mkdir -p download/lists/partial && cd download
        cat >apt.conf <<END
        Dir::Etc::SourceList "$PWD/debian.list";
        Dir::Etc::SourceParts "-";
        Dir::State::Lists "$PWD/lists";
        Dir::Cache "$PWD";
        END
        echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror forky main" >debian.list
        apt-get --config-file apt.conf update
        for package in docker.io containerd; do
          apt-get --config-file apt.conf download "$package/forky"
          dpkg-deb --extract "$package"_*.deb .
        done
        mkdir programs
        mv usr/sbin/docker{d,-proxy} usr/bin/containerd{,-shim-runc-v2} programs
        programs/dockerd --version
        mv programs .. && rm -r "$PWD"
        """;

    // If dockerd saw the socket of this machine's containerd, it would keep its images there.
    private const string HideContainerd = """
        mkdir -p /run/containerd && mount -t tmpfs none /run/containerd && PATH=$0:$PATH exec "$@"
        """;

    private static readonly Lazy<Task<string>> Programs = new(UnpackAsync);

    /// <summary>The command that starts it with the containerd image store.</summary>
    public static async Task<string[]> CommandAsync() =>
    [
        "unshare", "--mount", "--propagation", "slave", "sh", "-c", HideContainerd, await Programs.Value,
        "dockerd", "--feature", "containerd-snapshotter",
    ];

    private static async Task<string> UnpackAsync()
    {
        var folder = Directory.CreateDirectory(Path.Combine(ToolProcess.Home, ".kafkachaos", "newer-docker")).FullName;
        var mirror = Environment.GetEnvironmentVariable(OwnImage.DebianMirror) ?? "http://deb.debian.org/debian";
        await Bash.RunAsync(folder, Unpack, ("mirror", mirror));
        return Path.Combine(folder, "programs");
    }
}
