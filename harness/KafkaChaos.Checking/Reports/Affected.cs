using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>Names the topics and clients that a summary only counts. A stored verdict has all that this needs.</summary>
internal static class Affected
{
    /// <param name="judgement">Has the loss.</param>
    /// <param name="told">What the reader has already.</param>
    /// <returns>Null if nothing was lost, or each of its topics is named.</returns>
    public static string? ByLoss(Judgement judgement, string told) =>
        LostTopics(judgement) is var topics && topics.Exists(topic => !Brevity.Has(told, topic))
            ? $"Lost from {Names.Some(topics)}."
            : null;

    /// <returns>Null if no check failed for a topic or a client, and none had an outage.</returns>
    public static string? TopicsAndClients(Judgement judgement)
    {
        var failed = judgement.Findings.Where(finding => finding.Verdict == Verdict.Failed).ToList();
        var outages = (judgement.Impact?.Stalls ?? []).Where(stall => stall is { IsDamage: true, Partition: not null }).ToList();
        var partitions = failed.SelectMany(finding => finding.Partitions ?? []).Concat(outages.Select(stall => stall.Partition!));
        var lost = LostTopics(judgement);
        var clients = failed.SelectMany(finding => finding.Clients ?? []).Concat(outages.Select(stall => stall.Client));
        var text = FactText.Sentences(
            ByLoss(judgement, ""),
            Listed(lost.Count == 0 ? "Topic" : "Other topic", TopicsOf(partitions).Except(lost)),
            Listed("Client", clients));
        return text.Length == 0 ? null : text;
    }

    private static List<string> LostTopics(Judgement judgement) =>
        TopicsOf(judgement.Findings.Where(finding => finding.Property == Lost.Property).SelectMany(lost => lost.Partitions ?? []));

    private static List<string> TopicsOf(IEnumerable<string> partitions) =>
        [.. partitions.Select(partition => partition.Split('/')[0]).Distinct()];

    private static string? Listed(string noun, IEnumerable<string> names) => names.Distinct().ToList() is [_, ..] all
        ? $"{Plurals.Noun(all.Count, noun)}: {Names.Some(all)}."
        : null;
}
