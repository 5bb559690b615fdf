using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>What a run has before anything of its cluster stands, and lets go of when it is over.</summary>
/// <param name="Platform">Where the cluster will stand.</param>
/// <param name="Folder">Keeps what the run leaves to read.</param>
/// <param name="Recorder">Writes the history.</param>
internal sealed record RunSetup(IPlatform Platform, RunFolder Folder, Recorder Recorder) : IAsyncDisposable
{
    /// <summary>Has the platform look whether it can do the run; only then makes what stays.</summary>
    /// <exception cref="EnvironmentException">The machine, the engine or an image cannot do it.</exception>
    /// <exception cref="IOException">The run folder cannot be written.</exception>
    public static async Task<RunSetup> MakeAsync(
        RunPlan plan, RunOptions options, RunExtensions extensions, KnownSecrets secrets, Action<string> say, CancellationToken token)
    {
        var platform = plan.Platform ?? await Platforms.ChooseAsync(options, extensions, say, token);
        try
        {
            var facts = await platform.PrepareAsync(plan.Read.Required, token);
            foreach (var ofExtension in extensions.Select(extension => extension.Secrets).OfType<KnownSecrets>())
            {
                secrets.Add(ofExtension.Content);
                ofExtension.Add(secrets.Content);
            }

            var folder = RunFolder.Create(options.Runs, plan.Read, TimeProvider.System, secrets);
            var command = options.Command is null ? null : secrets.Hide(options.Command);
            // From here on a run that is cancelled ends with a verdict that says so.
            await folder.WriteEnvironmentAsync(RunEnvironment.Of(facts) with { Command = command }, CancellationToken.None);
            return new(platform, folder, new Recorder(folder.History) { Secrets = secrets });
        }
        catch
        {
            await platform.DisposeAsync();
            throw;
        }
    }

    // In the reverse order of their making, each even where the other fails.
    public async ValueTask DisposeAsync()
    {
        await using (Platform)
        await using (Recorder)
        {
        }
    }
}
