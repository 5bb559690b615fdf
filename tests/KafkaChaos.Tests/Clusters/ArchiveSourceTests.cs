using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>What Apache publishes comes whole and as it was published, or not at all.</summary>
public sealed class ArchiveSourceTests
{
    private static readonly ReleaseArchive Kafka = new(new Release(NodeKind.Kafka, "3.6.0"));
    private static readonly byte[] Content = [.. Enumerable.Range(0, 300_000).Select(number => (byte)(number % 251))];
    private static readonly string Sum = Convert.ToHexStringLower(SHA512.HashData(Content));

    private ApacheServer _apache = null!;
    private string _folder = "";

    [SetUp]
    public void Start()
    {
        _apache = new ApacheServer { Files = { [Kafka.Path] = Content, [$"{Kafka.Path}.sha512"] = Encoding.ASCII.GetBytes($"{Sum}  {Kafka.Name}\n") } };
        _folder = Directory.CreateTempSubdirectory("kafkachaos-archives-").FullName;
    }

    [TearDown]
    public void Stop()
    {
        _apache.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [TestCase(NodeKind.Kafka, "3.9.2", "kafka/3.9.2/kafka_2.13-3.9.2.tgz", 17)]
    [TestCase(NodeKind.Kafka, "2.8.2", "kafka/2.8.2/kafka_2.13-2.8.2.tgz", 11)]
    [TestCase(NodeKind.Kafka, "2.3.1", "kafka/2.3.1/kafka_2.12-2.3.1.tgz", 11)]
    [TestCase(NodeKind.Kafka, "0.11.0.3", "kafka/0.11.0.3/kafka_2.11-0.11.0.3.tgz", 8)]
    [TestCase(NodeKind.ZooKeeper, "3.9.4", "zookeeper/zookeeper-3.9.4/apache-zookeeper-3.9.4-bin.tar.gz", 17)]
    [TestCase(NodeKind.ZooKeeper, "3.5.5", "zookeeper/zookeeper-3.5.5/apache-zookeeper-3.5.5-bin.tar.gz", 11)]
    [TestCase(NodeKind.ZooKeeper, "3.4.14", "zookeeper/zookeeper-3.4.14/zookeeper-3.4.14.tar.gz", 8)]
    public void EachReleaseHasItsPlaceAndItsJava(NodeKind kind, string version, string path, int java)
    {
        Assert.That(new ReleaseArchive(new Release(kind, version)).Path, Is.EqualTo(path));
        Assert.That(JavaVersion.Of(kind, version), Is.EqualTo(java));
    }

    [TestCase("{0}  kafka_2.13-3.6.0.tgz\n")]
    [TestCase("{0} *kafka_2.13-3.6.0.tgz\r\n")]
    [TestCase("{0}")]
    [TestCase("SHA512 (kafka_2.13-3.6.0.tgz) = {0}\n")]
    [TestCase("kafka_2.13-3.6.0.tgz: {1}\n")]
    [TestCase("kafka_2.13-3.6.0.tgz:\n {1}\n")]
    public void TheChecksumIsReadHoweverItWasWritten(string form)
    {
        var groups = Regex.Replace(Sum.ToUpperInvariant(), "(.{8})(.{8})(.{8})", "$1 $2 $3\n                      ");
        Assert.That(ReleaseArchive.SumIn(string.Format(null, form, Sum, groups)), Is.EqualTo(Sum));
    }

    [Test]
    public async Task AnArchiveIsDownloadedWhole()
    {
        var (archive, _) = await OpenAsync();
        await using (archive)
        {
            Assert.That(await SHA512.HashDataAsync(archive!), Is.EqualTo(SHA512.HashData(Content)));
        }
    }

    [Test]
    public async Task AnotherArchiveThanThePublishedOneIsRefused()
    {
        _apache.Files[Kafka.Path] = [.. Content, 0];
        var refused = await Assert.ThrowsAsync<EnvironmentException>(OpenAsync);
        Assert.That(refused!.What, Is.EqualTo("The archive of Kafka 3.6.0 is not the one that was published."));
        Assert.That(refused.Expected, Is.EqualTo(Sum));
    }

    [Test]
    public async Task APageInPlaceOfTheChecksumIsNone()
    {
        _apache.Files[$"{Kafka.Path}.sha512"] = "<html>Log in first</html>"u8.ToArray();
        Assert.That((await Assert.ThrowsAsync<EnvironmentException>(OpenAsync))!.Message, Does.Contain("cannot be checked").And.Contain("Log in first"));
    }

    [Test]
    public async Task ADownloadThatIsCutOffSaysHowFarItCame()
    {
        _apache.CutOffAfter = 200_000;
        var refused = await Assert.ThrowsAsync<EnvironmentException>(OpenAsync);
        Assert.That(refused!.What, Is.EqualTo("The download of Kafka 3.6.0 broke off."));
        Assert.That(refused.Remedy, Does.Contain("KAFKACHAOS_APACHE_MIRROR").And.Contain("KAFKACHAOS_DIST"));
    }

    [Test]
    public async Task AReleaseThatIsNotThereIsMissing()
    {
        _apache.Files.Clear();
        Assert.That((await OpenAsync()).Missing, Is.EqualTo($"no {Kafka.Name} in {_folder}; {_apache.Address}/{Kafka.Path}.sha512: not found"));
    }

    [Test]
    public async Task AFileIsTakenBeforeADownloadAndCheckedToo()
    {
        _apache.Files.Clear();
        var file = Path.Combine(_folder, Kafka.Name);
        await File.WriteAllBytesAsync(file, Content);
        Assert.That((await Assert.ThrowsAsync<EnvironmentException>(OpenAsync))!.Remedy, Does.StartWith("save ").And.EndWith($"{Kafka.Path}.sha512 beside it"));

        // As an editor of Windows saves it.
        await File.WriteAllTextAsync($"{file}.sha512", $"{Sum}\r\n", Encoding.Unicode);
        var (archive, _) = await OpenAsync();
        await archive!.DisposeAsync();

        await File.AppendAllTextAsync(file, "more");
        Assert.That((await Assert.ThrowsAsync<EnvironmentException>(OpenAsync))!.Where, Is.EqualTo(file));
    }

    [Test]
    public async Task AMirrorThatIsNoAddressIsNamed() =>
        Assert.That((await Assert.ThrowsAsync<EnvironmentException>(() => new ArchiveSource(null, _ => { }) { Mirror = "apache.example.com/dist" }.OpenAsync(Kafka, CancellationToken.None)))!.Message, Does.Contain("KAFKACHAOS_APACHE_MIRROR").And.Contain("apache.example.com/dist"));

    [TestCase("429 Slow down", 2, true)]
    [TestCase("503 Busy", 2, true)]
    [TestCase("503 Busy", 3, false)]
    [TestCase("403 Forbidden", 1, false)]
    public async Task Download_FromABusyServer_IsTriedThreeTimes(string status, int times, bool succeeds)
    {
        Enumerable.Repeat(status, times).ToList().ForEach(_apache.Refusals.Enqueue);

        var (archive, missing) = await OpenAsync();

        await using (archive)
        {
            Assert.That(missing, succeeds ? Is.Null : Does.Contain(status[..3]));
        }
    }

    [Test]
    public async Task Download_WithACache_IsRepeatedOnlyIfItsCopyIsDamaged()
    {
        var cache = Path.Combine(_folder, "cache");
        var source = new ArchiveSource(null, _ => { }) { Mirror = _apache.Address, Cache = cache };
        await AssertIsWholeAsync();
        await File.WriteAllBytesAsync(Path.Combine(cache, Kafka.Name), Content[..100]);
        await AssertIsWholeAsync();
        _apache.Files.Clear();
        await AssertIsWholeAsync();

        async Task AssertIsWholeAsync()
        {
            await using var archive = (await source.OpenAsync(Kafka, CancellationToken.None)).Archive;
            Assert.That(await SHA512.HashDataAsync(archive!), Is.EqualTo(SHA512.HashData(Content)));
        }
    }

    private Task<(Stream? Archive, string? Missing)> OpenAsync() =>
        new ArchiveSource(_folder, _ => { }) { Mirror = _apache.Address, RetryDelay = TimeSpan.Zero }
            .OpenAsync(Kafka, CancellationToken.None);
}
