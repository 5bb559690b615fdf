using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Tells what belongs to an outage that the scenario accepts for a place.</summary>
/// <remarks>
/// <para>The fault must have taken exactly that place, beside no other fault, and the plan must predict an outage for
/// it. All its nodes must have come back. Whether they did so in time is for <see cref="Recovery"/> to say.</para>
/// <para>The expectations recovers-by-itself and quorum: survives don't apply to such a fault, but the check survival
/// still compares it with the plan.</para>
/// </remarks>
internal sealed class AcceptedOutages(Trial trial)
{
    private List<Downtime> All => field ??= [.. Timeline.Of(trial).Strikes.Select(DowntimeOf).OfType<Downtime>()];

    public static AcceptedOutages Of(Trial trial) => RunAnalysis.PartOf(trial, key => new AcceptedOutages(key));

    /// <returns>Null if this fault may cause no outage.</returns>
    public AcceptedHarm? Covering(NodeLoss loss) => All.Find(downtime => downtime.Fault == loss.Action)?.Line;

    /// <summary>Finds the outage without which a wait that has ended would have kept to its limit.</summary>
    /// <returns>Null if there is none.</returns>
    public AcceptedHarm? Covering(Objection objection)
    {
        // A pause is objected to by its worst part, but the others must keep to the limit, too.
        var wait = objection switch
        {
            PauseObjection { Problem: PauseProblem.OverLimit, Pause: { IsOpen: false } pause } => new(pause.From, pause.To),
            PauseObjection or { Harm: not HarmKind.Delay } => null,
            _ => objection.When,
        };
        return wait is { } ended && objection.Limit is { } limit
            ? All.Find(downtime => ended.IsExplainedBy([downtime.Span], limit))?.Line
            : null;
    }

    /// <summary>Whether a wait has ended, and needed no undo but that of an accepted outage.</summary>
    public bool Covers(Standstill standstill)
    {
        var undos = Disruptions.Undos(trial).Select(undo => undo.Requested).Where(standstill.Pause.Contains);
        var needed = undos.Append(standstill.Undo.Requested).ToList();
        return !standstill.Stall.IsOpen
            && All.Exists(downtime => needed.TrueForAll(at => downtime.Span.From <= at && at <= downtime.Span.To));
    }

    private Downtime? DowntimeOf(NodeLoss loss)
    {
        var fault = loss.Action;
        var line = trial.Scenario.Expect.Accepted.FirstOrDefault(accepted =>
            accepted.Harm == PlaceHarm.Outage && accepted.IsLossOf(fault.Nodes, loss.Topology));
        if (line is null || fault.ReadyAgain is not { } back)
        {
            return null;
        }

        var others = Disruptions.Of(trial).FindAll(other => other.Step != fault.Step && !other.Kind.IsUndo);
        var isAlone = !others.Exists(other => other.Requested < (fault.Undone ?? back) && EndOf(other) > fault.Requested);
        if (!isAlone || !PlaceHarms.Predicts(line, loss.Topology, TopicAcks.Of(trial.Scenario.Load)))
        {
            return null;
        }

        // What happens from the next fault on may be that one's doing.
        var until = others.Select(other => other.Requested).Where(at => at > fault.Requested).Append(back).Min();
        return new(fault, line, new(fault.Requested, until));
    }

    private static TimeSpan EndOf(FaultAction fault) => fault.ReadyAgain ?? (fault.Kind.Lasts ? TimeSpan.MaxValue : fault.Requested);

    private sealed record Downtime(FaultAction Fault, AcceptedHarm Line, Span Span);
}
