using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The ready clients and a team's own image, in containers beside real brokers.</summary>
[OnlyWithAll]
public sealed class ReadyClientTests : ClusterTest
{
    [Test]
    public async Task EveryLibrary_AsProducerAndConsumer_IsCheckedLikeOurOwn()
    {
        var libraries = ClientLibrary.All.Select(library => library.Name).ToList();
        var producers = string.Join(", ", libraries.Select(name => $"{name}: {{ client: {name}, rate: 10/s, acks: all }}"));
        var consumers = string.Join(", ", libraries.Select(name => $"{name}-reader: {{ client: {name} }}"));

        await PassesAsync(WithLoad($"producers: {{ {producers} }}, consumers: {{ {consumers} }}"));

        var run = await RecordedRun.ReadAsync(RunFolder, CancellationToken.None);
        Assert.That(run.Judge().Producers.Keys, Is.EquivalentTo(libraries));
        foreach (var reader in run.History.Of<ConsumedRecord>().GroupBy(record => record.Consumer))
        {
            Assert.That(reader.Select(record => record.Producer).Distinct(), Is.EquivalentTo(libraries), reader.Key);
        }

        Assert.That(run.Judge().Groups, Has.Count.EqualTo(libraries.Count));
    }

    [TestCase("import sys; print('no route to {topic}'); sys.exit(3)", "exit code 3. Its last lines: no *** to orders")]
    [TestCase("while True: print('x' * 9999)", "flooded its output")]
    public async Task OwnImage_ThatMisbehaves_FailsTheRunWithItsLastLines(string script, string told)
    {
        // The ready client is there so that the image is.
        var own = $"""image: "kafkachaos/kafka-python:{ClientLibrary.KafkaPython.Version}", command: [python3, -c, "{script}"]""";

        var (code, _) = await RunAsync(WithLoad($"producers: {{ ready: {{ client: kafka-python, rate: 10/s }}, own: {{ {own}, rate: 10/s }} }}"));

        var findings = (await RecordedRun.ReadAsync(RunFolder, CancellationToken.None)).Judge().Findings;
        Assert.That(code, Is.EqualTo(ExitCode.Failed));
        Assert.That(findings.Single(finding => finding.Verdict == Verdict.Failed).Statement, Does.Contain(told));
    }

    private string WithLoad(string clients) => Scenario($$"""
        {{Topologies.TwoBrokers.Replace("rate: 20/s", clients, StringComparison.Ordinal)}}
        steps:
          - { after: 1s, as: lag, slow: { zone: b, delay: 50ms } }
          - { after: 3s, heal: { same-as: lag } }
        """);
}
