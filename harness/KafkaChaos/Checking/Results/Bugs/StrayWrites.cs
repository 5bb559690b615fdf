using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Finds ZOOKEEPER-4712: a follower's log has writes that its memory lacks, and a replay brings them out.</summary>
/// <remarks>
/// A follower that loses its leader doesn't wait for the thread that writes its log. It votes with what was on disk
/// at that moment, and the thread adds the rest afterward. No leader knows of those writes, so none truncates them.
/// Here, a <i>carrier</i> is a server that has replayed such a log.
/// </remarks>
internal sealed class StrayWrites(Trial trial)
{
    private readonly Timeline _timeline = Timeline.Of(trial);

    /// <returns>Null unless this bug explains every report and every difference of the run, and nothing was lost.</returns>
    public BugSighting? Explain(Fact fact)
    {
        if (fact is not (InvariantsFact or ZnodeAgreementFact) || HasLostWrites())
        {
            return null;
        }

        var reports = Invariants.Check(trial).SelectMany(found => found.Reports).ToList();
        var carriers = reports.Count > 0 ? CarriersByDigest() : CarriersWithoutDigest();

        // A carrier that leads gives everybody its digests, and its tree to those that need a snapshot.
        var spread = LeaderTerm.All(_timeline)
            .Where(term => carriers.Exists(carrier => carrier.Node == term.Node && carrier.Replayed <= term.At))
            .Min(term => (TimeSpan?)term.At);
        var names = carriers.ConvertAll(carrier => carrier.Node);
        var explainsReports = reports.TrueForAll(report => report.Sign == LogSign.DigestMismatch
            && (names.Contains(report.Node) || report.At >= spread - Timeline.ClockTolerance));
        var agreement = ZnodeAgreement.Check(trial).FirstOrDefault(found => found.Verdict == Verdict.Failed);
        var explainsTrees = agreement is null
            || (KeptData.ByVoters(trial) && agreement.Compared.Differences.Count(IsStray) == agreement.Compared.Differing);
        if (carriers.Count == 0 || !explainsReports || !explainsTrees)
        {
            return null;
        }

        var deviant = carriers.Find(carrier => agreement?.DeviantNodes.Contains(carrier.Node) == true);
        return SightingOf(deviant ?? carriers[0]);

        bool IsStray(ZnodeDifference difference)
        {
            var holders = difference.Copies.Keys.ToList();
            var lacking = agreement.ReadNodes.Except(holders).ToList();

            // A server that lacks what most have may as well have lost it, unless its digests were right.
            var isExtra = holders.Count < lacking.Count || (reports.Count > 0 && !lacking.Exists(names.Contains));
            return lacking.Count > 0
                && isExtra
                && holders.Exists(names.Contains)
                && (spread is not null || holders.TrueForAll(names.Contains));
        }
    }

    private bool HasLostWrites() => ZnodeLoss.Check(trial).Any(found => found.Verdict == Verdict.Failed);

    /// <summary>The servers whose first wrong digest is in their own log, just where they had lost a leader.</summary>
    private List<Carrier> CarriersByDigest() =>
    [
        .. from digest in WrongDigest.Reported(trial).DistinctBy(digest => digest.Node)
           where digest.IsOfReplay(_timeline)
           let loss = LossesOf(digest.Node).FirstOrDefault(loss => loss.At < digest.Line.At && IsAt(loss, digest))
           where loss is not null
           select new Carrier(loss, digest.Line.At),
    ];

    /// <summary>Of a release that has no digests, the servers that were started again after they had lost a leader.</summary>
    private List<Carrier> CarriersWithoutDigest() =>
    [
        .. from server in trial.Scenario.Topology.Ensemble
           from loss in LossesOf(server.Name).Take(1)
           let start = trial.History.StartsOf(server.Name).FirstOrDefault(start => start.At > loss.At)
           where start is not null && !VersionRule.TreeDigest.Holds(NodeSoftware.VersionAt(trial, server.Name, _timeline.End))
           select new Carrier(loss, start.At),
    ];

    // The next write after the stray ones fails. That is a new leader's first, or a stray one that it has sent again.
    // Only a follower's epoch shows that an epoch in between had writes.
    private bool IsAt(LeaderLoss loss, WrongDigest digest) => digest.BeginsEpoch
        ? loss.Epoch < digest.Epoch && !_timeline.Roles.Any(role =>
            role.Mode != MemberMode.Leader && role.Epoch > loss.Epoch && role.Epoch < digest.Epoch)
        : loss.Epoch == digest.Epoch;

    /// <summary>Each time that a server stopped following while it was writing to its log.</summary>
    private IEnumerable<LeaderLoss> LossesOf(string node)
    {
        var roles = RolesOf(node);
        foreach (var (before, after) in roles.Zip(roles.Skip(1)))
        {
            if (before is not { Mode: MemberMode.Follower or MemberMode.Observer, Epoch: { } epoch }
                || after.Mode != MemberMode.NotServing)
            {
                continue;
            }

            var back = roles.Find(role => role.At > after.At && role.Mode is not (MemberMode.NotServing or MemberMode.Silent));
            var election = new Span(after.Since, back?.At ?? _timeline.End);
            var hold = NodeFaults.Of(trial).On(node, after.Since).LastOrDefault(fault => fault.Kind.HoldsDisks);
            if ((hold is not null && CouldFinishWriting(hold, election)) || WriterCrashed(node, election))
            {
                yield return new(node, epoch, after.At, hold?.Step);
            }
        }
    }

    // A write that still waits for the disk ends with its process.
    private bool CouldFinishWriting(NodeFault hold, Span election) =>
        !_timeline.Exits.Any(exit => exit.Node == hold.Node && election.Contains(exit.At) && hold.Span.Contains(exit.At));

    // From 3.7 on, the thread crashes when it acknowledges its last writes to the leader that is gone.
    private bool WriterCrashed(string node, Span election) => trial.History.Of<LogLine>().Any(line =>
        line.Node == node
        && line.Sign == LogSign.NodeError
        && election.Contains(line.At)
        && line.Text.StartsWith("java.lang.NullPointerException", StringComparison.Ordinal));

    private List<MemberRole> RolesOf(string node) => [.. _timeline.Roles.Where(role => role.Node == node)];

    private BugSighting SightingOf(Carrier carrier)
    {
        var loss = carrier.Loss;
        var term = LeaderTerm.All(_timeline).Where(other => other.At < loss.At).MaxBy(other => other.At);
        var step = term is null ? null : WrongDigest.LastStepOn(trial, [term.Node, loss.Node], term.At, loss.At);
        var when = step is null ? "it had lost its leader" : $"step {step + 1} had taken its leader";
        var how = $"{loss.Node} went on logging writes after {when}, and replayed that wrong log later.";
        return new(loss.Node, loss.At, how, [.. new[] { step, loss.DiskStep }.OfType<int>().Distinct()]);
    }

    /// <param name="Node">The follower.</param>
    /// <param name="Epoch">That of its last transaction.</param>
    /// <param name="At">When it was seen to have stopped serving.</param>
    /// <param name="DiskStep">The index of the step that held up its disk; null if none did.</param>
    private sealed record LeaderLoss(string Node, long Epoch, TimeSpan At, int? DiskStep);

    private sealed record Carrier(LeaderLoss Loss, TimeSpan Replayed)
    {
        public string Node => Loss.Node;
    }
}
