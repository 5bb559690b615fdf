using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Alerts;

public sealed class ExporterRulesTests
{
    [Test]
    public void WhatHoldsForTheTeamsMachinesIsLeftOut() =>
        Assert.That(Read("startDelaySeconds: 120\nhostPort: kafka-1:9999\nlowercaseOutputName: true\nrules:\n  - pattern: '.*'\n"), Is.EqualTo("lowercaseOutputName: true\nrules:\n  - pattern: '.*'\n"));

    [TestCase("- one\n- two\n", "no configuration of the JMX exporter")]
    [TestCase("rules: [", "not YAML")]
    public void AnythingElseIsRefused(string text, string message) => Assert.That(() => Read(text), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    private static string Read(string text)
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, text);
            return ExporterRules.Read(file);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
