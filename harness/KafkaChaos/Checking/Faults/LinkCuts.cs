using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>Which nodes could not reach each other at a moment, by partial network partitions.</summary>
internal sealed class LinkCuts
{
    private readonly List<(FaultRequested Request, FaultApplied Applied, TimeSpan? Healed)> _rules;

    public LinkCuts(History history)
    {
        var applied = history.Of<FaultApplied>().ToList();
        _rules =
        [
            .. from request in history.Of<FaultRequested>()
               where request.Others is not null
               from rule in applied
               where rule.Step == request.Step && rule.Fault == request.Fault
               select (request, rule, NetworkFaultSpans.HealedAt(rule, applied)),
        ];
    }

    /// <summary>Whether a step cut links, and dropped a packet on one of them. Not every two nodes talk.</summary>
    public bool DroppedPackets(int step) => _rules.Exists(rule => rule.Request.Step == step && rule.Applied.Packets > 0);

    /// <returns>The first step that kept two nodes apart at a moment; null if none did.</returns>
    public FaultRequested? Between(string one, string other, TimeSpan at) => _rules
        .Where(rule => rule.Applied.Effect <= at && !(rule.Healed <= at))
        .Where(
            rule => Blocks(rule.Request, rule.Applied.Node, one, other) || Blocks(rule.Request, rule.Applied.Node, other, one))
        .Select(rule => rule.Request)
        .FirstOrDefault();

    private static bool Blocks(FaultRequested request, string ruleHolder, string node, string other) =>
        node == ruleHolder && other != node && request.Others!.Contains(other);
}
