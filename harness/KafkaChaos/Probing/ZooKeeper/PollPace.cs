namespace KafkaChaos.Probing;

/// <summary>Tells when polls that read one znode after another can't keep their interval.</summary>
internal sealed class PollPace
{
    /// <summary>A read takes up to a millisecond on a busy machine, and the cluster needs that processor, too.</summary>
    public const int MaxZnodes = 40;

    // ZooKeeperNetEx pings a server that stalls for longer, and may drop the connection when both answers come.
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(500);

    private TimeSpan _earlierDelay;
    private TimeSpan _delay;

    /// <summary>Whether the late polls in a row add up to more than a busy moment explains.</summary>
    public bool IsBehind => _earlierDelay + _delay > MaxDelay;

    public void BeginPoll()
    {
        _earlierDelay = _delay > TimeSpan.Zero ? _earlierDelay + _delay : TimeSpan.Zero;
        _delay = -ClusterWatch.Interval;
    }

    public void AddRead(TimeSpan duration) => _delay += duration;
}
