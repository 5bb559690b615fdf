namespace KafkaChaos.Workloads;

/// <summary>Something that uses the cluster while faults happen. A run calls its members in this order.</summary>
internal interface IWorkload
{
    /// <summary>The cluster is healthy and has its topics.</summary>
    Task PrepareAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Ends when it works. It is called right before <see cref="RunAsync"/>, so it misses nothing.</summary>
    Task WarmUpAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <param name="stop">Ends the load. What is under way may still finish.</param>
    /// <param name="abort">Ends that, too.</param>
    Task RunAsync(CancellationToken stop, CancellationToken abort) => Task.CompletedTask;

    /// <summary>All workloads are warm, and what happens from now on counts.</summary>
    void Begin(TimeSpan at)
    {
    }

    /// <summary>The cluster has had its time to recover, and the load still runs.</summary>
    Task CatchUpAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>The run breaks off, and is about to stop the load.</summary>
    void BreakOff(bool isCancelled)
    {
    }

    /// <summary>All loads have ended.</summary>
    Task FinalReadAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
