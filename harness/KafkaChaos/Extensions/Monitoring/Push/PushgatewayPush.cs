using System.Text;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Sends a run's metrics to a Pushgateway, as a group of their own that is removed at the end.</summary>
internal sealed class PushgatewayPush : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly HttpClient _client = new() { Timeout = Interval };
    private readonly CancellationTokenSource _end = new();
    private readonly Uri _group;
    private readonly Task _sending;

    /// <param name="gateway">Its address.</param>
    /// <param name="run">Names the group.</param>
    /// <param name="read">Called from another thread.</param>
    /// <param name="warn">Told of the first failure.</param>
    public PushgatewayPush(Uri gateway, string run, Func<IReadOnlyList<MetricFamily>> read, Action<string> warn)
    {
        _group = new($"{gateway.ToString().TrimEnd('/')}/metrics/job/kafkachaos/run/{Uri.EscapeDataString(run)}");
        _sending = SendAsync(read, warn);
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _sending;
        try
        {
            using var answer = await _client.DeleteAsync(_group);
        }
        // It was told of already, or is gone just now.
        catch (Exception gone) when (gone is HttpRequestException or TaskCanceledException)
        {
        }

        _client.Dispose();
        _end.Dispose();
    }

    private async Task SendAsync(Func<IReadOnlyList<MetricFamily>> read, Action<string> warn)
    {
        using var timer = new PeriodicTimer(Interval);
        var warned = false;
        do
        {
            try
            {
                // A PUT replaces the group, so a fault that is over goes with it.
                using var body = new StringContent(MetricFamily.Text(read()), Encoding.UTF8, "text/plain");
                using var answer = await _client.PutAsync(_group, body, _end.Token);
                answer.EnsureSuccessStatusCode();
            }
            catch (Exception failed) when (failed is HttpRequestException or TaskCanceledException)
            {
                if (!warned && !_end.IsCancellationRequested)
                {
                    warned = true;
                    warn($"warning: metrics don't reach the Pushgateway: {failed.Message}");
                }
            }
        }
        while (await NextAsync(timer));
    }

    private async Task<bool> NextAsync(PeriodicTimer timer)
    {
        try
        {
            return await timer.WaitForNextTickAsync(_end.Token);
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
