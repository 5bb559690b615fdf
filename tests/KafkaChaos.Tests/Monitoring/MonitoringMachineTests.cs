using System.Net;
using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

/// <summary>A run's monitoring on a machine with a proxy, or on one that once had no registry.</summary>
[NonParallelizable]
public sealed class MonitoringMachineTests
{
    [Test]
    public async Task Prometheus_OnAMachineWithAProxy_IsAskedDirectly()
    {
        using var proxy = new PaperPort((_, _, _) => Reply(502, ""));
        using var prometheus = new PaperPort((_, _, _) => Reply(200, ""));
        var usual = HttpClient.DefaultProxy;
        HttpClient.DefaultProxy = new WebProxy($"http://{proxy.Address.Authority}");
        try
        {
            using var api = new PrometheusApi(new Uri($"http://{prometheus.Address.Authority}"));

            Assert.That(await api.IsReadyAsync(CancellationToken.None));
        }
        finally
        {
            HttpClient.DefaultProxy = usual;
        }
    }

    [TestCase(false, 200, "pulling")]
    [TestCase(false, 500, "docker pull")]
    [TestCase(true, 200, "docker pull")]
    public async Task Grafana_IsPulledOrItsLackIsExplained(bool hasOfflineBase, int status, string lastLine)
    {
        var answer = status == 200 ? "{}" : """{"message":"dial tcp: no such host"}""";
        using var docker = new PaperPort((method, path, _) => method == "POST"
            ? Reply(status, answer)
            : Reply(hasOfflineBase && !path.Contains("grafana", StringComparison.Ordinal) ? 200 : 404, "{}"));
        var client = new DockerClientBuilder().WithEndpoint(docker.Address).Build();
        using var engine = new DockerEngine(new(docker.Address, DockerEndpoint.OldestApi), client, new SystemInfoResponse());
        var log = new List<string>();

        var image = await GrafanaContainer.FindImageAsync(engine, log.Add, CancellationToken.None);

        Assert.That(image, status == 200 && !hasOfflineBase ? Does.Contain("grafana/grafana:") : Is.Null);
        Assert.That(log.LastOrDefault(), Does.Contain(lastLine));
    }

    private static Task<(int, byte[])> Reply(int status, string body) => Task.FromResult((status, Encoding.UTF8.GetBytes(body)));
}
