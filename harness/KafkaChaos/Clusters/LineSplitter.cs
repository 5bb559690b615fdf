using System.Buffers;
using System.Text;

namespace KafkaChaos.Clusters;

/// <summary>Cuts a stream into lines, in bounded memory: a line without end comes in pieces.</summary>
/// <param name="lines">Gets each line without its ending.</param>
internal sealed class LineSplitter(Queue<string> lines)
{
    /// <summary>Leaves room for a consumer's report of the largest record.</summary>
    public const int MaxBytes = 2 * 1024 * 1024;

    private readonly ArrayBufferWriter<byte> _line = new();

    public void Add(ReadOnlySpan<byte> bytes)
    {
        for (int end; (end = bytes.IndexOf((byte)'\n')) >= 0; bytes = bytes[(end + 1)..])
        {
            _line.Write(bytes[..end]);
            EndLine();
        }

        _line.Write(bytes);
        if (_line.WrittenCount >= MaxBytes)
        {
            EndLine();
        }
    }

    /// <summary>The stream has ended, perhaps within a line.</summary>
    public void End()
    {
        if (_line.WrittenCount > 0)
        {
            EndLine();
        }
    }

    private void EndLine()
    {
        lines.Enqueue(Encoding.UTF8.GetString(_line.WrittenSpan).TrimEnd('\r'));
        _line.ResetWrittenCount();
    }
}
