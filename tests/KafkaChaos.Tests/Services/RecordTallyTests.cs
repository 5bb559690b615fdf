using System.Text;
using KafkaChaos.Extensions.Services;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

internal sealed class RecordTallyTests
{
    private const int Row = 24;
    private const int Later = 100;

    [TestCase("accepted paid", "accepted paid", 2)]
    [TestCase("accepted paid", "paid accepted", 2)]
    [TestCase("accepted paid", "accepted accepted", 1)]
    [TestCase("accepted paid", "accepted accepted paid", 3, Description = "It is complete, and has a duplicate.")]
    [TestCase("accepted paid", "accepted postponed", 2, Description = "An outage may change an outcome.")]
    [TestCase("accepted approved|accepted declined", "accepted accepted", 1)]
    [TestCase("accepted approved|accepted declined", "accepted declined", 2)]
    [TestCase("accepted item item", "accepted accepted item", 2)]
    [TestCase("accepted item item", "accepted item item", 3)]
    [TestCase("item item", "item item", 2)]
    [TestCase("red blue blue|red red blue", "red red red", 3, Description = "They follow no pattern.")]
    public void Records_OfALaterInput_CountWithoutRepeatsUntilItIsComplete(string warmUp, string later, int times)
    {
        var (tally, usual) = (new RecordTally(), warmUp.Split('|'));
        foreach (var number in Enumerable.Range(0, Row))
        {
            Add(tally, number, usual[number % usual.Length], null);
        }

        var pattern = tally.Learn(Enumerable.Range(0, Row));

        Assert.That(Add(tally, Later, later, pattern), Is.EqualTo(times));
        Assert.That(Add(new RecordTally(), Later, later, pattern), Is.EqualTo(times), "in the final read");
    }

    // No two records have the same bytes.
    private static int Add(RecordTally tally, int number, string statuses, RecordPattern? pattern) => statuses.Split(' ')
        .Select((status, index) => $$"""{"event":"{{number}}e{{index}}-cafe","at":"Thu 11:59:{{index}}","is":"{{status}}"}""")
        .Sum(json => tally.Add([number], [null, [0, 0xff, (byte)('A' + number)], Encoding.UTF8.GetBytes(json)], pattern).Count);
}
