using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds the words by which a log line or a record says what happened to an input.</summary>
internal static class StableWords
{
    public static IEnumerable<string> In(string text) =>
        Word.Matches(text).Select(word => word.Value).Where(word => !Varying.IsMatch(word));

    private static Regex Word => field ??= new(@"[\p{L}\d]+");

    // Numbers, ids and dates may stay the same for a whole warm-up, and change later.
    private static Regex Varying => field ??= new(
        @"\d|^([a-f]{4,}|[ap]m|(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?|"
            + "(jan|febr?)(uary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|oct(ober)?|(sept?|nov|dec)(ember)?)$",
        RegexOptions.IgnoreCase);
}
