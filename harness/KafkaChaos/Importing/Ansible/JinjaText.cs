using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Importing;

/// <summary>Computes the few expressions that numbers in inventories have: <c>{{ replicas | int - 1 }}</c>. Others stay text.</summary>
/// <param name="valueOf">Of a variable; null where it has none.</param>
internal sealed class JinjaText(Func<string, string?> valueOf)
{
    private const int Deepest = 10;

    public string Fill(string text) => Fill(text, 0);

    private string Fill(string text, int depth) => depth > Deepest ? text : Expression.Replace(text, found =>
    {
        var value = valueOf(found.Groups["name"].Value) is { } known ? Fill(known, depth + 1)
            : found.Groups["else"] is { Success: true } other ? other.Value.Trim('"', '\'') : null;
        return value is null || !found.Groups["by"].Success ? value ?? found.Value
            : Numbers.Count(value) is not { } number ? found.Value
            : (found.Groups["sign"].Value == "-" ? number - By(found) : number + By(found)).ToString(CultureInfo.InvariantCulture);
    });

    private static int By(Match found) => Numbers.Count(found.Groups["by"].Value) ?? 0;

    private static Regex Expression => field ??= new(
        @"\{\{\s*(?<name>\w+)\s*(?:\|\s*default\(\s*(?<else>[^()]*?)\s*\)\s*)?(?:\|\s*(?:int|string)\s*)?(?:(?<sign>[-+])\s*(?<by>[0-9]+)\s*)?\}\}",
        RegexOptions.CultureInvariant);
}
