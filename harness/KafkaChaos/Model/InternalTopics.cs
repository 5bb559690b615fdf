namespace KafkaChaos.Model;

/// <summary>The topics that Kafka creates when a client first needs them. Their leaders are the coordinators.</summary>
internal static class InternalTopics
{
    public const string Offsets = "__consumer_offsets";
    public const string Transactions = "__transaction_state";

    public static IReadOnlyList<string> Names { get; } = [Offsets, Transactions];

    public static bool Contains(string topic) => topic is Offsets or Transactions;

    /// <summary>Those that a run records. In a cluster that somebody else runs, they are not the run's to judge.</summary>
    public static IReadOnlyList<string> ObservedIn(Topology topology) => topology.Exists ? [] : Names;
}
