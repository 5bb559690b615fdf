using System.Globalization;
using System.Text;

namespace KafkaChaos.Model;

/// <summary>Makes the ids of a run's inputs, and finds them again in any text.</summary>
/// <remarks>An id has 12 digits, so it fits a string, a JSON number and the last part of a UUID.
/// A short one has 9, and fits 32 bits.</remarks>
/// <param name="prefix">Five or three digits of this run's own, so that an earlier run's outputs hide no loss.</param>
internal sealed class InputIds(int prefix)
{
    public const string Placeholder = "{id}";
    public const string UuidPlaceholder = "{uuid}";
    public const string ShortPlaceholder = "{id32}";
    public const int MaxInputs = 10_000_000;
    public const int Length = 12;

    private static readonly string[] Placeholders = [Placeholder, UuidPlaceholder, ShortPlaceholder];

    private readonly byte[] _prefix = Encoding.ASCII.GetBytes(prefix.ToString(CultureInfo.InvariantCulture));

    public int Prefix => prefix;

    /// <summary>How many ids there are.</summary>
    public int Count => IsShort ? MaxInputs / 10 : MaxInputs;

    public bool IsShort => prefix < 1000;

    private int NumberDigits => IsShort ? 6 : 7;

    // No Unix time of this century begins with such a digit.
    public static InputIds For(ServiceFeed feed)
    {
        var isShort = feed.Templates.Any(template => template.Reveal().Contains(ShortPlaceholder, StringComparison.Ordinal));
        return new(isShort ? Random.Shared.Next(500, 1000) : Random.Shared.Next(50_000, 100_000));
    }

    public static bool AreIn(PrivateText template) =>
        Placeholders.Any(placeholder => template.Reveal().Contains(placeholder, StringComparison.Ordinal));

    public string Of(int number) => (((long)prefix * Count) + number).ToString(CultureInfo.InvariantCulture);

    public string Fill(PrivateText template, int number) => template.Reveal()
        .Replace(Placeholder, Of(number), StringComparison.Ordinal)
        .Replace(ShortPlaceholder, Of(number), StringComparison.Ordinal)
        .Replace(UuidPlaceholder, $"00000000-0000-4000-8000-{Of(number).PadLeft(Length, 'a')}", StringComparison.Ordinal);

    /// <summary>Adds the number of each id in the text.</summary>
    public void Find(ReadOnlySpan<byte> text, ICollection<int> numbers)
    {
        for (int from = 0, skipped; (skipped = text[from..].IndexOf(_prefix)) >= 0; from += skipped + 1)
        {
            var start = from + skipped;
            var end = start + _prefix.Length + NumberDigits;
            if (end > text.Length || text[start..end].ContainsAnyExceptInRange((byte)'0', (byte)'9'))
            {
                continue;
            }

            // Three digits would turn up by chance inside of longer numbers, such as times.
            if (!IsShort || !(IsDigit(text, start - 1) || IsDigit(text, end)))
            {
                numbers.Add(int.Parse(text[(end - NumberDigits)..end], CultureInfo.InvariantCulture));
            }
        }
    }

    private static bool IsDigit(ReadOnlySpan<byte> text, int index) =>
        index >= 0 && index < text.Length && char.IsAsciiDigit((char)text[index]);
}
