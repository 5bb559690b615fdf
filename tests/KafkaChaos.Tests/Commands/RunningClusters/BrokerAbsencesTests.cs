using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class BrokerAbsencesTests
{
    [Test]
    public void Broker_HealedWhileItIsPaused_StaysDownUntilItIsResumed()
    {
        var absences = new BrokerAbsences();
        Fault[] steps = [Fault.Isolate, Fault.Pause, Fault.Heal, Fault.Resume];

        var isDown = steps.Select((fault, step) =>
        {
            absences.Follow(new FaultRequested(step, fault, ["east-1"], "", "") { At = default });
            return absences.Follow(new FaultApplied(step, fault, "east-1", default, default, default, "") { At = default });
        }).Select(change => change!.Value.IsDown).ToList();

        Assert.That(isDown, Is.EqualTo((bool[])[true, true, true, false]));
    }
}
