using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Tells when a broker goes or returns, before the cluster's metadata does.</summary>
internal sealed class BrokerAbsences
{
    private readonly FaultLedger _faults = new();

    /// <returns>Null if the event changes nothing of that.</returns>
    public (string Node, bool IsDown)? Follow(HistoryEvent recorded)
    {
        lock (_faults)
        {
            _faults.Add(recorded);
            return recorded switch
            {
                NodeProcess process => (process.Node, process.Change == ProcessChange.Exited),
                FaultApplied { Fault: Fault.Pause or Fault.Isolate } fault => (fault.Node, true),
                FaultApplied undo when undo.Fault.IsUndo() => (undo.Node, StaysDown(undo.Node)),
                _ => null,
            };
        }
    }

    private bool StaysDown(string node) => _faults.RemainingIn(NodeState.Down).Contains(node);
}
