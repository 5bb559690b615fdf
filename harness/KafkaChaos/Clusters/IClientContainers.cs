using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Starts the clients of a load that run in containers, each in its zone of the run's network.</summary>
internal interface IClientContainers
{
    /// <exception cref="EnvironmentException">It was refused.</exception>
    Task<IClientContainer> StartAsync(ClientLaunch launch, CancellationToken cancellationToken);
}

/// <summary>What a client's container is started with.</summary>
/// <param name="Client">The name of the producer or consumer in the load. Its members share an address.</param>
/// <param name="Program">Decides the image.</param>
/// <param name="Command">Empty for the image's own. For Java, only what follows the class path.</param>
/// <param name="Environment">On top of the image's own.</param>
/// <param name="Files">What it reads, by full path.</param>
internal sealed record ClientLaunch(
    string Client,
    ClientProgram Program,
    IReadOnlyList<string> Command,
    IReadOnlyDictionary<string, string> Environment,
    IReadOnlyDictionary<string, string> Files)
{
    /// <summary>Null unless Java runs classes that the image doesn't have.</summary>
    public JavaArchive? OwnClasses { get; init; }

    /// <summary>The release in whose image Java runs; null if the program decides.</summary>
    public Release? RunsIn { get; init; }

    /// <summary>Whether its input stays open for <see cref="IClientContainer.WriteLineAsync"/>.</summary>
    public bool ReadsInput { get; init; }
}

/// <summary>A jar, and the path at which a container gets it.</summary>
internal sealed record JavaArchive(string Path, byte[] Content);

/// <summary>What can be done to a client's process. One that has ended ignores it.</summary>
internal enum ClientSignal
{
    Terminate,
    Kill,
    Freeze,
    Thaw,
}

/// <summary>A client that was started. Disposing removes it.</summary>
internal interface IClientContainer : IAsyncDisposable
{
    /// <summary>The next line of its output or its errors, cut if it is very long; null once it has ended.</summary>
    ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken);

    /// <summary>A process that has ended ignores it.</summary>
    Task WriteLineAsync(string line, CancellationToken cancellationToken);

    Task SignalAsync(ClientSignal signal);

    /// <summary>After its output has ended; null if the code is not known.</summary>
    Task<long?> ExitCodeAsync();
}
