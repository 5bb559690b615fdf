namespace KafkaChaos.Probing;

/// <summary>Alters settings of a topic at whichever of KRaft's controllers leads.</summary>
/// <param name="controllers">Their endpoints.</param>
/// <param name="timeout">How long a write may take.</param>
internal sealed class MetadataWriter(IReadOnlyList<string> controllers, TimeSpan timeout) : IDisposable
{
    private const sbyte Topic = 2;
    private static readonly TimeSpan Backoff = TimeSpan.FromMilliseconds(100);

    private readonly KafkaConnection?[] _connections = new KafkaConnection?[controllers.Count];
    private int? _leader;

    // For the quorum probe this is the fetch timeout, after which the voters look for another leader, too.
    private TimeSpan HeadStart => timeout * 2 / 3;

    /// <summary>Asks the controller that took the last write, and all others at once if it refuses or is late.</summary>
    /// <remarks>If they were asked in turn, the wait for each unresponsive one would count as the quorum's stall.</remarks>
    /// <returns>Null if it is committed, or else an error. It may be done all the same: a deposed leader doesn't know.</returns>
    /// <exception cref="InvalidDataException">What answers does not speak Kafka's protocol.</exception>
    public Task<string?> AlterAsync(string topic, string setting, string value, CancellationToken token) =>
        AlterAsync(topic, setting, value, appended: null, token);

    /// <summary>The same, and in the same commit adds an item to a setting that is a list.</summary>
    public async Task<string?> AlterAsync(
        string topic, string setting, string value, (string Setting, string Item)? appended, CancellationToken token)
    {
        var request = ConfigRequest.Of(Topic, topic, [new(setting, value)], appended);
        var errors = new string?[controllers.Count];
        var lastLeader = _leader;
        _leader = null;

        using var write = CancellationTokenSource.CreateLinkedTokenSource(token);
        write.CancelAfter(timeout);
        var refused = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var search = lastLeader is null ? Task.CompletedTask : Task.WhenAny(refused.Task, Task.Delay(HeadStart, write.Token));
        await Task.WhenAll(Enumerable.Range(0, controllers.Count).Select(KeepAskingAsync));
        token.ThrowIfCancellationRequested();

        var told = lastLeader ?? (controllers.Count - 1);
        return _leader is null ? $"{controllers[told]}: {errors[told] ?? "no answer"}" : null;

        // One that refuses may be elected while another's answer is outstanding. The first of these to end, ends all.
        async Task KeepAskingAsync(int index)
        {
            try
            {
                await (index == lastLeader ? Task.CompletedTask : search);
                while (await AskAsync(index, request, write.Token) is { } error)
                {
                    errors[index] ??= error;
                    refused.TrySetResult();
                    if (Array.TrueForAll(errors, known => known is not null))
                    {
                        return;
                    }

                    await Task.Delay(Backoff, write.Token);
                }

                _leader = index;
            }
            catch (OperationCanceledException) when (write.IsCancellationRequested)
            {
            }
            finally
            {
                await write.CancelAsync();
            }
        }
    }

    public void Dispose() => Array.ForEach(_connections, connection => connection?.Dispose());

    /// <returns>Null if that controller has committed it.</returns>
    private async Task<string?> AskAsync(int index, KafkaWriter request, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        var connection = _connections[index] ??= new KafkaConnection(controllers[index], Timeout.InfiniteTimeSpan);
        string? error = "no answer";
        try
        {
            if (await connection.AskAsync(ConfigRequest.Api, ConfigRequest.Version, request, token) is { } answer)
            {
                error = ConfigRequest.Refusal(answer);
            }
        }
        // A socket may report a cancellation as an error of its own.
        catch (Exception broken) when (broken is not InvalidDataException && token.IsCancellationRequested)
        {
        }

        if (error is not null)
        {
            connection.Dispose();
            _connections[index] = null;
        }

        return error;
    }
}
