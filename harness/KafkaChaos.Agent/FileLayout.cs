using System.Buffers.Binary;
using System.Globalization;

namespace KafkaChaos.Agents;

/// <summary>The bytes of a file that one record takes.</summary>
internal readonly record struct RecordPlace(long Start, long Length);

/// <summary>How ZooKeeper and Kafka name their files, and where the records in them are.</summary>
internal static class FileLayout
{
    // A magic number, a version and the database's id.
    private const int ZooKeeperHeader = 16;

    // ZooKeeper's checksum or Kafka's base offset, and then the length of the rest.
    private const int RecordHeader = 12;

    // A line with the version, and one with the number of entries.
    private const int CheckpointHeader = 2;

    /// <summary>The files of a folder that hold a record, the oldest first.</summary>
    public static List<string> FilesIn(string folder, FileFormat format)
    {
        var pattern = format switch
        {
            FileFormat.ZooKeeperLog => "log.*",
            FileFormat.ZooKeeperSnapshot => "snapshot.*",
            FileFormat.KafkaSegment => "*.log",
            _ => "*.checkpoint",
        };
        return
        [
            .. from file in Directory.EnumerateFiles(folder, pattern)
               let number = NumberOf(Path.GetFileName(file), format)
               where number is not null && RecordsOf(file, format).Any()
               orderby number
               select file,
        ];
    }

    /// <summary>The file of that name, if the folder has it and it holds a record.</summary>
    public static List<string> Named(string folder, string name, FileFormat format) =>
        [.. Directory.EnumerateFiles(folder, name).Where(file => RecordsOf(file, format).Any())];

    /// <summary>The whole records of a log, or the entries of a checkpoint. A snapshot counts as one.</summary>
    public static IEnumerable<RecordPlace> RecordsOf(string file, FileFormat format) =>
        format == FileFormat.Checkpoint ? LinesOf(file).Skip(CheckpointHeader) : BinaryRecordsOf(file, format);

    private static IEnumerable<RecordPlace> LinesOf(string file)
    {
        var (content, start) = (File.ReadAllBytes(file), 0);
        while (Array.IndexOf(content, (byte)'\n', start) is >= 0 and var end)
        {
            yield return new(start, end + 1 - start);
            start = end + 1;
        }
    }

    private static IEnumerable<RecordPlace> BinaryRecordsOf(string file, FileFormat format)
    {
        using var handle = File.OpenHandle(file);
        var size = RandomAccess.GetLength(handle);
        if (format is FileFormat.ZooKeeperSnapshot or FileFormat.KRaftSnapshot)
        {
            if (size > 0)
            {
                yield return new(0, size);
            }

            yield break;
        }

        // ZooKeeper ends each record with one more byte, and pads its log with zeros.
        var (start, trailer) = format == FileFormat.ZooKeeperLog ? (ZooKeeperHeader, 1) : (0L, 0);
        var header = new byte[RecordHeader];
        while (RandomAccess.Read(handle, header, start) == RecordHeader)
        {
            var length = BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(RecordHeader - sizeof(int)));
            var end = start + RecordHeader + length + trailer;
            if (length <= 0 || end > size)
            {
                yield break;
            }

            yield return new(start, end - start);
            start = end;
        }
    }

    // Such as log.1000000a5 and snapshot.0.gz; 00000000000000000120.log and 00000000000000000120-0000000002.checkpoint.
    private static ulong? NumberOf(string name, FileFormat format)
    {
        var parts = name.Split('.', '-');
        var (digits, style) = format is FileFormat.ZooKeeperLog or FileFormat.ZooKeeperSnapshot
            ? (parts.ElementAtOrDefault(1), NumberStyles.AllowHexSpecifier)
            : (parts[0], NumberStyles.None);
        return ulong.TryParse(digits, style, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}
