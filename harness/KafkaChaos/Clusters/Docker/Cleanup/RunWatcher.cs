using System.Runtime.InteropServices;
using System.Text.Json;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>A detached process of the same program that removes a run's containers when the run's own process is gone.</summary>
/// <remarks>It holds the reading end of a pipe. Its end without the word "done" means that the owner died, however it died.</remarks>
internal sealed class RunWatcher : IAsyncDisposable
{
    private static readonly PosixSignal[] Deaf = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];

    private static readonly TimeSpan LogsTimeout = TimeSpan.FromMinutes(1);

    private readonly WatcherProcess _process;

    private RunWatcher(WatcherProcess process) => _process = process;

    internal delegate Task KeepLogs(
        Func<CancellationToken, Task<IReadOnlyList<INodeOutput>>> outputs, KnownSecrets secrets, CancellationToken token);

    /// <param name="command">Program and arguments that end in a call of <see cref="WatchAsync"/>.</param>
    /// <param name="run">The run to watch.</param>
    /// <param name="held">Its lock.</param>
    /// <param name="log">Where the watcher writes what it does.</param>
    public static RunWatcher Start(IReadOnlyList<string> command, RunIdentity run, RunLock held, string log) => Start(command, null, run, held, log);

    /// <param name="endpoint">The engine on which it cleans up; null where it shall find that itself.</param>
    internal static RunWatcher Start(IReadOnlyList<string> command, DockerEndpoint? endpoint, RunIdentity run, RunLock held, string log)
    {
        return new(WatcherProcess.Start([.. command, run.Id, held.Path, log], start =>
        {
            start.WorkingDirectory = "/";
            if (endpoint?.Variable is var (name, value))
            {
                start.Environment[name] = value;
            }
        }));
    }

    /// <summary>Tells it what to leave out of the logs. That goes through the pipe, because others can read arguments.</summary>
    internal Task TellAsync(KnownSecrets secrets) => secrets.IsEmpty
        ? Task.CompletedTask
        : _process.Process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(secrets.Content));

    /// <summary>The watcher's own life: waits for the owner's end, then removes what is left of the run.</summary>
    /// <returns>Whether nothing remains.</returns>
    /// <param name="keepLogsAsync">Gets a search for what the nodes printed, before they are removed.</param>
    internal static async Task<bool> WatchAsync(string run, string lockFile, string log, KeepLogs keepLogsAsync)
    {
        // Deaf to the owner's signals: what ends the owner must not end its watcher.
        var deaf = Deaf.Select(signal => PosixSignalRegistration.Create(signal, context => context.Cancel = true)).ToList();
        var said = (await Console.In.ReadToEndAsync()).Split('\n', StringSplitOptions.TrimEntries);
        if (said.Contains(WatcherProcess.Done))
        {
            return true;
        }

        var endpoint = await DockerEndpoint.FindAsync(CancellationToken.None);
        using var engine = await DockerEngine.ConnectAnywhereAsync(endpoint, CancellationToken.None);
        var logFailure = await TryKeepLogsAsync(engine, run, said[0], keepLogsAsync);
        var left = await new Cleaner(engine).RemoveAsync(run, ownerDied: true, CancellationToken.None);
        RunLock.Forget(lockFile);
        var removal = left.Count == 0 ? $": everything of run {run} was removed" : $"; not removed: {string.Join(", ", left)}";
        var logs = logFailure is null ? "" : $"; the nodes' logs could not be kept: {logFailure}";
        await File.AppendAllTextAsync(log, $"{DateTimeOffset.UtcNow:O} the run's process was gone{removal}{logs}\n");
        deaf.ForEach(one => one.Dispose());
        return left.Count == 0;
    }

    /// <summary>The run has cleaned up after itself, or was asked to keep its containers: the watcher has nothing to do.</summary>
    public void Release() => _process.IsReleased = true;

    /// <summary>Lets the watcher end; without <see cref="Release"/> it removes what is left first.</summary>
    public ValueTask DisposeAsync() => _process.DisposeAsync();

    /// <returns>Why they could not be kept; null if they were.</returns>
    private static async Task<string?> TryKeepLogsAsync(DockerEngine engine, string run, string told, KeepLogs keepLogsAsync)
    {
        using var limit = new CancellationTokenSource(LogsTimeout);
        var others = new List<DockerEngine>();
        try
        {
            var secrets = new KnownSecrets();
            secrets.Add(told.Length == 0 ? new() : JsonSerializer.Deserialize<SecretList>(told)!);
            await keepLogsAsync(FindOutputsAsync, secrets, limit.Token);
            return null;
        }
        catch (Exception problem)
        {
            // Whatever went wrong, the containers must still be removed.
            return problem.Message;
        }
        finally
        {
            others.ForEach(other => other.Dispose());
        }

        async Task<IReadOnlyList<INodeOutput>> FindOutputsAsync(CancellationToken token)
        {
            var outputs = new List<INodeOutput>(await FindOnAsync(engine, token));
            foreach (var address in (await SwarmMark.FindAsync(engine, run, token))?.Others ?? [])
            {
                try
                {
                    others.Add(await HostConnection.OpenAsync(address, token));
                    outputs.AddRange(await FindOnAsync(others[^1], token));
                }
                catch (Exception silent) when (silent is EnvironmentException || EngineFailure.Is(silent))
                {
                    // The removal reports a host that doesn't answer. The logs of the others are still worth keeping.
                }
            }

            return outputs;
        }

        // Docker may never answer for a frozen container.
        async Task<IReadOnlyList<NodeOutput>> FindOnAsync(DockerEngine host, CancellationToken token)
        {
            await new Cleaner(host).ThawAsync(run, token);
            return await NodeOutput.FindAsync(host, run, token);
        }
    }
}
