using System.Net.Http.Headers;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Sends the inputs of a service as HTTP requests, to its instances in turn.</summary>
internal sealed class RequestFeeder(
    TeamService service, IReadOnlyList<string> addresses, ServiceLedger ledger, Recorder recorder)
    : InputFeeder(service.Input, ledger, recorder)
{
    // This tells an answer that is late from none at all.
    private static readonly TimeSpan BeyondLimit = TimeSpan.FromSeconds(5);

    // A proxy or a redirect would lead out of the run. A connection that is kept could get a request twice.
    private readonly HttpClient _client = new(new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        PooledConnectionLifetime = TimeSpan.Zero,
    })
    {
        Timeout = service.AnswerLimit + BeyondLimit,
    };

    public override void Dispose() => _client.Dispose();

    protected override async Task<ServiceInput> SendAsync(ServiceInput unanswered, CancellationToken cancellationToken)
    {
        using var request = RequestOf(unanswered.Number);
        using var answer = await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        if (!answer.IsSuccessStatusCode)
        {
            Ledger.LastRefusal = $"HTTP {(int)answer.StatusCode}";
        }

        var outcome = answer.IsSuccessStatusCode ? Outcome.Ok : Outcome.Unknown;
        return unanswered with { Outcome = outcome, Status = (int)answer.StatusCode };
    }

    private HttpRequestMessage RequestOf(int number)
    {
        var url = new Uri(Ledger.Ids.Fill(Feed.Url!, number));
        var address = new UriBuilder(url) { Host = addresses[number % addresses.Count] };
        var request = new HttpRequestMessage(new HttpMethod(Feed.Method), address.Uri);
        if (request.Method != HttpMethod.Get)
        {
            request.Content =
                new StringContent(Ledger.Ids.Fill(Feed.Value, number), new MediaTypeHeaderValue("application/json"));
        }

        foreach (var (name, value) in HeadersOf(number))
        {
            // Only the content takes a header such as Content-Type.
            if (!request.Headers.TryAddWithoutValidation(name, value) && request.Content is { Headers: var ofContent })
            {
                ofContent.Remove(name);
                ofContent.TryAddWithoutValidation(name, value);
            }
        }

        request.Headers.Host ??= url.Authority;
        return request;
    }
}
