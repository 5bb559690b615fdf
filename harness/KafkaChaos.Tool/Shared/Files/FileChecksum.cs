using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaChaos.Tool;

/// <summary>A comment in a file that proves, also to later releases, that nobody has edited it.</summary>
/// <remarks>Teams commit these files, so the label, the sum and each command's words must never change.</remarks>
/// <param name="command">What wrote it. It counts in the sum, so that no command replaces the file of another.</param>
/// <param name="name">The file's. It counts, too, because a file that the team has renamed is one that it keeps.</param>
internal sealed class FileChecksum(string command, string name)
{
    private const string Label = "KafkaChaos checksum ";
    private const string JsonComment = "\"$comment\": \"";

    private static Regex Sum => field ??= new($"(?<={Label})[0-9a-f]{{16}}");

    /// <param name="text">YAML that ends in a line feed, or a JSON object.</param>
    public string AddTo(string text)
    {
        var (before, after) = Split(text);
        before += $"Written by kafkachaos {command}, which renews it until it is edited. {Label}";
        return before + SumOf(before + after) + after;
    }

    public bool Matches(string text) => Sum.Matches(text).Any(sum => sum.Value == SumOf(text.Remove(sum.Index, sum.Length)));

    // Strict readers of JSON schemas allow no other key than $comment, and Kafka and Grafana skip it.
    private static (string Before, string After) Split(string text)
    {
        if (!text.StartsWith('{'))
        {
            return ($"{text}# ", ".\n");
        }

        if (text.IndexOf(JsonComment, StringComparison.Ordinal) is >= 0 and var own)
        {
            var start = own + JsonComment.Length;
            return (text[..start], $". {text[start..]}");
        }

        var firstKey = text.IndexOf('"', StringComparison.Ordinal);
        return (text[..firstKey] + JsonComment, $".\",{text[1..]}");
    }

    // The space at the end doesn't count, because editors and hooks change it unasked.
    private string SumOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{command}\n{name}\n{text}".TrimEnd())))[..16];
}
