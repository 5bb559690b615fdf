using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Finds, in the events of a run, a node that went away although no step touched it.</summary>
/// <param name="topology">The cluster's nodes.</param>
/// <param name="session">How long after an undo the cluster may still drop a broker because of the fault.</param>
internal sealed class OutageWatch(Topology topology, TimeSpan session)
{
    // A single poll may be outdated, and a ZooKeeper closes all connections when an election begins.
    private static readonly TimeSpan LeastAbsence = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly FaultLedger _faults = new();

    // What becomes an outage if it lasts.
    private readonly List<Absence> _absences = [];
    private string? _outage;

    public void Add(HistoryEvent recorded)
    {
        lock (_lock)
        {
            _faults.Add(recorded);
            switch (recorded)
            {
                case NodeProcess process:
                    Add(process);
                    break;
                case BrokerRegistration registration:
                    Add(registration);
                    break;
            }
        }
    }

    /// <returns>The first such outage in words; null if there was none.</returns>
    public string? Find(TimeSpan now)
    {
        lock (_lock)
        {
            NoteLasting(now);
            return _outage;
        }
    }

    private void Add(NodeProcess process)
    {
        NoteLasting(process.At);
        if (process.Change == ProcessChange.Started)
        {
            _absences.RemoveAll(absence => absence.Node == process.Node && absence.IsOfPort);
        }
        else if (!IsExplained(process.Node, process.At))
        {
            _absences.Add(new(process.Node, process.At, process.Detail, IsOfPort: true));
            _outage ??= topology.NodeNamed(process.Node).IsBroker ? _absences[^1].ToString() : null;
        }
    }

    private void Add(BrokerRegistration registration)
    {
        NoteLasting(registration.At);
        if (topology.Brokers.FirstOrDefault(broker => broker.Id == registration.Broker)?.Name is not { } name)
        {
            return;
        }

        if (registration.Registered)
        {
            _absences.RemoveAll(absence => absence.Node == name && !absence.IsOfPort);
        }
        else if (!IsExplained(name, registration.At - session))
        {
            _absences.Add(new(name, registration.At, "was dropped from the cluster", IsOfPort: false));
        }
    }

    private void NoteLasting(TimeSpan now) =>
        _outage ??= _absences.Find(absence => now - absence.Since >= LeastAbsence)?.ToString();

    private bool IsExplained(string node, TimeSpan at) =>
        _faults.On(node).Any(fault => fault.Kind.Lasts && !(at > fault.ReadyAgain));

    private sealed record Absence(string Node, TimeSpan Since, string Sign, bool IsOfPort)
    {
        public override string ToString() => $"{Node} {Sign}";
    }
}
