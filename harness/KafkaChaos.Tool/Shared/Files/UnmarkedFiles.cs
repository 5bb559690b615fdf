using System.Text.RegularExpressions;

namespace KafkaChaos.Tool;

/// <summary>Recognizes the files of the releases that wrote no <see cref="FileChecksum"/>.</summary>
internal static class UnmarkedFiles
{
    // Those releases' own texts, whatever today's are: eight files of dashboards, and five of schema --write.
    private static readonly string[] StaticFiles =
    [
        "cee8b82529569c4b", "6ba1a3f287d875d3", "a50073f5901769d1", "0d9eecf8756e97b3",
        "9e341afe5dcb8a6f", "2492a4053f0d71ab", "83927a5f8390c74d", "3d940fc8395d8283",
        "953f429aeaf20e86", "7e5e722538bdfdc4", "a43e67507c50ec1a", "92d47e967e9ef27a", "610cbf741066cf69",
    ];

    private static Regex Reassignment => field ??= new("""
        \A\{"version":1,"partitions":\[\n(  \{(?<partition>"topic":"[^"]+","partition":\d+),"replicas":\[[^\] ]+\]\},?\n)+\]\}\n\z
        """);

    // What the options of advise decide.
    private static Regex Advised => field ??= new(@"^/(zones/|topics/__|topics/[^/]+/(replication|min\.insync\.replicas)=)");

    // What the checksum of a snapshot's facts covers, what only advice reads, and the team's images.
    private static Regex Imported => field ??= new(
        @"^/(sites|names|unconfirmed|deployment|original-settings|zones/[^/]+/(zookeeper|observers|kafka|controllers|combined)="
        + @"|(kafka|zookeeper)/(version|metadata|settings|racks=|image)"
        + @"|topics/[^/]+/(partitions|replication|min\.insync\.replicas|settings))");

    public static FileAuthor OfStaticFile(string old) => TeamFile.OursIf(StaticFiles.Contains(FileChecksum.HashOf(old)));

    /// <param name="old">A reassignment, or its undo.</param>
    /// <param name="other">The other of the two, which has the same partitions; null if there is none.</param>
    public static FileAuthor OfReassignment(string old, string? other)
    {
        var own = PartitionsIn(old);
        return ProbablyOursIf(own.Count > 0 && (other is null || PartitionsIn(other).SequenceEqual(own)));

        static List<string> PartitionsIn(string text) =>
            [.. Reassignment.Match(text).Groups["partition"].Captures.Select(partition => partition.Value)];
    }

    /// <param name="old">A topology.</param>
    /// <param name="today">The one that <c>advise</c> writes now.</param>
    public static FileAuthor OfAdvisedLayout(string old, string today) =>
        ProbablyOursIf(Parse(old) is { } root && YamlText.Of(root) == old && DifferOnlyIn(Advised, old, today));

    /// <param name="old">Without its images.</param>
    /// <param name="today">The one that <c>init</c> writes now.</param>
    public static FileAuthor OfSnapshot(SourceFile old, string today) => ProbablyOursIf(
        old.Text.StartsWith("# A snapshot of your cluster's files.", StringComparison.Ordinal)
        && old.Text.TrimEnd().Split('\n')[^1].StartsWith("# snapshot: ", StringComparison.Ordinal)
        && ImportSnapshot.Of(old) is { HasFactsAsWritten: true }
        && DifferOnlyIn(Imported, old.Text, today));

    /// <param name="old">A scenario of <c>run service --write</c>, which had secrets, or other names for their variables.</param>
    /// <param name="today">The one that it writes now.</param>
    public static FileAuthor OfServiceScenario(string old, string today)
    {
        var hidden = ValuesOf(YamlEdit.Map(Parse(today)), "")
            .Where(value => VariableReferences.In(value).Any(VariableReferences.IsOwn))
            .Select(value => Regex.Escape(value[..(value.IndexOf('=', StringComparison.Ordinal) + 1)]))
            .ToList();
        return ProbablyOursIf(hidden.Count > 0 && DifferOnlyIn(new($"^({string.Join('|', hidden)})"), old, today));
    }

    /// <summary>For a scenario among results, where nobody was told to edit it.</summary>
    public static FileAuthor OfStoredScenario(string old) => ProbablyOursIf(Parse(old)?.Entries.Any(IsSteps) == true);

    private static bool IsSteps(YamlEntry entry) => entry.Key.Value == RootReader.StepsKey;

    private static FileAuthor ProbablyOursIf(bool looksSo) => looksSo ? FileAuthor.ProbablyKafkaChaos : FileAuthor.Team;

    private static YamlMap? Parse(string text) => YamlDocument.Parse(text, "", new Problems()) as YamlMap;

    private static bool DifferOnlyIn(Regex values, string old, string today)
    {
        var differing = ValuesOf(YamlEdit.Map(Parse(old)), "").ToHashSet();
        differing.SymmetricExceptWith(ValuesOf(YamlEdit.Map(Parse(today)), ""));
        return differing.All(values.IsMatch);
    }

    // Each value with the keys that lead to it.
    private static IEnumerable<string> ValuesOf(YamlNode node, string keys) => node is YamlMap map
        ? map.Entries.SelectMany(entry => ValuesOf(entry.Value, $"{keys}/{entry.Key.Value}"))
        : [$"{keys}={YamlText.Of(YamlEdit.Put(YamlEdit.Map(null), node, "value"))}"];
}
