using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Refuses a cluster that another run uses. This tells the user early; the claim decides.</summary>
/// <param name="claim">The cluster's.</param>
/// <param name="bootstrap">Names the cluster.</param>
/// <param name="file">Describes the cluster.</param>
internal sealed class OtherRuns(ClusterClaim claim, string bootstrap, string file)
{
    /// <summary>A broker that was down lists the topics of a run that is over until it has heard of its end.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether only a run that breaks the cluster is in the way. Several may watch it at once.</summary>
    public bool AllowsWatching { get; init; }

    /// <summary>Asks a cluster how it is, once no other run uses it.</summary>
    /// <exception cref="EnvironmentException">Another run uses the cluster, or left its topic there.</exception>
    public async Task<ClusterAnswers> AskAloneAsync(Func<Task<ClusterAnswers>> ask, CancellationToken token)
    {
        var answers = await ask();
        if (await FindAsync(answers) is not { } other)
        {
            return answers;
        }

        try
        {
            await Wait.UntilAsync("other runs to end", Timeout, async _ =>
            {
                answers = await ask();
                return new Look(await FindAsync(answers) is null, other);
            }, token);
            return answers;
        }
        catch (Exception busy) when (busy is WaitException or EnvironmentException)
        {
            throw ClusterClaim.InUse(bootstrap, other, file);
        }
    }

    private async Task<string?> FindAsync(ClusterAnswers answers)
    {
        var topics = answers.Topics.Select(topic => topic.Name)
            .Where(name => name.StartsWith(RunningPlatform.TopicPrefix, StringComparison.Ordinal))
            .ToList();
        try
        {
            if (topics.Remove(ClusterClaim.Topic) && await claim.ReadAsync() is { } owner)
            {
                return owner.ToString();
            }
        }
        catch (KafkaException)
        {
            return $"topic {ClusterClaim.Topic}";
        }

        return AllowsWatching || topics.Count == 0 ? null : $"topic {topics[0]}";
    }
}
