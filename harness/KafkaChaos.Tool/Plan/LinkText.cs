using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>What a plan says of cut links, a paragraph for all that fare alike.</summary>
internal static class LinkText
{
    private const int MaxLinksNamed = 3;

    public static IEnumerable<string> Of(Plan plan) => plan.Links
        .GroupBy(link => link.Writable is { } writes ? $"{Outcome(link)} {writes.Reason}" : Outcome(link))
        .Select(alike => $"If {Subject([.. alike], plan.Links.Count)} is cut, {alike.Key}");

    private static string Subject(List<LinkLoss> links, int all)
    {
        if (links.Count == all && all > 1)
        {
            return "the link between any two sites";
        }

        var named = string.Join(", or ", links.Take(MaxLinksNamed).Select(link => $"{link.Sites[0]} and {link.Sites[1]}"));
        var more = links.Count > MaxLinksNamed ? $", or one of {links.Count - MaxLinksNamed} more," : "";
        return $"the link between sites {named}{more}";
    }

    private static string Outcome(LinkLoss link) => (link.Quorum.Answer, link.Writable) switch
    {
        (Answer.No, null) => "the quorum is lost.",
        (Answer.No, _) => "the quorum is lost, and writing stops.",
        (_, null) => "the quorum survives.",
        (_, { Answer: Answer.Yes }) => "the quorum survives, and writing resumes.",
        (_, { Answer: Answer.No }) => "the quorum survives, but some partitions stop.",
        (_, { Verdict: CutWrites.DependsOnLeader }) => $"the quorum survives, and writing {CutWrites.DependsOnLeader}.",
        _ => "the quorum survives, but some partitions may stop.",
    };
}
