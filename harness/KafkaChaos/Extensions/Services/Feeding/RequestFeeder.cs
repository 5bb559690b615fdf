using System.Collections.Concurrent;
using System.Net.Http.Headers;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Sends the inputs of a service as HTTP requests, to its instances in turn.</summary>
internal sealed class RequestFeeder(
    TeamService service, IServiceContainers containers, ServiceLedger ledger, TimeSpan outage, Recorder recorder)
    : InputFeeder(service.Input, ledger, recorder)
{
    // This tells an answer that is late from none at all.
    private static readonly TimeSpan BeyondLimit = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan ReadinessInterval = TimeSpan.FromMilliseconds(200);

    private readonly IReadOnlyList<InputAddress> _instances = containers.InputAddresses();
    private readonly ConcurrentDictionary<string, bool> _isReady = [];

    // A proxy or a redirect would lead out of the run. A connection that is kept could get a request twice.
    private readonly HttpClient _client = new(new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        PooledConnectionLifetime = TimeSpan.Zero,
    })
    {
        // A service that gives a write up late in a long outage may still answer 200.
        Timeout = service.AnswerLimit + BeyondLimit + outage,
    };

    // A server that takes one request at a time, and a second for each, still answers so many before they time out.
    protected override int MaxUnanswered => 8;

    public override Task RunAsync(CancellationToken stop, CancellationToken abort) => Task.WhenAll(
        _instances.Select(instance => FollowReadinessAsync(instance.Container, stop)).Append(base.RunAsync(stop, abort)));

    public override void Dispose() => _client.Dispose();

    protected override async Task<ServiceInput> SendAsync(ServiceInput unanswered, CancellationToken cancellationToken)
    {
        var instance = _instances[unanswered.Number % _instances.Count];
        if (!_isReady.GetValueOrDefault(instance.Container))
        {
            Ledger.LastRefusal = $"none, because {instance.Container} was down or not ready";
            return unanswered;
        }

        using var request = RequestOf(unanswered.Number, instance);
        using var answer = await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        if (!answer.IsSuccessStatusCode)
        {
            Ledger.LastRefusal = $"HTTP {(int)answer.StatusCode}";
        }

        var outcome = answer.IsSuccessStatusCode ? Outcome.Ok : Outcome.Unknown;
        return unanswered with { Outcome = outcome, Status = (int)answer.StatusCode };
    }

    private async Task FollowReadinessAsync(string container, CancellationToken stop)
    {
        using var timer = new PeriodicTimer(ReadinessInterval);
        do
        {
            _isReady[container] = await containers.IsReadyAsync(container, CancellationToken.None);
        }
        while (!stop.IsCancellationRequested && await timer.WaitForNextTickAsync(CancellationToken.None));
    }

    private HttpRequestMessage RequestOf(int number, InputAddress instance)
    {
        var url = new Uri(Ledger.Ids.Fill(Feed.Url!, number));
        var address = new UriBuilder(url) { Host = instance.Host, Port = instance.Port ?? url.Port };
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
