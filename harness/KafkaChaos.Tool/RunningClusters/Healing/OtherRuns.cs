using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Refuses a cluster that another run uses. This tells the user early; the claim decides.</summary>
/// <param name="admin">Asks the cluster.</param>
/// <param name="bootstrap">Names the cluster.</param>
/// <param name="file">Describes the cluster.</param>
internal sealed class OtherRuns(IClusterAdmin admin, string bootstrap, string file)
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
        var names = answers.Topics.Select(topic => topic.Name).Where(name => !AllowsWatching || name == ClusterClaim.Topic).ToList();
        LeftTopics left;
        try
        {
            left = await LeftTopics.FindAsync(admin, names);
        }
        catch (KafkaException)
        {
            return $"topic {names.Find(TopicPoller.IsNamedLikeARunTopic)}";
        }

        // A run takes an empty claim over, and deletes it at its end.
        var claim = answers.Topics.FirstOrDefault(topic => topic.Name == ClusterClaim.Topic);
        if (!AllowsWatching && left.Owner is null && claim is not null && !ClusterClaim.HasItsLayout(claim))
        {
            throw ClusterClaim.NameTaken();
        }

        return left.Owner?.ToString() ?? (left.Proved is [var first, ..] ? $"topic {first}" : null);
    }
}
