using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

internal sealed partial class NameWordsTests
{
    [TestCase("kafkaMinISR", "kafka min isr"), TestCase("KAFKA_MIN_ISR", "kafka min isr")]
    [TestCase("--ISRCount2x.3Nodes ", "isr count 2x 3 nodes"), TestCase("..", "")]
    public void Words_OfAName_AreLowerCaseWithOneSpaceBetween(string name, string words) =>
        Assert.That(NameWords.Of(name), Is.EqualTo(words));

    [Seeded(1)]
    public void Words_OfRandomNames_EndAtTheBoundariesOfThePattern(int seed)
    {
        var random = new Random(seed);
        var names = Enumerable.Range(0, 2000).Select(_ => random.GetString("abAB01._ \u00e9", random.Next(9))).ToList();

        var expected = names.Select(name => Boundary().Replace(name, " ").Trim().ToLowerInvariant());

        Assert.That(names.Select(NameWords.Of), Is.EqualTo(expected));
    }

    [GeneratedRegex("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=[A-Za-z])(?=[0-9])")]
    private static partial Regex Boundary();
}
