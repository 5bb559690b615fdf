using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary><c>site</c> is accepted wherever <c>domain</c> is.</summary>
public sealed class SiteTests
{
    private const string Sites = "sites: { east: [a, b], west: c }";

    private static readonly string Text =
        File.ReadAllText(Path.Combine(Path.GetDirectoryName(EveryKeyTests.FilePath)!, "every-key-with-sites.yaml"));

    [Test]
    public void Scenario_WithSites_IsTheSameAsWithDomains()
    {
        var withSites = Read(Text).Required;
        var withDomains = Read(Text.Replace("site", "domain", StringComparison.Ordinal)).Required;

        Assert.That(withSites.Topology.Zones, Is.EqualTo([new Zone("a", "east"), new Zone("b", "east"), new Zone("c", "west")]));
        Assert.That(withSites.Steps, Has.Count.EqualTo(7));
        Assert.That(withSites.Steps, Is.EqualTo(withDomains.Steps).UsingPropertiesComparer());
    }

    [Test]
    public void Topology_SitesUnknown_RefusesASiteAsTarget()
    {
        var read = Read(Text.Replace(Sites, "unknown: sites", StringComparison.Ordinal));

        Assert.That(read.Problems.Select(problem => problem.Message), Has.Some.Contains("doesn't say which zones share"));
    }

    [TestCase(Sites, Sites + "\n  domains: { east: [a, b], west: c }", "sites and domains mean the same; give only one of them")]
    [TestCase("site: west", "site: west, domain: west", "site and domain mean the same; give only one of them")]
    [TestCase("site-of:", "domain-of: { zone: a }, site-of:", "site-of and domain-of mean the same; give only one of them")]
    public async Task Section_WithBothWords_IsRefusedByReaderAndSchema(string part, string both, string message)
    {
        var text = Text.Replace(part, both, StringComparison.Ordinal);
        var schema = await ParsedSchemas.OfAsync(Schemas.Scenario.Text);

        Assert.That(Read(text).Problems.Select(problem => problem.Message), Is.EqualTo([message]));
        Assert.That(schema.Validate(EditorView.Json(Text)), Is.Empty);
        Assert.That(schema.Validate(EditorView.Json(text)), Is.Not.Empty);
    }

    [TestCase("site: north", "unknown site")]
    [TestCase("site: west, zone: a", "and site does")]
    public void Target_IsWrong_IsReportedInTheFilesOwnWord(string target, string message)
    {
        var read = Read(Text.Replace("site: west", target, StringComparison.Ordinal));

        Assert.That(read.Problems[0].Message, Does.Contain(message));
    }

    [Test]
    public void Target_Site_IsTheDomain()
    {
        Assert.That(((Target.Domains)Target.Site("east", "west")).Names, Is.EqualTo(["east", "west"]));
        Assert.That(Target.SiteOf(new Target.HolderOf(Role.Controller)), Is.EqualTo(new Target.DomainOf(new Target.HolderOf(Role.Controller))));
    }

    private static ReadResult Read(string text) => ScenarioReader.ReadText(text, "sites.yaml");
}
