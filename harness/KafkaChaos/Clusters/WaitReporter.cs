using KafkaChaos.Histories;

namespace KafkaChaos.Clusters;

/// <summary>Records what a long <see cref="Wait"/> waits for, so that no run seems stuck without a reason.</summary>
internal sealed class WaitReporter(Recorder recorder)
{
    private static readonly AsyncLocal<WaitReporter?> Ambient = new();

    /// <summary>Gets all waits of the async method that sets it, however deep, and none of another run.</summary>
    public static WaitReporter? Current
    {
        get => Ambient.Value;
        set => Ambient.Value = value;
    }

    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Reports until the wait is over. It has a timer of its own, because a poll may hang.</summary>
    public async Task FollowAsync(Task wait, string condition, TimeSpan timeout, Func<string> lastSeen)
    {
        var from = recorder.Now;
        await wait.WaitAsync(Interval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (!wait.IsCompleted)
        {
            recorder.Record(new StillWaiting(from, timeout, condition, lastSeen()) { At = recorder.Now });
            await wait.WaitAsync(Interval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
