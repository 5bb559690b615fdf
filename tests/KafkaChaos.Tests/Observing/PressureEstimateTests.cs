using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Observing;

internal sealed class PressureEstimateTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [TestCase(2, 0, 2.0, 0, Description = "quiet")]
    [TestCase(2, 4, 0.0, 0, Description = "hard at work")]
    [TestCase(2, 5, 0.0, 0.4)]
    [TestCase(2, 40, 0.0, 0.8)]
    [TestCase(2, 40, 0.5, 0.4)]
    [TestCase(2, 40, 1.5, 0, Description = "a quiet container that sees the tasks of its host")]
    [TestCase(16, 30, 0.0, 0)]
    public void Cpu_OfOneSecond_CountsOnlyLongQueuesWithoutAnIdleCore(int cores, int runnable, double idle, double waited)
    {
        var start = new ProcessorTimes(cores, Second, Second, Second);
        var estimate = new PressureEstimate(start, TimeSpan.Zero);

        estimate.Observe(runnable);
        var sample = estimate.Close(start with { Idle = start.Idle + (Second * idle) }, Second);

        Assert.That(sample.Cpu.TotalSeconds, Is.EqualTo(waited).Within(0.001));
    }

    [Test]
    public void Totals_AfterABusyPeriod_NeitherGrowNorShrink()
    {
        var start = new ProcessorTimes(2, default, default, default);
        var estimate = new PressureEstimate(start, TimeSpan.Zero);
        estimate.Observe(40);
        var busy = estimate.Close(start with { IoWait = Second }, Second);

        estimate.Observe(1);
        var calm = estimate.Close(start with { IoWait = Second / 2 }, Second * 2);

        Assert.That((busy.Cpu, busy.Io), Is.EqualTo((Second * 0.8, Second / 2)));
        Assert.That((calm.Cpu, calm.Io), Is.EqualTo((busy.Cpu, busy.Io)));
    }

    [Test]
    public void Parse_OfTheKernelsFiles_FindsCoresTimesAndTasks()
    {
        const string Stat = "cpu  900 100 800 200 300 0 54 44 0 0\ncpu0 1 1 1 1 1 0 1 1 0 0\ncpu1 1 1 1 1 1 0 1 1 0 0\nctxt 43\n";

        Assert.That(ProcessorTimes.Parse(Stat), Is.EqualTo(new ProcessorTimes(2, Second, Second * 2, Second * 3)));
        Assert.That(PressureEstimate.ParseRunnable("3.25 4.54 5.26 3/243 24296\n"), Is.EqualTo(2));
        Assert.That(ProcessorTimes.Parse(""), Is.Null);
        Assert.That(PressureEstimate.ParseRunnable(""), Is.Null);
    }
}
