using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

[OnlyWithAll]
public sealed class DamageAfterPowerLossTests : ClusterTest
{
    // The broker registers before it reads its high watermarks, so at first it looks as if it had started.
    [Test]
    public async Task PowerOn_WithACorruptLogAndATornCheckpoint_BothNodesRefuseAndAreRepaired()
    {
        await PassesAsync(Scenario("""
            question: Do nodes refuse the files that were damaged while they had no power?
            topology: three-zones
            load: { rate: 60/s }
            steps:
              - { after: 7s, as: outage, power-off: { zone: a } }
              - { after: 0s, damage: { same-as: outage, only: zookeeper, how: changed } }
              - { after: 0s, damage: { same-as: outage, only: kafka, file: replication-offset-checkpoint, how: torn } }
              - { when: writes-succeed, within: 60s, power-on: { same-as: outage } }
            """));

        var errors = (await HistoryAsync()).Of<StartRefused>().ToDictionary(refused => refused.Node, refused => refused.Error);
        Assert.That(errors["zookeeper-a-1"], Does.Contain("CRC check failed"));
        Assert.That(errors["kafka-a-1"], Does.Contain("Malformed line in checkpoint file"));
    }
}
