using System.Numerics;

namespace KafkaChaos.Agents;

/// <summary>Damages the files of a stopped node, and keeps their originals beside its data.</summary>
/// <param name="root">Where the node's disk is mounted.</param>
internal sealed class DataFiles(string root)
{
    private const string CleanShutdown = ".kafka_cleanshutdown";
    private const int Block = 64 * 1024;

    private string Originals => Path.Combine(root, "kafkachaos-originals");

    public FileAnswer Answer(FileOrder order)
    {
        try
        {
            return new(null, order.Damage is { } damage ? Damage(damage, order.AddsToEarlier) : Restore());
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            return new(refused.Message, []);
        }
    }

    private List<FileChange> Damage(DamageOrder order, bool addsToEarlier)
    {
        var folders = order.Folders.Select(folder => Path.Combine(root, folder)).Where(Directory.Exists).ToList();
        var candidates = folders.ConvertAll(folder => order.Name is { } name
            ? FileLayout.Named(folder, name, order.Format)
            : FileLayout.FilesIn(folder, order.Format));
        var files = candidates.SelectMany(inFolder => Select(inFolder, order.Which)).ToList();
        if (files.Count == 0)
        {
            var most = candidates.Select(inFolder => inFolder.Count).DefaultIfEmpty().Max();
            throw new InvalidOperationException(most == 0 ? "it has no such file with a record in it" : $"it has only {most} of these files");
        }

        if (!addsToEarlier && Directory.Exists(Originals))
        {
            Directory.Delete(Originals, recursive: true);
        }

        var changes = files.ConvertAll(file => Edit(file, order));
        var marker = Path.Combine(Path.GetDirectoryName(folders[0])!, CleanShutdown);
        if (order.AsAfterCrash && File.Exists(marker))
        {
            var before = StateOf(marker);
            File.Delete(marker);
            changes.Add(new(Path.GetRelativePath(root, marker), before, StateOf(marker)));
        }

        return changes;
    }

    private static IEnumerable<string> Select(List<string> files, FileSelection which) => which switch
    {
        FileSelection.Newest => files.TakeLast(1),
        FileSelection.Middle => files.Count < 3 ? [] : [files[files.Count / 2]],
        FileSelection.AllButOldest => files.Skip(1),
        _ => files,
    };

    private FileChange Edit(string file, DamageOrder order)
    {
        var (name, before) = (Path.GetRelativePath(root, file), StateOf(file));
        var records = FileLayout.RecordsOf(file, order.Format).ToList();
        var original = Path.Combine(Originals, name);
        if (!File.Exists(original))
        {
            CopySparse(file, original);
        }

        long? offset = null;
        switch (order.How)
        {
            case FileEdit.Torn:
                Cut(file, records[^1].Start + (records[^1].Length / 2));
                break;
            case FileEdit.Changed:
                // The checksum covers this byte, and no length field is that far into a record's header.
                var middle = records[(records.Count - 1) / 2];
                offset = middle.Start + (middle.Length / 2);
                Invert(file, offset.Value);
                break;
            case FileEdit.Empty:
                Cut(file, 0);
                break;
            default:
                File.Delete(file);
                break;
        }

        return new(name, before, StateOf(file)) { Offset = offset };
    }

    private List<FileChange> Restore()
    {
        var changes = new List<FileChange>();
        foreach (var original in Directory.GetFiles(Originals, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            var name = Path.GetRelativePath(Originals, original);
            var file = Path.Combine(root, name);
            var before = StateOf(file);
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.Move(original, file, overwrite: true);
            changes.Add(new(name, before, StateOf(file)));
        }

        return changes;
    }

    private static void Cut(string file, long length)
    {
        using var handle = File.OpenHandle(file, FileMode.Open, FileAccess.Write);
        RandomAccess.SetLength(handle, length);
    }

    private static void Invert(string file, long offset)
    {
        using var handle = File.OpenHandle(file, FileMode.Open, FileAccess.ReadWrite);
        var content = new byte[1];
        _ = RandomAccess.Read(handle, content, offset);
        content[0] ^= 0xFF;
        RandomAccess.Write(handle, content, offset);
    }

    // A log of ZooKeeper is 64 MiB long and mostly a hole, which must not take room on a small disk.
    private static void CopySparse(string from, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        using var source = File.OpenHandle(from);
        using var copy = File.OpenHandle(to, FileMode.CreateNew, FileAccess.Write);
        var (buffer, offset) = (new byte[Block], 0L);
        while (RandomAccess.Read(source, buffer, offset) is > 0 and var read)
        {
            if (buffer.AsSpan(0, read).ContainsAnyExcept((byte)0))
            {
                RandomAccess.Write(copy, buffer.AsSpan(0, read), offset);
            }

            offset += read;
        }

        RandomAccess.SetLength(copy, offset);
    }

    private static FileState? StateOf(string file)
    {
        if (!File.Exists(file))
        {
            return null;
        }

        using var content = File.OpenRead(file);

        // .NET's hashes need OpenSSL, which the agent's image need not have.
        var (buffer, checksum) = (new byte[Block], uint.MaxValue);
        while (content.Read(buffer) is > 0 and var read)
        {
            foreach (var value in buffer.AsSpan(0, read))
            {
                checksum = BitOperations.Crc32C(checksum, value);
            }
        }

        return new(content.Length, ~checksum);
    }
}
