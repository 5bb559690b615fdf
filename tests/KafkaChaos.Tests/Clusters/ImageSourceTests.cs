using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>Debian's ZooKeeper stands in for a version only for want of a distribution, and only without brokers. No engine: nothing is at hand, and what is built is played.</summary>
public sealed class ImageSourceTests
{
    private readonly List<string> _built = [];
    private readonly ApacheServer _apache = new();
    private string _distributions = "";

    [SetUp]
    public void MakeDistributions()
    {
        _built.Clear();
        _distributions = Directory.CreateTempSubdirectory("kafkachaos-distributions-").FullName;
        Directory.CreateDirectory(Path.Combine(_distributions, "zookeeper-3.9.4", "lib"));
    }

    [TearDown]
    public void RemoveDistributions() => Directory.Delete(_distributions, recursive: true);

    [OneTimeTearDown]
    public void StopServer() => _apache.Dispose();

    [Test]
    public async Task WithoutADistributionDebiansRunsAndThatIsSaid()
    {
        var said = new List<string>();
        Assert.That(await Get("3.9.5", standIn: true, said: said), Is.EqualTo(NodeImage.Debian));
        Assert.That(_built, Is.EqualTo(["zookeeper debian"]));
        Assert.That(said, Has.Count.EqualTo(1));
        Assert.That(said[0], Does.StartWith($"no distribution of ZooKeeper 3.9.5 (no apache-zookeeper-3.9.5-bin.tar.gz in {_distributions}; {_apache.Address}/zookeeper/").And.EndsWith("not found): running ZooKeeper 3.8.0 of Debian in its place"));
    }

    [Test]
    public async Task ADistributionWhoseBuildFailsIsNotReplacedByDebians()
    {
        var refused = await Assert.ThrowsAsync<EnvironmentException>(() => Get("3.9.4", standIn: true));
        Assert.That(refused!.Seen, Does.Contain("build: zookeeper 3.9.4: its jars are not what SHA256SUMS lists"));
        Assert.That(refused.Unavailable, Is.Null, "a broken build must lead to no fallback and no skip");
        Assert.That(_built, Is.EqualTo(["zookeeper 3.9.4"]));
    }

    [Test]
    public async Task WithBrokersNothingStandsIn()
    {
        var refused = await Assert.ThrowsAsync<EnvironmentException>(() => Get("3.9.5", standIn: false));
        Assert.That(refused!.Seen, Does.Contain("build: no apache-zookeeper-3.9.5-bin.tar.gz in "));
        Assert.That(refused.Remedy, Does.Contain("run lose-one-zone-zookeeper-only").And.Contain("plan"));
        Assert.That(refused.Unavailable?.Prerequisite, Is.EqualTo(Prerequisite.ZooKeeperImage));
        Assert.That(_built, Is.Empty);
    }

    [Test]
    public async Task WhatTheBuildOfDebiansSaidIsSaidToo()
    {
        var refused = await Assert.ThrowsAsync<EnvironmentException>(() => Get("3.9.5", standIn: true, debian: false));
        Assert.That(refused!.Seen, Does.Contain("build: no apache-zookeeper-3.9.5-bin.tar.gz in ").And.Contain("build of Debian's: zookeeper debian: its jars"));
        Assert.That(refused.Remedy, Does.Not.Contain("zookeeper-only"));
    }

    [TestCase("kafkachaos/kafka:3.9.2"), TestCase("docker.io/kafkachaos/kafka-python:2.0.2")]
    public void Pull_OfANameThatOnlyOurBuildsHave_IsRefusedWithoutAskingDocker(string image) => Assert.That(
        () => new ImagePull(null!, _ => { }).PullAsync(image, CancellationToken.None),
        Throws.TypeOf<EnvironmentException>().With.Message.Contain("publishes no image"));

    private Task<NodeImage> Get(string version, bool standIn, bool debian = true, List<string>? said = null) => new ImageSource(null!, null, line => said?.Add(line))
    {
        StandIn = standIn,
        Distributions = new Distributions(_distributions),
        Archives = new ArchiveSource(_distributions, _ => { }) { Mirror = _apache.Address },
        Has = (_, _) => Task.FromResult(false),
        Build = (arguments, _) =>
        {
            var asked = string.Join(' ', arguments);
            _built.Add(asked);
            return Task.FromResult((debian && asked.EndsWith("debian", StringComparison.Ordinal), $"{asked}: its jars are not what SHA256SUMS lists"));
        },
    }.GetAsync(NodeKind.ZooKeeper, version, ImageFlavour.Built, CancellationToken.None);
}
