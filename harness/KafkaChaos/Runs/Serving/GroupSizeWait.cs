using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Waits until one of a test's own consumer groups has settled with a number of members.</summary>
internal static class GroupSizeWait
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);

    public static async Task<StepAnswer> RunAsync(ClusterAccess access, Condition.GroupSize wanted, TimeSpan within)
    {
        using var admin = new AdminClientBuilder(ClientSettings.Bounded(new AdminClientConfig(), access, "kafkachaos-group-size"))
            .SetLogHandler((_, _) => { })
            .Build();
        try
        {
            var condition = $"the group {wanted.Group} to have {Plurals.Count(wanted.Members, "member")}";
            await Wait.UntilAsync(condition, within, token => PollAsync(admin, wanted).WaitAsync(token), CancellationToken.None);
            return new(StepOutcome.Done);
        }
        catch (WaitException timeout)
        {
            return RequestedSteps.Refusal(timeout);
        }
    }

    private static async Task<Look> PollAsync(IAdminClient admin, Condition.GroupSize wanted)
    {
        try
        {
            var answer = await admin.DescribeConsumerGroupsAsync([wanted.Group], new() { RequestTimeout = RequestTimeout });
            var group = answer.ConsumerGroupDescriptions[0];
            var members = $"it has {Plurals.Count(group.Members.Count, "member")}";
            return group.State switch
            {
                ConsumerGroupState.Stable or ConsumerGroupState.Empty => new(group.Members.Count == wanted.Members, members),
                ConsumerGroupState.Dead => new(false, "there is no such group"),
                _ => new(false, $"{members}, and is rebalancing, which ends only if each member calls Consume"),
            };
        }
        catch (KafkaException refused)
        {
            var ofGroup = (refused as DescribeConsumerGroupsException)?.Results.ConsumerGroupDescriptions.FirstOrDefault()?.Error;
            return new(false, (ofGroup ?? refused.Error).Reason);
        }
    }
}
