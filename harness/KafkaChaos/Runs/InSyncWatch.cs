using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>Whether every in-sync set is full while faults come and go.</summary>
/// <remarks>
/// Right after a kill the full sets of before are still stated. So a broker that was killed must first be registered
/// anew, and what it holds must be whole in a state written after the first kill since sets were full.
/// </remarks>
internal sealed class InSyncWatch(ClusterState state, Topology topology)
{
    // By broker, what was known of its registration when it was killed.
    private readonly Dictionary<int, BrokerRegistration?> _killed = [];

    // Those of them whose process was to end.
    private readonly HashSet<int> _ended = [];
    private InSyncRecovery _recovery = new(state, topology);

    private FaultLedger Faults => field ??= new() { OnRequest = NoteFault, OnEffect = NoteUndo };

    /// <summary>Takes an event of the run, from whichever thread it comes.</summary>
    public void Add(HistoryEvent recorded)
    {
        lock (_killed)
        {
            Faults.Add(recorded);
        }
    }

    private static bool MayEndSession(FaultKind kind) => kind.Lasts && !kind.Degrades;

    // A broker that was away for less than its session is registered as it was.
    private void NoteUndo(FaultEntry undo)
    {
        var isBack = undo.Kind.IsUndo
            && !undo.Fault.StartsProcesses()
            && !Faults.Open.Any(fault => fault.Node == undo.Node && MayEndSession(fault.Kind));
        if (isBack
            && topology.Brokers.FirstOrDefault(broker => broker.Name == undo.Node) is { Id: var id }
            && _killed.GetValueOrDefault(id) == state.Brokers.GetValueOrDefault(id))
        {
            _killed.Remove(id);
            _ended.Remove(id);
        }
    }

    private void NoteFault(FaultAction request)
    {
        if (!MayEndSession(request.Kind))
        {
            return;
        }

        if (_killed.Count == 0)
        {
            _recovery = new InSyncRecovery(state, topology);
        }

        foreach (var broker in topology.Brokers.Where(broker => request.Nodes.Contains(broker.Name)))
        {
            _killed[broker.Id] = state.Brokers.GetValueOrDefault(broker.Id);
            if (request.Fault.EndsProcesses())
            {
                _ended.Add(broker.Id);
            }
        }
    }

    public Look Look()
    {
        Forget();
        return _killed.Count == 0 ? _recovery.Look() : Away(_killed.Keys);
    }

    /// <summary>What can recover beside the faults that hold now.</summary>
    public RecoveryScope ScopeWithout(IReadOnlySet<string> absent)
    {
        lock (_killed)
        {
            return new(topology, absent, [.. Faults.Open]);
        }
    }

    /// <summary>Whether every replica is in sync that can be.</summary>
    public Look Look(RecoveryScope scope)
    {
        Forget();
        var restarted = Away(_killed.Keys.Where(broker => _ended.Contains(broker) && !scope.IsAbsent(broker)));
        return restarted.Holds ? _recovery.Look(scope) : restarted;
    }

    /// <summary>Whether every broker whose process ended is registered anew, whatever its in-sync sets.</summary>
    public Look LookAtEnded()
    {
        Forget();
        return Away(_killed.Keys.Where(_ended.Contains));
    }

    private void Forget()
    {
        // A broker that a step has removed never registers again.
        foreach (var removed in _killed.Keys.Where(id => state.Nodes?.Contains(topology.Broker(id).Name) == false).ToList())
        {
            _killed.Remove(removed);
        }

        foreach (var back in _killed.Where(one => state.Brokers.GetValueOrDefault(one.Key) is { Registered: true } now && now != one.Value).ToList())
        {
            // Seen before it is forgotten: it is how the recovery knows who was away.
            _recovery.Look();
            _killed.Remove(back.Key);
            _ended.Remove(back.Key);
        }
    }

    private Look Away(IEnumerable<int> brokers)
    {
        var names = brokers.Select(id => topology.Broker(id).Name).Order(StringComparer.Ordinal).ToList();
        return new Look(names.Count == 0, names.Count == 0 ? "every broker is registered" : $"killed and not registered again: {string.Join(", ", names)}");
    }
}
