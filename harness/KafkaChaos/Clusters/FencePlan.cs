namespace KafkaChaos.Clusters;

/// <summary>What another process must know to keep packets for a run's addresses on the machine.</summary>
/// <param name="Run">The run's id.</param>
/// <param name="Subnet">Of its nodes, such as <c>10.200.7.0/24</c>.</param>
/// <param name="Image">One that the engine has, with the tools for networks.</param>
internal sealed record FencePlan(string Run, string Subnet, string Image);
