using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Names in sentences.</summary>
internal static class Names
{
    private const int Most = 4;

    /// <summary>Such as <c>a, b and c</c>.</summary>
    public static string And(IEnumerable<string> names) => Joined([.. names], "and");

    /// <summary>Such as <c>a, b or c</c>.</summary>
    public static string Or(IEnumerable<string> names) => Joined([.. names], "or");

    /// <summary>Such as <c>ap-northeast-2a, 2b and 2c</c>.</summary>
    public static string Zones(IEnumerable<string> zones) => And(PlaceNames.WithoutRepeatedRegions(zones));

    /// <summary>As <see cref="And"/>, with few of many: <c>a, b, c and 47 more</c>.</summary>
    public static string Some(IReadOnlyList<string> names) => And(Few(names));

    /// <summary>The first of many, and how many more there are.</summary>
    public static IReadOnlyList<string> Few(IReadOnlyList<string> names) =>
        names.Count <= Most ? names : [.. names.Take(Most - 1), $"{names.Count - Most + 1} more"];

    /// <summary>Such as <c>1 of 3 is left</c>.</summary>
    public static string Left(int some, int all) => $"{some} of {all} {(some == 1 ? "is" : "are")} left";

    /// <summary>A sentence of words that could also stand within one.</summary>
    public static string Sentence(string words) => $"{char.ToUpperInvariant(words[0])}{words[1..]}.";

    private static string Joined(List<string> all, string last) =>
        all.Count < 2 ? string.Concat(all) : $"{string.Join(", ", all.Take(all.Count - 1))} {last} {all[^1]}";
}
