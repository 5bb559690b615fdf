namespace KafkaChaos.Clusters;

/// <summary>What the kernel says of a fault.</summary>
/// <param name="Holds">Whether it is in force.</param>
/// <param name="Seen">What was read, as a clause.</param>
internal sealed record FaultReading(bool Holds, string Seen);

/// <summary>An <see cref="IOneInstant"/> that can ask the kernel whether a node is still frozen.</summary>
internal interface IFreezerProbe
{
    Task<FaultReading> CheckFrozenAsync(INode node, CancellationToken cancellationToken);
}

/// <summary>An <see cref="INetworkRules"/> that can ask the kernel whether a node still has the rules of a step.</summary>
internal interface INetworkProbe
{
    Task<FaultReading> CheckRulesAsync(INode node, NetworkRuleSet rules, CancellationToken cancellationToken);
}

/// <summary>An <see cref="IDisks"/> that can ask the kernel whether a disk is still full or held.</summary>
internal interface IDiskProbe
{
    Task<FaultReading> CheckFullAsync(INode node, CancellationToken cancellationToken);

    Task<FaultReading> CheckHeldAsync(INode node, DiskHold hold, CancellationToken cancellationToken);
}
