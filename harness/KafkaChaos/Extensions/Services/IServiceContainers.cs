using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Where an instance takes its requests.</summary>
/// <param name="Container">Its name.</param>
/// <param name="Host">In place of the URL's.</param>
/// <param name="Port">Null for the URL's.</param>
internal sealed record InputAddress(string Container, string Host, int? Port = null);

/// <summary>The containers of a team's service, and of those that it depends on, each by its name.</summary>
internal interface IServiceContainers
{
    KnownSecrets Secrets { get; }

    /// <summary>The address at which Kafka has waited in vain for the service; null if it came, or if that is unknown.</summary>
    string? UnusedKafka => null;

    /// <summary>Whether a job of the Compose files sets Kafka up.</summary>
    bool HasTopicJobs => false;

    /// <summary>Starts all of them. From then on, their starts, exits and health are recorded.</summary>
    /// <exception cref="EnvironmentException">One could not be started.</exception>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>The containers behind the host of the input's URL.</summary>
    IReadOnlyList<InputAddress> InputAddresses();

    /// <summary>Proves that the steps reach all processes of the service, as they do in a container.</summary>
    /// <exception cref="EnvironmentException">They don't.</exception>
    Task RequireNoStrangerAsync() => Task.CompletedTask;

    /// <summary>Whether a container runs, and has had the time to pass its health check since it started.</summary>
    Task<bool> IsReadyAsync(string container, CancellationToken cancellationToken);

    /// <summary>Drops the packets between the service and the containers that may hold its output.</summary>
    /// <param name="resets">Whether each is answered with a TCP reset.</param>
    /// <param name="cancellationToken">Ends the request.</param>
    /// <returns>Those containers. There are none if the service runs alone.</returns>
    Task<IReadOnlyList<string>> IsolateDatabaseAsync(bool resets, CancellationToken cancellationToken);

    /// <returns>For each of those containers, how many packets were dropped.</returns>
    Task<IReadOnlyDictionary<string, long>> HealDatabaseAsync(CancellationToken cancellationToken);

    /// <summary>Kills, stops, starts, pauses or resumes an instance, and returns when that has taken effect.</summary>
    Task ApplyAsync(string instance, Fault fault, CancellationToken cancellationToken);

    /// <summary>Whether it runs, or Docker is about to restart it.</summary>
    Task<bool> IsAliveAsync(string instance, CancellationToken cancellationToken);

    /// <summary>The containers that are alive beside its instances.</summary>
    Task<IReadOnlyList<string>> OthersAsync(CancellationToken cancellationToken);

    /// <summary>Returns when the history has the exit of each instance that doesn't run, or Docker has had its time.</summary>
    Task AwaitExitsAsync(CancellationToken cancellationToken);

    /// <summary>Runs a shell command in a container.</summary>
    /// <returns>Why it failed; null if it didn't.</returns>
    Task<string?> RunAsync(string container, string command, Action<string> onLine, CancellationToken cancellationToken);

    /// <summary>Passes on the lines that a container has printed since the last call.</summary>
    /// <exception cref="EnvironmentException">They can't be read.</exception>
    Task ReadNewLogAsync(string container, Action<string> onLine, CancellationToken cancellationToken);

    /// <returns>A recent error in its log or else the last message, without secrets; null if there is none.</returns>
    Task<string?> LastLineAsync(string container, CancellationToken cancellationToken);

    /// <summary>Ends the recording, and writes each container's log into the folder.</summary>
    Task EndAsync(string logs);
}
