using System.Text;

namespace KafkaChaos.Tool;

/// <summary>A standard stream that may be closed or on a full disk. A command goes on without it, and ends in order.</summary>
/// <param name="inner">Not disposed.</param>
internal sealed class FailSafeWriter(TextWriter inner) : TextWriter
{
    /// <summary>The first refusal, in the words of the operating system; null if there was none.</summary>
    public string? Failure { get; private set; }

    public override Encoding Encoding => inner.Encoding;

    public override void Write(char value) => Try(() => inner.Write(value));

    public override void Write(char[] buffer, int index, int count) => Try(() => inner.Write(buffer, index, count));

    public override void Write(string? value) => Try(() => inner.Write(value));

    // One write keeps a line whole among those of other processes.
    public override void WriteLine(string? value) => Try(() => inner.WriteLine(value));

    public override void Flush() => Try(inner.Flush);

    private void Try(Action write)
    {
        try
        {
            write();
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            Failure ??= refused.GetBaseException().Message;
        }
    }
}
