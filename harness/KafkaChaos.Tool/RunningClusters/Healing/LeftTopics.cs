using System.Text.RegularExpressions;
using Confluent.Kafka;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>What runs have left in a cluster, as far as the cluster itself proves it.</summary>
/// <remarks>A name proves nothing: a team's <c>kafkachaos-20270105</c> looks like the topic of a run.</remarks>
/// <param name="Owner">The run that has claimed the cluster; null if none has.</param>
/// <param name="Proved">The topics that the claim names, or that begin with a record of a run's load. The claim is not among them.</param>
/// <param name="Unproved">The other topics that are named like those of a run.</param>
internal sealed record LeftTopics(ClaimOwner? Owner, IReadOnlyList<string> Proved, IReadOnlyList<string> Unproved)
{
    // A producer's name, a sequence number, and padding.
    private static Regex LoadRecord => field ??= new(@"^[A-Za-z0-9_-]+ [0-9]+ \.+\z", RegexOptions.CultureInvariant);

    /// <summary>All that may be removed.</summary>
    public IReadOnlyList<string> Removable => Owner is null ? Proved : [.. Proved, ClusterClaim.Topic];

    /// <param name="admin">Reads the first record of each topic that is named like a run's.</param>
    /// <param name="topics">All that the cluster lists.</param>
    /// <exception cref="KafkaException">Such a topic can't be read.</exception>
    public static async Task<LeftTopics> FindAsync(IClusterAdmin admin, IEnumerable<string> topics)
    {
        var named = topics.Where(TopicPoller.IsNamedLikeARunTopic).Order(StringComparer.Ordinal).ToList();
        var owner = named.Contains(ClusterClaim.Topic) ? await new ClusterClaim(admin).ReadAsync() : null;
        List<string> proved = [];
        foreach (var topic in named.Where(topic => topic != ClusterClaim.Topic))
        {
            if (topic == RunningPlatform.TopicPrefix + owner?.Run || LoadRecord.IsMatch(await admin.ReadFirstAsync(topic) ?? ""))
            {
                proved.Add(topic);
            }
        }

        var left = new LeftTopics(owner, proved, []);
        return left with { Unproved = [.. named.Except(left.Removable)] };
    }
}
