using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>Cuts a session's history into one run for each test, so that no test answers for an earlier one.</summary>
/// <remarks>
/// An excerpt has the launch, the state at the last cut, and all that came after it. It also has all earlier records,
/// because a fault can take those, too.
/// </remarks>
internal sealed class ExcerptCutter(Scenario scenario)
{
    private const string ChangedForGood =
        "A step before the last reset changed the members or the metadata mode. Only the whole run can be judged.";

    private readonly HashSet<(string Producer, string Topic, int Partition, long Sequence)> _lostEarlier = [];
    private TimeSpan? _lastCut;

    /// <summary>How many steps came before the last cut.</summary>
    public int EarlierSteps { get; private set; }

    /// <param name="read">Was taken after a recovery.</param>
    /// <param name="signs">What the nodes' logs show so far.</param>
    /// <param name="scenarioText">With all steps so far.</param>
    /// <param name="reservation">As of <see cref="IStepSource"/>.</param>
    public RunExcerpt Cut(ReadBack read, IEnumerable<HistoryEvent> signs, string scenarioText, string? reservation)
    {
        var launched = read.History.Began(Phase.Load)!.Value;
        var began = _lastCut ?? launched;
        var stepsEnded = read.History.Faults.Effects.Select(effect => effect.At).Append(began).Max();
        var all = signs.Concat(read.AsFinal()).Where(recorded => recorded is not PhaseBegan { Phase: Phase.Load }).ToList();
        var isLaunchOutdated = all.Exists(recorded => recorded is MetadataMoved or MembersChanged && IsEarlier(recorded));
        var lastStates = all.Where(recorded => recorded.At <= began && !IsKept(recorded) && SubjectOf(recorded) is not null)
            .GroupBy(SubjectOf, (_, states) => states.Last());
        var ended = all.Max(recorded => recorded.At);
        List<HistoryEvent> events =
        [
            .. all.Where(recorded => recorded.At <= began && IsKept(recorded)).Concat(lastStates).OrderBy(kept => kept.At),
            new PhaseBegan(Phase.Load) { At = began },
            .. all.Where(recorded => recorded.At > began && recorded.At <= stepsEnded).Select(Renumber),
            new PhaseBegan(Phase.Recovering) { At = stepsEnded },
            .. all.Where(recorded => recorded.At > stepsEnded).Select(Renumber),

            // A run ends at once if Docker's events do, so they are complete up to here.
            new ObserverEnded(Observers.Engine, read.History.Latest, "the excerpt ended") { At = ended },
            new RunEnded(RunEnd.Completed, isLaunchOutdated ? ChangedForGood : reservation) { At = ended },
        ];
        var excerpt = RunExcerpt.Of(scenarioText, events.Select(WithoutEarlierLoss).Select(Mark));
        NoteLosses(all);
        (_lastCut, EarlierSteps) = (read.Cut, scenario.Steps.Count);
        return excerpt;

        bool IsEarlier(HistoryEvent recorded) => recorded.At > launched && recorded.At <= began;

        // With its role at the launch, the first leader would seem to have led beside its successors.
        bool IsKept(HistoryEvent recorded) => recorded is SendOperation or ClientStarted or ObserverLooked or ObserverEnded
            || (recorded.At <= launched && recorded is not MemberRole);
    }

    /// <returns>What the event is the latest state of; null if it is none.</returns>
    private static object? SubjectOf(HistoryEvent recorded) => recorded switch
    {
        PartitionState state => (typeof(PartitionState), state.Topic, state.Partition),
        ReplicaAssignment assignment => (typeof(ReplicaAssignment), assignment.Topic, assignment.Partition),
        BrokerRegistration registration => registration.Broker,
        MemberRole role => role.Node,
        ControllerSeen => typeof(ControllerSeen),
        _ => null,
    };

    // The events of steps have no common type, and a list of them would miss the next one.
    private HistoryEvent Renumber(HistoryEvent recorded)
    {
        var step = recorded.GetType().GetProperty(nameof(FaultEvidence.Step));
        if (step?.GetValue(recorded) is not (int index and >= 0))
        {
            return recorded;
        }

        var copy = recorded with { };
        step.SetValue(copy, index - EarlierSteps);
        return copy;
    }

    private HistoryEvent Mark(HistoryEvent recorded) =>
        recorded is RunStarted start ? start with { EarlierSteps = EarlierSteps } : recorded;

    private HistoryEvent WithoutEarlierLoss(HistoryEvent recorded) =>
        recorded is SendOperation send && _lostEarlier.Contains((send.Producer, send.Topic, send.Partition, send.Sequence))
            ? send with { Outcome = Outcome.Unknown, Offset = null, Error = "lost before the last reset" }
            : recorded;

    private void NoteLosses(List<HistoryEvent> events) => _lostEarlier.UnionWith(
        from lost in LostRecords.Proven(new Trial(scenario, new History(events), scenario.Expect))
        select (lost.Session.Producer, lost.Log.Topic, lost.Log.Partition, lost.Record.Sequence));
}
