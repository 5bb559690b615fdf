using KafkaChaos.Histories;
using static KafkaChaos.Checking.FindingText;

namespace KafkaChaos.Checking;

/// <summary>The data with which a topic started is still there. Its records have no events, so they are counted.</summary>
internal sealed class PrefillCheck : IChecker
{
    public const string Property = "prefill";

    public IEnumerable<Finding> Check(Trial trial) => trial.History.Of<TopicPrefilled>().Select(fill => Judge(trial, fill));

    /// <summary>The sentence that a result begins with; null if no such record is proven to be gone.</summary>
    public static string? Headline(Trial trial) =>
        trial.History.Of<TopicPrefilled>().Sum(fill => Missing(fill, ProvenReads(trial, fill))) is > 0 and var missing
            ? $"The cluster lost {Count(missing, "prefilled record")}."
            : null;

    private static Finding Judge(Trial trial, TopicPrefilled fill)
    {
        var partitions = trial.Scenario.Topology.Topics.First(topic => topic.Name == fill.Topic).Partitions;
        var records = partitions * fill.Records;
        var reads = ProvenReads(trial, fill);
        var transfer = new DataTransfer(fill.Topic, new Span(fill.Began, fill.At), records * fill.RecordBytes);
        var filled = $"{fill.Topic} was filled with {transfer}.";
        if (Missing(fill, reads) is > 0 and var missing)
        {
            var stated = trial.Scenario.Expect.Lost;
            var isAllowed = stated is null ? WipedRecords.Of(trial) is not null : stated.Allows(missing);
            var statement = $"{fill.Topic} lost {Count(missing)} of its {Count(records)} prefilled records.";
            var evidence =
                from read in reads
                let text = $"{read.Topic}/{read.Partition} has {read.Prefilled ?? 0}"
                select new Evidence(read.At, "final read", text) { On = [read] };
            return Found(isAllowed ? Verdict.Passed : Verdict.Failed, Property, statement, evidence: evidence)
                .WhereFailed(() => LossReasons.OfLost(trial).Reason);
        }

        return reads.Count == partitions
            ? Passed(Property, $"{filled} The final read found all of it.", transfer.Figures("fill"))
            : Inconclusive(Property, $"{filled} The final read could not count all of it.").For(RunCauses.OfFinalRead(trial));
    }

    private static long Missing(TopicPrefilled fill, List<ReadEnded> reads) =>
        reads.Sum(read => Math.Max(0, fill.Records - (read.Prefilled ?? 0)));

    private static List<ReadEnded> ProvenReads(Trial trial, TopicPrefilled fill) =>
    [
        .. Ledger.Of(trial.History).Logs.Where(log => log.Topic == fill.Topic && FinalReads.Of(trial).Proves(log))
            .Select(log => log.End)
            .OfType<ReadEnded>(),
    ];
}
