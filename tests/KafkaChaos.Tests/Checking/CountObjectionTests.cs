using KafkaChaos.Checking;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Checking;

/// <summary>A count that is too high fails by its parts alone, so that an excuse for all of them can lift the failure.</summary>
internal sealed class CountObjectionTests
{
    [TestCase(2, Verdict.Passed, 0)]
    [TestCase(3, Verdict.Failed, 3)]
    public void Count_WithALimitOfTwo_FailsOnlyByItsObjections(int count, Verdict verdict, int objections)
    {
        var losses = Enumerable.Repeat(new Objection(HarmKind.Loss), count);

        var fact = CountLimits.Decide(new CountedFact(), new(Comparison.AtMost, 2), count, inDoubt: false, losses);

        Assert.That((fact.Verdict, fact.Objections.Count), Is.EqualTo((verdict, objections)));
        Assert.That((fact with { Objections = [] }).Verdict, Is.EqualTo(Verdict.Passed));
    }

    private sealed record CountedFact() : Fact("lost", Verdict.Passed);
}
