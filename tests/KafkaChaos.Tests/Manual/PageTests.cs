using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Manual;

/// <summary>README.md and docs/: links lead somewhere, examples are right, and no key of the language is missing.</summary>
public sealed partial class PageTests
{
    private static IEnumerable<string> Pages =>
        [.. Directory.GetFiles(Repository.Root, "*.md"), .. Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md")];

    private static readonly string[] PagesOfTheLanguage = ["scenarios.md", "faults.md", "running-clusters.md", "clients.md", "moves.md"];

    [Test]
    public void EveryLinkLeadsToAFileAndAHeading()
    {
        var broken = from page in Pages
                     from Match link in Link().Matches(File.ReadAllText(page))
                     where !Exists(page, link.Groups[1].Value, link.Groups[2].Value)
                     select $"{Path.GetFileName(page)}: {link.Value}";
        Assert.That(broken, Is.Empty);
    }

    [Test]
    public void EveryScenarioIsReadWithoutAProblem()
    {
        var examples = Pages.SelectMany(page => Scenario().Matches(File.ReadAllText(page)).Select(example => (Page: Path.GetFileName(page), Text: example.Groups[1].Value))).ToList();
        Assert.That(examples, Is.Not.Empty);
        Assert.That(examples.SelectMany(example => ScenarioReader.ReadText(example.Text, example.Page).Problems), Is.Empty);
    }

    [Test]
    public void EveryKeyOfTheLanguageIsInItsPages()
    {
        var text = string.Concat(PagesOfTheLanguage.Select(page => File.ReadAllText(Path.Combine(Repository.Root, "docs", page))));
        var keys = Keys(JsonDocument.Parse(Schemas.Scenario.Text).RootElement).Distinct().ToList();
        Assert.That(keys, Has.Member("kill"));
        Assert.That(keys.Where(key => !Regex.IsMatch(text, $"[`{{ ,]{Regex.Escape(key)}[`:]")), Is.Empty);
    }

    // Settings of the software, whose names have a pattern, are no keys of the language.
    private static IEnumerable<string> Keys(JsonElement schema) => schema.ValueKind switch
    {
        JsonValueKind.Object => schema.EnumerateObject().SelectMany(one => Keys(one.Value)).Concat(
            schema.TryGetProperty("properties", out var keys) && !schema.TryGetProperty("patternProperties", out _) ? keys.EnumerateObject().Select(key => key.Name) : []),
        JsonValueKind.Array => schema.EnumerateArray().SelectMany(Keys),
        _ => [],
    };

    private static bool Exists(string page, string path, string heading)
    {
        var target = path.Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, path);
        return heading.Length == 0 ? Path.Exists(target) : File.Exists(target) && Heading().Matches(File.ReadAllText(target)).Any(one => Anchor(one.Groups[1].Value) == heading);
    }

    // As GitHub makes them.
    private static string Anchor(string heading) => Punctuation().Replace(heading.ToLowerInvariant(), "").Replace(' ', '-');

    [GeneratedRegex(@"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"```yaml\n(question:.*?)```", RegexOptions.Singleline)]
    private static partial Regex Scenario();

    [GeneratedRegex(@"^#+ (.*)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex Punctuation();
}
