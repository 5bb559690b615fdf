using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

public sealed class AdviceWordsTests
{
    [Test]
    public void ShortCells_SiteNameBeginsWithAny_DoNotClaimThatAnySiteCanBeLost()
    {
        Zone[] zones = [new("a", "anyang"), new("b", "anyang"), new("c", "anyer")];
        var best = Advisor.Advise(new AdviceQuestion(zones, 3, 3, 3, 2), top: 1).Best[0];

        var quorumLives = AdviceWords.ShortCells(best, rank: 1).ElementAt(2);

        Assert.That(quorumLives, Is.AnyOf("anyang", "anyer"), "a quorum in two sites survives the loss of only one");
    }
}
