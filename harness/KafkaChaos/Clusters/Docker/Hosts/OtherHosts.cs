using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Cleans up after a run on its other hosts. One that does not answer keeps the run's mark here, by which a later clean-up tries again.</summary>
internal static class OtherHosts
{
    /// <param name="addresses">Of their engines.</param>
    /// <param name="run">The run's id.</param>
    /// <param name="ownerDied">Whether its program is gone.</param>
    /// <param name="token">Ends the removal.</param>
    /// <returns>What could not be removed there.</returns>
    public static async Task<IReadOnlyList<string>> RemoveAsync(IEnumerable<string> addresses, string run, bool ownerDied, CancellationToken token) =>
        [.. (await Task.WhenAll(addresses.Select(address => RemoveAsync(address, run, ownerDied, token)))).SelectMany(left => left)];

    private static async Task<IEnumerable<string>> RemoveAsync(string address, string run, bool ownerDied, CancellationToken token)
    {
        try
        {
            using var engine = await HostConnection.OpenAsync(address, token);
            return (await new Cleaner(engine).RemoveAsync(run, ownerDied, token)).Select(thing => $"{thing} on {Harmless.WithoutLogins(address)}");
        }
        catch (Exception silent) when (silent is EnvironmentException || EngineFailure.Is(silent))
        {
            return [$"all that {Harmless.WithoutLogins(address)} has of the run, for it does not answer"];
        }
    }
}
