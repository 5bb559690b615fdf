namespace KafkaChaos.Runs;

/// <summary>Where a test's separate connection is.</summary>
/// <param name="Number">From 1, in the order in which they were opened.</param>
/// <param name="Bootstrap">Empty without brokers.</param>
/// <param name="ZooKeeper">Empty on KRaft.</param>
internal sealed record ConnectionAddresses(int Number, string Bootstrap, string ZooKeeper);
