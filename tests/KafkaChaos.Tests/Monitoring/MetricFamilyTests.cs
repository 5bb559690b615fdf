using KafkaChaos.Extensions.Monitoring;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

public sealed class MetricFamilyTests
{
    [Test]
    public void TheTextIsOpenMetricsWhateverALabelHolds()
    {
        var at = DateTimeOffset.UnixEpoch.AddSeconds(1.5);
        Assert.That(MetricFamily.Text(
        [
            new("lag", "Records behind.", [new([("group", "a\"b\\c\nd"), ("partition", "0")], 2.5), new([], 1e-7)]),
            new("sent", "Records.", [new([], 3, at)]) { IsCounter = true },
        ]), Is.EqualTo(
            """
            # TYPE lag gauge
            # HELP lag Records behind.
            lag{group="a\"b\\c\nd",partition="0"} 2.5
            lag 1E-07
            # TYPE sent counter
            # HELP sent Records.
            sent_total 3 1.500
            # EOF

            """.ReplaceLineEndings("\n")));
    }

    [Test]
    public async Task AServerAnswersWithWhatIsTrueThen()
    {
        var asked = 0;
        using var server = MetricsServer.Start(() => [new("asked", "Requests.", [new([], ++asked)])]);
        using var client = new HttpClient();
        var address = new Uri($"http://127.0.0.1:{server.Port}/metrics");
        Assert.That(await client.GetStringAsync(address), Does.Contain("\nasked 1\n"));
        client.DefaultRequestHeaders.Add("Accept", "application/openmetrics-text");
        using var answer = await client.GetAsync(address);
        Assert.That(answer.Content.Headers.ContentType!.MediaType, Is.EqualTo("application/openmetrics-text"));
        Assert.That(await answer.Content.ReadAsStringAsync(), Does.Contain("\nasked 2\n"));
    }
}
