namespace KafkaChaos.Workloads;

/// <summary>What a run writes to the metadata: the quorum probe, and the znodes of its own ensemble.</summary>
internal sealed class QuorumLoad(IQuorumProbe probe, EnsembleLoad? ensemble) : IWorkload
{
    public async Task PrepareAsync(CancellationToken cancellationToken)
    {
        await probe.PrepareAsync(cancellationToken);
        await (ensemble?.PrepareAsync(cancellationToken) ?? Task.CompletedTask);
    }

    public Task RunAsync(CancellationToken stop, CancellationToken abort) =>
        Task.WhenAll(probe.RunAsync(stop), ensemble?.RunAsync(stop, abort) ?? Task.CompletedTask);

    public async Task FinalReadAsync(CancellationToken cancellationToken)
    {
        await probe.ReadAsync(cancellationToken);
        await (ensemble?.CompareAsync(cancellationToken) ?? Task.CompletedTask);
    }
}
