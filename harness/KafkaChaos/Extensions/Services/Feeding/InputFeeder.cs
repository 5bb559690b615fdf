using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Sends a service its inputs at the ledger's pace, without waiting for each answer.</summary>
internal abstract class InputFeeder(ServiceFeed feed, ServiceLedger ledger, Recorder recorder) : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(20);

    // A service may skip what came before it was ready, so one that seems behind must still get an input now and then.
    private static readonly TimeSpan TrickleBeforeOutput = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Trickle = TimeSpan.FromSeconds(5);

    protected ServiceFeed Feed => feed;

    /// <summary>While the backlog is limited, so many inputs may be without an answer.</summary>
    protected virtual int MaxUnanswered => int.MaxValue;

    protected ServiceLedger Ledger => ledger;

    /// <param name="stop">Ends the sending.</param>
    /// <param name="abort">Ends the wait for the outcomes.</param>
    public virtual async Task RunAsync(CancellationToken stop, CancellationToken abort)
    {
        using var timer = new PeriodicTimer(Tick);
        var pending = new List<Task>();
        var (lastTick, lastSent, lastPace, due) = (recorder.Now, recorder.Now, ledger.Pace, 0.0);
        while (!stop.IsCancellationRequested && await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            pending.RemoveAll(send => send.IsCompletedSuccessfully);
            var (now, pace) = (recorder.Now, ledger.Pace);
            due += (now - lastTick).TotalSeconds * pace.RateAt(now);
            due += pace == lastPace ? 0 : pace.Burst;
            (lastTick, lastPace) = (now, pace);
            for (; due >= 1 && ledger.Sent < ledger.Ids.Count; due--)
            {
                var isBehind = pace.MaxBacklog is { } most && (ledger.Backlog >= most || pending.Count >= MaxUnanswered);
                if (!isBehind || now - lastSent >= (ledger.HasOutput ? Trickle : TrickleBeforeOutput))
                {
                    pending.Add(RecordAsync(ledger.NextNumber(), abort));
                    lastSent = now;
                }
            }
        }

        await Task.WhenAll(pending);
    }

    public abstract void Dispose();

    /// <param name="unanswered">The input, with an unknown outcome.</param>
    /// <param name="cancellationToken">Leaves it at that.</param>
    protected abstract Task<ServiceInput> SendAsync(ServiceInput unanswered, CancellationToken cancellationToken);

    protected IEnumerable<(string Name, string Value)> HeadersOf(int number) =>
        feed.Headers.Select(header => (header.Key, ledger.Ids.Fill(VariableReferences.Expand(header.Value.Reveal()), number)));

    private async Task RecordAsync(int number, CancellationToken abort)
    {
        var input = new ServiceInput(number, recorder.Now, Outcome.Unknown) { At = recorder.Now };
        try
        {
            input = await SendAsync(input, abort);
        }
        catch (OperationCanceledException)
        {
            ledger.LastRefusal = "no answer in time";
        }
        catch (Exception failed) when (failed is HttpRequestException or Confluent.Kafka.KafkaException)
        {
            ledger.LastRefusal = failed.Message;
        }

        ledger.Add(input with { At = recorder.Now });
    }
}
