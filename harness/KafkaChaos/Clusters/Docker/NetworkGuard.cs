namespace KafkaChaos.Clusters;

/// <summary>Ends a run whose engine ends unless a step took its host, or whose network somebody removes: every node looks dead then, and the cluster would be blamed.</summary>
internal static class NetworkGuard
{
    private static TimeSpan LookEvery { get; } = TimeSpan.FromMilliseconds(200);

    // The end of an engine breaks all that speaks to it, and this program may hear of that in any order.
    private static TimeSpan Patience { get; } = TimeSpan.FromSeconds(1);

    /// <param name="engines">Whose end is waited for.</param>
    /// <param name="follow">What goes on while both stand.</param>
    /// <exception cref="DisturbedException">One of them went meanwhile.</exception>
    public static async Task GuardAsync(
        Cluster cluster, IReadOnlyList<DockerEngine> engines, Func<CancellationToken, Task> follow, CancellationToken token)
    {
        using var standing = CancellationTokenSource.CreateLinkedTokenSource(token);
        var engineEnded = Task.WhenAny(engines.Select(engine => engine.Presence.FollowAsync(engine.EndedAsync, _ => { }, standing.Token))).Unwrap();
        // From another network namespace than the engine's it is not to be seen.
        var networkGone = cluster.HasNetwork ? NetworkGoneAsync(cluster, standing.Token) : Task.Delay(Timeout.Infinite, standing.Token);
        var gone = Task.WhenAny(engineEnded, networkGone);
        var stopping = StopAsync();
        try
        {
            await follow(standing.Token);
        }
        catch (Exception) when (!token.IsCancellationRequested)
        {
            await Task.WhenAny(gone, Task.Delay(Patience, token));
            if (engineEnded.IsCompletedSuccessfully)
            {
                throw new DisturbedException("The Docker engine ended or was restarted while the run went on.", "the engine closed its connections", "an engine that stays until the run has ended", "restart and upgrade Docker between runs");
            }

            if (networkGone.IsCompletedSuccessfully)
            {
                throw new DisturbedException("The run's network was removed while it went on.", "its bridge is gone", "a network that stays until the run removes it", "prune no networks beside a run");
            }

            throw;
        }
        finally
        {
            await standing.CancelAsync();
            await stopping;
            await Task.WhenAll(engineEnded, networkGone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task StopAsync()
        {
            await gone;
            await standing.CancelAsync();
        }
    }

    private static async Task NetworkGoneAsync(Cluster cluster, CancellationToken token)
    {
        using var timer = new PeriodicTimer(LookEvery);
        while (cluster.HasNetwork)
        {
            await timer.WaitForNextTickAsync(token);
        }
    }
}
