using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Nothing is broken before somebody agreed.</summary>
public sealed class AgreementTests
{
    [TestCase("yes\n", true)]
    [TestCase(" yes \n", true)]
    [TestCase("\n", false)]
    [TestCase("y\n", false)]
    [TestCase("YES\n", false)]
    [TestCase("no\nyes\n", false)]
    [TestCase("", false)]
    public async Task OnlyTheWholeWordCounts(string typed, bool isGiven)
    {
        using var output = new StringWriter();
        Assert.That(await Agreement.GivenAsync("kill staging-1", false, new StringReader(typed), output, CancellationToken.None), Is.EqualTo(isGiven));
        Assert.That(output.ToString(), Does.StartWith("kill staging-1\n").And.Contain("Type yes to begin"));
        Assert.That(output.ToString().Contains("nothing was changed", StringComparison.Ordinal), Is.Not.EqualTo(isGiven));
    }

    [Test]
    public async Task AnOptionAgreesAndTheListIsShownAllTheSame()
    {
        using var output = new StringWriter();
        Assert.That(await Agreement.GivenAsync("kill staging-1", true, TextReader.Null, output, CancellationToken.None), Is.True);
        Assert.That(output.ToString(), Does.Contain("kill staging-1").And.Not.Contain("Type"));
    }
}
