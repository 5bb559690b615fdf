namespace KafkaChaos.Model;

/// <summary>The topics that KafkaChaos adds to a cluster, and needs until the end of a run.</summary>
internal static class OwnTopics
{
    /// <summary>KRaft's quorum probe changes its settings.</summary>
    public const string Probe = "kafkachaos-probe";

    public static IEnumerable<string> Of(Topology topology) =>
        topology.Topics.Where(SessionLoad.Owns).Select(topic => topic.Name).Append(Probe);
}
