using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Measures the cells of one fault, from its effect to its undo or the next fault.</summary>
internal sealed class SurvivalCells(Trial trial, NodeLoss loss)
{
    // No error about the moment of a fault explains this many acknowledgements.
    private const int EnoughAcknowledgements = 3;

    private readonly Timeline _timeline = Timeline.Of(trial);
    private readonly Topology _topology = loss.Topology;
    private readonly ClusterSettings _settings = trial.Settings;
    private readonly TimeSpan _from = loss.Last + Timeline.ClockTolerance;
    private readonly TimeSpan _to = EndOf(trial.History, loss);

    /// <summary>The time in which the predictions must hold.</summary>
    public Span Window => new(_from, _to);

    private TimeSpan Lasted => _to - loss.Last;

    private Expectations Stated => trial.Scenario.Expect;

    /// <summary>Empty unless the fault is proven to have kept its nodes down, and the pollers ran all the time.</summary>
    public List<SurvivalCell> All()
    {
        if (!IsProven())
        {
            return [];
        }

        var hasOtherOutage = HasOtherOutage();
        var quorum = HasQuorumPrediction() ? OfQuorum() : null;
        var partitions = OfPartitions(hasOtherOutage);
        return quorum is null || (quorum.Predicted && hasOtherOutage) ? [.. partitions] : [quorum, .. partitions];
    }

    // The prediction is for the members that the fault found.
    private static TimeSpan EndOf(History history, NodeLoss loss)
    {
        var change = history.Faults.Steps
            .FirstOrDefault(step => step.Fault.ChangesMembers() && step.Requested > loss.Requested.At);
        return new[] { loss.Undone, loss.Until, change?.Requested }.Min()!.Value;
    }

    private bool IsProven()
    {
        var proof = new BiteEvidence(trial, _timeline);
        return _from < _to
            && _timeline.HadTime(loss.Last, Lasted)
            && loss.Lost.All(node => proof.Doubt(loss, node) is null)
            && !loss.Down.Any(node => _timeline.IsUp(node, _from) || _timeline.IsUp(node, _to));
    }

    // The prediction doesn't cover a node that goes down by itself.
    private bool HasOtherOutage() =>
        _timeline.Exits.Any(exit => exit.At >= loss.First && exit.At <= _to && !loss.Down.Contains(exit.Node))
        || _topology.Nodes.Any(node => !loss.Down.Contains(node.Name) && !_timeline.IsUp(node.Name, _from));

    private bool HasQuorumPrediction() =>
        !loss.IsOpen && !_timeline.IsWatched && _topology.Members.Any() && !HeldQuorum.Of(trial).Judges(loss);

    private QuorumCell OfQuorum()
    {
        var predicted = Planning.Quorum.Survives(_topology, loss.Down);
        var tried = trial.History.Of<QuorumWrite>().Where(write => write.Invoked >= _from && write.At < _to).ToList();
        var election = Bounds.Election(_topology, _settings, loss.Requested.Fault.IsSilent());

        // One write refutes a predicted loss, but a quorum survives only if it keeps accepting them.
        var lastBeforeRelapse = predicted ? new Aftermath(trial, loss).LastBeforeRelapse(tried, election) : null;
        var accepted = lastBeforeRelapse is null ? tried.Find(write => write.Outcome == Outcome.Ok) : null;
        var firstFailed = tried.Find(write => !(write.Invoked <= lastBeforeRelapse?.At));
        var hadItsChance = (firstFailed is not null && Lasted > election) || Standstills.Of(trial).QuorumLosses.Contains(loss);
        return new(predicted, Survived(worked: accepted is not null, hadItsChance))
        {
            Accepted = accepted,
            FailingSince = lastBeforeRelapse?.At ?? _from,
            FirstFailed = firstFailed,
            IsContraryExpected = Stated.QuorumSurvives is { } stated && stated != predicted,
            Due = (lastBeforeRelapse?.At ?? loss.Last, election),
        };
    }

    private IEnumerable<SurvivalCell> OfPartitions(bool hasOtherOutage)
    {
        // A node that is only cut off may go on by itself, and one that is slow or hidden from clients is not lost.
        var earlier = Disruptions.Of(trial).Where(action => action.Requested < _to);
        var states = new LossTracker(_timeline.Modes).After(earlier.Select(action => action.Request));
        var mayGoOn = states.CutOff.Any(node => loss.Down.Contains(node) && (states[node] & NodeState.Down & ~NodeState.Cut) == 0);
        var isHindered = _topology.Nodes.Any(node =>
            (states[node.Name] & (NodeState.Isolated | FaultKind.Degraded)) != 0 && !loss.Down.Contains(node.Name));
        var canElect = !isHindered && !hasOtherOutage && !loss.IsOpen && Planning.Quorum.Survives(_topology, loss.Down);

        var dead = _topology.Brokers.Where(broker => loss.Down.Contains(broker.Name)).Select(broker => broker.Id).ToHashSet();
        var hit = _timeline.Partitions.Where(partition => ReplicasOf(partition)?.Any(dead.Contains) == true)
            .Select(partition => (Partition: partition, Writers: WritersOf(partition)))
            .ToList();
        var inFlight = LongestInFlight(hit.SelectMany(affected => affected.Writers));
        return
            from affected in hit
            let live = ReplicasOf(affected.Partition)!.Count(broker => !dead.Contains(broker))
            let mustSurviveAsPredicted = canElect && WasFullyInSync(affected.Partition)
            let writers = affected.Writers.Select(writer => OfWriter(writer, live, inFlight.GetValueOrDefault(writer)))
            from cell in writers.Prepend<SurvivalCell>(OfLeader(affected.Partition, live))
            where cell.Predicted ? mustSurviveAsPredicted : !mayGoOn
            select cell;
    }

    private LeaderCell OfLeader(PartitionName partition, int live)
    {
        var (predicted, limit) = (live > 0, trial.Expect.LeadersElectedWithin!.Value);
        var state = _timeline.StateAt(partition, _to);
        var isLed = state is { Leader: >= 0 } && _timeline.IsUp(state.Leader, _to);
        return new(predicted, Survived(worked: isLed, hadItsChance: Lasted > limit || !predicted), partition)
        {
            LiveReplicas = live,
            AllReplicas = ReplicasOf(partition)!.Count,
            LastState = state,
            IsContraryExpected = Stated.LeadersElectedWithin is { } stated && (stated >= Lasted) == predicted,
            Due = (loss.Last, limit),
        };
    }

    private WriterCell OfWriter(PartitionWriter writer, int live, TimeSpan inFlight)
    {
        var topic = _topology.Topics.First(layout => layout.Name == writer.Partition.Topic);
        var prediction = Planner.PredictTopic(topic, writer.Load.Acks, live);
        var predicted = prediction.Writable;
        var since = predicted ? _from : Noticed();
        var times = since < _to ? writer.Acknowledged(since, _to) : [];
        var survived = predicted
            ? KeptWriting(writer, times, inFlight)
            : Survived(worked: times.Count > 0, hadItsChance: since < _to && inFlight > TimeSpan.Zero);
        return new(predicted, survived, writer)
        {
            NeededReplicas = Planner.Needed(topic, writer.Load.Acks),
            LiveReplicas = prediction.FewestReplicas,
            Since = since,
            Acknowledged = times,
            IsThin = survived == true && times.Count < EnoughAcknowledgements,
            IsContraryExpected = predicted
                ? Stated.UnavailableAtMost >= Lasted || Stated.UnavailableAtLeast > TimeSpan.Zero
                : Stated.UnavailableAtMost < Lasted,
            Due = (loss.Last, trial.Expect.UnavailableAtMost!.Value),
        };
    }

    // Until the cluster notices a dead broker, it may still answer what that held, or count it as in sync.
    private TimeSpan Noticed()
    {
        var needsElection = _topology.IsKRaft && _topology.Members.Any(member => loss.Down.Contains(member.Name));
        var syncLimit = !_topology.IsKRaft && loss.Requested.Fault.IsSilent() ? _settings.SyncLimit : TimeSpan.Zero;
        return loss.Last + Bounds.Expiry(_topology, _settings, needsElection) + syncLimit;
    }

    // Acknowledgements right after the fault show nothing if writing then stops until the undo.
    private bool? KeptWriting(PartitionWriter writer, List<TimeSpan> acknowledged, TimeSpan inFlight)
    {
        var stoppedUntilUndo = Standstills.Of(trial).All.Any(wait => wait.IsOf(writer) && wait.Undo.Requested == _to);
        if (acknowledged.Count > 0 && !stoppedUntilUndo)
        {
            return true;
        }

        var wroteBefore = writer.Acknowledged(TimeSpan.Zero, loss.First).Count > 0;
        return inFlight > WaitLimits.AtMost(trial, writer.Load) && wroteBefore ? false : null;
    }

    /// <summary>What did not work counts as stopped only if it had its chance.</summary>
    private static bool? Survived(bool worked, bool hadItsChance) => worked || hadItsChance ? worked : null;

    /// <summary>For how long each writer had a request with the cluster at a stretch, after its last acknowledgement.</summary>
    private Dictionary<PartitionWriter, TimeSpan> LongestInFlight(IEnumerable<PartitionWriter> writers)
    {
        var silences = writers.Select(writer => new Silence(writer, writer.Acknowledged(_from, _to).LastOrDefault(loss.Last), _to));
        return InFlight.Of(trial, [.. silences]).ToDictionary(silence => silence.Key.Writer, silence => silence.Value.Longest);
    }

    private List<PartitionWriter> WritersOf(PartitionName partition) => trial.Scenario.Load is { } load
        ? [.. PartitionWriter.Of(partition, load, Ledger.Of(trial.History)).Where(writer => !writer.WasAbsent(trial, _from, _to))]
        : [];

    private IReadOnlyList<int>? ReplicasOf(PartitionName partition) => _timeline.ReplicasAt(partition, loss.Requested.At);

    private bool WasFullyInSync(PartitionName partition) =>
        _timeline.StateAt(partition, loss.Requested.At) is { } before && _timeline.IsWhole(partition, before);
}
