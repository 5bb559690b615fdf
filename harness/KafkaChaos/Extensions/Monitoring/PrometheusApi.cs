using System.Globalization;
using System.Text.Json;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>A series with its samples in the order of their times.</summary>
internal sealed record Series(IReadOnlyDictionary<string, string> Labels, IReadOnlyList<DateTimeOffset> Times);

/// <summary>Asks a Prometheus by its HTTP API.</summary>
internal sealed class PrometheusApi(Uri address) : IDisposable
{
    // A proxy can't reach this machine's loopback.
    private readonly HttpClient _client = new(new SocketsHttpHandler { UseProxy = false })
    {
        BaseAddress = address,
        Timeout = TimeSpan.FromSeconds(30),
    };

    /// <summary>Whether it has read its configuration and serves.</summary>
    public async Task<bool> IsReadyAsync(CancellationToken token)
    {
        using var answer = await _client.GetAsync("/-/ready", token);
        return answer.IsSuccessStatusCode;
    }

    /// <summary>How often each alert is evaluated, by its name.</summary>
    public async Task<IReadOnlyDictionary<string, TimeSpan>> IntervalsAsync(CancellationToken token)
    {
        using var answer = JsonDocument.Parse(await _client.GetStringAsync("/api/v1/rules?type=alert", token));
        var all = from @group in answer.RootElement.GetProperty("data").GetProperty("groups").EnumerateArray()
                  from rule in @group.GetProperty("rules").EnumerateArray()
                  select (Name: rule.GetProperty("name").GetString()!, Interval: TimeSpan.FromSeconds(@group.GetProperty("interval").GetDouble()));
        return all.GroupBy(one => one.Name).ToDictionary(rule => rule.Key, rule => rule.Max(one => one.Interval));
    }

    /// <summary>The names of all series.</summary>
    public Task<IReadOnlyList<string>> NamesAsync(DateTimeOffset since, CancellationToken token) => ListAsync($"/api/v1/label/__name__/values?{Since(since)}", name => name.GetString()!, token);

    /// <summary>Whether there was a series that a selector finds.</summary>
    public async Task<bool> ExistsAsync(string selector, DateTimeOffset since, CancellationToken token) =>
        (await ListAsync($"/api/v1/series?match[]={Uri.EscapeDataString(selector)}&{Since(since)}", _ => true, token)).Count > 0;

    /// <summary>The times of all samples of some series, as they were taken.</summary>
    /// <param name="selector">Such as <c>ALERTS</c>.</param>
    /// <param name="back">How far back from now.</param>
    /// <param name="token">Ends the question.</param>
    public async Task<IReadOnlyList<Series>> SamplesAsync(string selector, TimeSpan back, CancellationToken token)
    {
        var query = string.Create(CultureInfo.InvariantCulture, $"{selector}[{Math.Ceiling(back.TotalSeconds)}s]");
        using var answer = JsonDocument.Parse(await _client.GetStringAsync($"/api/v1/query?query={Uri.EscapeDataString(query)}", token));
        return
        [
            .. answer.RootElement.GetProperty("data").GetProperty("result").EnumerateArray().Select(series => new Series(
                series.GetProperty("metric").EnumerateObject().ToDictionary(label => label.Name, label => label.Value.GetString()!),
                [.. series.GetProperty("values").EnumerateArray().Select(sample => DateTimeOffset.UnixEpoch.AddSeconds(sample[0].GetDouble()))])),
        ];
    }

    /// <summary>Whether an expression had a value at any time.</summary>
    /// <param name="expression">In PromQL.</param>
    /// <param name="back">How far back from now.</param>
    /// <param name="token">Ends the question.</param>
    public async Task<bool> HasDataAsync(string expression, TimeSpan back, CancellationToken token)
    {
        var query = string.Create(CultureInfo.InvariantCulture, $"count_over_time(({expression})[{Math.Ceiling(back.TotalSeconds)}s:2s])");
        using var answer = JsonDocument.Parse(await _client.GetStringAsync($"/api/v1/query?query={Uri.EscapeDataString(query)}", token));
        return answer.RootElement.GetProperty("data").GetProperty("result").GetArrayLength() > 0;
    }

    public void Dispose() => _client.Dispose();

    private static string Since(DateTimeOffset time) => string.Create(CultureInfo.InvariantCulture, $"start={time.ToUnixTimeSeconds()}");

    private async Task<IReadOnlyList<T>> ListAsync<T>(string path, Func<JsonElement, T> read, CancellationToken token)
    {
        using var answer = JsonDocument.Parse(await _client.GetStringAsync(path, token));
        return [.. answer.RootElement.GetProperty("data").EnumerateArray().Select(read)];
    }
}
