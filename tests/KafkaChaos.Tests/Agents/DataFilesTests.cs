using System.Buffers.Binary;
using KafkaChaos.Agents;
using NUnit.Framework;

namespace KafkaChaos.Tests.Agents;

/// <summary>Damage to files that are laid out like ZooKeeper's and Kafka's.</summary>
internal sealed class DataFilesTests
{
    // Three records of 33 bytes follow a header of 16, and then zeros.
    private const int PaddedLength = 200_000;

    private string _root = "";

    [SetUp]
    public void LayOut()
    {
        _root = Directory.CreateTempSubdirectory("kafkachaos-files-").FullName;
        byte[] log = [.. new byte[16], .. Records(3, trailer: [0x42])];
        Array.Resize(ref log, PaddedLength);
        foreach (var zxid in (string[])["9", "a0", "100000001"])
        {
            Write($"data/version-2/log.{zxid}", log);
            Write($"data/version-2/snapshot.{zxid}", [1, 2, 3, 4]);
        }

        Write("data/version-2/log.200000001", new byte[PaddedLength]);
        Write("data/orders-0/00000000000000000000.log", Records(2, trailer: []));
        Write("data/orders-0/00000000000000000002.log", []);
        Write("data/.kafka_cleanshutdown", []);
    }

    [TearDown]
    public void Remove() => Directory.Delete(_root, recursive: true);

    [TestCase(FileSelection.Newest, "log.100000001")]
    [TestCase(FileSelection.Middle, "log.a0")]
    [TestCase(FileSelection.AllButOldest, "log.a0 log.100000001")]
    [TestCase(FileSelection.All, "log.9 log.a0 log.100000001")]
    public void Damage_MissingLogs_AreChosenByZxidAmongThoseWithRecords(FileSelection which, string names)
    {
        var changes = Damage(FileFormat.ZooKeeperLog, which, FileEdit.Missing).Changes;

        Assert.That(changes.Select(change => Path.GetFileName(change.Path)), Is.EqualTo(names.Split(' ')));
        Assert.That(changes.Where(change => change.After is not null || File.Exists(Path.Combine(_root, change.Path))), Is.Empty);
    }

    [Test]
    public void Damage_TornZooKeeperLog_EndsInsideItsLastRecordAndNotInThePadding()
    {
        var change = Damage(FileFormat.ZooKeeperLog, FileSelection.Newest, FileEdit.Torn).Changes.Single();

        Assert.That((change.Before!.Bytes, change.After!.Bytes), Is.EqualTo((PaddedLength, 16 + 33 + 33 + 16)));
    }

    [Test]
    public void Damage_ChangedByte_IsOneByteOfTheMiddleRecord()
    {
        var before = Read("data/version-2/log.100000001");

        var change = Damage(FileFormat.ZooKeeperLog, FileSelection.Newest, FileEdit.Changed).Changes.Single();

        var after = Read(change.Path);
        Assert.That(Enumerable.Range(0, PaddedLength).Where(index => before[index] != after[index]), Is.EqualTo((int[])[16 + 33 + 16]));
        Assert.That(change.Offset, Is.EqualTo(65));
        Assert.That(change.After!.Crc32C, Is.Not.EqualTo(change.Before!.Crc32C));
    }

    [Test]
    public void Damage_TornSegmentAsAfterACrash_TakesTheMarkerOfACleanShutdown()
    {
        var order = new DamageOrder(["data/orders-0", "data/orders-1"], FileFormat.KafkaSegment, FileSelection.Newest, FileEdit.Torn, true);

        var changes = new DataFiles(_root).Answer(new(order, AddsToEarlier: false)).Changes;

        Assert.That(
            changes.Select(change => $"{change.Path} {change.After?.Bytes}"),
            Is.EqualTo((string[])["data/orders-0/00000000000000000000.log 48", "data/.kafka_cleanshutdown "]));
    }

    [Test]
    public void Restore_AfterSeveralDamages_PutsTheFirstOriginalsBack()
    {
        var before = Contents();
        Damage(FileFormat.ZooKeeperLog, FileSelection.Newest, FileEdit.Changed);
        Damage(FileFormat.ZooKeeperLog, FileSelection.All, FileEdit.Empty, addsToEarlier: true);
        Damage(FileFormat.ZooKeeperSnapshot, FileSelection.AllButOldest, FileEdit.Missing, addsToEarlier: true);

        var restored = new DataFiles(_root).Answer(new(null, AddsToEarlier: false));

        Assert.That(restored.Changes, Has.Count.EqualTo(5));
        Assert.That(Contents(), Is.EqualTo(before));
    }

    [Test]
    public void Restore_NodeServedBetweenTwoDamages_LeavesTheOutdatedOriginalsOut()
    {
        Damage(FileFormat.ZooKeeperSnapshot, FileSelection.Newest, FileEdit.Missing);
        Damage(FileFormat.ZooKeeperLog, FileSelection.Newest, FileEdit.Empty);

        var restored = new DataFiles(_root).Answer(new(null, AddsToEarlier: false));

        Assert.That(restored.Changes.Single().Path, Is.EqualTo("data/version-2/log.100000001"));
    }

    [Test]
    public void Damage_TornCheckpoint_EndsInsideItsLastEntry()
    {
        Write("data/replication-offset-checkpoint", [.. "0\n2\norders 0 17\norders 1 23\n"u8]);

        var change = TearCheckpoint().Changes.Single();

        Assert.That(Read(change.Path), Is.EqualTo("0\n2\norders 0 17\norders"u8.ToArray()));
    }

    [Test]
    public void Damage_CheckpointWithoutAnEntry_ChangesNothingAndSaysSo()
    {
        Write("data/replication-offset-checkpoint", [.. "0\n0\n"u8]);

        Assert.That(TearCheckpoint().Error, Does.StartWith("it has no such file"));
    }

    [Test]
    public void Damage_TooFewFiles_ChangesNothingAndSaysSo()
    {
        Damage(FileFormat.ZooKeeperLog, FileSelection.Newest, FileEdit.Missing);
        var before = Contents();

        Assert.That(Damage(FileFormat.ZooKeeperLog, FileSelection.Middle, FileEdit.Missing).Error, Is.EqualTo("it has only 2 of these files"));
        Assert.That(Damage(FileFormat.KRaftSnapshot, FileSelection.All, FileEdit.Empty).Error, Does.StartWith("it has no such file"));
        Assert.That(Contents(), Is.EqualTo(before));
    }

    private static byte[] Records(int count, byte[] trailer)
    {
        var record = new byte[32];
        record.AsSpan().Fill(7);
        BinaryPrimitives.WriteInt32BigEndian(record.AsSpan(8), 20);
        return [.. Enumerable.Repeat<byte[]>([.. record, .. trailer], count).SelectMany(bytes => bytes)];
    }

    private FileAnswer Damage(FileFormat format, FileSelection which, FileEdit how, bool addsToEarlier = false) =>
        new DataFiles(_root).Answer(new(new(["data/version-2"], format, which, how, AsAfterCrash: false), addsToEarlier));

    private FileAnswer TearCheckpoint()
    {
        var order = new DamageOrder(["data/"], FileFormat.Checkpoint, FileSelection.Newest, FileEdit.Torn, AsAfterCrash: false);
        return new DataFiles(_root).Answer(new(order with { Name = "replication-offset-checkpoint" }, AddsToEarlier: false));
    }

    private Dictionary<string, string> Contents() => Directory.GetFiles(Path.Combine(_root, "data"), "*", SearchOption.AllDirectories)
        .ToDictionary(file => file, file => Convert.ToBase64String(File.ReadAllBytes(file)));

    private byte[] Read(string path) => File.ReadAllBytes(Path.Combine(_root, path));

    private void Write(string path, byte[] content)
    {
        var file = Path.Combine(_root, path);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllBytes(file, content);
    }
}
