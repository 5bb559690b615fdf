using System.Diagnostics;
using Confluent.Kafka;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Ends an experiment where the cluster is worse off than that explains, or where nobody can see any more how it is.</summary>
internal static class DamageWatch
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Answer = TimeSpan.FromSeconds(2);

    // On top of what the cluster's settings say.
    private static readonly TimeSpan Allowance = TimeSpan.FromSeconds(10);

    /// <exception cref="EnvironmentException">It is worse off.</exception>
    public static Task WhileItBearsAsync(RunningCluster cluster, Func<CancellationToken, Task> act, CancellationToken token) =>
        WhileItBearsAsync(cluster, cluster.LongestSession + cluster.ElectionAtMost + Allowance, act, token);

    /// <inheritdoc cref="WhileItBearsAsync(RunningCluster, Func{CancellationToken, Task}, CancellationToken)"/>
    /// <param name="patience">How long the cluster may take to get over the loss of nodes.</param>
    internal static async Task WhileItBearsAsync(RunningCluster cluster, TimeSpan patience, Func<CancellationToken, Task> act, CancellationToken token)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(token);
        var watching = FollowAsync(cluster, patience, stop.Token);
        var acting = act(stop.Token);
        await Task.WhenAny(acting, watching);
        await stop.CancelAsync();
        await acting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (await watching is { } worse)
        {
            throw new EnvironmentException("The cluster is worse off than the steps explain, so KafkaChaos ended them.", cluster.Access.Bootstrap, worse, "a cluster that gets over them", "find out why, before you break it again");
        }

        await acting;
        cluster.RequireNoOutage();
    }

    /// <returns>What is worse; null where it was cancelled before.</returns>
    private static async Task<string?> FollowAsync(RunningCluster cluster, TimeSpan patience, CancellationToken token)
    {
        // An isolated broker keeps its connection and says nothing: the client must give that up, to ask others.
        using var client = new AdminClientBuilder(new AdminClientConfig { ClientId = "kafkachaos-damage", SocketTimeoutMs = (int)Answer.TotalMilliseconds }.To(cluster.Access)).SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();
        var limit = new DamageLimit([.. cluster.Topology.Brokers.Select(broker => broker.Id)], patience);
        var began = Stopwatch.GetTimestamp();
        using var timer = new PeriodicTimer(Interval);
        try
        {
            while (await timer.WaitForNextTickAsync(token))
            {
                cluster.RequireNoOutage();
                var told = await Task.Factory.StartNew(() => Ask(client), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
                if (limit.Look(Stopwatch.GetElapsedTime(began), told, cluster.Down.Where(node => node.IsBroker).Select(node => node.Id).ToHashSet()) is { } worse)
                {
                    return worse;
                }
            }
        }
        catch (OperationCanceledException) when (token.IsCancellationRequested)
        {
        }

        return null;
    }

    private static ClientView? Ask(IAdminClient client)
    {
        try
        {
            var told = client.GetMetadata(Answer);
            return new(
                told.Brokers.Select(broker => broker.BrokerId).ToHashSet(),
                [.. from topic in told.Topics
                    where !topic.Error.IsError
                    from partition in topic.Partitions
                    select new PartitionView(topic.Topic, partition.PartitionId, partition.Replicas, partition.Leader >= 0)]);
        }
        catch (KafkaException)
        {
            return null;
        }
    }
}
