using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Services.ServiceStory;

namespace KafkaChaos.Tests.Services;

internal sealed class SpreadOutputTests
{
    [Test]
    public void LongOutage_ThatHoldsUpNothingOfAServiceThatSpreadsItsInputs_IsNotTested()
    {
        string[] outputs = [Output, "refunds", "credits"];
        var story = new ServiceStory().Do(16, Fault.Isolate, Database).Do(41, Fault.Heal, Database)
            .Describe(service => service with { Steps = [service.Steps[0], service.Steps[1] with { After = S(25) }] })
            .Describe(service => service with { OutputTopics = outputs })
            .Change<ServiceOutput>(seen => seen with { Source = outputs[seen.Number % 3] });

        Assert.That(ServiceRisk.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }
}
