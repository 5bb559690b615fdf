using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The containers of a team's service, and of those that it depends on, each by its name.</summary>
internal interface IServiceContainers
{
    ServiceSecrets Secrets { get; }

    /// <summary>Starts all of them. From then on, their starts, exits and health are recorded.</summary>
    /// <exception cref="EnvironmentException">One could not be started.</exception>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>The containers behind the host of the input's URL.</summary>
    IReadOnlyList<(string Container, string Address)> InputAddresses();

    /// <summary>Whether a container runs, and has had the time to pass its health check since it started.</summary>
    Task<bool> IsReadyAsync(string container, CancellationToken cancellationToken);

    /// <summary>Drops the packets between the service and the containers that may hold its output.</summary>
    /// <returns>Those containers. There are none if the service runs alone.</returns>
    Task<IReadOnlyList<string>> IsolateDatabaseAsync(CancellationToken cancellationToken);

    /// <returns>For each of those containers, how many packets were dropped.</returns>
    Task<IReadOnlyDictionary<string, long>> HealDatabaseAsync(CancellationToken cancellationToken);

    /// <summary>Kills, stops, starts, pauses or resumes an instance, and returns when that has taken effect.</summary>
    Task ApplyAsync(string instance, Fault fault, CancellationToken cancellationToken);

    /// <summary>Whether it runs, or Docker is about to restart it.</summary>
    Task<bool> IsAliveAsync(string instance, CancellationToken cancellationToken);

    /// <summary>Returns when the history has the exit of each instance that doesn't run, or Docker has had its time.</summary>
    Task AwaitExitsAsync(CancellationToken cancellationToken);

    /// <summary>Runs a shell command in a container.</summary>
    /// <returns>Why it failed; null if it didn't.</returns>
    Task<string?> RunAsync(string container, string command, Action<string> onLine, CancellationToken cancellationToken);

    /// <returns>A recent error in its log or else the last message, without secrets; null if there is none.</returns>
    Task<string?> LastLineAsync(string container, CancellationToken cancellationToken);

    /// <summary>Ends the recording, and writes each container's log into the folder.</summary>
    Task EndAsync(string logs);
}
