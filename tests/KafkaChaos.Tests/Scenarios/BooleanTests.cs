using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

internal sealed class BooleanTests
{
    [TestCase("FALSE", false)]
    [TestCase("True", true)]
    [TestCase("TRUE", true)]
    public void Boolean_InCapitals_IsRead(string word, bool value)
    {
        var text = $$"""
            zones: { a: { combined: 1 } }
            kafka: { version: 4.3.1, metadata: kraft }
            topics:
              events:
                { partitions: 1, replication: 1, min.insync.replicas: 1,
                  idle: {{word}}, settings: { unclean.leader.election.enable: {{word}} } }
            """;

        var topic = ScenarioReader.ReadOwnTopology(text, "layout.yaml").Topology?.Topics[0];

        Assert.That((topic?.IsIdle, topic?.UncleanElections), Is.EqualTo((value, value)));
    }
}
