using System.Runtime.ExceptionServices;

namespace KafkaChaos.Probing;

/// <summary>Runs requests one at a time, in the order of their arrival.</summary>
/// <typeparam name="TLoss">
/// Says that the connection is lost. The requests that wait fail with it, too. Otherwise, each would wait for an
/// attempt of its own to connect, and an outage would leave a backlog.
/// </typeparam>
internal sealed class RequestQueue<TLoss>
    where TLoss : Exception
{
    private Task _last = Task.CompletedTask;
    private volatile ExceptionDispatchInfo? _loss;

    public async Task<T> RunAsync<T>(Func<Task<T>> request)
    {
        var earlierLoss = _loss;
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Interlocked.Exchange(ref _last, ended.Task);
        try
        {
            if (_loss != earlierLoss)
            {
                _loss!.Throw();
            }

            return await request();
        }
        catch (TLoss lost) when (lost != _loss?.SourceException)
        {
            _loss = ExceptionDispatchInfo.Capture(lost);
            throw;
        }
        finally
        {
            ended.SetResult();
        }
    }
}
