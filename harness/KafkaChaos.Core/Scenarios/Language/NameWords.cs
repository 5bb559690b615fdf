using System.Text;

namespace KafkaChaos.Scenarios;

/// <summary>Splits a name into its words, whether it has dots, underscores, dashes or camel case.</summary>
/// <remarks>An import asks this of every key many times. A regular expression would take a fifth of its time.</remarks>
internal static class NameWords
{
    /// <summary>Returns <c>kafka min isr</c> for both <c>kafkaMinISR</c> and <c>KAFKA_MIN_ISR</c>.</summary>
    public static string Of(string name)
    {
        var words = new StringBuilder();
        for (var index = 0; index < name.Length; index++)
        {
            if (!char.IsAsciiLetterOrDigit(name[index]))
            {
                continue;
            }

            if (words.Length > 0 && BeginsWord(name[index - 1], name[index], index + 1 < name.Length ? name[index + 1] : ' '))
            {
                words.Append(' ');
            }

            words.Append(char.ToLowerInvariant(name[index]));
        }

        return words.ToString();
    }

    private static bool BeginsWord(char before, char letter, char after) =>
        !char.IsAsciiLetterOrDigit(before)
        || (char.IsAsciiDigit(letter) && char.IsAsciiLetter(before))
        || (char.IsAsciiLetterUpper(letter) && (!char.IsAsciiLetterUpper(before) || char.IsAsciiLetterLower(after)));
}
