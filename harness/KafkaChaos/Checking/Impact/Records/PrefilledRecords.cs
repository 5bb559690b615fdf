using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>What became of one partition's initial data. Its records have no events, so they are counted.</summary>
/// <param name="Log">Null unless its final read proves what is there.</param>
internal sealed record PrefilledRecords(TopicPrefilled Fill, PartitionName Partition, PartitionLog? Log)
{
    /// <summary>How many are proven to be gone.</summary>
    public long Lost => Log is null ? 0 : Math.Max(0, Fill.Records - (Log.End?.Prefilled ?? 0));

    public static IReadOnlyList<PrefilledRecords> Of(Trial trial) => RunAnalysis.PartOf(trial, run => (
        from fill in run.History.Of<TopicPrefilled>()
        from partition in Timeline.Of(run).Partitions
        where partition.Topic == fill.Topic
        let log = Ledger.Of(run.History).Log(partition)
        select new PrefilledRecords(fill, partition, log?.End is not null && FinalReads.Of(run).Proves(log) ? log : null)).ToList());
}
