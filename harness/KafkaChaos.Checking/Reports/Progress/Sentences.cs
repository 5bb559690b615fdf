using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>The notable changes of a run in words, one sentence each.</summary>
internal sealed class Sentences(NotableChange story)
{
    private const int MaxSeenLength = 160;

    // What each wait had seen when it was last told.
    private readonly Dictionary<(TimeSpan From, string Condition), string> _waits = [];
    private readonly Dictionary<string, MemberMode> _modes = [];
    private readonly Dictionary<int, bool> _registered = [];
    private readonly HashSet<int> _toldSteps = [];
    private int? _lastController;
    private readonly HashSet<string> _controllers = [.. story.Scenario.Topology.Controllers.Select(node => node.Name)];
    private bool _whole;
    private string? _lastFailure;

    /// <summary>What is told of an event only where the boards do not show it yet.</summary>
    public IEnumerable<Told> Before(HistoryEvent one)
    {
        if (one is NodeProcess process && IsNews(process) && !story.Steps.IsBeingKilled(process.Node))
        {
            yield return new(one.At, process.Change == ProcessChange.Exited
                ? $"{process.Node} exited ({SafeText.Line(process.Detail)})"
                : $"{process.Node} runs again");
        }
    }

    /// <summary>What is told of an event once the boards show it.</summary>
    public IEnumerable<Told> After(HistoryEvent one) => one switch
    {
        PhaseBegan phase => [new(one.At, OfPhase(phase.Phase))],
        // What somebody else does to nodes, their own changes tell.
        FaultRequested or FaultApplied when story.Scenario is { Topology.Exists: true, Steps.Count: 0 } => [],
        FaultRequested requested => [OfRequest(requested)],
        RateChanged { Step: var step } =>
            [new(one.At, $"step {step + 1} of {story.Steps.Steps.Count}: {StepWords.Of(story.Steps.Steps[step])}")],
        LeadersElected election => [new(election.Sent, OfElection(election))],
        TopicPrefilled fill => [new(one.At, $"{fill.Topic} is prefilled")],
        NodeLeftDown exited => [new(one.At, $"{exited.Node} stays down, because there is no supervisor")],
        RoundUndone round => [new(one.At, $"step {round.Step + 1} has missed its moment, so its round is undone")],
        StartDeferred { Asked: true } => [],
        StartDeferred start => [new(one.At, $"{start.Node} can't get ready yet: {SafeText.Line(start.Reason)}")],
        StartGivenUp start => [new(one.At, $"{start.Node} did not get ready, and the run goes on without it")],
        VoterErased erased => [new(one.At, $"the old metadata of {erased.Node} is erased")],
        QuorumSplit split => [new(one.At, $"split brain: {split.Former} and {split.Rebuilt} both accept writes")],
        StartRefused { KeptRunning: true, Error: { } error } refused =>
            [new(one.At, $"{refused.Node} can't join its quorum ({SafeText.Line(error)})")],
        StartRefused refused => [new(one.At, $"{refused.Node} refuses to start ({SafeText.Line(refused.Error ?? $"exit code {refused.ExitCode}")})")],
        FaultApplied applied when applied.Fault.StartsProcesses() && story.Nodes.HasRefused(applied.Node) => [],
        FaultApplied applied => [OfEffect(applied)],
        FaultFailed failed => [OfFailure(failed)],
        MemberRole role => OfRole(role),
        BrokerRegistration registration => OfRegistration(registration),
        ControllerSeen controller => OfController(controller),
        MetadataMoved moved => [new(one.At, $"Kafka now keeps its metadata in {(moved.Mode == MetadataMode.KRaft ? "its controllers" : "ZooKeeper")}")],
        MigrationEnded => [new(one.At, "the migration is over, and Kafka no longer uses ZooKeeper")],
        BrokerHung hung => [new(one.At, $"{hung.Node} has changed no ISR since KRaft took over, a known defect of Kafka")],
        BrokerDrained drained => [new(one.At, $"{drained.Node} has left, and has no replica")],
        PartitionState or ReplicaAssignment => OfPartitions(one.At),
        StillWaiting wait => OfWait(wait),
        WaitTimedOut { Aborted: false } wait => [new(one.At, $"timeout: {SafeText.Line(wait.Reason)}")],
        RunEnded ended => [new(one.At, OfEnd(ended))],
        LeftoverAudit audit => [new(one.At, OfAudit(audit))],
        _ => ServiceWords.Of(one) is { } text ? [new(one.At, text)] : [],
    };

    /// <summary>Whether only a verbose log tells of it. Ask once for each event.</summary>
    /// <remarks>
    /// These follow from the steps, as do the parts of a step, such as each stop and start of a rolling restart.
    /// But when somebody else changes the cluster, the changes of its nodes are all that there is to tell.
    /// </remarks>
    public bool IsDetail(HistoryEvent recorded) => recorded switch
    {
        FaultApplied or ControllerSeen or PartitionState or ReplicaAssignment or StillWaiting or StartDeferred => true,
        FaultRequested { Step: >= 0 } request => !_toldSteps.Add(request.Step),
        MemberRole or BrokerRegistration or NodeProcess { Change: ProcessChange.Started } =>
            story.Scenario is not { Topology.Exists: true, Steps.Count: 0 },
        _ => false,
    };

    private bool IsNews(NodeProcess process) => story.Nodes.Runs(process.Node) == (process.Change == ProcessChange.Exited);

    private string OfPhase(Phase phase)
    {
        var topology = story.Scenario.Topology.AtLaunch;
        var members = Plurals.Count(topology.Members.Count(), topology.IsKRaft ? "controller" : "ZooKeeper node");
        var brokers = Plurals.Count(topology.Brokers.Count(), "broker");
        var zones = topology.Zones.Select(zone => zone.Name).Intersect(topology.Nodes.Select(node => node.Zone)).ToList();
        var detail = phase switch
        {
            Phase.StartingCluster =>
                $": {members}, {brokers} in {Plurals.Noun(zones.Count, "zone")} {PlaceNames.List(zones)}",
            Phase.WarmingUp when story.Scenario.Load is not null => " until every producer writes and the cluster has settled",
            Phase.Load when story.Scenario.Load is { } load && double.IsInfinity(load.Rate) => ": as fast as possible",
            Phase.Load when story.Scenario.Load is { } load => FormattableString.Invariant($": {load.Rate:0.##} records per second"),
            _ => "",
        };
        return StepWords.Of(phase) + detail;
    }

    private Told OfRequest(FaultRequested requested)
    {
        var step = requested.Step < 0 ? "undo" : $"step {requested.Step + 1} of {story.Steps.Steps.Count}";
        var what = $"{step}: {StepWords.Of(requested.Fault)}";
        var because = requested.Fault.ChangesMembers() ? "" : $" ({SafeText.Line(requested.Because)})";
        return new(requested.At, $"{what} {string.Join(", ", requested.Nodes)}{because}")
        {
            Brief = $"{what} {Names.Some(requested.Nodes)}",
        };
    }

    private string OfElection(LeadersElected election) =>
        $"step {election.Step + 1} of {story.Steps.Steps.Count}: {StepWords.Of(Fault.ElectLeaders)} "
        + $"({Plurals.Count(election.Elected, "partition")} moved, internal topics included)";

    // Only the proof says whether a node is ready, because another fault may keep it from that.
    private Told OfEffect(FaultApplied applied)
    {
        var (kind, proof) = (FaultKind.Of(applied.Fault), SafeText.Line(applied.Proof));
        if (applied.Fault.ChangesMembers())
        {
            return new(applied.Effect, $"{applied.Node} {kind.Done} ({proof})");
        }

        // A fault has the time of its request. What takes a while is told when it ends, in words that say so.
        return kind.Lasts && !kind.ShutsDown
            ? new(story.Faults.EntryOf(applied).Requested, $"{applied.Node} {kind.Done} ({proof})")
            : new(applied.At, $"{kind.Noun} of {applied.Node} is done ({proof})");
    }

    private IEnumerable<Told> OfRole(MemberRole role)
    {
        var before = _modes.TryGetValue(role.Node, out var mode) ? mode : MemberMode.Silent;
        _modes[role.Node] = role.Mode;
        if (role.Mode == MemberMode.Leader)
        {
            yield return new(role.At, $"{role.Node} leads {(_controllers.Contains(role.Node) ? "the controllers" : "ZooKeeper")}{(role.Epoch is { } epoch ? $" (epoch {epoch})" : "")}");
        }
        else if (Serves(before) && !Serves(role.Mode) && story.Nodes.Runs(role.Node) && !story.Steps.IsBeingKilled(role.Node))
        {
            yield return new(role.At, $"{role.Node} {WhyNotServing(role)}");
        }
    }

    // Only its leader can confirm that a controller follows, and a sound leader may be cut off from clients.
    private string WhyNotServing(MemberRole role) =>
        role.Mode == MemberMode.Silent ? "doesn't answer"
        : _controllers.Contains(role.Node) ? "follows no leader that answers"
        : "stopped serving, because of an election or a lost quorum";

    private IEnumerable<Told> OfRegistration(BrokerRegistration registration)
    {
        var before = _registered.GetValueOrDefault(registration.Broker);
        _registered[registration.Broker] = registration.Registered;
        var name = story.Nodes.NameOf(registration.Broker);
        if (registration.Registered != before)
        {
            yield return new(registration.At, registration.Registered ? $"{name} is registered" : $"{name} is no longer registered");
        }
    }

    private IEnumerable<Told> OfController(ControllerSeen seen)
    {
        var before = _lastController;
        _lastController = seen.Broker ?? before;
        if (seen.Broker is { } broker)
        {
            var name = story.Nodes.NameOf(broker);
            yield return new(seen.At, before is null || before == broker
                ? $"{name} is the controller (epoch {seen.Epoch})"
                : $"the controller moved from {story.Nodes.NameOf(before.Value)} to {name} (epoch {seen.Epoch})");
        }
        else if (before is not null)
        {
            yield return new(seen.At, "there is no controller");
        }
    }

    private IEnumerable<Told> OfPartitions(TimeSpan at)
    {
        var (whole, expected) = (story.Partitions.Whole, story.Partitions.Expected);
        if (whole == expected != _whole)
        {
            _whole = !_whole;
            yield return new(at, _whole ? $"all replicas of {Plurals.Count(expected, "partition")} are in sync" : $"replicas fell out of sync: {whole} of {expected} partitions are fully in sync");
        }
    }

    private IEnumerable<Told> OfWait(StillWaiting wait)
    {
        var seen = wait.Seen.Length > MaxSeenLength ? $"{wait.Seen[..MaxSeenLength]}..." : wait.Seen;
        if (_waits.GetValueOrDefault((wait.From, wait.Condition)) != seen)
        {
            _waits[(wait.From, wait.Condition)] = seen;
            var text = $"waiting up to {Durations.WholeSeconds(wait.Timeout)} for {wait.Condition}; last seen: {seen}";
            yield return new(wait.At, SafeText.Line(text));
        }
    }

    private string OfEnd(RunEnded ended)
    {
        // The whole reason, with the logs that it may carry, is the end of the program's own message.
        var reason = ended.Reason is { } text ? $": {SafeText.Line(text.ReplaceLineEndings("\n").Split('\n')[0])}" : "";
        return ended.How switch
        {
            RunEnd.Completed when ended.Reason is not null && !story.Scenario.Topology.Exists => $"steps were left out{reason}",
            RunEnd.Completed when story.Faults.Skipped.Count > 0 => "every round was taken or undone",
            RunEnd.Completed => $"{(story.Scenario.Topology.Exists ? "all was read" : "every step was taken")}{reason}",
            RunEnd.Cancelled => $"CANCELLED{reason}",
            RunEnd.Disturbed => $"DISTURBED{reason}",
            _ => $"ABORTED{reason}",
        };
    }

    private string OfAudit(LeftoverAudit audit) => audit switch
    {
        { Items.Count: 0 } when story.Scenario.Topology.Exists => "KafkaChaos removed its topic",
        { Items.Count: 0 } => "the run left nothing on the machine",
        { Kept: true } => "the cluster is kept",
        _ => $"LEFT BEHIND: {SafeText.Line(string.Join(", ", audit.Items))}",
    };

    private static bool Serves(MemberMode mode) => mode is not (MemberMode.NotServing or MemberMode.Silent);

    // One node's refusal fails the step on all of its nodes. The result has the whole reason.
    private Told OfFailure(FaultFailed failed)
    {
        const int MaxLength = 400;
        var shortened = failed.Reason.Length > MaxLength ? $"{failed.Reason[..MaxLength]}..." : failed.Reason;
        var reason = failed.Reason == _lastFailure ? " for the same reason" : $": {SafeText.Line(shortened)}";
        _lastFailure = failed.Reason;
        return new(failed.At, $"{FaultKind.Of(failed.Fault).Noun} of {failed.Node} FAILED{reason}");
    }
}
