using System.Globalization;
using KafkaChaos.Histories;

namespace KafkaChaos.Observing;

/// <summary>Estimates what <c>/proc/pressure</c> would say, from how many tasks can run and how long the cores were idle.</summary>
/// <remarks>It errs on the low side, because every wait that it counts can turn a failure into an inconclusive run.</remarks>
/// <param name="start">The processors' times when the estimate begins.</param>
/// <param name="began">When that was, on the history's clock.</param>
internal sealed class PressureEstimate(ProcessorTimes start, TimeSpan began)
{
    // Linux 6.12 and later count tasks that have just gone to sleep, so a short queue proves no wait.
    private const int TasksPerCoreWithoutWait = 2;

    // With this factor, the estimate stayed below the kernel's own figure. The benchmarks have the comparison.
    private const double Caution = 0.8;

    private readonly List<double> _waitingShares = [];
    private ProcessorTimes _last = start;
    private TimeSpan _cpu;
    private TimeSpan _io;

    /// <summary>When the current period began.</summary>
    public TimeSpan Since { get; private set; } = began;

    /// <param name="runnable">How many tasks run or wait for a core at this moment, without the caller.</param>
    public void Observe(int runnable) =>
        _waitingShares.Add(Math.Clamp(((double)runnable / _last.Cores) - TasksPerCoreWithoutWait, 0, 1));

    /// <summary>Ends a period, and begins the next.</summary>
    /// <returns>The totals since the start.</returns>
    public MachinePressure Close(ProcessorTimes now, TimeSpan at)
    {
        var elapsed = at - Since;

        // While a core was idle, the machine had one to spare. The count of tasks may also be that of a larger host.
        var withoutSpareCore = Within(elapsed - (now.Idle - _last.Idle), elapsed);
        _cpu += withoutSpareCore * (Caution * _waitingShares.DefaultIfEmpty().Average());
        _io += Within((now.IoWait - _last.IoWait) / now.Cores, elapsed);
        _waitingShares.Clear();
        (_last, Since) = (now, at);
        return new(_cpu, _io) { At = at, Idle = now.Idle + now.Nice, Estimated = true };
    }

    /// <param name="text">Of <c>/proc/loadavg</c>, such as <c>3.25 4.54 5.26 3/243 24296</c>.</param>
    /// <returns>How many tasks can run, without the one that read the file; null if the text doesn't say.</returns>
    public static int? ParseRunnable(string text) =>
        text.Split(' ', '/') is [_, _, _, var count, ..] && int.TryParse(count, CultureInfo.InvariantCulture, out var runnable)
            ? runnable - 1
            : null;

    // The kernel's count of the waits for a disk can go backward.
    private static TimeSpan Within(TimeSpan time, TimeSpan most) => TimeSpan.FromTicks(Math.Clamp(time.Ticks, 0, most.Ticks));
}
