using System.Text;

namespace KafkaChaos.Reports;

/// <summary>Replaces a file as a whole: a reader finds the old one or the new one, never half of one.</summary>
internal static class WholeFile
{
    /// <exception cref="IOException">The disk refused it; what was there before is untouched.</exception>
    public static void Write(string path, string text, Encoding? encoding = null)
    {
        var unfinished = path + ".unfinished";
        try
        {
            File.WriteAllText(unfinished, text, encoding ?? new UTF8Encoding(false, throwOnInvalidBytes: true));
            File.Move(unfinished, path, overwrite: true);
        }
        catch
        {
            File.Delete(unfinished);
            throw;
        }
    }

    /// <summary>Replaces a user's file, and keeps its line ends and its byte order mark.</summary>
    public static void Rewrite(string path, string text)
    {
        (string Text, Encoding Encoding) old;
        using (var reader = new StreamReader(path, new UTF8Encoding(false), detectEncodingFromByteOrderMarks: true))
        {
            old = (reader.ReadToEnd(), reader.CurrentEncoding);
        }

        var usesReturns = old.Text.Contains("\r\n", StringComparison.Ordinal);
        Write(path, usesReturns ? text.Replace("\n", "\r\n", StringComparison.Ordinal) : text, old.Encoding);
    }
}
