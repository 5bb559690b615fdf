using System.Reflection;
using KafkaChaos.Checking;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>Every property of a verdict is a row, which knows its key under <c>expect:</c>.</summary>
public sealed class PropertyTests
{
    [Test]
    public void EveryFindingIsOfARowAndInTheOrderOfTheRows()
    {
        var names = Property.All.Select(property => property.Name).ToList();
        Assert.That(names, Is.Unique);
        var found = new Story().Transact().Consume().Judge().Findings.Concat(KRaftStory.Of().Judge().Findings).Select(finding => finding.Property).Distinct().ToList();
        Assert.That(found.Except(names), Is.Empty);
        var judged = new Story().Transact().Consume().Judge().Findings.Select(finding => names.IndexOf(finding.Property)).ToList();
        Assert.That(judged, Is.Ordered);
    }

    [Test]
    public void Expectations_EveryKey_AsksARowForItsTest()
    {
        var keys = Keys(new ExpectationReader(), "").ToList();
        var requested = Property.All.SelectMany(check => check.Requests, (_, request) => request.Key).OfType<string>().ToList();

        // The checks of the first two prove their tests by themselves, and may-stop only allows an outage.
        Assert.That(keys.Except(requested), Is.EquivalentTo((string[])["accepted", "alerts", "capacity", "may-stop"]));
        Assert.That(requested.Except(keys), Is.EqualTo((string[])["quorum.elected-within"]), "quorum may be a word or a map");
    }

    [Test]
    public void Ranks_OfAllChecks_HaveNoTies() =>
        Assert.That(Property.All.Select(check => check.Rank).Where(rank => rank != CheckRank.Unranked), Is.Unique);

    [Test]
    public void ACheckerThatBreaksIsNamedAsItsProperty()
    {
        var trial = new Story().Trial;
        var broken = Judge.Of(new Trial(trial.Scenario, trial.History, null!), [Checks.Of("duplicated")]).Findings.Single();
        Assert.That(broken, Has.Property(nameof(Finding.Property)).EqualTo("duplicated").And.Property(nameof(Finding.Verdict)).EqualTo(Verdict.Inconclusive));
    }

    // One that may be a word or a map is one key.
    private static IEnumerable<string> Keys(KafkaChaos.Scenarios.Reader reader, string key) =>
        reader.GetType().GetProperty(nameof(ExpectationReader.Fields), BindingFlags.Instance | BindingFlags.NonPublic)?.GetValue(reader) is IReadOnlyList<Field> fields
            ? fields.SelectMany(field => Keys(field.Value, key.Length == 0 ? field.Name : $"{key}.{field.Name}"))
            : [key];
}
