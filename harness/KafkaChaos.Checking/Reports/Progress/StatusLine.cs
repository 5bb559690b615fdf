using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Where a run stands, in one line.</summary>
internal static class StatusLine
{
    /// <param name="story">The run until now.</param>
    /// <param name="perSecond">Acknowledgements a second, or quorum writes where there is no load.</param>
    /// <param name="hasPartitions">Whether it counts their leaders and replicas.</param>
    public static string Of(NotableChange story, double perSecond, bool hasPartitions = true)
    {
        var parts = new List<string>();
        if (story.Phase is Phase.WarmingUp or Phase.Load or Phase.Recovering)
        {
            parts.Add(FormattableString.Invariant($"{perSecond:0} {Unit(story)}/s"));
            parts.Add($"{Plurals.Count(Meter(story).Total)} {(story.Scenario.Load is null ? "written" : "acknowledged")}");
        }

        if (story.Phase is Phase.FinalRead)
        {
            parts.Add($"{Plurals.Count(story.Read, "record")} read");
        }

        // Nobody polls the nodes while a first run builds the agent's image, so "0 up" would be a guess.
        parts.Add(story is { Phase: null or Phase.StartingCluster, Nodes.Up: 0 }
            ? $"waiting for {Plurals.Count(story.Nodes.Members.Count, "node")}"
            : $"{story.Nodes.Up} of {story.Nodes.Members.Count} nodes up");
        if (hasPartitions && story.Partitions.Expected > 0 && story.Phase is Phase.WarmingUp or Phase.Load or Phase.Recovering)
        {
            var (led, inSync) = story.Partitions.CountLive();
            parts.Add($"{led} of {story.Partitions.Expected} partitions have a leader, {inSync} are fully in sync");
        }

        return string.Join(", ", parts);
    }

    /// <summary>What the run counts: acknowledged records, or quorum writes where there is no load.</summary>
    public static RateMeter Meter(NotableChange story) => story.Scenario.Load is null ? story.QuorumWrites : story.Acknowledged;

    private static string Unit(NotableChange story) => story.Scenario.Load is null ? "quorum writes" : "acks";
}
