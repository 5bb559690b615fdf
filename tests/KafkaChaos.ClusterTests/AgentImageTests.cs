using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The two ways to the agent's image.</summary>
[OnlyWithAll]
public sealed class AgentImageTests : ClusterTest
{
    private const string Base = "debian:trixie-slim";

    // What Debian's slim images lack.
    private static readonly string[] Slim = ["doc", "info", "locale", "man"];

    private readonly string _made = $"kafkachaos/agent-of-a-test:{Guid.NewGuid():N}";

    [TearDown]
    public async Task RemoveImage() => await Command.TryAsync("", "/", "docker", "image", "rm", "--force", _made);

    [Test]
    public async Task WhereARegistryAnswersItIsMadeByTheEngineOnAPulledDebian()
    {
        await using var registry = await LoopbackRegistry.StartAsync();
        var pulled = $"{registry.Address}/{Base}";
        await PushDebianAsync(pulled);
        try
        {
            var said = new List<string>();
            await new AgentImage(Engine, home: null, said.Add) { Mirror = ImageMirror.Parse(registry.Address), Reference = _made }.GetAsync(CancellationToken.None);
            Assert.That(said, Has.Some.Contains($"{pulled}: pulling").And.Some.Contains($"building on {pulled}"));
            await HasWhatTheAgentRunsAsync();
            Assert.That(long.Parse((await Command.DockerAsync("", "image", "inspect", "--format", "{{.Size}}", _made)).Trim(), null), Is.LessThan(150_000_000));
        }
        finally
        {
            await Command.TryAsync("", "/", "docker", "image", "rm", "--force", pulled);
        }
    }

    [Test]
    public async Task WhereNoRegistryAnswersItIsMadeFromDebiansPackages()
    {
        using var nobody = new ClosedPort();
        var said = new List<string>();
        await new AgentImage(Engine, ToolProcess.Home, said.Add) { Mirror = ImageMirror.Parse(nobody.Address), Reference = _made }.GetAsync(CancellationToken.None);
        Assert.That(said, Has.Some.Contains("building on kafkachaos/base:bookworm"));
        await HasWhatTheAgentRunsAsync();
    }

    // As root makes it, who also runs these tests.
    private static async Task PushDebianAsync(string name)
    {
        var archive = Path.Combine(Path.GetTempPath(), $"kafkachaos-debian-{Guid.NewGuid():N}.tar");
        try
        {
            var (code, output) = await Command.TryAsync("", "/", "mmdebstrap", ["--variant=minbase", .. Slim.Select(path => $"--dpkgopt=path-exclude=/usr/share/{path}/*"), "trixie", archive]);
            Assert.That(code, Is.Zero, $"there is no Debian to put into the registry: {output}");
            await Command.DockerAsync("", "import", archive, name);
        }
        finally
        {
            File.Delete(archive);
        }

        await Command.DockerAsync("", "push", "--quiet", name);
        await Command.DockerAsync("", "image", "rm", "--force", name);
    }

    private Task<string> HasWhatTheAgentRunsAsync() => Command.DockerAsync(
        "", "run", "--rm", "--network", "none", "--entrypoint", "sh", _made, "-ec", "mkfs.ext4 -V; dumpe2fs -V; e2fsck -V; debugfs -V; tc -V; ip -V; nsenter -V; bash --version; iptables-nft --version");
}
