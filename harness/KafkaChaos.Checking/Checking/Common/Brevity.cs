using System.Text.RegularExpressions;

namespace KafkaChaos.Checking;

/// <summary>Measures and limits the length of what a summary says.</summary>
internal static class Brevity
{
    /// <summary>The most words of a <see cref="Reason.Gist"/>.</summary>
    public const int GistWords = 36;

    /// <summary>The most words of a summary's why.</summary>
    public const int WhyWords = 45;

    /// <summary>The most words of a summary's advice.</summary>
    public const int RemedyWords = 36;

    /// <summary>Counts as <c>wc</c> does, so <c>7 s</c> is two words.</summary>
    public static int WordsIn(string text) => Split(text).Length;

    /// <summary>One line of at most so many words. An ellipsis shows where more was cut off.</summary>
    public static string Cut(string text, int maxWords)
    {
        var words = Split(text);
        return words.Length <= maxWords ? string.Join(' ', words) : $"{string.Join(' ', words[..maxWords]).TrimEnd('.', ',', ':')}…";
    }

    /// <summary>Joins the first sentence with each further one that still fits.</summary>
    public static string Fit(int maxWords, params IEnumerable<string?> sentences) =>
        sentences.OfType<string>().Distinct().Aggregate("", (text, next) =>
            text.Length == 0 || WordsIn(text) + WordsIn(next) <= maxWords ? $"{text} {next}".TrimStart() : text);

    /// <summary>Leaves sentences out from the end until the text fits. The first one stays.</summary>
    public static string Shorten(string text, int maxWords) =>
        WordsIn(text) > maxWords && text.LastIndexOf(". ", StringComparison.Ordinal) is > 0 and var end
            ? Shorten(text[..(end + 1)], maxWords)
            : text;

    /// <summary>Leaves out the sentences that another text has already.</summary>
    public static string Without(string text, string told)
    {
        var sentences = text.TrimEnd('.').Split(". ").Select(sentence => $"{sentence}.");
        return string.Join(' ', sentences.Where(sentence => !told.Contains(sentence, StringComparison.Ordinal)));
    }

    /// <summary>Whether a text has these words, and not only as a part of longer ones: "15 s" doesn't have "5 s".</summary>
    public static bool Has(string text, string words) =>
        Regex.IsMatch(text, $@"(?<![\w.,-]){Regex.Escape(words)}(?![\w-]|[.,]\w)");

    private static string[] Split(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
}
