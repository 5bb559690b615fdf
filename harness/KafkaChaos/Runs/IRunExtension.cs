using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Plugs a feature into one run. The hooks of the launch come first, and then these, in their order.</summary>
/// <remarks>The hooks of the cleanup are called however far the run got.</remarks>
internal interface IRunExtension : ILaunchHooks, IStepHooks, IAsyncDisposable
{
    /// <summary>Those of the files that it has read while the run was prepared. The run adds its own to them.</summary>
    KnownSecrets? Secrets => null;

    /// <summary>The nodes have been started, and need not be ready.</summary>
    Task StartAsync(ICluster cluster, RunSetup setup, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Puts its own data into the cluster, which is ready and has its topics.</summary>
    Task SeedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>What runs beside the scenario's clients.</summary>
    IEnumerable<IWorkload> Workloads => [];

    /// <summary>The load has begun, and the hooks of the steps follow.</summary>
    void BeginSteps(RunStage stage)
    {
    }

    /// <summary>Records its last evidence. No fault holds any more, and nothing is removed yet.</summary>
    Task CollectAsync(RunFolder folder, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Whether a user who asks to keep the cluster has something to look at, even if the run passes.</summary>
    bool IsWorthKeeping => false;

    /// <summary>Ends what needs the cluster, which is removed next unless it is kept.</summary>
    Task CloseAsync(bool isKept, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>What it adds to a cluster that was kept.</summary>
    IEnumerable<NextStep> NextSteps => [];
}
