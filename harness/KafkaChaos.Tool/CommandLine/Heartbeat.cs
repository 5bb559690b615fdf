using System.Diagnostics;

namespace KafkaChaos.Tool;

/// <summary>Tells on the standard error what a command is doing, once it has taken more than a few seconds.</summary>
internal sealed class Heartbeat : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    // A small file never needs this much processor time, however slow a busy machine makes it.
    private static readonly TimeSpan LeastWork = TimeSpan.FromSeconds(2);

    private readonly Stopwatch _elapsed = Stopwatch.StartNew();
    private readonly Timer _timer;
    private readonly TimeSpan _workAtStart = Environment.CpuUsage.TotalTime;

    public Heartbeat(string activity)
    {
        Activity = activity;
        _timer = new Timer(_ => Beat(), null, Interval, Interval);
    }

    /// <summary>Whether the user is typing an answer, which no line must interrupt.</summary>
    public static bool IsPaused { get; set; }

    /// <summary>What is going on, such as <c>reading the files</c>; null while the result is printed.</summary>
    public string? Activity { get; set; }

    /// <summary>Whether the time goes into waiting for others, and not into work.</summary>
    public bool Waits { get; init; }

    public void Dispose() => _timer.Dispose();

    private void Beat()
    {
        if (Activity is { } activity && !IsPaused && (Waits || Environment.CpuUsage.TotalTime - _workAtStart > LeastWork))
        {
            Console.Error.WriteLine($"still {activity} ({(int)_elapsed.Elapsed.TotalSeconds} s)");
        }
    }
}
