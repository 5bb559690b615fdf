using System.Collections.Concurrent;
using KafkaChaos.Histories;

namespace KafkaChaos.Workloads;

/// <summary>When a producer's records are due: at a fixed rate that does not wait for answers, or at once.</summary>
/// <remarks>What was due while a client was stalled is sent late and counts from when it was due (see G. Tene, coordinated omission).</remarks>
/// <param name="rate">Records a second; infinite for as fast as possible.</param>
/// <param name="partitions">To which they go in turn.</param>
/// <param name="recorder">Its clock.</param>
internal sealed class Schedule(double rate, int partitions, Recorder recorder)
{
    // Shorter waits than the system's timers can keep would only spin.
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(2);

    // A producer with a low rate must notice a new one soon.
    private static readonly TimeSpan LongestSleep = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentQueue<(double Rate, TimeSpan At)> _changes = new();
    private double _rate = rate;
    private TimeSpan _began = recorder.Now;
    private long _first;

    // One to each partition, where these are due within a tenth of a second: each partition has its records at the same pace as
    // one by one, and brokers, which need milliseconds of the processor for a request, half as many requests.
    private int Together => partitions / _rate <= 0.1 ? partitions : 1;

    /// <summary>The number of the record that is due next.</summary>
    public long Number { get; private set; }

    /// <summary>When it is due; null for at once, whenever that is.</summary>
    public TimeSpan? Due => double.IsInfinity(_rate) ? null : _began + TimeSpan.FromSeconds((Number - _first) / Together * Together / _rate);

    /// <summary>Waits until it is.</summary>
    /// <returns>False where it was stopped first.</returns>
    public bool Wait(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested && DueAfterChanges() is { } due && due - recorder.Now is var early && early > TimeSpan.Zero)
        {
            stop.WaitHandle.WaitOne(TimeSpan.FromTicks(Math.Clamp(early.Ticks, Tick.Ticks, LongestSleep.Ticks)));
        }

        return !stop.IsCancellationRequested;
    }

    /// <summary>The record that comes next is due at that time, and the others from there on.</summary>
    public void Begin(TimeSpan at) => (_began, _first) = (at, Number);

    /// <summary>It was taken, and the next is due in its turn.</summary>
    public void Take() => Number++;

    /// <summary>Records that were due before that moment stay due. Any thread may call this.</summary>
    public void ChangeRate(double perSecond, TimeSpan at) => _changes.Enqueue((perSecond, at));

    private TimeSpan? DueAfterChanges()
    {
        while (_changes.TryPeek(out var change) && change.At <= Due && _changes.TryDequeue(out _))
        {
            _rate = change.Rate;
            Begin(change.At);
        }

        return Due;
    }
}
