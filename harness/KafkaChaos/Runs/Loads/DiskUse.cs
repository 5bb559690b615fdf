using KafkaChaos.Observing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Measures the nodes' disks before the load and after it.</summary>
internal sealed class DiskUse(DiskSampler sampler) : IWorkload
{
    public Task WarmUpAsync(CancellationToken cancellationToken) =>
        sampler.MeasureAsync(withSync: false, cancellationToken);

    public Task FinalReadAsync(CancellationToken cancellationToken) =>
        sampler.MeasureAsync(withSync: true, cancellationToken);
}
