using System.Globalization;
using System.Text;

namespace KafkaChaos.Model;

/// <summary>Makes the ids of a run's inputs, and finds them again in any text.</summary>
/// <remarks>An id has 12 digits, so it fits a string, a JSON number and the last part of a UUID.</remarks>
/// <param name="prefix">Five digits of this run's own, so that an earlier run's outputs hide no loss.</param>
internal sealed class InputIds(int prefix)
{
    public const string Placeholder = "{id}";
    public const string UuidPlaceholder = "{uuid}";
    public const int MaxInputs = 10_000_000;

    private const int NumberDigits = 7;

    private readonly byte[] _prefix = Encoding.ASCII.GetBytes(prefix.ToString(CultureInfo.InvariantCulture));

    public int Prefix => prefix;

    // No Unix time of this century begins with such a digit.
    public static InputIds New() => new(Random.Shared.Next(50_000, 100_000));

    public static bool AreIn(string? template) => template is not null
        && (template.Contains(Placeholder, StringComparison.Ordinal)
            || template.Contains(UuidPlaceholder, StringComparison.Ordinal));

    public string Of(int number) => string.Create(CultureInfo.InvariantCulture, $"{prefix}{number:D7}");

    public string Fill(string template, int number) => template
        .Replace(Placeholder, Of(number), StringComparison.Ordinal)
        .Replace(UuidPlaceholder, $"00000000-0000-4000-8000-{Of(number)}", StringComparison.Ordinal);

    /// <summary>Adds the number of each id in the text.</summary>
    public void Find(ReadOnlySpan<byte> text, ICollection<int> numbers)
    {
        for (int start; (start = text.IndexOf(_prefix)) >= 0; text = text[(start + 1)..])
        {
            var rest = text[(start + _prefix.Length)..];
            if (rest.Length >= NumberDigits && !rest[..NumberDigits].ContainsAnyExceptInRange((byte)'0', (byte)'9'))
            {
                numbers.Add(int.Parse(rest[..NumberDigits], CultureInfo.InvariantCulture));
            }
        }
    }
}
