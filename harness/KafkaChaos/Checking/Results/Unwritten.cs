using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>The topics that no producer of a run writes to: of their records a verdict says nothing, and has to say so.</summary>
internal static class Unwritten
{
    /// <returns>A sentence; none where every topic is written to.</returns>
    public static IReadOnlyList<string> Of(Scenario scenario)
    {
        var topics = scenario.Topology.Topics.Select(topic => topic.Name)
            .Except(scenario.Service?.Topics ?? [])
            .Where(topic => scenario.Load?.Producers.Any(producer => producer.Writes(topic)) != true)
            .ToList();
        return topics.Count == 0 ? [] :
            [$"KafkaChaos wrote nothing to {FindingText.List(topics)}, so the verdict says nothing about lost records or outages there."];
    }
}
