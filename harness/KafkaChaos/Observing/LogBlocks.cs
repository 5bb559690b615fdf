using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Histories;

namespace KafkaChaos.Observing;

/// <summary>Condenses what DumpLogSegments prints of one replica into a few digests, by which replicas are compared.</summary>
/// <remarks>
/// A follower copies each batch byte for byte, so the batch's checksum stands for its records, and the tool says whether
/// they still match it. The records' own lines differ between releases, so they count only where there are no batches.
/// </remarks>
/// <param name="end">The end of the final read. Replicas may differ from there on, because nothing there was committed.</param>
internal sealed class LogBlocks(long end)
{
    private const int MinOffsets = 100;
    private const int MaxBlocks = 32;

    private readonly long _size = Math.Max(MinOffsets, (end + MaxBlocks - 1) / MaxBlocks);
    private readonly SortedDictionary<long, (long Records, ulong Digest)> _blocks = [];
    private string? _batch;

    /// <summary>The blocks that have records, ascending.</summary>
    public IReadOnlyList<LogBlock> All =>
    [
        .. from block in _blocks
           let digest = block.Value.Digest.ToString("x16", CultureInfo.InvariantCulture)
           select new LogBlock(block.Key, Math.Min(block.Key + _size, end) - 1, block.Value.Records, digest),
    ];

    public void Add(string line)
    {
        if (BatchLine.Match(line) is { Success: true } batch)
        {
            _batch = batch.Groups["check"].Value;
        }
        else if (RecordLine.Match(line) is { Success: true } record)
        {
            AddRecord(long.Parse(record.Groups["offset"].ValueSpan, CultureInfo.InvariantCulture), _batch ?? line);
        }
    }

    private void AddRecord(long offset, string content)
    {
        if (offset >= end)
        {
            return;
        }

        var first = offset / _size * _size;
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{offset} {content}")));
        var (records, digest) = _blocks.GetValueOrDefault(first);
        _blocks[first] = (records + 1, unchecked(digest + BinaryPrimitives.ReadUInt64BigEndian(hash)));
    }

    private static Regex BatchLine => field ??= new(@"^baseOffset: \d+ .* (?<check>crc: \d+ isvalid: \w+)");

    private static Regex RecordLine => field ??= new(@"^\| offset: (?<offset>\d{1,18}) ");
}
