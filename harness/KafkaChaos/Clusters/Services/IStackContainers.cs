namespace KafkaChaos.Clusters;

/// <summary>The containers of a <see cref="ComposeStack"/>. They have their addresses before they start.</summary>
internal interface IStackContainers
{
    string AddressOf(ComposeEntry service);

    /// <summary>Starts all of them, and waits for their health checks and for the jobs that set Kafka up.</summary>
    /// <param name="logs">The folder that gets their logs at the end of the run.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="EnvironmentException">One could not be started.</exception>
    Task StartAsync(string logs, CancellationToken cancellationToken);
}
