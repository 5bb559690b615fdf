using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Connects to the engine of a host by the address that a topology gives.</summary>
internal static class HostConnection
{
    // The best of several looks is the one that took the shortest.
    private const int Looks = 5;

    /// <exception cref="EnvironmentException">No engine answers there, or it is too old.</exception>
    public static async Task<DockerEngine> OpenAsync(string address, CancellationToken token)
    {
        var tunnel = address.StartsWith("ssh://", StringComparison.Ordinal) ? await SshTunnel.OpenAsync(new Uri(address), token) : null;
        try
        {
            var endpoint = await DockerEndpoint.AtAsync(tunnel?.Address ?? address, address, token);
            var engine = await EngineFailure.ReportAsync(() => DockerEngine.ConnectAnywhereAsync(endpoint, token));
            engine.Tunnel = tunnel;
            await EngineFailure.ReportAsync(() => engine.LocateAsync(token));
            engine.Ahead = engine.IsElsewhere ? await AheadAsync(engine, token) : TimeSpan.Zero;
            return engine;
        }
        catch
        {
            tunnel?.Dispose();
            throw;
        }
    }

    /// <summary>Waits until a host that was away answers, by the same engine as before.</summary>
    /// <exception cref="WaitException">It does not.</exception>
    public static async Task ReopenAsync(DockerEngine engine, string address, TimeSpan patience, CancellationToken token)
    {
        await Wait.UntilAsync($"the Docker engine of {Harmless.WithoutLogins(address)} to answer again", patience, async cancelled =>
        {
            try
            {
                await (engine.Tunnel?.ReopenAsync(cancelled) ?? Task.CompletedTask);
                return new Look(await engine.AnswersAsync(cancelled), "no answer");
            }
            // A machine that boots refuses ssh, too.
            catch (EnvironmentException silent)
            {
                return new Look(false, silent.Seen);
            }
        }, token);
        engine.Ahead = engine.IsElsewhere ? await AheadAsync(engine, token) : TimeSpan.Zero;
    }

    // Its time is taken for that of the answer: as with agents, what happened there seems late, never early.
    private static async Task<TimeSpan> AheadAsync(DockerEngine engine, CancellationToken token)
    {
        var best = (Took: TimeSpan.MaxValue, Ahead: TimeSpan.Zero);
        for (var look = 0; look < Looks; look++)
        {
            var asked = DateTimeOffset.UtcNow;
            var there = DateTimeOffset.Parse((await EngineFailure.ReportAsync(() => engine.Client.System.GetSystemInfoAsync(token))).SystemTime, System.Globalization.CultureInfo.InvariantCulture);
            var answered = DateTimeOffset.UtcNow;
            best = answered - asked < best.Took ? (answered - asked, there - answered) : best;
        }

        return best.Ahead;
    }
}
