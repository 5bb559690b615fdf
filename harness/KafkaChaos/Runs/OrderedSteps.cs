using System.Collections;
using System.Collections.Immutable;
using System.Threading.Channels;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;

namespace KafkaChaos.Runs;

/// <summary>The steps of a run that somebody orders one by one while it goes on.</summary>
internal sealed class OrderedSteps : IReadOnlyList<Step>
{
    private readonly Channel<TaskCompletionSource> _orders = Channel.CreateUnbounded<TaskCompletionSource>();
    private readonly TaskCompletionSource<RunStage> _stage = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Whoever goes through them meanwhile keeps those that there were.
    private ImmutableList<Step> _steps = [];

    /// <summary>Ends when the load goes on and the first step can be taken; never where the run does not come so far.</summary>
    public Task<RunStage> Stage => _stage.Task;

    public int Count => _steps.Count;

    public Step this[int index] => _steps[index];

    /// <summary>Takes the steps as they are ordered, until <see cref="End"/>. One that fails ends it.</summary>
    public async Task TakeAsync(RunStage stage, CancellationToken token)
    {
        await stage.TriedAsync(token);
        _stage.SetResult(stage);
        for (var taken = 0; await _orders.Reader.WaitToReadAsync(token); taken++)
        {
            var done = await _orders.Reader.ReadAsync(token);
            try
            {
                await stage.Nemesis.RunAsync(this, taken, token);
                done.SetResult();
            }
            catch (Exception failed)
            {
                done.SetException(failed);
                throw;
            }
        }
    }

    /// <summary>Orders the next step. Not to be called again before it is done.</summary>
    /// <returns>Ends when it took effect. Never ends where the run is over before it was taken.</returns>
    public Task OrderAsync(Step step)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _steps = _steps.Add(step);
        _orders.Writer.TryWrite(done);
        return done.Task;
    }

    /// <summary>There is no further step: the run recovers, and ends.</summary>
    public void End() => _orders.Writer.TryComplete();

    /// <summary>Nobody will order a further step, nor wants a judgement: the run breaks off.</summary>
    public void Abandon() => _orders.Writer.TryComplete(new FaultException("the test ended without a judgement")
    {
        Remedy = "have the test ask for the verdict before it disposes of the cluster",
    });

    public IEnumerator<Step> GetEnumerator() => ((IEnumerable<Step>)_steps).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
