using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>The <c>${NAME}</c> by which a scenario takes a value from the user's environment.</summary>
internal static class VariableReferences
{
    /// <summary>Begins the variables that are filled in everywhere, and that stand for what a stored file lacks.</summary>
    public const string OwnPrefix = "KAFKACHAOS_SECRET_";

    public static bool IsOwn(string name) => name.StartsWith(OwnPrefix, StringComparison.Ordinal);

    public static IEnumerable<string> In(string text) => Reference.Matches(text).Select(found => found.Groups[1].Value);

    /// <summary>Replaces each by a value.</summary>
    public static string Replace(string text, Func<string, string> valueOf) =>
        Reference.Replace(text, found => valueOf(found.Groups[1].Value));

    /// <summary>Replaces those that are set.</summary>
    /// <param name="text">Where they stand.</param>
    /// <param name="isMeant">Chooses among their names; null for all.</param>
    public static string Expand(string text, Func<string, bool>? isMeant = null) => Reference.Replace(text, found =>
        (isMeant?.Invoke(found.Groups[1].Value) == false ? null : UserEnvironment.Variable(found.Groups[1].Value)) ?? found.Value);

    private static Regex Reference => field ??= new(@"\$\{([A-Za-z_][A-Za-z0-9_]*)\}");
}
