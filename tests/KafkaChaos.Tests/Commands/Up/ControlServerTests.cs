using System.Collections.Concurrent;
using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class ControlServerTests : IDisposable
{
    private const string Kill = """{"kill": {"zone": "a"}}""";

    private readonly FakeControl _cluster = new();
    private readonly HttpClient _client = new(new SocketsHttpHandler { UseProxy = false });
    private readonly ControlServer _server;

    public ControlServerTests() => _server = ControlServer.Start(_cluster);

    public void Dispose()
    {
        _server.Dispose();
        _client.Dispose();
    }

    [Test]
    public async Task Post_Step_ReachesTheClusterAndNamesItsNodes()
    {
        Assert.That(await SendAsync(Post("/steps", Kill)), Is.EqualTo((200, "{\"nodes\":[\"kafka-a-1\"]}\n")));
        Assert.That(_cluster.Calls.Single(), Is.EqualTo("kill: { zone: a }\n"));
    }

    [TestCase("{}", 200, true)]
    [TestCase("""{"expected": false}""", 400, false)]
    public async Task Post_ExpectDamage_IsKeptOnlyWithAnEmptyBody(string body, int status, bool isKept)
    {
        var reply = await SendAsync(Post("/expect-damage", body));

        Assert.That((reply.Status, _server.ExpectsDamage), Is.EqualTo((status, isKept)));
    }

    [TestCase((int)StepOutcome.Invalid, 400)]
    [TestCase((int)StepOutcome.Impossible, 409)]
    [TestCase((int)StepOutcome.TooLate, 410)]
    [TestCase((int)StepOutcome.Failed, 500)]
    public async Task Post_ResetIsNotDone_SaysWhy(int outcome, int status)
    {
        _cluster.Answer = Task.FromResult(new StepAnswer((StepOutcome)outcome, "why"));

        var reply = await SendAsync(Post("/reset", "{}"));

        Assert.That(reply.Status, Is.EqualTo(status));
        Assert.That(reply.Body, Does.StartWith("{\"error\":\"why\""));
    }

    [TestCase("", 200)]
    [TestCase("/", 200)]
    [TestCase("/steps", 405)]
    [TestCase("/reset", 405)]
    [TestCase("/expect-damage", 405)]
    [TestCase("/other", 404)]
    public async Task Get_AnyPath_ChangesNothing(string path, int status)
    {
        Assert.That((await SendAsync(new(HttpMethod.Get, _server.Url + path))).Status, Is.EqualTo(status));
        Assert.That(_cluster.Calls, Is.Empty);
    }

    [TestCase("Origin", "http://shop.example", 403)]
    [TestCase("Origin", "null", 403)]
    [TestCase("Origin", "http://127.0.0.1:1", 403)]
    [TestCase("Host", "shop.example", 404)]
    [TestCase("Host", "127.0.0.1.shop.example", 404)]
    public async Task Post_ForeignHeader_IsRefused(string header, string value, int status)
    {
        var request = Post("/steps", Kill);
        request.Headers.TryAddWithoutValidation(header, value);

        await AssertRefusedAsync(request, status);
    }

    [Test]
    public async Task Post_OwnPageThroughATunnel_IsTaken()
    {
        var request = Post("/steps", Kill);
        request.Headers.Host = "127.0.0.1:1";
        request.Headers.Add("Origin", "http://127.0.0.1:1");

        Assert.That((await SendAsync(request)).Status, Is.EqualTo(200));
    }

    [Test]
    public async Task Post_WrongOrNoToken_IsRefused()
    {
        foreach (var token in new[] { "", _server.Token[..^1], new string('0', _server.Token.Length) })
        {
            var request = Post("/steps", Kill);
            request.RequestUri = new(_server.Url.Replace(_server.Token, token, StringComparison.Ordinal) + "/steps");
            await AssertRefusedAsync(request, 404);
        }
    }

    [TestCase("/steps", "text/plain")]
    [TestCase("/reset", "application/x-www-form-urlencoded")]
    public Task Post_NoJsonType_IsRefused(string path, string type) => AssertRefusedAsync(Post(path, Kill, type), 415);

    [Test]
    public async Task Post_BodyOverTheLimit_IsRefused([Values] bool isChunked)
    {
        var request = Post("/steps", Kill.PadRight((64 * 1024) + 1));
        request.Headers.TransferEncodingChunked = isChunked;

        await AssertRefusedAsync(request, 413);
        Assert.That((await SendAsync(Post("/steps", Kill.PadRight(64 * 1024)))).Status, Is.EqualTo(200));
    }

    [TestCase("")]
    [TestCase("kill: { zone: a }")]
    [TestCase("""[{"kill": {"zone": "a"}}]""")]
    [TestCase("""{"kill": {"zone": "a"}, "kill": {"zone": "b"}}""")]
    [TestCase("""{"kill": {"zone": "\ud800"}}""")]
    [TestCase("""{"after": "1s", "kill": {"zone": "a"}}""")]
    [TestCase("""{"when": "full-in-sync", "kill": {"zone": "a"}}""")]
    [TestCase("""{"repeat": 2, "steps": []}""")]
    [TestCase("""{"kill": {"zone": "a"}, "by-runbook": []}""")]
    [TestCase("""{"upgrade": {"zone": "a", "to": "4.3.1"}}""")]
    [TestCase("""{"restart": {"zone": "a", "settings": {}}}""")]
    [TestCase("""{"kill": {"zone-of": {"service": "shop"}}}""")]
    [TestCase("""{"kill": {"zone": [{"image": "shop"}]}}""")]
    public Task Post_NoAllowedStep_IsRefused(string body) => AssertRefusedAsync(Post("/steps", body), 400);

    [TestCase("/reset", """{"zone": "a"}""", "takes no such key; given zone")]
    [TestCase("/reset", "garbage", "expected JSON such as {}")]
    [TestCase("/steps", "{}", "wipe, restart, hard-restart\"")]
    [TestCase("/steps", """{"kill": {"zone": "a"},}""", "step: can't be read at line 1, column 24; expected JSON")]
    [TestCase("/steps", """{"when": "full-in-sync"}""", "post a condition to /wait")]
    [TestCase("/wait", "{}", "writes-succeed")]
    [TestCase("/wait", """{"when": "full-in-sync", "kill": {}}""", "allowed: when, within")]
    public async Task Post_WrongBody_SaysWhatUpTakes(string path, string body, string message)
    {
        var reply = await SendAsync(Post(path, body));

        Assert.That((reply.Status, _cluster.Calls.Count), Is.EqualTo((400, 0)));
        Assert.That(reply.Body, Does.Contain(message));
    }

    [Test]
    public async Task Post_WaitWithoutALimit_GetsAMinute()
    {
        await SendAsync(Post("/wait", """{"when": {"acknowledged": 5}}"""));

        Assert.That(_cluster.Calls.Single(), Is.EqualTo("when: { acknowledged: 5 }\nwithin: 60s\n"));
    }

    [Test]
    public async Task Get_ByTheNameLocalhost_IsAnswered() =>
        Assert.That((await SendAsync(new(HttpMethod.Get, $"http://localhost:{_server.Port}/{_server.Token}"))).Status, Is.EqualTo(200));

    [Test]
    public async Task Post_StepTakesLongAndItsClientHangsUp_OthersAreServed()
    {
        var step = new TaskCompletionSource<StepAnswer>();
        _cluster.Answer = step.Task;
        using var hangUp = new CancellationTokenSource();
        var waiting = _client.SendAsync(Post("/steps", Kill), hangUp.Token);
        await _cluster.Called.Task;

        var meanwhile = await SendAsync(new(HttpMethod.Get, _server.Url));
        await hangUp.CancelAsync();
        await Assert.CatchAsync<OperationCanceledException>(() => waiting);
        step.SetResult(new(StepOutcome.Done));

        Assert.That((meanwhile.Status, (await SendAsync(Post("/reset", "{}"))).Status), Is.EqualTo((200, 200)));
    }

    [Test]
    public void Start_Always_ListensOnlyOnTheLoopback() => Assert.That(
        IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Where(listener => listener.Port == _server.Port),
        Is.Not.Empty.And.All.Matches<IPEndPoint>(listener => IPAddress.IsLoopback(listener!.Address)));

    private HttpRequestMessage Post(string path, string body, string type = "application/json") =>
        new(HttpMethod.Post, _server.Url + path) { Content = new StringContent(body, Encoding.UTF8, type) };

    private async Task AssertRefusedAsync(HttpRequestMessage request, int status)
    {
        var reply = await SendAsync(request);
        Assert.That(reply.Status, Is.EqualTo(status), reply.Body);
        Assert.That(_cluster.Calls, Is.Empty);
    }

    private async Task<(int Status, string Body)> SendAsync(HttpRequestMessage request)
    {
        using (request)
        {
            using var response = await _client.SendAsync(request);
            return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
        }
    }

    private sealed class FakeControl : IClusterControl
    {
        public ConcurrentQueue<string> Calls { get; } = new();

        public TaskCompletionSource Called { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<StepAnswer> Answer { get; set; } = Task.FromResult(new StepAnswer(StepOutcome.Done) { Nodes = ["kafka-a-1"] });

        public Task<ClusterSnapshot> SnapshotAsync() => Task.FromResult(new ClusterSnapshot([], null, null, [], []));

        public Task<StepAnswer> TakeAsync(YamlMap request) => Note(YamlText.Of(request));

        public Task<StepAnswer> WaitAsync(YamlMap request) => Note(YamlText.Of(request));

        public Task<StepAnswer> ResetAsync() => Note("reset");

        private Task<StepAnswer> Note(string call)
        {
            Calls.Enqueue(call);
            Called.TrySetResult();
            return Answer;
        }
    }
}
