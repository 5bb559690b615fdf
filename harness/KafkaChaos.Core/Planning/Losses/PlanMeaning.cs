using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What the rows mean in plain words: the answer, what each site's loss does, and the advice.</summary>
internal static class PlanMeaning
{
    /// <param name="topology">What is planned.</param>
    /// <param name="answer">The plan's.</param>
    /// <param name="domains">The loss of each.</param>
    /// <param name="advice">The rules for the topology.</param>
    /// <param name="target">What to aim for.</param>
    public static IReadOnlyList<string> Of(
        Topology topology, IReadOnlyList<string> answer, IReadOnlyList<PlanRow> domains, PlanChanges advice, TargetLayout target) =>
        domains.Count == 0 ? [] :
        [
            string.Join(" ", answer),
            .. domains.Select(Paragraph),
            .. target.Steps.Where(step => step.Why is not null).Select(step => $"{step.Remedy} {step.Why}"),
            .. new[] { advice.Witness, CanFlushHelp(topology) ? advice.Flush : null }.OfType<string>(),
        ];

    private static bool CanFlushHelp(Topology topology) =>
        topology.Topics.Count > 0 && new VolatileData(topology).Kinds.Count == 0;

    private static string Paragraph(PlanRow row)
    {
        var parts = new List<string>();
        if (row.Quorum is { } quorum)
        {
            parts.Add($"{quorum.Answer switch
            {
                Answer.Yes => "The quorum survives",
                Answer.Conditional => "The quorum depends on the oracle",
                _ => "The quorum is lost, so no leader is elected until it is back",
            }}: {quorum.Reason.TrimEnd('.')}");
        }

        parts.AddRange(row.Topics.Select(topic => $"{Names.Some(topic.Topics)} {LossEffect.Access(topic) ?? "can be read and written"}"));
        if (row is { Groups: { Answer: not Answer.Yes } groups, Topics.Count: > 0 })
        {
            parts.Add(groups.Answer == Answer.No ? "Consumer groups stop" : "Consumer groups may stop");
        }

        if (row is { Transactions: { Answer: not Answer.Yes } transactions, Topics.Count: > 0 })
        {
            parts.Add(transactions.Answer == Answer.No ? "No transaction can end" : "Transactions may be unable to end");
        }

        return $"Loss of {row.Name}. {string.Join(" ", parts.Concat(row.Topics.Select(topic => Records(topic, row.Topics.Count > 1))).Select(part => $"{part}."))}";
    }

    private static string Records(TopicCells topic, bool named)
    {
        var records = $"acknowledged records{(named ? $" of {Names.Some(topic.Topics)}" : "")}";
        return (topic.LostByKill.Answer, topic.LostByPowerLoss.Answer) switch
        {
            (Answer.No, Answer.No) => $"No {records} are lost",
            (Answer.No, Answer.Yes) => $"A power loss takes {records}, a kill takes none",
            (Answer.No, _) => $"A power loss may take {records}, a kill takes none",
            _ => $"A kill can be enough to lose {records}",
        };
    }
}
