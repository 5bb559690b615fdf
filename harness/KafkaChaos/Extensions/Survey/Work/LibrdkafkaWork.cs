using Confluent.Kafka.Admin;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>librdkafka's share of a round. <c>KafkaWork.java</c> does the same, and what only tools do.</summary>
internal sealed class LibrdkafkaWork(KafkaRound round, WorkPart all, WorkIds ids)
{
    public const string Groups = "groups";
    public const string Transactions = "transactions";
    public const string Topics = "topics";

    public Task RunAsync()
    {
        var groups =
            from used in ids.Groups
            let work = new CoordinatedWork(round, all with { Name = Groups, Via = used.Coordinator.Name })
            select OwnThread.RunAsync(() => work.Rebalance(used.Id));
        return Task.WhenAll([.. groups, UseNewTopicAsync(all with { Name = Topics })]);
    }

    private async Task UseNewTopicAsync(WorkPart part)
    {
        if (!await OwnThread.GetAsync(() => part.Order("the creation of a topic", () => round.Create(part, NewTopic()))))
        {
            return;
        }

        await OwnThread.RunAsync(new RecordWork(round, all with { Name = "offsets by time" }).FindOffsets);
        var writers =
            from writer in ids.Writers
            let work = new CoordinatedWork(round, all with { Name = Transactions, Via = writer.Coordinator.Name })
            select OwnThread.RunAsync(() => work.Transact(writer.Id, writer.Group));
        await Task.WhenAll([.. writers, OwnThread.RunAsync(new RecordWork(round, all with { Name = "records" }).WriteAndRead)]);
        await OwnThread.RunAsync(() => part.Order("the deletion of a topic", Delete));
    }

    private TopicSpecification NewTopic()
    {
        var brokers = round.Brokers.Select(broker => broker.Node.Id).ToList();
        var replicas = Enumerable.Range(0, round.Leaders.Count)
            .ToDictionary(leader => leader, List<int> (leader) => [.. brokers[leader..], .. brokers[..leader]]);
        return new() { Name = round.Topic, NumPartitions = replicas.Count, ReplicasAssignments = replicas };
    }

    private void Delete()
    {
        var options = new DeleteTopicsOptions { RequestTimeout = round.Timeout, OperationTimeout = round.Timeout };
        round.Admin.DeleteTopicsAsync([round.Topic], options).GetAwaiter().GetResult();
    }
}
