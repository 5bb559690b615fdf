using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>A topology that knows from which files it was imported, and so can tell when they say something else.</summary>
/// <remarks>That is in a comment, so that no file which is derived from the topology inherits it.</remarks>
internal static class ImportSnapshot
{
    private const int ChecksumLength = 12;

    /// <param name="imported">The topology's text.</param>
    /// <param name="path">Where it is saved, from the repository's root.</param>
    /// <param name="source">Its paths are relative to that file.</param>
    public static string Write(string imported, string path, OwnFiles source)
    {
        var checksum = ChecksumOf(ScenarioReader.ReadOwnTopology(imported, path).Topology!);
        var origin = YamlText.Map([("path", YamlText.Word(path)), ("checksum", checksum), ("of", OwnFilesReader.Write(source))]);
        return $"{imported}\n# By the next line, commands warn when your files have changed.\n# snapshot: {origin}\n";
    }

    /// <returns>Null if it is no snapshot.</returns>
    public static OwnFiles? SourceOf(SourceFile file) => YamlEdit.ValueOf(OriginOf(file), "of") is { } source
        ? new OwnFilesReader().Read(source, "", new Reading(file.Path))?.Value
        : null;

    /// <returns>One if it is a snapshot whose files have changed, and otherwise none.</returns>
    public static IEnumerable<Problem> Warnings(SourceFile? file)
    {
        if (file is null || SourceOf(file) is not { } source || DescribeChange(file, source) is not { } change)
        {
            return [];
        }

        var message = $"this snapshot is outdated. {change} Delete it, and run {ToolName.Here} init again";
        return [Problem.Of(file.Path, message) with { Severity = Severity.Warning }];
    }

    /// <summary>Writes that warning to standard error.</summary>
    public static void Warn(SourceFile? file) => Warnings(file).ToList().ForEach(Console.Error.WriteLine);

    private static string? DescribeChange(SourceFile file, OwnFiles source)
    {
        var problems = new Problems();
        if (source.Read(Position.Whole(file.Path), Path.GetDirectoryName(file.Path) ?? "", problems)?.Read() is not { } now)
        {
            var error = problems.InOrder().FirstOrDefault(problem => problem.Severity == Severity.Error);
            return $"Its files can no longer be imported ({error}).";
        }

        // People correct a snapshot's guesses by hand, and that is no change of their files.
        if (YamlEdit.ValueOf(OriginOf(file), "checksum")?.Said == ChecksumOf(now)
            || ScenarioReader.ReadOwnTopology(file.Text, file.Path).Topology is not { } saved)
        {
            return null;
        }

        var changes = LayoutFacts.Changes(FactsOf(saved), FactsOf(now), LayoutFacts.PlacesOf(now));
        return changes.Count > 0 ? LayoutFacts.Tell(changes) : null;
    }

    // From a copy in another place, the paths would lead to any folder at all.
    private static YamlNode? OriginOf(SourceFile file)
    {
        var line = Origin.Match(file.Text);
        var origin = line.Success ? YamlDocument.Parse(line.Groups[1].Value, file.Path, new Problems()) : null;
        return YamlEdit.ValueOf(origin, "path") is YamlScalar path
            && Path.GetFullPath(file.Path).EndsWith(Path.DirectorySeparatorChar + path.Value, StringComparison.Ordinal)
                ? origin
                : null;
    }

    // A weaker rule for pods may leave all numbers as they are, and only make them a guess.
    private static Dictionary<string, string> FactsOf(Topology topology)
    {
        var facts = LayoutFacts.WithTopics(topology);
        facts["The nodes' zones"] = topology.Unknown.Contains(Unit.Zone) ? "a guess" : "known";
        facts["Unconfirmed values"] = Plurals.Count(topology.Unconfirmed.Count);
        var stated = OriginalSettings.Of(topology);
        foreach (var setting in stated.All.Concat(stated.OfZooKeeper).Where(setting => setting.Topic is null))
        {
            facts.TryAdd(setting.Name, setting.Value ?? "a hidden value");
        }

        return facts;
    }

    private static string ChecksumOf(Topology topology)
    {
        var lines = FactsOf(topology).Select(fact => $"{fact.Key}={fact.Value}").Order(StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))))[..ChecksumLength];
    }

    private static Regex Origin => field ??= new(@"^# snapshot: (\{.*)$", RegexOptions.Multiline);
}
