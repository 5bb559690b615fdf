namespace KafkaChaos.Runs;

/// <summary>Sees what a run's own pollers can't. Whoever supplies a run's platform may supply one, too.</summary>
internal interface IFurtherObserver : IDisposable
{
    /// <summary>The brokers that left without a step, and are not back.</summary>
    IEnumerable<string> AwayBrokers { get; }

    IEnumerable<Task> Start(CancellationToken stop);

    /// <summary>Waits until it is known how things were before the first step.</summary>
    Task WaitForBaselineAsync(CancellationToken cancellationToken);

    /// <summary>Records how they are after the recovery.</summary>
    Task FinishAsync(TimeSpan timeout, CancellationToken cancellationToken);
}
