using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

/// <summary>A stored run as time series: zone b is dead from 20 s to 44 s, and nothing is acknowledged from 20 s to 27 s.</summary>
public sealed class MetricsFileTests
{
    private static readonly Story Story = new();

    private static readonly string[] Lines = MetricsFile.Of(Story.History, Story.Scenario.Topology).Split('\n');

    private static readonly DateTimeOffset Zero = Story.Of<RunStarted>().First().Utc;

    [TestCase(19, null)]
    [TestCase(21, "1")]
    [TestCase(44, "1")]
    [TestCase(46, "0")]
    public void AFaultIsActiveUntilItsUndo(int second, string? value) =>
        Assert.That(At("kafkachaos_fault_active{fault=\"kill\",target=\"kafka-b-1\",zone=\"b\"}", second), Is.EqualTo(value));

    [Test]
    public async Task FaultActive_OfAReassignment_IsOneOnlyWhileItsStepLasts()
    {
        var run = await Outages.StoredOutages.ReadAsync("built-in/data");

        var values = MetricsFile.Of(run.History, run.Scenario.Topology).Split('\n')
            .Where(line => line.Contains("active{fault=\"reassign\",target=\"kafka-d-1\"", StringComparison.Ordinal))
            .Select(line => line.Split(' ')[1]);

        Assert.That(string.Concat(values), Does.Match("^1{12,}0+$"));
    }

    [Test]
    public void TheCountersAndThePauseAreThoseOfTheLoad()
    {
        var sent = Story.Of<SendOperation>().Count();
        Assert.That(Lines.Last(line => line.StartsWith("kafkachaos_records_sent_total ", StringComparison.Ordinal)), Does.StartWith($"kafkachaos_records_sent_total {sent} "));
        Assert.That(double.Parse(At("kafkachaos_write_pause_seconds", 26)!, null), Is.EqualTo(6).Within(0.6));
        Assert.That(double.Parse(At("kafkachaos_write_pause_seconds", 30)!, null), Is.LessThan(1));
        Assert.That(double.Parse(At("kafkachaos_longest_write_pause_seconds", 30)!, null), Is.EqualTo(7.5).Within(0.6));
    }

    [Test]
    public void EachSeriesStandsTogetherInTheOrderOfItsTimes()
    {
        var samples = Lines.Where(line => line.Length > 0 && line[0] != '#').Select(line => (Series: line[..line.LastIndexOf(' ', line.LastIndexOf(' ') - 1)], At: double.Parse(line.Split(' ')[^1], null))).ToList();
        var runs = samples.Zip(samples.Skip(1)).Count(pair => pair.First.Series != pair.Second.Series) + 1;
        Assert.That(runs, Is.EqualTo(samples.Select(sample => sample.Series).Distinct().Count()));
        foreach (var times in samples.GroupBy(sample => sample.Series, sample => sample.At))
        {
            Assert.That(times, Is.Ordered.And.Unique, times.Key);
        }
    }

    private static string? At(string series, int second) =>
        Lines.FirstOrDefault(line => line.StartsWith($"{series} ", StringComparison.Ordinal) && line.EndsWith($" {(Zero + TimeSpan.FromSeconds(second)).ToUnixTimeSeconds()}.000", StringComparison.Ordinal))?.Split(' ')[^2];
}
