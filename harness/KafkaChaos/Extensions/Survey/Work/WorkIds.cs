using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Survey;

/// <summary>A client's groups and transactional ids for one round, one of each for each coordinator.</summary>
internal sealed class WorkIds(string client, CoordinatorMap offsets, CoordinatorMap transactions)
{
    public List<(string Id, INode Coordinator)> Groups { get; } = offsets.Choose($"{KafkaRound.LastingTopic}-{client}-group");

    /// <summary>The offsets of a transaction go to another broker than its own coordinator, if there is one.</summary>
    public List<(string Id, string Group, INode Coordinator)> Writers { get; } =
    [
        .. from writer in transactions.Choose($"{KafkaRound.LastingTopic}-{client}-writer")
           let groups = offsets.Choose($"{writer.Id}-input").OrderBy(input => input.Coordinator.Node.Id).ToList()
           where groups.Count > 0
           let next = groups.FirstOrDefault(input => input.Coordinator.Node.Id > writer.Coordinator.Node.Id, groups[0])
           select (writer.Id, next.Id, writer.Coordinator),
    ];
}
