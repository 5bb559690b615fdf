using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Sends a service its inputs at a fixed rate, whether or not earlier ones have an answer.</summary>
internal abstract class InputFeeder(ServiceFeed feed, ServiceLedger ledger, Recorder recorder) : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(20);

    protected ServiceFeed Feed => feed;

    protected ServiceLedger Ledger => ledger;

    /// <param name="stop">Ends the sending.</param>
    /// <param name="abort">Ends the wait for the outcomes.</param>
    public async Task RunAsync(CancellationToken stop, CancellationToken abort)
    {
        using var timer = new PeriodicTimer(Tick);
        var (began, pending) = (recorder.Now, new List<Task>());
        while (!stop.IsCancellationRequested && await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            pending.RemoveAll(send => send.IsCompletedSuccessfully);
            var due = Math.Min((recorder.Now - began).TotalSeconds * feed.Rate, InputIds.MaxInputs);
            while (ledger.Sent < due)
            {
                pending.Add(RecordAsync(ledger.NextNumber(), abort));
            }
        }

        await Task.WhenAll(pending);
    }

    public abstract void Dispose();

    /// <param name="unanswered">The input, with an unknown outcome.</param>
    /// <param name="cancellationToken">Leaves it at that.</param>
    protected abstract Task<ServiceInput> SendAsync(ServiceInput unanswered, CancellationToken cancellationToken);

    protected IEnumerable<(string Name, string Value)> HeadersOf(int number) =>
        feed.Headers.Select(header => (header.Key, ledger.Ids.Fill(ServiceSecrets.Expand(header.Value), number)));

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
