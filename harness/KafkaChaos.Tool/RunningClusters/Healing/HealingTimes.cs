namespace KafkaChaos.Tool;

/// <summary>How long healing waits.</summary>
internal sealed record HealingTimes
{
    /// <summary>For a node to be healthy again. A broker that was killed has to recover its logs.</summary>
    public TimeSpan Node { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>For a node to accept connections, before it is started once more.</summary>
    public TimeSpan Start { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Before an undo that failed is repeated. It doubles with each failure.</summary>
    public TimeSpan Retry { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>For the cluster to list a broker again that was resumed or reconnected.</summary>
    public TimeSpan Rejoin { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How long a node must stay healthy. One that was told to stop looks healthy for a moment.</summary>
    public TimeSpan Steady { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>For the run's topics to be gone.</summary>
    public TimeSpan Topics { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Between two polls.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(0.5);
}
