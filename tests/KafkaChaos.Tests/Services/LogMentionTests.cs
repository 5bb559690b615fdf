using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

internal sealed class LogMentionTests
{
    private const int Row = 24;

    private static readonly InputIds Ids = new(73519);

    [TestCase("handled {id}", 1)]
    [TestCase("order {id} is invoice-{id}", 1)]
    [TestCase("""{"msg":"saved {id}","error":null,"failed": false}""", 1)]
    [TestCase("saved id={id} error=<nil>", 1)]
    [TestCase("12:00:01 ERROR Listener : {id}", 0)]
    [TestCase("Failed to send {id}", 0)]
    [TestCase("SerializationException: bad record {id}", 0)]
    [TestCase("""{"level":"warn","msg":"dropping {id}"}""", 0)]
    public void Line_ThatNamesAnInput_CountsUnlessItIsAnError(string line, int times)
    {
        var log = new LogMentions(Ids);

        var arrived = log.Add(Ids.Fill(line, 5));

        Assert.That(arrived, Is.EqualTo(Enumerable.Repeat(5, times)));
        Assert.That(log.TimesOf(5), Is.EqualTo(times));
    }

    [TestCase("Thu Dec 31 11:59:59 PM INFO [worker-beef] order {id} is stored, declined", 1)]
    [TestCase("Fri Jan 01 12:00:01 AM INFO [worker-cafe] order {id} is stored, postponed", 1)]
    [TestCase("INFO [worker-1] giving up on order {id}: database unavailable", 0)]
    [TestCase("      order {id} is lost", 0)]
    [TestCase("StoreTimeout: order {id}", 0)]
    [TestCase("""{"level":50,"msg":"INFO [worker-1] order {id} is stored"}""", 0)]
    public void Line_AfterTheWarmUp_CountsOnlyWithTheWordsThatAllOfItsInputsHad(string line, int times)
    {
        var log = new LogMentions(Ids);
        foreach (var number in Enumerable.Range(0, Row))
        {
            var outcome = number % 2 == 0 ? "approved" : "declined";
            log.Add($"Thu Dec 31 11:59:{number} PM INFO [worker-beef] order {Ids.Of(number)} is stored, {outcome}");
        }

        log.Settle(Row);
        log.Add(Ids.Fill(line, 100));

        Assert.That(log.TimesOf(100), Is.EqualTo(times));
    }

    [TestCase("sent", 0)]
    [TestCase("sent sent", 0)]
    [TestCase("sent failed", 0)]
    [TestCase("sent received", 1)]
    [TestCase("sent received sent received", 2)]
    public void Input_OfAServiceThatLogsEachTwice_NeedsBothLines(string lines, int times)
    {
        var log = new LogMentions(Ids);

        // Its consumer joined late, and skipped the first inputs.
        Add(log, "sent", Enumerable.Range(0, 2 * Row));
        Add(log, "received", Enumerable.Range(Row, Row));
        log.Settle(Row);

        foreach (var line in lines.Split(' '))
        {
            Add(log, line, [100]);
        }

        Assert.That(log.TimesOf(100), Is.EqualTo(times));
        Assert.That(log.TimesOf(0), Is.EqualTo(1));
    }

    [Test]
    public void Input_OfAServiceThatLogsOnlySomeTwice_NeedsOneLine()
    {
        var log = new LogMentions(Ids);
        Add(log, "handled", Enumerable.Range(0, 4 * Row));
        Add(log, "flushed up to", Enumerable.Range(0, 4 * Row).Where(number => number % 5 != 0));
        log.Settle(Row);

        Assert.That(log.Add(Ids.Fill("handled {id}", 100)), Is.EqualTo([100]));
    }

    private static void Add(LogMentions log, string word, IEnumerable<int> numbers)
    {
        foreach (var number in numbers)
        {
            log.Add($"{word} {Ids.Of(number)}");
        }
    }
}
