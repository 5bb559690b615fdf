namespace KafkaChaos.Checking;

/// <summary>Lists every check. Its row stands with its words, beside its rule.</summary>
internal static class CheckCatalog
{
    /// <summary>In the order of a verdict, in which the first doubt explains the later ones.</summary>
    public static IReadOnlyList<Property> Rows() =>
    [
        CompletedWords.Row, BiteWords.Row, MomentsWords.Row, ConnectionCutsWords.Row, TrackedProducersWords.Row,
        DamagedStartsWords.Row, RestartsWords.Row, UnexpectedExitsWords.Row, CapacityWords.Row, HarnessWords.Row,
        SoftwareWords.Row, DistancesWords.Row, ProducerWords.Row, FailedSendsWords.Row, ConsumerActivityWords.Row,
        RecordingWords.Row, ServiceWorkWords.Row, ServiceRiskWords.Row, ServiceLossWords.Row, ServiceProgressWords.Row,
        ServiceDuplicatesWords.Row, ServiceCommitsWords.Row, ServiceExitsWords.Row, ServiceAnswersWords.Row,
        QuorumWords.Row, QuorumWindowsWords.Row, QuorumLeadershipWords.Row, SplitBrainWords.Row, RebuildWords.Row,
        ElectionCountWords.Row, HealthWords.StaleLeaderRow, ZnodeLossWords.Row, ZnodeAgreementWords.Row, LockWords.Row,
        ReleaseLoadWords.WatchesRow, ReleaseLoadWords.ZnodeAclsRow, SessionReadsWords.Row, MetadataLossWords.Row,
        InvariantsWords.Row, CatchUpsWords.Row,
        ControllerWords.Row, LeadersWords.Row, LeadersAtEndWords.Row, DoubleLeadershipWords.Row,
        AvailabilityWords.Row, HealthWords.FalseHealthRow, SurvivalWords.Row, TeamClientWords.Row, LatencyWords.Row,
        LostWords.Row, TrackedRecordsWords.Row, LostOnDiskWords.Row, ReplicaAgreementWords.Row, UnseenWords.Row,
        AnomalyWords.MovedRow, AnomalyWords.DuplicatedRow, AnomalyWords.ReorderedRow,
        AnomalyWords.InconsistentOffsetsRow, AnomalyWords.AbortedReadRow, AnomalyWords.PhantomRow, AtomicityWords.Row,
        ReleaseLoadWords.CommittedOffsetsRow, UnknownWords.Row, AnomalyWords.ConsumedLostRow, ConsumerDelayWords.Row,
        IntakeWords.GapRow, IntakeWords.ReadAgainRow, UndeliveredWords.Row, AnomalyWords.PollSkipRow,
        AnomalyWords.BackwardReadRow, AnomalyWords.ConsumedReorderedRow, AnomalyWords.ConsumedMovedRow,
        AnomalyWords.ConsumedAbortedRow, AnomalyWords.ConsumedPhantomRow, TopicAvailabilityWords.Row,
        TopicOffsetsWords.Row, PlacementWords.Row, RecoveryWords.Row, PrefillWords.Row, DataRecoveryWords.Row,
        UpgradeComparisonWords.Row, EverydayWorkWords.Row, AlertReactionsWords.Row, LeftoversWords.Row,
    ];
}
