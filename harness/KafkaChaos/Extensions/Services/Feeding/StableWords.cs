using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds the words by which a log line or a record says what happened to an input.</summary>
internal static partial class StableWords
{
    public static IEnumerable<string> In(string text) =>
        Word().Matches(text).Select(word => word.Value).Where(word => !Varying().IsMatch(word));

    [GeneratedRegex(@"[\p{L}\d]+")]
    private static partial Regex Word();

    // Numbers, ids and dates may stay the same for a whole warm-up, and change later.
    [GeneratedRegex(
        @"\d|^([a-f]{4,}|[ap]m|(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?|"
            + "(jan|febr?)(uary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|oct(ober)?|(sept?|nov|dec)(ember)?)$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Varying();
}
