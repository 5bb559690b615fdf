using System.Diagnostics;
using Confluent.Kafka;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Removes the topics and the claim that a journal lists.</summary>
internal sealed class RunTopics(UndoJournal journal, IClusterAdmin admin, HealingTimes times)
{
    /// <summary>Closes the journal if nothing is left. While a node is broken, the claim keeps other runs away.</summary>
    /// <returns>The topics that could not be removed.</returns>
    public async Task<IReadOnlyList<string>> RemoveAsync()
    {
        var areNodesHealed = journal.State.Broken.IsEmpty;

        // With ZooKeeper, a topic stays until all of its brokers are up, so waiting would not help.
        var timeout = areNodesHealed ? times.Topics : TimeSpan.Zero;
        var left = await RemoveAsync(journal.Header.Topics, admin.DeleteAsync, timeout);
        if (areNodesHealed && journal.Header.Claims)
        {
            var claim = new ClusterClaim(admin);
            left.AddRange(await RemoveAsync([ClusterClaim.Topic], _ => claim.ReleaseAsync(journal.Header.Run), timeout));
        }

        if (areNodesHealed && left.Count == 0)
        {
            journal.Note(new JournalClosed());
        }

        return left;
    }

    private async Task<List<string>> RemoveAsync(
        IReadOnlyList<string> topics, Func<IReadOnlyList<string>, Task> remove, TimeSpan timeout)
    {
        var clock = Stopwatch.StartNew();
        var left = await ExistingAsync(topics);
        while (left.Count > 0)
        {
            try
            {
                await remove(left);

                // The cluster has taken it on, even if some brokers still list the topic.
                return [];
            }
            catch (KafkaException) when (clock.Elapsed < timeout)
            {
                await Task.Delay(times.Interval);
                left = await ExistingAsync(left);
            }
            catch (KafkaException)
            {
                break;
            }
        }

        return left;
    }

    private async Task<List<string>> ExistingAsync(IReadOnlyList<string> topics) =>
        topics.Count > 0 && await admin.TryDescribeAsync() is { } metadata
            ? [.. topics.Intersect(metadata.Topics.Select(topic => topic.Topic))]
            : [.. topics];
}
