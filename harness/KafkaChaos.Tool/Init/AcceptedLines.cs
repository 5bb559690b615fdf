using System.Text.RegularExpressions;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Writes accepted harms and bugs into the text of a suite, and leaves the rest of it as it is.</summary>
internal static class AcceptedLines
{
    private const string Comment =
        "# What the cluster can't survive today. The gate and the night fail only for other harm, and for a measured loss.";

    /// <summary>The key and its lines.</summary>
    public static IEnumerable<string> Section(IReadOnlyList<AcceptedLine> harms) =>
        Items(harms, indent: "  ").Prepend($"{AcceptedHarmsReader.Key}:");

    /// <summary>The same as a part of a file; empty without a harm.</summary>
    public static string Text(IReadOnlyList<AcceptedLine> harms) =>
        harms.Count == 0 ? "" : $"{Comment}\n{string.Join('\n', Section(harms))}\n";

    /// <summary>Adds lines to the suite that <c>init</c> will write, or to the one that exists.</summary>
    public static void Record(InitDraft draft, SourceFile? suite, IReadOnlyList<AcceptedLine> lines)
    {
        if (suite is null)
        {
            draft.Accepted = [.. draft.Accepted, .. lines];
            return;
        }

        var text = AddTo(suite with { Text = draft.AmendedSuite?.Text ?? suite.Text }, lines)
            ?? throw Refusal.Of(suite.Path, "the lines above don't fit into this file as it is written; add them by hand");
        draft.AmendedSuite = TeamFile.Amended(suite, text);
    }

    /// <returns>The new text of the suite; null if it would not be read with its old harms and these.</returns>
    public static string? AddTo(SourceFile suite, IReadOnlyList<AcceptedLine> harms)
    {
        var old = suite.Text.Replace("\r\n", "\n", StringComparison.Ordinal);
        old += old.EndsWith('\n') ? "" : "\n";
        var text = KeyLine.IsMatch(old) ? KeyLine.Replace(old, WithItems, count: 1) : old + Text(harms);

        var wanted = BatchFile.AcceptedIn(suite).Concat(harms).Select(harm => $"{harm}").ToHashSet();
        return wanted.SetEquals(BatchFile.AcceptedIn(suite with { Text = text }).Select(harm => $"{harm}")) ? text : null;

        string WithItems(Match key)
        {
            var items = Items(harms, key.Groups["indent"] is { Success: true } indent ? indent.Value : "  ");
            return $"{AcceptedHarmsReader.Key}:{key.Groups["comment"].Value}\n{string.Join('\n', items)}\n";
        }
    }

    private static IEnumerable<string> Items(IReadOnlyList<AcceptedLine> harms, string indent) =>
        SuiteLinesReader.Write(harms).Select(line => $"{indent}- {line}");

    // The key with nothing or an empty list beside it. New items must be indented like those that follow.
    private static Regex KeyLine => field ??= new(
        $@"^{AcceptedHarmsReader.Key}:(?: *\[ *\])?(?<comment> *(?:#.*)?)\n(?=(?:(?: *(?:#.*)?\n)*(?<indent> *)- )?)",
        RegexOptions.Multiline);
}
