using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Where the cluster of one run stands: a platform launches it, or attaches to one that it finds.</summary>
/// <remarks>What it cannot do, and what fails in it, is thrown as an <see cref="EnvironmentException"/>.</remarks>
internal interface IPlatform : IAsyncDisposable
{
    /// <summary>The run's id, which no other run on the platform has.</summary>
    string Run { get; }

    /// <summary>Looks whether the scenario can be done here, and gets what its nodes need, such as images. Nothing of a cluster is made or touched yet.</summary>
    Task<PlatformFacts> PrepareAsync(Scenario scenario, CancellationToken token);

    /// <summary>Has the scenario's cluster stand, with all means that its steps need. To be called once, after <see cref="PrepareAsync"/>.</summary>
    Task<ICluster> OpenAsync(Scenario scenario, PlatformFiles files, Recorder recorder, CancellationToken token);

    /// <summary>Does what needs the cluster, and ends it where somebody takes away what the cluster stands on.</summary>
    /// <exception cref="DisturbedException">Somebody did: what the nodes suffered is not the cluster's fault.</exception>
    Task GuardAsync(Func<CancellationToken, Task> act, CancellationToken token);

    /// <summary>Ends what faults still hold, such as frozen processes, so that the nodes can be asked and removed.</summary>
    Task EndFaultsAsync(CancellationToken token);

    /// <summary>The nodes of somebody's cluster that <see cref="EndFaultsAsync"/> could not heal.</summary>
    IReadOnlyList<UnhealedNode> Unhealed => [];

    /// <summary>Of every node that ever ran, also where the others could not be launched.</summary>
    Task<IReadOnlyList<INodeOutput>> OutputsAsync(CancellationToken token);

    /// <summary>Removes what was launched, unless the user shall have it for a look.</summary>
    /// <returns>What of the run is still there.</returns>
    Task<IReadOnlyList<string>> CloseAsync(bool keep, CancellationToken token);

    /// <summary>What a user can do with the cluster that <see cref="CloseAsync"/> kept; empty where it kept none.</summary>
    IReadOnlyList<NextStep> NextSteps => [];
}

/// <summary>An address to connect to, or a command to paste.</summary>
/// <param name="Purpose">In a few words.</param>
/// <param name="Text">As it is copied.</param>
internal sealed record NextStep(string Purpose, string Text);

/// <summary>On this host, where a platform writes what it leaves to read.</summary>
/// <param name="Configuration">Gets a folder for each node.</param>
/// <param name="WatcherLog">What was removed after the run's program had died.</param>
internal sealed record PlatformFiles(string Configuration, string WatcherLog);

/// <summary>What a platform says of itself, for those who read the run later.</summary>
/// <param name="Engine">Version of what runs the nodes.</param>
/// <param name="Api">Version of its API.</param>
/// <param name="ControlGroups">Version and driver.</param>
/// <param name="Kernel">Of the machine.</param>
/// <param name="MemoryBytes">Of the machine.</param>
/// <param name="Images">By software, such as <c>Kafka 3.9.2</c>, the image that it comes from.</param>
internal sealed record PlatformFacts(string Engine, string Api, string ControlGroups, string Kernel, long MemoryBytes, IReadOnlyDictionary<string, string> Images);

/// <summary>What the processes of one node printed.</summary>
internal interface INodeOutput
{
    string Node { get; }

    /// <summary>Writes it in the order of the processes, each line behind a time stamp (RFC 3339, UTC).</summary>
    Task CopyAsync(Stream target, CancellationToken token);
}
