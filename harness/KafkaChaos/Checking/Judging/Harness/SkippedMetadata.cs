using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Takes back what checks concluded from a metadata log of which some records could not be read.</summary>
internal static class SkippedMetadata
{
    // These read brokers, leaders, in-sync replicas or settings from that log. The checks of records don't.
    private static readonly string[] Affected =
    [
        "bite", "restarts", "metadata-loss", "controller", "leaders", "leaders-at-end", "double-leadership",
        "availability", "survival", "consumer-delay", "placement", "recovery", "alerts",
    ];

    private static readonly Reason Cause = new(
        "A skipped record may have changed a broker or a partition.",
        "Update KafkaChaos to a version that knows this release of Kafka.");

    public static Finding Doubt(Finding finding, History history)
    {
        var skipped = history.Of<MetadataRecordSkipped>().ToList();
        if (skipped.Count == 0 || !Affected.Contains(finding.Property))
        {
            return finding;
        }

        var forms = FindingText.List(skipped.Select(FormOf));
        var evidence = skipped.Select(record =>
            new Evidence(record.At, "metadata log", $"skipped a record of {FormOf(record)}") { On = [record] });
        return finding.For(Cause) with
        {
            Verdict = Verdict.Inconclusive,
            Statement = $"{finding.Statement} But KafkaChaos can't read some records of the metadata log: {forms}.",
            Evidence = [.. evidence, .. finding.Evidence],
        };
    }

    private static string FormOf(MetadataRecordSkipped record) => $"type {record.RecordType} version {record.Version}";
}
