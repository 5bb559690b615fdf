using System.Net;
using System.Text;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

/// <summary>Metrics that are sent to receivers of this test's own.</summary>
[NonParallelizable]
public sealed class PushTests
{
    private static readonly IReadOnlyList<MetricFamily> Metrics = [new("kafkachaos_fault_active", "Faults.", [new([("fault", "kill"), ("target", "kafka-a-1")], 1)])];

    [Test, SecondTier]
    public async Task APushgatewayHasTheGroupOfTheRunWhileItLasts()
    {
        using var receiver = new Receiver();
        var warnings = new List<string>();
        await using (new PushgatewayPush(receiver.Address, "a1b2", () => Metrics, warnings.Add))
        {
            var (request, body) = await receiver.NextAsync();
            Assert.That(request, Is.EqualTo("PUT /metrics/job/kafkachaos/run/a1b2"));
            Assert.That(body, Does.Contain("kafkachaos_fault_active{fault=\"kill\",target=\"kafka-a-1\"} 1\n"));
        }

        Assert.That((await receiver.NextAsync()).Request, Is.EqualTo("DELETE /metrics/job/kafkachaos/run/a1b2"));
        Assert.That(warnings, Is.Empty);
    }

    [Test]
    public async Task AReceiverOfOtlpGetsTheLastValuesAtTheEnd()
    {
        using var receiver = new Receiver();
        var variables = new Dictionary<string, string> { ["OTEL_EXPORTER_OTLP_ENDPOINT"] = receiver.Address.ToString(), ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf" };
        foreach (var (name, value) in variables)
        {
            Environment.SetEnvironmentVariable(name, value);
        }

        try
        {
            var sent = Task.Run(() => new OtlpPush("a1b2", () => Metrics).Dispose());
            var (request, body) = await receiver.NextAsync();
            Assert.That(request, Is.EqualTo("POST /v1/metrics"));
            Assert.That(body, Does.Contain("kafkachaos_fault_active").And.Contain("kafka-a-1").And.Contain("a1b2"));
            await sent;
        }
        finally
        {
            foreach (var name in variables.Keys)
            {
                Environment.SetEnvironmentVariable(name, null);
            }
        }
    }

    [Test]
    public void AnAddressThatIsNoneIsRefused() =>
        Assert.That(() => PushTargets.Of(name => name == "KAFKACHAOS_PUSHGATEWAY" ? "monitoring:9091" : null), Throws.TypeOf<EnvironmentException>().With.Message.Contains("http://monitoring.example.com:9091"));

    private sealed class Receiver : IDisposable
    {
        private readonly HttpListener _listener = new();

        public Receiver()
        {
            Address = new(string.Create(null, $"http://127.0.0.1:{MetricsServer.FreePort()}/"));
            _listener.Prefixes.Add(Address.ToString());
            _listener.Start();
        }

        public Uri Address { get; }

        public async Task<(string Request, string Body)> NextAsync()
        {
            var context = await _listener.GetContextAsync().WaitAsync(TimeSpan.FromMinutes(1));
            using var reader = new StreamReader(context.Request.InputStream, Encoding.Latin1);
            var body = await reader.ReadToEndAsync();
            context.Response.Close();
            return ($"{context.Request.HttpMethod} {context.Request.Url!.AbsolutePath}", body);
        }

        public void Dispose() => _listener.Close();
    }
}
