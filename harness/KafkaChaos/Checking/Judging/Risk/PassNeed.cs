using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Something that the history must show for a pass to mean anything.</summary>
/// <param name="Missing">What did not happen if it isn't met, as a sentence without a full stop.</param>
/// <param name="Remedy">How a scenario brings it about, likewise.</param>
/// <param name="IsMet">Asks the history.</param>
internal sealed record PassNeed(string Missing, string Remedy, Func<Trial, bool> IsMet)
{
    private const string NoFault = "No fault hit a voter, the controller, or a broker with a replica";
    private const string AddFault = "Aim a fault at such a node";
    private const string RaiseRate = "Aim a fault at a broker with a replica, let it last longer, or raise the rate";

    public static PassNeed ClusterFault { get; } =
        new(NoFault, AddFault, trial => trial.IsChangedByOthers || Exposure.Of(trial).ClusterFaults.Count > 0);

    /// <summary>The same if any step was taken. A step that wasn't is for <c>bite</c> to report.</summary>
    public static PassNeed AimedStep { get; } =
        new(NoFault, AddFault, trial => Exposure.Of(trial).Faults.Count == 0 || ClusterFault.IsMet(trial));

    /// <summary>A fault, or a change of the load.</summary>
    public static PassNeed Stress { get; } = new(NoFault, AddFault, trial => Exposure.Of(trial).WasStressed);

    public static PassNeed LastingFault { get; } = new(
        "Every fault was undone before it could show whether writing goes on",
        "Wait longer before the undo",
        trial => Exposure.Of(trial).Faults.Any(fault => ShowsRecovery(trial, fault)) || trial.IsChangedByOthers);

    public static PassNeed VoterFault { get; } =
        new("No fault hit a voter", "Aim a fault at a voter", trial => Exposure.Of(trial).VoterFaults.Any());

    public static PassNeed WriteBeforeVoterFault { get; } = new(
        "No fault hit a voter after a write was acknowledged",
        "Aim a fault at a voter",
        trial => trial.History.Of<QuorumWrite>().FirstOrDefault(write => write.Outcome == Outcome.Ok) is { } first
            && Exposure.Of(trial).VoterFaults.Any(fault => first.At < fault.Span.To));

    public static PassNeed QuorumElection { get; } = new(
        "No fault cost the quorum its leader",
        "Aim a fault at role: quorum-leader",
        trial => HitQuorumLeader(Timeline.Of(trial)) || Successions(trial).Any());

    public static PassNeed DeposedLeader { get; } = new(
        "No quorum leader was replaced while its process lived",
        "Isolate or pause role: quorum-leader for longer than an election takes",
        trial => StaleClaim.All(trial).Count > 0 || Successions(trial).Any(change => WasOutlived(trial, change)));

    public static PassNeed NewVoter { get; } = new(
        "No voter was added",
        "Add a step add-voter",
        trial => trial.History.Of<FaultApplied>().Any(applied => applied.Fault == Fault.AddVoter));

    public static PassNeed Contention { get; } = new(
        "No session of the lock load lost the lock or a write to another",
        "Let the load run longer",
        trial => trial.History.Of<LockOperation>().Any(operation => operation.Outcome == Outcome.Failed));

    public static PassNeed ControllerFailover { get; } = new(
        "No fault cost the cluster its controller",
        "Aim a fault at role: controller",
        trial => ControllerOutcome.All(trial).Any(outcome => outcome.WasHit && !outcome.Stayed));

    public static PassNeed LeaderFailover { get; } = new(
        "No partition lost its leader",
        "Aim a fault at a leader with leader-of, and let it outlast the broker's session",
        trial => LeaderElections.All(trial)
            .Any(elections => elections.Failovers.Count + elections.InternalFailovers.Count > 0));

    public static PassNeed BrokerRestart { get; } =
        new("No broker was restarted", "Restart a broker", trial => Absence.All(trial.History).Count > 0);

    public static PassNeed Lapse { get; } = new(
        "No replica fell out of sync, and no node dropped out",
        "Take a node down, or let the fault last longer",
        HadLapse);

    /// <summary>An outage, or a fault that left its nodes running for long enough to hide one.</summary>
    public static PassNeed ChanceOfFalseHealth { get; } = new(
        "No client stalled, and no fault held up a running node for longer than the limit",
        "Aim a fault at a leader, or let it last longer",
        trial => Exposure.Of(trial).ClusterFaults.Any(fault => MayHideOutage(trial, fault))
            || HiddenOutage.All(trial).Any()
            || StallExplainer.Of(trial).All.Any(explained => explained.Stall.Kind != StallKind.Read));

    public static PassNeed Producers { get; } =
        new("The scenario has no producer", "Add a load", trial => trial.Scenario.Load is { Producers.Count: > 0 });

    public static PassNeed Consumers { get; } = new(
        "The scenario has no consumer", "Add one to the load", trial => trial.Scenario.Load is { Consumers.Count: > 0 });

    public static PassNeed Sends { get; } = new(
        "No record was sent while a fault could reach its partition",
        RaiseRate,
        trial => trial.Scenario.Load?.Producers.Any(Exposure.Of(trial).Met) == true);

    public static PassNeed Deliveries { get; } = new(
        "No record for a consumer was sent while a fault could reach its partition",
        RaiseRate,
        trial => trial.Scenario.Load?.Consumers.Any(Exposure.Of(trial).Met) == true);

    public static PassNeed OpenTransaction { get; } = new(
        "No transaction was open while a fault could reach it",
        RaiseRate,
        trial => trial.Scenario.Load?.Producers.Any(Exposure.Of(trial).MetInTransaction) == true);

    public static PassNeed SendsOf(ProducerLoad producer) => new(
        $"{producer.Name} sent no record while a fault could reach its partitions",
        RaiseRate,
        trial => Exposure.Of(trial).Met(producer));

    public static PassNeed DeliveriesTo(ConsumerLoad consumer) => new(
        $"No record for {consumer.Name} was sent while a fault could reach its partitions",
        RaiseRate,
        trial => Exposure.Of(trial).Met(consumer));

    // A shorter wait for the undo is not reported as one, so a short fault counts only if every partition took a write.
    private static bool ShowsRecovery(Trial trial, Exposure.AppliedFault fault) =>
        fault.Kind.Undo is null
        || fault.Span.Length >= Standstills.MinWait
        || ProducerPauses.Of(trial, out _)
            .GroupBy(pauses => pauses.Writer.Partition, pauses => pauses.Acknowledgements)
            .All(writers => writers.Any(acknowledgements => acknowledgements.Any(fault.Span.Contains)));

    private static bool HitQuorumLeader(Timeline timeline) =>
        timeline.Strikes.Any(loss => timeline.LeaderAt(loss.Requested.At) is { } leader && loss.Hit(leader.Node));

    /// <summary>Each term of a quorum leader that began during the load, with the term before it.</summary>
    private static IEnumerable<(LeaderTerm Old, LeaderTerm New)> Successions(Trial trial)
    {
        var timeline = Timeline.Of(trial);
        var terms = LeaderTerm.All(timeline).OrderBy(term => term.At).DistinctBy(term => (term.Quorum, term.Epoch)).ToList();
        return from term in terms
               where term.At > timeline.Began
               let old = terms.FindLast(other => other.Quorum == term.Quorum && other.At < term.At && other.Epoch < term.Epoch)
               where old is not null
               select (old, term);
    }

    private static bool WasOutlived(Trial trial, (LeaderTerm Old, LeaderTerm New) change)
    {
        var untilReplaced = new Span(change.Old.At, change.New.At + Timeline.ClockTolerance);
        return change.Old.Node != change.New.Node
            && !Timeline.Of(trial).Exits.Any(exit => exit.Node == change.Old.Node && untilReplaced.Contains(exit.At));
    }

    private static bool HadLapse(Trial trial)
    {
        var (timeline, history) = (Timeline.Of(trial), trial.History);
        var sinceFault = new Span(timeline.FirstFault ?? timeline.End, timeline.End);
        return timeline.Exits.Count > 0
            || Absence.All(history).Count > 0
            || Exposure.Of(trial).Faults.Any(fault => fault.Kind.Fault.ChangesMembers())
            || timeline.Roles.Where(role => sinceFault.Contains(role.At))
                .Any(role => role.Mode is MemberMode.Silent or MemberMode.NotServing)
            || history.Of<BrokerRegistration>().Any(seen => !seen.Registered && sinceFault.Contains(seen.At))
            || timeline.AllPartitions.Any(FellOutOfSync);

        bool FellOutOfSync(PartitionName partition) =>
            timeline.StatesAfter(partition, sinceFault.From).Any(state => !timeline.IsWhole(partition, state));
    }

    private static bool MayHideOutage(Trial trial, Exposure.AppliedFault fault) =>
        (fault.Kind.IsSilent || fault.Kind.Degrades || fault.Kind.MayExit)
        && fault.Span.Length > trial.Scenario.Expect.FalseHealthAtMost;
}
