using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using PublicApiGenerator;

namespace KafkaChaos.Tests.Promises;

/// <summary>What an assembly offers to programs that use it: a line for each type, each of its bases and each of its members.</summary>
internal static partial class PublicApi
{
    public static IReadOnlyList<string> Of(Assembly assembly)
    {
        var text = assembly.GeneratePublicApi(new ApiGeneratorOptions { IncludeAssemblyAttributes = false, DenyNamespacePrefixes = [], ExcludeAttributes = [typeof(TupleElementNamesAttribute).FullName!] });

        // The generator gives an indexer's parameter the nullability that most members of its type have.
        text = text.Replace("this[string? ", "this[string ", StringComparison.Ordinal);
        var lines = new List<string>();
        var names = new List<string>();
        foreach (var line in Constraint().Replace(Attribute().Replace(text, ""), " ").Split('\n').Where(line => line.Trim() is not ("" or "{" or "}")))
        {
            var depth = (line.Length - line.TrimStart().Length) / 4;
            var said = line.Trim();
            names.RemoveRange(depth, names.Count - depth);
            var within = string.Join('.', names);
            if (Declaration().Match(said) is { Success: true } declared)
            {
                names.Add(declared.Groups["name"].Value);
                var parts = declared.Groups["bases"].Value.Split(", ", StringSplitOptions.RemoveEmptyEntries);
                lines.AddRange([$"{within}: {declared.Groups["what"].Value}", .. parts.Select(part => $"{string.Join('.', names)} is {part}")]);
            }
            else if (depth > 0)
            {
                lines.Add($"{within}: {said}");
            }
            else
            {
                names.Add(said["namespace ".Length..]);
            }
        }

        return lines;
    }

    /// <summary>A line as source code needs it: an enum's member without its number.</summary>
    public static string WithoutEnumValue(string line) => Value().Replace(line, "");

    [GeneratedRegex(@"^ *\[.*\]\r?\n", RegexOptions.Multiline)]
    private static partial Regex Attribute();

    // What a type parameter must be stands on a line of its own.
    [GeneratedRegex(@"\r?\n *(?=where )")]
    private static partial Regex Constraint();

    [GeneratedRegex(@"^(?<what>[a-z ]*\b(class|struct|interface|enum) (?<name>\w+(<\w+>)?)|(?<name>extension\(.*\)))( : (?<bases>.*?))?( where .*)?$")]
    private static partial Regex Declaration();

    [GeneratedRegex(@"(?<=: \w+) = -?\d+,$")]
    private static partial Regex Value();
}
