using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The containers of a team's service, and of those that it depends on, each by its name.</summary>
internal interface IServiceContainers
{
    ServiceSecrets Secrets { get; }

    /// <summary>Starts all of them. From then on, their starts, exits and health are recorded.</summary>
    /// <exception cref="EnvironmentException">One could not be started.</exception>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>The addresses behind the host of the input's URL.</summary>
    IReadOnlyList<string> InputAddresses();

    /// <summary>Kills, stops, starts, pauses or resumes an instance, and returns when that has taken effect.</summary>
    Task ApplyAsync(string instance, Fault fault, CancellationToken cancellationToken);

    /// <summary>Whether it runs, or Docker is about to restart it.</summary>
    Task<bool> IsAliveAsync(string instance, CancellationToken cancellationToken);

    /// <summary>Runs a shell command in a container.</summary>
    /// <returns>Why it failed; null if it didn't.</returns>
    Task<string?> RunAsync(string container, string command, Action<string> onLine, CancellationToken cancellationToken);

    /// <returns>The last message in its log, without secrets; null if there is none.</returns>
    Task<string?> LastLineAsync(string container, CancellationToken cancellationToken);

    /// <summary>Ends the recording, and writes each container's log into the folder.</summary>
    Task EndAsync(string logs);
}
