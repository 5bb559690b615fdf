using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Creates a topic that leaves everything to the cluster, sees what it gets, and deletes it.</summary>
/// <remarks>The controller decides this by its own file, which may lack what the brokers' files state.</remarks>
internal sealed class NewTopicTrial(ICluster cluster, EffectiveSettings settings)
{
    private const string Creation = "the creation";

    private static readonly TimeSpan Timeout = SurveyQuestion.RequestTimeout;

    // Each survey has a topic of its own, because the cluster may forbid deleting the last one.
    private int _number = 1;

    public async Task<SurveyValues> AskAsync(IAdminClient admin, CancellationToken cancellationToken)
    {
        var topic = FormattableString.Invariant($"kafkachaos-new-{_number}");
        if (!await TryCreateAsync(admin, topic))
        {
            return new SurveyValues().AddStated(Creation, SurveyValues.Refused);
        }

        // This throws until every broker knows the topic.
        await Task.WhenAll(cluster.Brokers.Select(broker => EffectiveSettings.DescribeAsync(admin, broker.Node, topic)));
        cancellationToken.ThrowIfCancellationRequested();
        var values = await settings.SettingsOfAsync(admin, topic);
        var size = await EffectiveSettings.SizeOfAsync(admin, topic);
        _number++;
        return values.AddStated(Creation, SurveyValues.Accepted)
            .Add(EffectiveSettings.Partitions, size.Partitions, IfStated("num.partitions"))
            .Add(EffectiveSettings.Replicas, size.Replicas, IfStated("default.replication.factor"))
            .Add("the deletion", await DeleteAsync(admin, topic), IfStated("delete.topic.enable"));
    }

    // If the brokers disagree, the value already depends on which of them is the controller.
    private string? IfStated(string name)
    {
        var values = cluster.Brokers.Select(broker => settings.StatedFor(broker.Node, name)).Distinct().ToList();
        return values is [not null] ? name : null;
    }

    private static async Task<bool> TryCreateAsync(IAdminClient admin, string topic)
    {
        try
        {
            var options = new CreateTopicsOptions { RequestTimeout = Timeout, OperationTimeout = Timeout };
            await admin.CreateTopicsAsync([new() { Name = topic }], options);
            return true;
        }
        catch (CreateTopicsException refused) when (refused.Results[0].Error.Code == ErrorCode.TopicAlreadyExists)
        {
            return true;
        }
        catch (CreateTopicsException refused) when (refused.Results[0].Error.Code == ErrorCode.PolicyViolation)
        {
            return false;
        }
    }

    private static async Task<string> DeleteAsync(IAdminClient admin, string topic)
    {
        try
        {
            await admin.DeleteTopicsAsync([topic], new() { RequestTimeout = Timeout, OperationTimeout = Timeout });
            return SurveyValues.Accepted;
        }
        // Older versions of the request have no error code of their own for this.
        catch (DeleteTopicsException refused)
            when (refused.Results[0].Error.Code is ErrorCode.TopicDeletionDisabled or ErrorCode.InvalidRequest)
        {
            return SurveyValues.Refused;
        }
    }
}
