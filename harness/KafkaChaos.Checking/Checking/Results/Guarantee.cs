using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Something that Kafka or ZooKeeper promises on conditions that a history can prove.</summary>
/// <param name="Promise">Completes "It broke its guarantee that ...".</param>
/// <param name="IsOfQuorum">Whether the voters give it, and not the brokers.</param>
/// <param name="Covers">Whether the clients asked for it, given what a check has found.</param>
internal sealed record Guarantee(string Promise, bool IsOfQuorum, Func<Trial, Fact?, bool> Covers)
{
    /// <summary>The beginning of every advice for a broken guarantee.</summary>
    public const string NoSetting = "No setting is at fault.";

    // Each check's failure breaks the first of its guarantees that covers it.
    private static readonly ILookup<string, Guarantee> ByCheck = new (string[] Checks, Guarantee Guarantee)[]
    {
        ([Lost.Property], OfBrokers("a record acknowledged with acks=all stays", (trial, _) => LostOnlyWithAcksAll(trial))),
        ([AnomalyIds.Moved, AnomalyIds.InconsistentOffsets],
            OfBrokers("a record acknowledged with acks=all keeps its offset", (trial, _) => UsesAcksAll(trial))),
        ([ReplicaAgreement.Property], OfBrokers("in-sync replicas have the same records")),
        ([AnomalyIds.Duplicated, AnomalyIds.Reordered],
            OfBrokers("idempotent writes happen once, and in order", (trial, _) => RetriesSafely(trial))),
        ([AnomalyIds.ConsumedLost, AnomalyIds.ConsumedMoved], OfBrokers("consumers get only committed records")),
        ([Atomicity.Property], OfBrokers("consumers see a transaction whole, and only if it committed")),
        ([CommittedOffsets.Property], OfBrokers("a committed offset stays")),
        ([Survival.Property], OfBrokers("acks=all needs min.insync.replicas", (_, fact) => WroteWithTooFew(fact))),
        ([Survival.Property], OfQuorum("a commit needs a majority") with { Covers = (_, fact) => CommittedWithTooFew(fact) }),
        ([ZnodeLoss.Property, MetadataLoss.Property], OfQuorum("an acknowledged write stays")),
        ([ZnodeAgreement.Property, Invariants.Property], OfQuorum("all voters commit the same writes")),
        ([StaleLeader.Property], OfQuorum("a leader without a majority steps down") with { Covers = OutlastedSyncLimit }),
        ([QuorumLeadership.Property], OfQuorum("an epoch has one leader")),
        ([LockSafety.Property], OfQuorum("sessions and conditional writes keep a lock safe")),
        ([SessionReads.Property], OfQuorum("a session never sees an older state")),
        ([Watches.Property], OfQuorum("a watch outlasts a reconnect")),
        ([ZnodeAcls.Property], OfQuorum("a znode keeps its ACL")),
    }.SelectMany(row => row.Checks, (row, check) => (Check: check, row.Guarantee))
        .ToLookup(row => row.Check, row => row.Guarantee);

    /// <summary>Gives a failed finding the broken guarantee as its cause, if the history proves its conditions.</summary>
    public static Finding Attribute(Trial trial, Finding finding)
    {
        var isOpen = finding is { Verdict: Verdict.Failed, ReasonCode: null };
        var broken = isOpen ? ByCheck[finding.Property].FirstOrDefault(known => known.Applies(trial, finding)) : null;
        if (broken?.ReasonIn(trial, finding.Fact) is not { } reason)
        {
            return finding;
        }

        // How a record went, such as by the election of a replica that was out of sync, belongs into a bug report.
        var isTraced = finding.Property == Lost.Property && trial.LossesOfLoad.AreAllByFaults;
        var cause = FactText.Sentences(isTraced ? finding.Cause : null, reason.Cause);
        return finding.For(reason with { Cause = cause, Gist = reason.Cause, Trail = TrailOf(trial, finding) });
    }

    // No step is at fault either, but a bug report needs the one that set the bug off.
    private static CauseTrail? TrailOf(Trial trial, Finding finding)
    {
        var step = finding.Fact switch
        {
            LostFact { Count: > 0 } lost => StepThatTook(trial, lost),
            InvariantsFact or ZnodeAgreementFact => WrongDigest.Reported(trial).FirstOrDefault()?.StepBehind(trial),
            _ => null,
        };
        return step is null ? null : new([step.Value], []);
    }

    /// <summary>The step that deposed the leader which had acknowledged the first of the lost records.</summary>
    private static int? StepThatTook(Trial trial, LostFact lost)
    {
        var (timeline, (log, _, record)) = (trial.Timeline, lost.Gone.First());
        var partition = timeline.PartitionOf(log.Topic, log.Partition);
        if (timeline.StateAt(partition, record.At) is not { Leader: >= 0 and var leader })
        {
            return null;
        }

        var deposed = timeline.StatesAfter(partition, record.At).FirstOrDefault(state => state.Leader != leader);
        return deposed is null ? null : new LossCauses(trial, timeline).StepThatDeposed(leader, deposed.At);
    }

    /// <summary>The release whose result says most about one that has broken a guarantee.</summary>
    /// <returns>Null if there is none to try. Nothing says that an older one is better.</returns>
    private static string? OtherRelease(Trial trial, Release broken, Fact? fact)
    {
        var topology = trial.Scenario.Topology;
        var own = ProjectVersion.Of(broken.Kind, broken.QualifiedVersion);
        var tested = Version.Parse(SupportedReleases.RowOf(broken, topology).Tested[^1]);
        var other = new Release(broken.Kind, $"{(tested > own ? tested : own)}");
        if (fact is not null && BugSighting.FitsBugOf(other, trial, fact))
        {
            return null;
        }

        return TeamImage.Of(topology, broken) is not null ? $"Apache's {other}" : tested > own ? $"{other}" : null;
    }

    private static Guarantee OfBrokers(string promise, Func<Trial, Fact?, bool>? covers = null) =>
        new(promise, IsOfQuorum: false, covers ?? ((_, _) => true));

    private static Guarantee OfQuorum(string promise) => new(promise, IsOfQuorum: true, (_, _) => true);

    private static bool UsesAcksAll(Trial trial) => trial.Scenario.Load?.Acks == Acks.All;

    // The check also fails if a scenario asks for a loss, and there is none.
    private static bool LostOnlyWithAcksAll(Trial trial) =>
        LostRecords.Proven(trial).Select(lost => trial.Scenario.Load!.AcksOf(lost.Session.Producer)).Distinct().ToList()
            is [Acks.All]
        && trial.Expect.Lost is not { Comparison: not Comparison.AtMost };

    // With several requests in flight, librdkafka itself can write a record twice.
    private static bool RetriesSafely(Trial trial) =>
        trial.Scenario.Expect is { Duplicated: null, Reordered: null }
        && trial.Scenario.Load!.Producers.All(producer =>
            producer is { Idempotence: true, Program: null } && ResentBatches.HasOneInFlight(producer));

    // The limit that failed is the scenario's, and may be shorter than what ZooKeeper promises.
    private static bool OutlastedSyncLimit(Trial trial, Fact? fact) =>
        !trial.Scenario.Topology.IsKRaft
        && fact is StaleLeaderFact { Longest: { } claim }
        && claim.Span.Length > 2 * trial.Settings.SyncLimit;

    private static bool WroteWithTooFew(Fact? fact) => Impossible(fact).OfType<WriterCell>().Any(cell => cell.LiveReplicas > 0);

    private static bool CommittedWithTooFew(Fact? fact) => Impossible(fact).OfType<QuorumCell>().Any();

    private static IEnumerable<SurvivalCell> Impossible(Fact? fact) =>
        fact?.Deciding<SurvivalCell>().Where(cell => cell is { Predicted: false, Survived: true }) ?? [];

    private bool Applies(Trial trial, Finding finding) =>
        (IsOfQuorum ? KeptData.ByVoters(trial) : KeptData.ByReplicas(trial)) && Covers(trial, finding.Fact);

    private Reason ReasonIn(Trial trial, Fact? fact)
    {
        var kind = IsOfQuorum && !trial.Scenario.Topology.IsKRaft ? NodeKind.ZooKeeper : NodeKind.Kafka;

        // The bug may be in a team's own build, and not in Apache's.
        var releases = trial.Scenario.NodeReleases.Where(release => release.Kind == kind).ToList();
        var builds =
            from release in releases
            select TeamImage.Of(trial.Scenario.Topology, release) is { } image ? $"{release} ({image.Name})" : $"{release}";
        var proof = IsOfQuorum
            ? "No step or setting let a voter lose committed data."
            : "An in-sync replica always kept its disk, and unclean elections were off.";
        var cause = $"{string.Join(" or ", builds)} broke its guarantee that {Promise}. {proof}";
        var newest = releases.MaxBy(release => ProjectVersion.Of(kind, release.QualifiedVersion))!;
        var remedy = OtherRelease(trial, newest, fact) is { } other
            ? $"{NoSetting} Try {other}, and report this with the run folder."
            : $"{NoSetting} Report this with the run folder.";
        return new(cause, remedy, ReasonCodes.GuaranteeBroken);
    }
}
