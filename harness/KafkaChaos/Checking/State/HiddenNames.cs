using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Tells which names did not resolve at a moment.</summary>
internal static class HiddenNames
{
    public static IReadOnlyList<string> At(History history, TimeSpan at)
    {
        var states = new NodeStates();
        foreach (var applied in history.Of<FaultApplied>().Where(applied => applied.Effect <= at))
        {
            states.Take(applied.Fault, applied.Node);
        }

        return states.In(NodeState.Unresolved);
    }
}
