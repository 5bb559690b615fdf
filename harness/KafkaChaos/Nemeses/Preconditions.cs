using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Which faults a node can have, by the state that it is in.</summary>
internal static class Preconditions
{
    // Network faults stand side by side, holds of a disk replace each other, and whether a process is dead shows by itself.
    private const NodeState OnceOnly = NodeState.Paused | NodeState.Off | NodeState.Full | NodeState.Unresolved;

    /// <param name="fault">What is due.</param>
    /// <param name="running">Whether its process runs, frozen or not.</param>
    /// <param name="state">What earlier steps have left it in.</param>
    /// <param name="agent">Whether there is an agent.</param>
    /// <returns>Why the fault cannot take effect; null where it can.</returns>
    public static string? Objection(Fault fault, bool running, NodeState state, bool agent)
    {
        var kind = FaultKind.Of(fault);
        if ((state & kind.NotWhile) is not NodeState.Well and var obstacle)
        {
            var earlier = FaultKind.ThatLeaves(obstacle);
            return $"it {earlier.Already}, so {FaultKind.Of(earlier.Undo!.Value).WithArticle} must come before the {kind.Noun}";
        }

        // A full disk may end a process at any moment, so a step that would end it doesn't depend on who was first.
        var isEndedByDisk = (state & (NodeState.Full | NodeState.Dead | NodeState.Off)) == NodeState.Full;
        running |= isEndedByDisk && (kind.BeginsWith ?? fault).EndsProcessesAtOnce();

        return (state & kind.Enters & OnceOnly) != 0 ? $"it {kind.Already} already"
            : running && kind.Running == false ? kind.IsUndo ? "its process runs already" : "its process runs; kill or stop it first"
            : !running && kind.Running == true ? $"its process does not run, so the {kind.Noun} would not show"
            : kind is { IsUndo: true, Running: null, MayComeLate: false } && (state & kind.Undoes) == 0 ? $"it has no {string.Join(" or ", kind.UndoneFaults.Select(undone => undone.Noun))} to undo"
            : (kind.BeginsWith ?? fault) == Fault.Kill && state.HasFlag(NodeState.Paused) && !agent ? "it is paused, and without the agent a paused process cannot be killed"
            : null;
    }
}
