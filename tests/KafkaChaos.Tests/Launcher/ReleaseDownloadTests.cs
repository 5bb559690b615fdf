using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary>How a nightly job chooses between the archive of its tag and the source.</summary>
[Platform("Linux"), SecondTier]
internal sealed class ReleaseDownloadTests
{
    // The archive's program only prints its arguments, and the source can't be built.
    private const string MakeRelease = """
        mkdir -p checkout/harness bin kafkachaos "$release"
        cp -R "$home/.ci" "$home/kafkachaos" "$home/global.json" checkout
        cp -R "$home/harness/launcher" checkout/harness
        printf '#!/bin/sh\necho "released program: $*"\n' >kafkachaos/kafkachaos
        printf '#!/bin/sh\nexit 1\n' >bin/dotnet
        chmod +x kafkachaos/kafkachaos bin/dotnet
        for runtime in x64 arm64; do tar -czf "$release/kafkachaos-linux-$runtime.tar.gz" kafkachaos; done
        (cd "$release" && sha256sum -- *.tar.gz >SHA256SUMS)
        """;

    private const string NeedsSdk = "no .NET SDK that builds this";

    private string _folder = null!;

    [SetUp]
    public void MakeFolder() => _folder = Directory.CreateTempSubdirectory("kafkachaos-release-").FullName;

    [TearDown]
    public void RemoveFolder() => Directory.Delete(_folder, recursive: true);

    [TestCase("")]
    [TestCase("KAFKACHAOS_REF=refs/tags/v1.2")]
    [TestCase("mv origin/releases/download mirror; export KAFKACHAOS_RELEASES=file://$PWD/mirror")]
    [TestCase("mv origin/releases/download 'our mirror'; export KAFKACHAOS_RELEASES=$PWD/'our mirror'")]
    [TestCase(@"sed -i 's/  / */; s/$/\r/' $release/SHA256SUMS")]
    public async Task Nightly_TagWithAnArchive_NeedsNoSdk(string change)
    {
        var (code, output) = await NightlyAsync(change);

        Assert.That(code, Is.Zero, output);
        Assert.That(output, Does.Contain("released program: check --shards runs"));
    }

    [TestCase("KAFKACHAOS_REF=v1.3", "No release v1.3")]
    [TestCase("KAFKACHAOS_REF=0123456789012345678901234567890123456789", NeedsSdk)]
    [TestCase("echo '<html>Sign in' >$release/SHA256SUMS", "lists no kafkachaos-linux-")]
    [TestCase("rm $release/*.tar.gz", "could not be downloaded")]
    public async Task Nightly_WithoutAnArchive_TurnsToTheSource(string change, string why)
    {
        var (_, output) = await NightlyAsync(change);

        Assert.That(output, Does.Contain(why).And.Contain(NeedsSdk).And.Not.Contain("released program"));
    }

    [TestCase("truncate --size +512 $release/*.tar.gz", "wrong checksum")]
    [TestCase("(cd $release; truncate --size 40 *.tar.gz; sha256sum *.tar.gz >SHA256SUMS)", "could not be unpacked")]
    public async Task Nightly_DamagedArchive_RunsNothing(string damage, string why)
    {
        var (code, output) = await NightlyAsync(damage);

        Assert.That(code, Is.EqualTo(3), output);
        Assert.That(output, Does.Contain(why).And.Not.Contain("released program").And.Not.Contain(NeedsSdk));
    }

    [TestCase("true", 1)]
    [TestCase("echo '// Another commit.' >second/harness/New.cs", 2)]
    [TestCase("truncate --size 700 .kafkachaos-tool/*", 2)]
    public async Task Nightly_InAFreshCheckout_BuildsOnlyWhatTheCacheLacks(string change, int builds)
    {
        const string Sdk = """
            #!/bin/sh
            case $1 in
              build) echo >>"$BUILDS"; mkdir -p "$2/bin/Release/net11.0"; seq 999 >"$2/bin/Release/net11.0/KafkaChaos.Tool.dll" ;;
              *) echo "ran $*" ;;
            esac
            """;

        var (code, output) = await NightlyAsync($"""
            printf %s '{Sdk}' >bin/dotnet
            export KAFKACHAOS_REF=0123456789012345678901234567890123456789 BUILDS=$PWD/builds
            cp -R checkout second
            PATH=$PWD/bin:$PATH bash checkout/.ci/nightly
            {change}
            rm -r checkout; mv second checkout
            """);

        Assert.That(code, Is.Zero, output);
        Assert.That(await File.ReadAllLinesAsync(Path.Combine(_folder, "builds")), Has.Length.EqualTo(builds), output);
    }

    private Task<(int Code, string Output)> NightlyAsync(string change) => Bash.TryAsync(
        _folder,
        $"{MakeRelease}\n{change}\nPATH=$PWD/bin:$PATH bash checkout/.ci/nightly",
        ("home", Repository.Root),
        ("release", "origin/releases/download/v1.2"),
        ("KAFKACHAOS_REPOSITORY", $"file://{_folder}/origin.git"),
        ("KAFKACHAOS_REF", "v1.2"),
        ("KAFKACHAOS_MERGE", "true"));
}
