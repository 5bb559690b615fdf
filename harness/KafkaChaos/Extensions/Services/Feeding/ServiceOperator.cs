using System.Threading.Channels;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Keeps each instance of a service down or frozen for as long as a step or its zone's fault says so.</summary>
internal sealed class ServiceOperator(Scenario scenario, IServiceContainers containers, Recorder recorder) : IDisposable
{
    private readonly SemaphoreSlim _acting = new(1);

    private readonly List<Instance> _instances =
    [
        .. scenario.Service!.InstanceNames.Select(name =>
            new Instance(name, new ClientPresence(scenario, new(Library: null) { Zone = scenario.Service!.ZoneOf(name) }))),
    ];

    private bool _isDatabaseIsolated;

    public Task TakeAsync(ServiceStep step, CancellationToken cancellationToken)
    {
        // Two steps of a repetition are equal, so only the reference tells them apart.
        var index = scenario.Service!.Steps.Index().First(entry => ReferenceEquals(entry.Item, step)).Index;
        return step.Fault switch
        {
            Fault.Isolate => IsolateDatabaseAsync(index, step.ResetsConnections, cancellationToken),
            Fault.Heal => HealDatabaseAsync(index, cancellationToken),
            _ => ChangeAsync(
                _instances.FindAll(instance => step.Instances.Contains(instance.Name)),
                instance => instance.ByStep = step.Fault.IsUndo() ? null : step.Fault,
                index,
                cancellationToken),
        };
    }

    public async Task UndoAsync(CancellationToken cancellationToken)
    {
        await HealDatabaseAsync(step: null, cancellationToken);
        await ChangeAsync(_instances, instance => instance.ByStep = null, step: null, cancellationToken);
    }

    public async Task FollowZonesAsync(CancellationToken stop)
    {
        var faults = Channel.CreateUnbounded<HistoryEvent>();
        recorder.Recorded += Queue;
        using var ending = stop.Register(() => faults.Writer.TryComplete());
        try
        {
            await foreach (var fault in faults.Reader.ReadAllAsync(CancellationToken.None))
            {
                await ChangeAsync(_instances, instance => instance.Zone.Add(fault), step: null, CancellationToken.None);
            }
        }
        finally
        {
            recorder.Recorded -= Queue;
        }

        void Queue(HistoryEvent happened) => _ = happened is FaultRequested && faults.Writer.TryWrite(happened);
    }

    public void Dispose() => _acting.Dispose();

    private async Task IsolateDatabaseAsync(int step, bool resets, CancellationToken cancellationToken)
    {
        _isDatabaseIsolated = true;
        foreach (var container in await containers.IsolateDatabaseAsync(resets, cancellationToken))
        {
            recorder.Record(new ServiceFault(container, Fault.Isolate) { At = recorder.Now, ServiceStep = step });
        }
    }

    private async Task HealDatabaseAsync(int? step, CancellationToken cancellationToken)
    {
        if (!_isDatabaseIsolated)
        {
            return;
        }

        _isDatabaseIsolated = false;
        foreach (var (container, dropped) in await containers.HealDatabaseAsync(cancellationToken))
        {
            var heal = new ServiceFault(container, Fault.Heal) { At = recorder.Now, ServiceStep = step, Packets = dropped };
            recorder.Record(heal);
        }
    }

    private async Task ChangeAsync(
        List<Instance> instances, Action<Instance> change, int? step, CancellationToken cancellationToken)
    {
        await _acting.WaitAsync(cancellationToken);
        try
        {
            instances.ForEach(change);
            await Task.WhenAll(instances.Select(instance => ApplyAsync(instance, step, cancellationToken)));
        }
        finally
        {
            _acting.Release();
        }
    }

    private async Task ApplyAsync(Instance instance, int? step, CancellationToken cancellationToken)
    {
        var due = !instance.Zone.Runs ? Fault.Kill : instance.ByStep ?? (instance.Zone.IsFrozen ? Fault.Pause : null);
        var staysDown = instance.InEffect is Fault.Kill or Fault.Stop && due is not null;
        var isRestart = step is not null && due is null && !await containers.IsAliveAsync(instance.Name, cancellationToken);
        if ((due == instance.InEffect && !isRestart) || staysDown)
        {
            return;
        }

        var fault = due ?? FaultKind.Of(instance.InEffect ?? Fault.Kill).Undo!.Value;
        recorder.Record(new ServiceFault(instance.Name, fault) { At = recorder.Now, ServiceStep = step });
        await containers.ApplyAsync(instance.Name, fault, cancellationToken);
        instance.InEffect = due;
    }

    private sealed record Instance(string Name, ClientPresence Zone)
    {
        public Fault? ByStep { get; set; }

        public Fault? InEffect { get; set; }
    }
}
