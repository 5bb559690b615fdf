using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

/// <summary>What the warm-up concludes from what a service does.</summary>
internal sealed class WarmUpTests
{
    private static readonly ServiceFeed Stated = new("in", null) { StatedRate = 10 };

    [TestCase(1000, 0.1, 0, true, Description = "It is fast.")]
    [TestCase(1000, 30, 0, true, Description = "It writes every 30 s, as a stream library does.")]
    [TestCase(1000, 0.1, 3.5, true, Description = "Each input takes 3.5 s, but many are under way.")]
    [TestCase(2, 0.1, 0, false)]
    [TestCase(9.5, 0.1, 0, false)]
    [TestCase(2, 25, 0, false, Description = "It is slow, and writes 50 at once.")]
    public void Throughput_AtAStatedRate_IsEnoughOnlyIfTheServiceKeepsUp(
        double capacity, double secondsPerBurst, double latency, bool isEnough)
    {
        var meter = new ThroughputMeter(ServiceRates.Needed(Stated), TimeSpan.Zero, 0);
        var rate = Math.Min(capacity, ServiceRates.Offered(Stated));

        var end = Enumerable.Range(1, 900).Select(poll => poll / 10.0).First(seconds =>
            meter.Add(TimeSpan.FromSeconds(seconds), (int)(rate * Math.Max(0, LastBurst(seconds) - latency))));

        Assert.That(meter.IsEnough, Is.EqualTo(isEnough), $"after {end} s");
        Assert.That(meter.Throughput, isEnough ? Is.GreaterThan(10) : Is.EqualTo(capacity).Within(10).Percent);

        double LastBurst(double seconds) => Math.Floor((seconds + 0.001) / secondsPerBurst) * secondsPerBurst;
    }

    [TestCase(1, 1, 9, 8)]
    [TestCase(10, 1, 48, 40)]
    [TestCase(50, 30, 48, 96, Description = "It writes 50 at once.")]
    public void Size_AfterTenSeconds_FitsTheSpeedOfTheOutputs(int burst, int everySeconds, int row, int backlog)
    {
        var size = new WarmUpSize(48);

        foreach (var second in Enumerable.Range(0, 11))
        {
            size.Add(TimeSpan.FromSeconds(second), burst * (1 + (second / everySeconds)));
        }

        Assert.That((size.Row, size.MaxBacklog), Is.EqualTo((row, backlog)));
    }

    [TestCase(29, 9)]
    [TestCase(2, 0.6)]
    [TestCase(0.2, 0.1)]
    [TestCase(1400, 400)]
    public void Rate_ForAThroughput_IsAThirdOfItRoundedDown(double throughput, double rate) =>
        Assert.That(ServiceRates.For(throughput), Is.EqualTo(rate));

    // Broker N leads partition N of both topics, and every broker has every partition.
    [TestCase("0>2", 1, 2, null, Description = "The one partition that it writes to will do.")]
    [TestCase("0>1 0>1 0>2", 1, 2, null, Description = "The coordinator must stay within reach.")]
    [TestCase("0>1", 1, 1, 2, Description = "Its only output is with its coordinator.")]
    [TestCase("0>0 1>1", 1, 0, 2, Description = "Each output has the leader of its input.")]
    [TestCase("0>1 2>2", null, 1, null)]
    public void Choice_OfAnOutputToBlock_LeavesInputsAndCommitsAlone(
        string ways, int? coordinator, int partition, int? newLeader)
    {
        List<OutputRoute> routes =
            [.. ways.Split(' ').Select(way => new OutputRoute(new("in", way[0] - '0'), new("out", way[2] - '0')))];
        var brokers = routes.SelectMany(route => new[] { route.From!, route.To }).Distinct()
            .ToDictionary(used => used, used => new PartitionBrokers(used.Partition, [0, 1, 2]));

        var choice = OutputChoice.Of(routes, brokers, coordinator);

        Assert.That(choice, Is.EqualTo(new OutputChoice(new("out", partition), newLeader)));
    }

    [Test]
    public void CommitInterval_OfTwoInstancesThatTakeTurns_IsThatOfOne()
    {
        var commits = Enumerable.Range(0, 3)
            .Select(turn => new OffsetCommitted("app", "in", turn % 2, turn) { At = TimeSpan.FromSeconds(15 * turn) })
            .ToList();

        Assert.That(ServiceGroup.CommitInterval("app", new(commits)), Is.EqualTo(TimeSpan.FromSeconds(30)));
        Assert.That(ServiceGroup.CommitInterval("app", new(commits.Take(2))), Is.Null);
        Assert.That(ServiceGroup.CommitInterval("app", new(commits), since: TimeSpan.FromSeconds(1)), Is.Null);
    }

    [TestCase("up|TypeError: no producer|    at send (app.js:7)||Node.js v22.1.0", "TypeError: no producer")]
    [TestCase("Traceback (most recent call last):|  File \"app.py\"|KeyError: 'id'", "KeyError: 'id'")]
    [TestCase("x.StartException: failed|\tat x.Main|Caused by: x.BindException: in use|\t... 3 more|Shutdown completed.",
        "Caused by: x.BindException: in use")]
    [TestCase("panic: nil map||goroutine 1 [running]:|main.handleError(0x0)|\t/app/main.go:9|exit status 2", "panic: nil map")]
    [TestCase("0 errors so far|bye", null)]
    public void Error_InTheLogOfAnExit_IsFoundBeforeTheRuntimesTrailer(string log, string? error) =>
        Assert.That(ExitMessage.ErrorIn(log.Split('|')), Is.EqualTo(error));
}
