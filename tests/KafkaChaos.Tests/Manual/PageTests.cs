using System.Text.RegularExpressions;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Manual;

/// <summary>The manual and the READMEs: links lead somewhere, and examples are right.</summary>
public sealed partial class PageTests
{
    private static IEnumerable<string> Pages =>
    [
        .. Directory.GetFiles(Repository.Root, "*.md"),
        .. Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories),
        .. ReadmesBelow("harness"),
        .. ReadmesBelow("offline"),
        .. ReadmesBelow("scenarios"),
    ];

    [Test]
    public void EveryLinkLeadsToAFileAndAHeading()
    {
        var broken = from page in Pages
                     from Match link in Link().Matches(File.ReadAllText(page))
                     where !Exists(page, link.Groups[1].Value, link.Groups[2].Value)
                     select $"{Path.GetRelativePath(Repository.Root, page)}: {link.Value}";
        Assert.That(broken, Is.Empty);
    }

    [Test]
    public void Pages_ThatTheToolOrItsTemplatesName_Exist()
    {
        // Earlier releases named these, so teams may have them in their files and logs.
        string[] earlier = ["docs/checks.md", "docs/nightly.md", "docs/running-clusters.md"];
        string[] folders = ["harness", ".ci", "scenarios"];
        var named = folders.SelectMany(folder => FilesBelow(folder, "*"))
            .Append(Path.Combine(Repository.Root, "action.yml"))
            .SelectMany(file => NamedPage().Matches(File.ReadAllText(file)))
            .ToList();

        Assert.That(named, Is.Not.Empty);
        var missing = named.Select(link => (Page: link.Groups[1].Value, Heading: link.Groups[2].Value))
            .Concat(earlier.Select(page => (Page: page, Heading: "")))
            .Where(link => !Exists(Path.Combine(Repository.Root, "README.md"), link.Page, link.Heading));
        Assert.That(missing, Is.Empty);
    }

    [Test]
    public void EveryScenarioIsReadWithoutAProblem()
    {
        var examples = Pages.SelectMany(page => Scenario().Matches(File.ReadAllText(page)).Select(example => (Page: Path.GetFileName(page), Text: example.Groups[1].Value))).ToList();
        Assert.That(examples, Is.Not.Empty);
        Assert.That(examples.SelectMany(example => ScenarioReader.ReadText(example.Text, example.Page).Problems), Is.Empty);
    }

    [Test]
    public void Readme_ItsScenario_IsTheFileThatItsCommandRuns()
    {
        const string Example = "docs/examples/lose-site-east.yaml";
        var readme = File.ReadAllText(Path.Combine(Repository.Root, "README.md"));

        Assert.That(readme, Does.Contain($"$ ./kafkachaos run {Example}\n"));
        Assert.That(
            Scenario().Match(readme).Groups[1].Value,
            Is.EqualTo(File.ReadAllText(Path.Combine(Repository.Root, Example))));
    }

    [Test]
    public void Readme_ItsFirstVerdict_IsThatOfAStoredDefaultRun()
    {
        var readme = File.ReadAllText(Path.Combine(Repository.Root, "README.md"));
        var stored = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Promises", "format-29", "result.txt");

        var verdict = string.Join('\n', File.ReadLines(stored).Take(3));

        Assert.That(readme, Does.Contain($"$ ./kafkachaos run\n{verdict}\n[...]"));
    }

    [Test]
    public void PagesForOperators_OutsideCodeAndLinks_HaveOneWordForOneThing()
    {
        var pages = Directory.GetFiles(Path.Combine(Repository.Root, "docs"), "*.md")
            .Append(Path.Combine(Repository.Root, "README.md"));

        var synonyms = from page in pages
                       from Match word in Synonym().Matches(CodeOrAddress().Replace(File.ReadAllText(page), ""))
                       select $"{Path.GetFileName(page)}: {word.Value}";

        Assert.That(synonyms, Is.Empty, "Write damage, topology, suite file or stall.");
    }

    [Test]
    public void Readme_CountedAsWcDoes_HasUnder900Words()
    {
        var readme = File.ReadAllText(Path.Combine(Repository.Root, "README.md"));

        Assert.That(readme.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries), Has.Length.LessThan(900));
    }

    [TestCase("docs")]
    [TestCase("docs/contributing")]
    public void Index_EveryPageOfItsFolder_IsLinked(string folder)
    {
        var index = Path.GetFullPath(Path.Combine(Repository.Root, folder, "README.md"));
        var pages = Directory.GetFiles(Path.GetDirectoryName(index)!, "*.md").Where(page => page != index);

        Assert.That(pages.Except(LinkedFrom(index)), Is.Empty);
    }

    [Test]
    public void Architecture_EveryReadmeOfTheCode_IsLinked()
    {
        var map = Path.Combine(Repository.Root, "docs", "contributing", "architecture.md");

        Assert.That(ReadmesBelow("harness"), Is.Not.Empty.And.SubsetOf(LinkedFrom(map)));
    }

    [Test]
    public void SignalsPage_EveryAlertAboutFaults_IsNamed()
    {
        var alerts = AlertRules.Own.Groups.SelectMany(group => group.Rules).Select(rule => rule.Name);

        Assert.That(MissingFrom("signals.md", alerts.Except([AlertRules.OfOldClients])), Is.Empty);
    }

    private static IEnumerable<string> ReadmesBelow(string folder) => FilesBelow(folder, "README.md");

    private static IEnumerable<string> FilesBelow(string folder, string pattern)
    {
        var root = Path.GetFullPath(Path.Combine(Repository.Root, folder));
        return Directory.GetFiles(root, pattern, SearchOption.AllDirectories)
            .Where(page => !page[root.Length..].Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj"));
    }

    private static IEnumerable<string> LinkedFrom(string page) =>
        Link().Matches(File.ReadAllText(page))
            .Select(link => Path.GetFullPath(Path.Combine(Path.GetDirectoryName(page)!, link.Groups[1].Value)));

    private static string Read(string page) => File.ReadAllText(Path.Combine(Repository.Root, "docs", page));

    private static IEnumerable<string> MissingFrom(string page, IEnumerable<string> names)
    {
        var text = Read(page);
        return names.Where(name => !text.Contains($"`{name}`", StringComparison.Ordinal));
    }

    private static bool Exists(string page, string path, string heading)
    {
        var target = path.Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, path);
        return heading.Length == 0 ? Path.Exists(target) : File.Exists(target) && Heading().Matches(File.ReadAllText(target)).Any(one => Anchor(one.Groups[1].Value) == heading);
    }

    // As GitHub makes them.
    private static string Anchor(string heading) => Punctuation().Replace(heading.ToLowerInvariant(), "").Replace(' ', '-');

    [GeneratedRegex(@"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"\b(docs/[a-z/-]+\.md)#?([\w-]*)")]
    private static partial Regex NamedPage();

    [GeneratedRegex(@"```yaml\n(question:.*?)```", RegexOptions.Singleline)]
    private static partial Regex Scenario();

    [GeneratedRegex(@"```.*?```|`[^`\n]*`|\]\([^)]*\)", RegexOptions.Singleline)]
    private static partial Regex CodeOrAddress();

    // A fault also pauses a node, and Kafka also has batches, so these two words count only in such phrases.
    [GeneratedRegex(@"\b(harms?|layouts?|batch files?|(longest|own|usual) pause)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Synonym();

    [GeneratedRegex(@"^#+ (.*)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex Punctuation();
}
